using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.UnsavedTexts.Desk;
using SkiaSharp;

namespace NetworkBackend.Tests.Updates.Desk;

/// <summary>Two centres publish an item together, with forms alone.</summary>
[Collection("desk")]
public class WritingTogether(RunningGateway gateway)
{
    [Fact]
    public async Task a_co_published_update_shows_the_other_centre_on_the_public_page()
    {
        var (centre, other) = (await gateway.CreateCentre(), await gateway.CreateCentre("regional"));
        using var writer = await Visitor.SignInAt(gateway, centre);
        using var asked = await Visitor.SignInAt(gateway, other);
        var title = gateway.UniqueName("Bålkveld 4. mars <i>og</i> \"mer\"");

        await writer.Follow("Skriv en sak");
        await writer.Press(
            "Publiser",
            ("tittel-nb", title),
            ("tekst-nb", "Vi tenner bål **kl. 18**."),
            ("bilde", Picture()),
            ("alt", "Et bål"),
            ("spor", new[] { "regionale" })
        );
        writer.Shows("Saken er publisert");
        await asked.Open($"/desk/{other}");
        Assert.StartsWith("(1)", asked.Page.Title, StringComparison.Ordinal);
        await asked.Follow("Les og svar");
        await asked.Press("Ja, vi står bak");
        asked.Shows("Ingenting venter");

        await writer.Follow("Saker");
        await writer.Follow(title);
        await writer.Follow("Vis på nettstedet");
        Assert.Equal(title, writer.Page.QuerySelector("h1")!.TextContent);
        Assert.Contains(other, writer.Page.QuerySelector("h1 + p")!.TextContent, StringComparison.Ordinal);
        Assert.Equal("Et bål", writer.Page.QuerySelector("main img")!.GetAttribute("alt"));
    }

    [Fact]
    public async Task an_update_can_be_published_from_the_nynorsk_desk()
    {
        using var writer = await Visitor.SignInAt(gateway, await gateway.CreateCentre());
        await writer.Open("/desk?sprak=nn");
        await writer.Follow("Skriv ei sak");
        await writer.Press("Publiser", ("tittel-nb", "På tur"), ("tekst-nb", "Bli med."));
        writer.Shows("Saka er publisert");
        await writer.Follow("Vis på nettstaden");
        Assert.StartsWith("/nn/", writer.Address, StringComparison.Ordinal);
    }

    [Fact]
    public async Task an_update_can_be_scheduled_at_the_desk_and_the_schedule_cleared()
    {
        using var writer = await Visitor.SignInAt(gateway, await gateway.CreateCentre());
        await writer.Follow("Skriv en sak");
        await writer.Press("Publiser", ("tittel-nb", "Bare en tittel"));
        writer.Shows("Skriv litt tekst");
        await writer.Press("Publiser", ("tekst-nb", "Og nå en tekst."), ("nar", "2099-01-19T18:00"));
        writer.Shows("19. januar 2099");

        await writer.Press("Lagre uten å publisere", ("nar", ""));

        writer.ShowsNo("19. januar 2099");
    }

    [Fact]
    public async Task missing_alt_text_gets_422_and_the_form_keeps_the_typed_text()
    {
        using var writer = await Visitor.SignInAt(gateway, await gateway.CreateCentre());
        await writer.Follow("Skriv en sak");
        await writer.Press(
            "Publiser",
            ("tittel-nb", "Uten ord for bildet"),
            ("tekst-nb", "Linje én\nlinje to"),
            ("bilde", Picture())
        );
        Assert.Equal(422, writer.Status);
        writer.Shows("Skriv hva bildet viser");

        await writer.Press("Publiser", ("alt", "Nå med ord"));

        Assert.Equal("Linje én\nlinje to", writer.Page.QuerySelector("textarea")!.TextContent.TrimStart('\n'));
        writer.Shows("Saken er publisert");
    }

    [Fact]
    public async Task adding_or_removing_a_picture_survives_a_preview_before_saving()
    {
        using var writer = await Visitor.SignInAt(gateway, await gateway.CreateCentre());
        await writer.Follow("Skriv en sak");
        await writer.Press("Lagre uten å publisere", ("tittel-nb", "Tur"), ("tekst-nb", "Bli med."));
        await writer.Press("Forhåndsvis", ("bilde", Picture()), ("alt", "En tur"));
        await writer.Press("Lagre uten å publisere");
        await writer.Open(writer.Address);
        Assert.Equal("En tur", writer.Page.QuerySelector("form img")?.GetAttribute("alt"));

        await writer.Press("Forhåndsvis", ("uten-bilde", "on"));
        await writer.Press("Lagre uten å publisere");
        await writer.Open(writer.Address);

        Assert.Null(writer.Page.QuerySelector("form img"));
    }

    [Fact]
    public async Task conflicting_edits_show_both_texts_and_the_writer_chooses_one()
    {
        var centre = await gateway.CreateCentre();
        using var one = await Visitor.SignInAt(gateway, centre);
        using var other = await Visitor.SignInAt(gateway, centre);
        await one.Follow("Skriv en sak");
        await one.Press("Lagre uten å publisere", ("tittel-nb", "Møte"), ("tekst-nb", "Kl. 10."));
        await other.Open(one.Address);

        await one.Press("Lagre uten å publisere", ("tekst-nb", "Kl. 11."));
        await other.Press("Lagre uten å publisere", ("tekst-nb", "Kl. 12."));

        other.Shows("lagret her mens du skrev");
        other.ShowsNo("Noen andre");
        Assert.Contains("Kl. 11.", other.Page.QuerySelector(".theirs")!.TextContent, StringComparison.Ordinal);
        await other.Press(
            "Lagre uten å publisere",
            ("velg-tekst-nb", other.Page.QuerySelector("[value^=min-]")!.GetAttribute("value"))
        );
        Assert.Equal("Kl. 12.", other.Page.QuerySelector("textarea")!.TextContent.Trim());
    }

    [Theory]
    [InlineData("Lagre uten å publisere")]
    [InlineData("Publiser")]
    public async Task concurrent_edits_of_different_paragraphs_are_merged(string button)
    {
        using var writer = await Visitor.SignInAt(gateway, await gateway.CreateCentre());
        await writer.Follow("Skriv en sak");
        await writer.Press(button, ("tittel-nb", "Møte"), ("tekst-nb", "Kl. 10.\n\nI stua."));
        var otherWindow = writer.Page;
        await writer.Press("Lagre", ("tekst-nb", "Kl. 11.\n\nI stua."));

        writer.Page = otherWindow;
        await writer.Press("Lagre", ("tekst-nb", "Kl. 10.\n\nI hagen."));

        Assert.Equal((200, "Kl. 11.\n\nI hagen."), (writer.Status, Typist.ValueOf(writer, "tekst-nb")));
    }

    [Fact]
    public async Task a_conflict_with_the_writers_own_other_window_is_reported_as_such()
    {
        using var writer = await Visitor.SignInAt(gateway, await gateway.CreateCentre());
        await writer.Follow("Skriv en sak");
        await writer.Press("Lagre uten å publisere", ("tittel-nb", "Møte"), ("tekst-nb", "Kl. 10."));
        var otherWindow = writer.Page;
        await writer.Press("Lagre uten å publisere", ("tekst-nb", "Kl. 11."));

        writer.Page = otherWindow;
        await writer.Press("Lagre uten å publisere", ("tekst-nb", "Kl. 12."));

        writer.Shows("Du har selv lagret her");
    }

    [Fact]
    public async Task pressing_enter_in_the_update_form_saves_the_update()
    {
        using var writer = await Visitor.SignInAt(gateway, await gateway.CreateCentre());
        await writer.Follow("Skriv en sak");
        await writer.PressEnter(("tittel-nb", "Tur"), ("tekst-nb", "Bli med."));
        writer.Shows("Utkastet er lagret.");
        Assert.Null(writer.Page.QuerySelector("[name=tittel-nn]"));

        await writer.Press("Publiser");
        await writer.PressEnter(("tittel-nb", "Lang tur"));
        await writer.Open(writer.Address);

        Assert.Equal("Lang tur", writer.Page.QuerySelector("[name=tittel-nb]")!.GetAttribute("value"));
    }

    [Fact]
    public async Task correcting_a_scheduled_update_keeps_the_publication_time()
    {
        using var writer = await Visitor.SignInAt(gateway, await gateway.CreateCentre());
        await writer.Follow("Skriv en sak");
        await writer.Press("Publiser", ("tittel-nb", "Tur"), ("tekst-nb", "Bli med."), ("nar", "2099-01-19T18:00"));
        Assert.Equal(
            "Lagre endringen",
            Assert.Single(writer.Page.QuerySelectorAll(".send button:not(.quiet)")).TextContent
        );

        await writer.Press("Lagre endringen", ("tekst-nb", "Bli med på tur."));
        await writer.Open(writer.Address);

        writer.Shows("19. januar 2099");
        Assert.Equal("Bli med på tur.", writer.Page.QuerySelector("textarea")!.TextContent.Trim());
    }

    [Fact]
    public async Task new_updates_and_activities_default_to_nynorsk_at_a_nynorsk_centre()
    {
        var centre = await gateway.CreateCentre();
        using var writer = await Visitor.SignInAt(gateway, centre);
        await writer.Open($"/desk/{centre}/senteret");
        await writer.Press("Lagre", ("sprakform", "nn"));
        await writer.Open($"/desk/{centre}");
        await writer.Follow("Skriv en sak");
        Assert.Null(writer.Page.QuerySelector("[name=tittel-nb]"));

        await writer.Press("Publiser", ("tittel-nn", "På tur"), ("tekst-nn", "Bli med."));

        writer.Shows("Saken er publisert");
        var update = await gateway.Public.Get($"/v1/updates/{writer.CurrentId}").IsStatus(200);
        Assert.Equal(
            ["nn"],
            update.Json.GetProperty("texts").EnumerateArray().Select(it => it.GetProperty("language").GetString())
        );
        await writer.Open($"/desk/{centre}/aktiviteter/ny");
        await writer.Press(
            "Lagre",
            ("tittel", "Kaffi"),
            ("fra", "2099-01-19T18:00"),
            ("til", "2099-01-19T20:00"),
            ("sted", "Hamar"),
            ("plasser", "8")
        );
        var activity = await gateway.Operator.Get($"/v1/activities/{writer.CurrentId}");
        Assert.Equal("nn", activity.IsStatus(200).Text("language"));
    }

    [Fact]
    public async Task concurrent_edits_in_different_languages_are_merged()
    {
        var centre = await gateway.CreateCentre();
        using var one = await Visitor.SignInAt(gateway, centre);
        using var other = await Visitor.SignInAt(gateway, centre);
        await one.Follow("Skriv en sak");
        await one.Press("Lagre uten å publisere", ("tittel-nb", "Møte"), ("tekst-nb", "Kl. 10."));
        await other.Open(one.Address);
        await other.Press("nynorsk");

        await one.Press("Lagre uten å publisere", ("tekst-nb", "Kl. 11."));
        await other.Press("Lagre uten å publisere", ("tittel-nn", "Møte på nynorsk"));

        Assert.Equal("Kl. 11.", other.Page.QuerySelector("[name=tekst-nb]")!.TextContent.Trim());
        Assert.Equal("Møte på nynorsk", other.Page.QuerySelector("[name=tittel-nn]")!.GetAttribute("value"));
    }

    [Fact]
    public async Task a_form_sent_after_the_session_expired_can_be_resent_after_signing_in()
    {
        var centre = await gateway.CreateCentre();
        using var writer = await Visitor.SignInAt(gateway, centre);
        await writer.Follow("Skriv en sak");
        using Visitor signedOut = new(gateway.Public.Http.BaseAddress!) { Page = writer.Page };

        await signedOut.Press(
            "Publiser",
            ("tittel-nb", "Skrevet i en time"),
            ("tekst-nb", "\nMed \"mye\" <b>tekst</b>")
        );
        Assert.Equal(401, signedOut.Status);
        using Visitor again = await Visitor.SignInAt(gateway, centre);
        again.Page = signedOut.Page;
        await again.Press("Send det du skrev");

        again.Shows("Saken er publisert");
        Assert.Contains(
            "Med \"mye\" <b>tekst</b>",
            again.Page.QuerySelector("textarea")!.TextContent,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task an_update_withdrawn_and_erased_at_the_desk_returns_410()
    {
        using var writer = await Visitor.SignInAt(gateway, await gateway.CreateCentre());
        await writer.Follow("Skriv en sak");
        await writer.Press("Publiser", ("tittel-nb", "Feil"), ("tekst-nb", "Navnet på noen"));
        await writer.Follow("Vis på nettstedet");
        var address = writer.Address;
        await writer.Open($"/desk/{writer.Page.QuerySelector("h1 + p a")!.GetAttribute("href")!.Split('/')[^1]}/saker");
        await writer.Follow("Feil");

        await writer.Follow("Trekk saken tilbake");
        await writer.Press("Trekk saken tilbake", ("grunn", "Feil person"), ("slett", "on"));
        await writer.Open(address);

        Assert.Equal(410, writer.Status);
    }

    internal static byte[] Picture()
    {
        using SKBitmap bitmap = new(40, 30);
        bitmap.Erase(SKColors.Orange);
        return bitmap.Encode(SKEncodedImageFormat.Png, 90).ToArray();
    }
}
