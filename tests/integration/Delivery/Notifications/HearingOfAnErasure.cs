using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Journals;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Removals;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Pictures;
using NetworkBackend.Tests.Updates;

namespace NetworkBackend.Tests.Notifications;

/// <summary>Fyret erases something from an update with one photo, which Varden co-publishes.</summary>
/// <remarks>It has its own server, because each round of e-mail reads the tasks of every centre on it.</remarks>
[Trait("Size", "rest")]
public sealed class HearingOfAnErasure(RunningGateway gateway) : IClassFixture<RunningGateway>, IAsyncLifetime
{
    private const string Notice = "Bilde eller tekst er slettet fra en sak med navnet deres";

    private MailedCentre _owner = null!;
    private MailedCentre _partner = null!;
    private string _photo = "";
    private string _path = "";

    private int MailedNotices => _partner.Subjects.Count(it => it == $"{Notice} – fra Fyret");

    public async Task InitializeAsync()
    {
        _owner = await MailedCentre.CreateWithoutSignIn(gateway, "Fyret");
        _partner = await MailedCentre.CreateWithStaff(gateway, "Varden", "AtOnce");
        _photo = await _owner.Key.UploadPhoto(_owner.Id);
        var draft = await RunningGateway.Draft(_owner.Key, _owner.Id, "Utkast", invite: [_partner.Id]);
        _path = $"/v1/updates/{draft.Text("id")}";
        var content = new { picture = _photo, texts = ExampleItems.InBokmal("Felles tur", "Med Gunnvor.") };
        await _owner.Key.Patch(_path, content, IfMatch.Any).IsStatus(200);
        await _partner.Key.Post($"{_path}/consents/{_partner.Id}", new { answer = "accept" }).IsStatus(200);
        await _owner.SendAndWaitForMail(it => it.Post($"{_path}/publish", null, IfMatch.Any));
    }

    public Task DisposeAsync() => Task.CompletedTask;

    [Theory]
    [InlineData("photo in an edit", true), InlineData("text in an edit", true)]
    [InlineData("photo", false), InlineData("whole text", false)]
    public async Task an_erasure_gives_one_notice_and_one_mail_that_quotes_nothing(string erased, bool isCorrected)
    {
        var mailedBefore = _partner.MailText.Length;

        await Erase(erased);

        Assert.Equal(1, MailedNotices);
        Assert.DoesNotMatch("Felles tur|Gunnvor|Turfolk", _partner.MailText[mailedBefore..]);
        Assert.Matches("bør dere fjerne dem", _partner.MailText);
        Assert.Equal(isCorrected ? ["update.corrected", "update.erasure"] : ["update.erasure"], await ReadTasks());
        using var staff = await Visitor.SignInAt(gateway, _partner.Id);
        await staff.Open($"/desk/{_partner.Id}");
        staff.ShowsNo("Rettet sak");
        await staff.Follow("Se hva som står igjen");
        staff.Shows(Notice);
        Assert.Empty(await ReadTasks());
    }

    [Fact]
    public async Task a_further_erasure_is_mailed_but_a_repeated_one_is_not()
    {
        await Erase("photo");
        await Erase("text in an edit");
        await Erase("text in an edit");

        Assert.Equal(2, MailedNotices);
    }

    [Theory, InlineData("text in an edit"), InlineData("photo"), InlineData("whole text")]
    public async Task a_removed_co_publisher_hears_of_a_later_erasure(string erased)
    {
        await _owner.Key.Post($"{_path}/consents/{_partner.Id}/remove", null).IsStatus(200);
        await _partner.Key.Post($"{_path}/consents/{_partner.Id}/read", null);
        Assert.Empty(await ReadTasks());

        await Erase(erased);

        Assert.Equal(["update.erasure"], await ReadTasks());
        Assert.Equal(1, MailedNotices);
        using var staff = await Visitor.SignInAt(gateway, _partner.Id);
        await staff.Follow("Se hva som står igjen");
        Assert.Empty(await ReadTasks());
    }

    [Fact]
    public async Task dismissing_an_earlier_correction_leaves_the_notice()
    {
        await _owner.Key.Patch(_path, new { pictures = Array.Empty<object>() }, IfMatch.Any).IsStatus(200);
        using var staff = await Visitor.SignInAt(gateway, _partner.Id);
        await staff.Open($"/desk/{_partner.Id}");
        await Erase("photo");

        await staff.Press("Greit");

        staff.Shows(Notice);
    }

    [Fact]
    public async Task erasing_what_only_a_draft_said_gives_no_notice()
    {
        await _owner.Key.Patch(_path, new { tags = (string[])["tur"], eraseEarlier = true }, IfMatch.Any).IsStatus(200);

        Assert.Empty(await ReadTasks());
    }

    [Fact]
    public async Task erasures_that_a_restore_repeats_give_no_notice()
    {
        var grains = gateway.Services.GetRequiredService<IGrainFactory>();
        Command command = new(Caller.System, $"erased-again/{_photo}", "");

        await grains.Picture(new PictureId(_photo)).Remove(command, everywhere: null, default).Succeeds();

        Assert.Empty(await ReadTasks());
    }

    [Theory]
    [InlineData(true, true), InlineData(false, true), InlineData(false, false)]
    public async Task an_erasure_in_an_activity_notifies_the_other_organisers(bool isByOwner, bool isListed)
    {
        var host = isByOwner ? _owner : _partner;
        var guest = isByOwner ? _partner : _owner;
        var (activity, announcement) = await AnnouncedSources.AnnounceDinner(gateway, host.Id, partner: guest.Id);
        var correction = new
        {
            title = "Kveldsmat",
            listed = isListed,
            eraseEarlier = true,
        };

        await _owner.Key.Patch($"/v1/activities/{activity}", correction, IfMatch.Any).IsStatus(200);

        await WaitForErasure(announcement);
        await _partner.WaitForMail();
        Assert.Equal(["update.erasure"], await ReadTasks());
        Assert.DoesNotContain("update.erasure", await ReadTasksOf(_owner));
        Assert.Contains("bør dere fjerne dem", _partner.MailText, StringComparison.Ordinal);
        using var staff = await Visitor.SignInAt(gateway, _partner.Id);
        await staff.Open($"/desk/{_partner.Id}");
        await staff.Follow("Se hva som står igjen");
        staff.Shows(Notice);
        Assert.Empty(await ReadTasks());
    }

    [Fact]
    public async Task erasing_the_headline_of_an_op_ed_notifies_its_signer()
    {
        var (opEd, announcement) = await AnnouncedSources.AnnounceOpEd(gateway, _owner.Id, signer: _partner.Id);
        var erasure = new { part = "title", reason = "Et navn" };

        await gateway.Operator.Post($"/v1/consultations/{opEd}/response/redactions", erasure).IsStatus(200);

        await WaitForErasure(announcement);
        Assert.Equal(["update.erasure"], await ReadTasks());
    }

    [Fact]
    public async Task an_announcement_that_follows_a_restore_gives_no_notice()
    {
        var (opEd, announcement) = await AnnouncedSources.AnnounceOpEd(gateway, _owner.Id, signer: _partner.Id);
        var grains = gateway.Services.GetRequiredService<IGrainFactory>();
        var source = grains.Consultation(new(opEd)).GetGrainId();
        var command = RestoreCommands.ForRemoval($"{source}", number: 1);

        await grains.GetGrain<IReplaysErasures>(source).ReplayRemoval(command, "title-erased", default);
        await grains.Teller($"{source}").DispatchOutbox(default);

        await WaitForErasure(announcement);
        Assert.Empty(await ReadTasks());
    }

    private Task WaitForErasure(string update)
    {
        var grain = gateway.Services.GetRequiredService<IGrainFactory>().Update(new(update));
        return Tests.Waiting.Until(async () =>
            await grain.Get(Caller.System, default) is { Value.Redactions.IsEmpty: false }
        );
    }

    private Task<Reply> Erase(string what) =>
        _owner.SendAndWaitForMail(key =>
            what switch
            {
                "photo in an edit" => key.Patch(
                    _path,
                    new { pictures = Array.Empty<object>(), eraseEarlier = true },
                    IfMatch.Any
                ),
                "text in an edit" => key.Patch(
                    _path,
                    new { texts = ExampleItems.InBokmal("Felles tur", "Fin dag."), eraseEarlier = true },
                    IfMatch.Any
                ),
                "photo" => key.Delete($"/v1/pictures/{_photo}", IfMatch.Any),
                _ => key.Post($"{_path}/redactions", new { revision = 1, reason = "Et navn" }, IfMatch.Any),
            }
        );

    private Task<List<string>> ReadTasks() => ReadTasksOf(_partner);

    private static async Task<List<string>> ReadTasksOf(MailedCentre centre)
    {
        var tasks = await centre.Key.Get($"/v1/centres/{centre.Id}/waiting").IsStatus(200);
        var types = tasks.Items.Select(it => it.GetProperty("type").GetString()!);
        return [.. types.Where(it => it.StartsWith("update.", StringComparison.Ordinal)).Order(StringComparer.Ordinal)];
    }
}
