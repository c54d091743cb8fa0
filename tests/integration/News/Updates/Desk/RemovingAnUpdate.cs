using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Updates.Desk;

/// <summary>Withdrawing and erasing do what the form said, also late and without a reason.</summary>
[Collection("desk")]
public class RemovingAnUpdate(RunningGateway gateway)
{
    private const string Withdraw = "Trekk saken tilbake";

    [Theory, InlineData(true, Withdraw), InlineData(false, "Slett utkastet")]
    public async Task two_colleagues_removing_the_same_update_do_not_erase_the_text(bool isPublished, string button)
    {
        var (owner, id) = await Story(isPublished);
        using var kari = await AtRemoval(owner, id);
        using var ola = await AtRemoval(owner, id);
        (string, object?)[] typed = isPublished ? [("grunn", "Feil dato")] : [];

        await kari.Press(button, typed);
        await ola.Press(button, typed);

        ola.Shows("Navngitt var med");
    }

    [Fact]
    public async Task an_erasure_needs_no_reason()
    {
        var (owner, id) = await Story(isPublished: true);
        using var kari = await AtRemoval(owner, id);

        await kari.Press(Withdraw, ("grunn", " "), ("slett", "on"));

        await AssertErased(kari, owner, id);
    }

    [Fact]
    public async Task an_emptied_reason_becomes_neutral_and_an_erasure_replaces_the_reason()
    {
        var (owner, id) = await Story(isPublished: true);
        using var kari = await AtRemoval(owner, id);
        await kari.Press(Withdraw, ("grunn", "Navngitt ba om det"));

        await kari.Press("Lagre", ("grunn", " "));
        kari.Shows("Saken er ikke lenger tilgjengelig.");
        await kari.Press("Lagre", ("grunn", "Navngitt ba om det"));

        await kari.Follow("Slett teksten og bildet for godt");
        await kari.Press("Slett for godt", ("grunn", "Etter ønske"));
        await AssertErased(kari, owner, id);
    }

    private async Task AssertErased(Visitor editor, string owner, string id)
    {
        editor.Shows("Saken er slettet for godt");
        var stored = await gateway.Operator.Get($"/v1/updates/{id}");
        Assert.DoesNotContain("Navngitt", $"{stored.Json}", StringComparison.Ordinal);
        Assert.Empty((await gateway.Public.Get($"/v1/feeds/centres/{owner}")).Items);
        await editor.Open($"/nyheter/{id}");
        Assert.Equal(410, editor.Status);
    }

    private async Task<Visitor> AtRemoval(string owner, string id)
    {
        var editor = await Visitor.SignInAt(gateway, owner);
        await editor.Open($"/desk/{owner}/saker/{id}/fjern");
        return editor;
    }

    private async Task<(string Owner, string Id)> Story(bool isPublished)
    {
        var owner = await gateway.CreateCentre();
        object[] texts = ExampleItems.InBokmal("Tur", "Navngitt var med.");
        var story = await gateway.Operator.Post(
            "/v1/updates",
            new
            {
                owner,
                texts,
                publish = isPublished,
            }
        );
        return (owner, story.IsStatus(201).Text("id"));
    }
}
