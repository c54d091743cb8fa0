using NetworkBackend.Webhooks;

namespace NetworkBackend.Tests.Webhooks;

public class RegisteringAWebhook
{
    private static readonly Caller editor = TestCaller.Editor(new("kbt"));
    private static readonly WebhookDraft draft = new(
        editor.Organisation,
        "https://example.org/hook",
        Types: [],
        "https://example.org"
    );

    private static readonly Webhook registered = new()
    {
        State = WebhookState.Active,
        Organisation = draft.Organisation,
        Settings = new(draft.Address, draft.Types, draft.Selection),
    };

    [Fact]
    public void an_editor_is_accepted() => Assert.Null(RefusalOf(Webhook.None, editor));

    [Fact]
    public void a_reader_is_refused() =>
        Assert.Equal("role.editor_required", RefusalOf(Webhook.None, editor with { Role = Role.Reader }));

    [Fact]
    public void only_the_owner_learns_that_an_id_is_in_use()
    {
        Assert.Equal("webhook.exists", RefusalOf(registered, editor));
        Assert.Equal("webhook.not_found", RefusalOf(registered, editor with { Organisation = new("sagatun") }));
    }

    [Fact]
    public void an_unknown_organisation_is_refused() =>
        Assert.Equal("webhook.unknown_organisation", RefusalOf(Webhook.None, Caller.System, organisationExists: false));

    private static string? RefusalOf(Webhook webhook, Caller by, bool organisationExists = true) =>
        webhook.Register(by, draft, "secret", organisationExists, others: 0, DateTimeOffset.UnixEpoch).Refusal?.Code;
}
