using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.UnsavedTexts.Desk;

namespace NetworkBackend.Tests.Pictures.Desk;

/// <summary>The pictures of an update, in a browser without scripts.</summary>
[Collection("desk")]
[Trait("Size", "rest")]
public class EditingAGallery(RunningGateway gateway)
{
    private const string Save = "Lagre endringen";

    private static readonly NamedFile photo = new(Drawings.Png(8, 6), "foto.png");

    [Theory, InlineData(10), InlineData(20_000_000)]
    public async Task one_failed_picture_upload_keeps_the_text_and_the_other_pictures(int length)
    {
        using var kari = await Visitor.SignInAt(gateway, await gateway.CreateCentre());
        await kari.Follow("Skriv en sak");
        NamedFile[] files = [photo, new(new byte[length], "feil.jpg"), photo];

        await kari.Press(
            "Publiser",
            ("tittel-nb", "Tur"),
            ("tekst-nb", "Vi gikk."),
            ("bilde", files),
            ("alt", "Et fjell")
        );

        kari.Shows("feil.jpg");
        Assert.Equal(("Tur", 2), (Typist.ValueOf(kari, "tittel-nb"), Rows(kari).Length));

        var discarded = Rows(kari)[1];
        await kari.Press("Publiser", ($"uten-{discarded}", "on"));
        await gateway.Operator.Get($"/v1/pictures/{discarded}").IsStatus(404);
    }

    [Fact]
    public async Task captions_and_alt_texts_follow_their_pictures_when_a_colleague_reorders_the_gallery()
    {
        var centre = await gateway.CreateCentre();
        using var kari = await Visitor.SignInAt(gateway, centre);
        using var ola = await Visitor.SignInAt(gateway, centre);
        var ids = await Publish(kari);
        await ola.Open(kari.Address);
        await ola.Press("Flytt ned");
        await ola.Press(Save, ($"uten-{ids[2]}", "on"));

        await kari.Press(Save, ("alt", "Første"), ($"alt-{ids[1]}", "Andre"), ($"bildetekst-{ids[0]}", "Ny"));

        Assert.Equal(["B", "Ny"], Captions(kari));
        Assert.Equal(
            ["Andre", "Første"],
            kari.Page.QuerySelectorAll(".preview img").Select(it => it.GetAttribute("alt"))
        );
    }

    [Fact]
    public async Task personal_data_in_a_caption_triggers_the_personal_data_warning()
    {
        using var kari = await Visitor.SignInAt(gateway, await gateway.CreateCentre());
        var ids = await Publish(kari);

        await kari.Press(Save, ($"bildetekst-{ids[2]}", "Kari Navngitt har blitt rusfri."));

        kari.Shows("Kan alle lese dette");
    }

    [Fact]
    public async Task reverting_to_an_earlier_version_omits_an_erased_picture()
    {
        using var kari = await Visitor.SignInAt(gateway, await gateway.CreateCentre());
        var ids = await Publish(kari);
        var page = kari.Path;
        await kari.Press(Save, ($"uten-{ids[1]}", "on"));
        await kari.Follow("Slett bildet overalt");
        await kari.Press("Slett for godt");

        await kari.Open($"{page}/versjoner/1");
        await kari.Press("Ta tilbake");

        Assert.Equal(["B", "C"], Captions(kari));
    }

    [Fact]
    public async Task the_desk_search_finds_names_in_captions_credits_and_bylines()
    {
        var centre = await gateway.CreateCentre();
        using var kari = await Visitor.SignInAt(gateway, centre);
        var ids = await Publish(kari);
        await kari.Press(
            Save,
            ($"bildetekst-{ids[1]}", "Åse taler"),
            ($"foto-{ids[2]}", "Knipsrud"),
            ("skrevet-av", "Av Pennestad")
        );
        kari.ShowsNo("Tekst: Av");

        foreach (
            var (name, isFound) in new[] { ("åse", true), ("knips", true), ("pennestad", true), ("caption", false) }
        )
        {
            await kari.Open($"/desk/{centre}/saker?sok={name}");
            Assert.Equal(isFound, kari.Page.QuerySelector("main a[href*='/saker/upd-']") is not null);
        }
    }

    [Theory, InlineData("removed"), InlineData("moved"), InlineData("erased"), InlineData("replaced")]
    public async Task one_description_is_enough_until_the_first_picture_goes(string how)
    {
        using var kari = await Visitor.SignInAt(gateway, await gateway.CreateCentre());
        await kari.Follow("Skriv en sak");
        await kari.Press(
            "Publiser",
            ("tittel-nb", "Tur"),
            ("tekst-nb", "Vi gikk."),
            ("bilde", new[] { NewPhoto(), NewPhoto(), NewPhoto() }),
            ("alt", "Fjellet")
        );
        var page = kari.Path;
        await kari.Open(kari.Page.QuerySelector("aside .panel > p > a")!.GetAttribute("href")!);
        Assert.Equal(
            ["Fjellet", "Bilde 2 av 3", "Bilde 3 av 3"],
            kari.Page.QuerySelectorAll("figure img").Select(it => it.GetAttribute("alt"))
        );
        await kari.Open(page);
        if (how == "moved")
        {
            await kari.Press("Flytt ned");
        }
        else if (how == "erased")
        {
            await kari.Follow("Slett bildet overalt");
            await kari.Press("Slett for godt");
            await kari.Open(page);
        }

        await kari.Press(
            Save,
            ("uten-bilde", how == "removed" ? "on" : null),
            ("bilde", how == "replaced" ? photo : null)
        );

        kari.Shows(how == "replaced" ? "Skriv hva det nye viser" : "Skriv hva bildet viser");
        var unfolded = Assert.Single(kari.Page.QuerySelectorAll(".picture-rows .words > label input"));
        await kari.Press(Save, (unfolded.GetAttribute("name")!, "Vannet"));
        Assert.Equal("Vannet", kari.Page.QuerySelector(".preview img")!.GetAttribute("alt"));
    }

    private static async Task<string[]> Publish(Visitor writer)
    {
        await writer.Follow("Skriv en sak");
        await writer.Press(
            "Forhåndsvis",
            ("tittel-nb", "Tur"),
            ("tekst-nb", "Vi gikk."),
            ("bilde", new[] { NewPhoto(), NewPhoto(), NewPhoto() })
        );
        var ids = Rows(writer);
        await writer.Press(
            "Publiser",
            ($"bildetekst-{ids[0]}", "A"),
            ($"bildetekst-{ids[1]}", "B"),
            ($"bildetekst-{ids[2]}", "C")
        );
        Assert.Equal(["A", "B", "C"], Captions(writer));
        return ids;
    }

    private static NamedFile NewPhoto() => new(Drawings.UniquePng(), "foto.png");

    private static string[] Rows(Visitor writer) => Typist.ValueOf(writer, "bilder")!.Split(' ');

    private static IEnumerable<string> Captions(Visitor writer) =>
        writer.Page.QuerySelectorAll("figcaption").Select(it => it.TextContent.Trim());
}
