using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.UnsavedTexts.Desk;

namespace NetworkBackend.Tests.Updates.Desk;

[Collection("desk")]
[Trait("Size", "rest")]
public class MendingAnUpdate(RunningGateway gateway)
{
    private const string Save = "Lagre endringen";

    [Theory, InlineData("", null), InlineData("  ", "on")]
    public async Task an_empty_reason_becomes_a_neutral_sentence_and_co_publishers_are_told(
        string reason,
        string? erases
    )
    {
        var partner = await gateway.CreateCentre();
        using var kari = await Visitor.SignInAt(gateway, await gateway.CreateCentre());
        await kari.Follow("Skriv en sak");
        await kari.Press("Publiser", ("tittel-nb", "Tur"), ("tekst-nb", "Vi gikk."), ("spor", partner));
        await gateway
            .Operator.Post($"/v1/updates/{kari.CurrentId}/consents/{partner}", new { answer = "accept" })
            .IsStatus(200);
        await kari.Follow("Trekk saken tilbake");
        Assert.Null(kari.Page.QuerySelector("[required]"));
        kari.Shows("De fleste nyhetslesere beholder det de har hentet.");

        await kari.Press("Trekk saken tilbake", ("grunn", reason), ("slett", erases));

        using var ola = await Visitor.SignInAt(gateway, partner);
        ola.ShowsNo("Les hvorfor");
        await ola.Follow("Se hva som står igjen");
        ola.Shows("Saken er ikke lenger tilgjengelig.");
    }

    [Theory]
    [InlineData("tekst-nb", "Gunnvor bakte.\n\nSlutt.", "Gunnvor Lie bakte.\n\nSlutt.", "En gjest bakte.\n\nSlutt.")]
    [InlineData(
        "tekst-nb",
        "Start.\n\nGunnvor bakte.\n\nSlutt.",
        "Start.\n\nGunnvor stekte.\n\nSlutt.",
        "Start.\n\nSlutt."
    )]
    [InlineData("tittel-nb", "Gunnvor bakte", "Gunnvor stekte", "Baking")]
    public async Task a_writer_who_types_on_a_conflicts_page_and_returns_is_asked_again(
        string field,
        string original,
        string mine,
        string theirs
    )
    {
        var centre = await gateway.CreateCentre();
        using var kari = await Visitor.SignInAt(gateway, centre);
        using var ola = await Visitor.SignInAt(gateway, centre);
        await kari.Follow("Skriv en sak");
        await kari.Press("Publiser", ("tittel-nb", "Tur"), ("tekst-nb", "Vi gikk."), (field, original));
        var page = kari.Path;
        await ola.Open(page);
        await ola.Press(Save, (field, theirs));
        await kari.Press(Save, (field, mine));
        Assert.NotNull(kari.Page.QuerySelector($"[name=velg-{field}]"));

        await Typist.Type(kari, field, (field, $"{Typist.ValueOf(kari, field)} Takk"));
        await kari.Open(page);
        await kari.Press(Save);

        Assert.NotNull(kari.Page.QuerySelector($"[name=velg-{field}]"));
        Assert.Contains("Takk", Typist.ValueOf(kari, field), StringComparison.Ordinal);
        await ola.Open(page);
        ola.ShowsNo("Gunnvor");
    }
}
