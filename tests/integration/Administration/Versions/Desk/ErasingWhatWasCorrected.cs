using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.PersonalData.Desk;
using NetworkBackend.Tests.Pictures;

namespace NetworkBackend.Tests.Versions.Desk;

/// <summary>Somebody corrects a published item that names a person, and chooses what becomes of the old text.</summary>
[Collection("desk")]
[Trait("Size", "rest")]
public class ErasingWhatWasCorrected(RunningGateway gateway)
{
    private const string Named = "Kari Navngitt har blitt rusfri.";

    [Fact]
    public async Task a_correction_keeps_the_earlier_text_by_default()
    {
        var (writer, update) = await Published();
        using (writer)
        {
            await writer.Press("Lagre endringen", ("tekst-nb", "En deltaker fortalte."));

            writer.ShowsNo("er slettet for godt");
            Assert.Contains(Named, await Earlier(update, 1), StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task the_erase_checkbox_erases_all_earlier_texts_and_pictures_of_an_update()
    {
        var (writer, update) = await Published();
        using (writer)
        {
            var picture = (await gateway.Public.Get($"/v1/updates/{update}")).Text("picture");
            await writer.Press(
                "Lagre endringen",
                ("tekst-nb", $"{Named} Retting."),
                ("bilde", Drawings.Jpeg(900, 600)),
                ("alt", "Et tomt rom")
            );
            await gateway.Operator.Get($"/v1/pictures/{picture}").IsStatus(200);
            Assert.Equal(404, (await gateway.Public.Get($"/pictures/{picture}-960.jpg")).Status);

            await writer.Press("Lagre endringen", ("tekst-nb", "En deltaker fortalte."), ("slett-gammelt", "on"));

            writer.Shows("Endringen er publisert. Det som sto før, er slettet for godt.");
            Assert.DoesNotContain(
                "Navngitt",
                await Earlier(update, 1) + await Earlier(update, 2),
                StringComparison.Ordinal
            );
            await gateway.Operator.Get($"/v1/pictures/{picture}").IsStatus(404);
            var current = await gateway.Public.Get($"/v1/updates/{update}");
            await gateway.Public.Get($"/pictures/{current.Text("picture")}-960.jpg").IsStatus(200);
        }
    }

    [Fact]
    public async Task an_erased_version_shows_no_tags()
    {
        var (writer, update) = await Published();
        using (writer)
        {
            await writer.Press("Lagre endringen", ("nye-emneord", "navngitt"));
            Assert.Contains("navngitt", await Earlier(update, 2), StringComparison.Ordinal);

            await writer.Press("Lagre endringen", ("tekst-nb", "En deltaker fortalte."), ("slett-gammelt", "on"));

            Assert.DoesNotContain("navngitt", await Earlier(update, 2), StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task erasing_one_earlier_version_keeps_the_other_versions()
    {
        var (writer, update) = await Published();
        using (writer)
        {
            await writer.Press("Lagre endringen", ("tittel-nb", "Andre"), ("tekst-nb", "To."));
            await writer.Press("Lagre endringen", ("tittel-nb", "Tredje"), ("tekst-nb", "Tre."));
            await writer.Open(writer.Address);
            await writer.Follow("Tidligere versjoner");
            await writer.Follow("Første");
            writer.Shows(Named);

            await writer.Press("Slett denne versjonen for godt");

            writer.Shows("Versjonen er slettet for godt.");
            Assert.DoesNotContain("Navngitt", await Earlier(update, 1), StringComparison.Ordinal);
            Assert.Contains("To.", await Earlier(update, 2), StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task a_published_update_can_be_reverted_to_an_earlier_version()
    {
        var (writer, update) = await Published();
        using (writer)
        {
            await writer.Press("Lagre endringen", ("tittel-nb", "Andre"), ("tekst-nb", "To."));
            await writer.Press("Lagre endringen", ("tittel-nb", "Tredje"), ("tekst-nb", "Tre."));
            await writer.Open(writer.Address);
            await writer.Follow("Tidligere versjoner");
            await writer.Follow("Andre");

            await writer.Press("Ta tilbake");

            writer.Shows("Versjonen er tatt tilbake.");
            Assert.Contains(
                "To.",
                (await gateway.Public.Get($"/v1/updates/{update}")).Said(),
                StringComparison.Ordinal
            );
            Assert.Contains("Tre.", await Earlier(update, 3), StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task a_drafts_picture_is_served_only_at_the_owning_centres_desk()
    {
        var centre = await gateway.CreateCentre();
        using var writer = await Visitor.SignInAt(gateway, centre);
        await writer.Follow("Skriv en sak");
        await writer.Press(
            "Lagre uten å publisere",
            ("tittel-nb", "Utkast"),
            ("tekst-nb", "Ikke ennå."),
            ("bilde", Drawings.Jpeg(900, 600)),
            ("alt", "Kari")
        );
        await writer.Open(writer.Address);
        var address = writer.Page.QuerySelector("form img")!.GetAttribute("src")!;

        await writer.Open(address);

        Assert.StartsWith($"/desk/{centre}/bilder/pic-", address, StringComparison.Ordinal);
        Assert.Equal((200, "no-store"), (writer.Status, writer.Headers.CacheControl!.ToString()));
        using Visitor nobody = new(gateway.Public.Http.BaseAddress!);
        await nobody.Open(address);
        Assert.StartsWith("/logg-inn", nobody.Address, StringComparison.Ordinal);
        using var others = await Visitor.SignInAt(gateway, await gateway.CreateCentre());
        await others.Open(address.Replace(centre, others.CurrentOrganisation, StringComparison.Ordinal));
        Assert.Equal(404, others.Status);
    }

    [Fact]
    public async Task the_erase_checkbox_erases_earlier_versions_of_the_minutes()
    {
        var centre = await gateway.CreateCentre();
        using var writer = await Visitor.SignInAt(gateway, centre);
        var activity = (
            await gateway.Operator.Post(
                "/v1/activities",
                ExampleItems.Activity(centre, title: "Gruppe", kind: "gathering", period: "2025-10")
            )
        )
            .IsStatus(201)
            .Text("id");
        await writer.Open($"/desk/{centre}/aktiviteter/{activity}/referat");
        await writer.Press("Lagre", ("tekst-tekst", Named));

        await writer.Press("Lagre", ("tekst-tekst", "En deltaker fortalte."), ("slett-gammelt", "on"));

        writer.Shows("Teksten er lagret.");
        var versions = (await gateway.Operator.Get($"/v1/activities/{activity}/minutes/versions")).Items;
        Assert.Equal([true, false], versions.Select(it => it.TryGetProperty("redacted", out _)));
        Assert.Equal(
            "En deltaker fortalte.\n",
            (await gateway.Operator.Get($"/v1/activities/{activity}/minutes")).Text("text")
        );
    }

    /// <summary>An item with a picture that names a person, on its page at the desk.</summary>
    private async Task<(Visitor Writer, string Update)> Published()
    {
        var writer = await Visitor.SignInAt(gateway, await gateway.CreateCentre());
        await writer.Follow("Skriv en sak");
        await writer.Press(
            "Publiser",
            ("tittel-nb", "Første"),
            ("tekst-nb", Named),
            ("bilde", Drawings.Jpeg(900, 600)),
            ("alt", "Kari")
        );
        await writer.Press(AskingAboutPersonalData.Yes);
        return (writer, writer.CurrentId);
    }

    private async Task<string> Earlier(string update, int revision) =>
        System.Text.Encoding.UTF8.GetString(
            (await gateway.Operator.Get($"/v1/updates/{update}/revisions/{revision}")).IsStatus(200).Body
        );
}
