using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.PersonalData.Desk;

namespace NetworkBackend.Tests.Versions.Desk;

/// <summary>People read what stood before in a text that several of them write, and take it back.</summary>
[Collection("desk")]
[Trait("Size", "rest")]
public class TakingBackAVersion(RunningGateway gateway)
{
    [Fact]
    public async Task a_centre_whose_section_was_overwritten_is_notified_and_can_revert()
    {
        var (centre, other) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        using var lead = await Visitor.SignInAt(gateway, centre, "leader");
        using var colleague = await Visitor.SignInAt(gateway, other, "leader");
        await lead.Open($"/desk/{centre}/svar/ny");
        await lead.Press(
            "Lagre",
            ("tittel", gateway.UniqueName("Ny lov")),
            ("fra", "Departementet"),
            ("frist", "2099-03-01"),
            ("sporsmal", "Hva mener dere?")
        );
        await lead.Press("Be om innspill", ("med", new[] { other }), ("minst", "alle"));
        var section = $"{lead.Path[$"/desk/{centre}".Length..]}/del/1";
        await lead.Open($"/desk/{centre}{section}");
        await colleague.Open($"/desk/{other}{section}");
        await lead.Press("Lagre", ("tekst-del", "Vi sier ja."));
        await colleague.Press("Lagre", ("tekst-del", "Vi sier nei."));

        await colleague.Press("Lagre", ("velg-tekst-del", Mine(colleague, "tekst-del")));
        Assert.Equal("Vi sier nei.", Field(colleague, "tekst-del"));
        await lead.Open($"/desk/{centre}");
        lead.Shows("Noen valgte en annen tekst enn deres");
        await lead.Open(lead.Page.QuerySelector($"a[href$='{section}']")!.GetAttribute("href")!);
        lead.Shows($"{other} valgte sin egen tekst i stedet for deres");
        await lead.Follow("Se teksten vår");
        await lead.Press("Ta tilbake");

        Assert.Equal("Vi sier ja.", Field(lead, "tekst-del"));
        lead.ShowsNo("valgte sin egen tekst");
        await colleague.Open($"/desk/{other}");
        colleague.ShowsNo("Noen valgte");
    }

    [Fact]
    public async Task the_history_of_minutes_shows_authors_and_differences_but_no_erased_text()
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
        await writer.Press("Lagre", ("tekst-tekst", "Vi var ti."));
        await writer.Press("Lagre", ("tekst-tekst", "Vi var tolv."));
        await writer.Follow("Tidligere versjoner");
        Assert.Equal(2, writer.Page.QuerySelectorAll(".found li").Length);
        Assert.Contains("Kari", writer.Page.QuerySelector(".found li")!.TextContent, StringComparison.Ordinal);
        var list = writer.Address;
        await writer.Open($"{list}/2");
        Assert.Equal(
            ("ti", "tolv"),
            (writer.Page.QuerySelector(".runs del")!.TextContent, writer.Page.QuerySelector(".runs ins")!.TextContent)
        );

        await writer.Open($"{list}/1");
        var earlier = writer.Page;
        await writer.Press("Ta tilbake");
        Assert.Equal("Vi var ti.", Field(writer, "tekst-tekst"));
        await writer.Press("Lagre", ("tekst-tekst", "Vi var mange."), ("slett-gammelt", "on"));
        await writer.Open($"{list}/1");

        writer.Shows("Slettet");
        writer.ShowsNo("Vi var ti");
        writer.Page = earlier;
        earlier.QuerySelector("[name=nr]")!.SetAttribute("value", "0123456789abcdef");
        await writer.Press("Ta tilbake");
        await writer.Open($"/desk/{centre}/aktiviteter/{activity}/referat");
        Assert.Equal("Vi var mange.", Field(writer, "tekst-tekst"));
        using var stranger = await Visitor.SignInAt(gateway, await gateway.CreateCentre());
        await stranger.Open(list.Replace(centre, stranger.CurrentOrganisation, StringComparison.Ordinal));
        stranger.ShowsNo("Tidligere versjoner");
    }

    [Fact]
    public async Task a_centres_profile_can_be_reverted_to_an_earlier_version()
    {
        var centre = await gateway.CreateCentre();
        using var writer = await Visitor.SignInAt(gateway, centre);
        await writer.Open($"/desk/{centre}/senteret");
        await writer.Press("Lagre", ("om", "Et hus med kaffe."), ("sted", "Hamar"));
        await writer.Press("Lagre", ("om", "Et hus."), ("sted", "Hamar"));
        await writer.Follow("Tidligere versjoner");
        Assert.Contains("Kari", writer.Page.QuerySelector(".found li")!.TextContent, StringComparison.Ordinal);
        await writer.Open(writer.Page.QuerySelectorAll(".found a")[1].GetAttribute("href")!);

        await writer.Press("Ta tilbake");

        Assert.Equal("Et hus med kaffe.", Field(writer, "om"));
        using var stranger = await Visitor.SignInAt(gateway, await gateway.CreateCentre());
        await stranger.Open($"/desk/{stranger.CurrentOrganisation}/versjoner/senteret/{centre}/alt");
        stranger.ShowsNo("Et hus");
    }

    [Fact]
    public async Task reverting_an_activity_restores_its_texts_and_keeps_the_seat_count()
    {
        var centre = await gateway.CreateCentre();
        using var organiser = await Visitor.SignInAt(gateway, centre);
        await organiser.Open($"/desk/{centre}/aktiviteter/ny");
        await organiser.Press(
            "Lagre",
            ("tittel", "Kaffe"),
            ("fra", "2099-01-19T18:00"),
            ("til", "2099-01-19T20:00"),
            ("plasser", "8"),
            ("om", "Vi prater."),
            ("program", "18.00–18.30 Velkommen")
        );
        await organiser.Press(
            "Lagre utkastet",
            ("tittel", "Te"),
            ("om", "Vi tier."),
            ("program", ""),
            ("plasser", "12")
        );

        await organiser.Follow("Tidligere versjoner");
        await organiser.Open(organiser.Page.QuerySelectorAll(".found a")[^1].GetAttribute("href")!);
        await organiser.Press("Ta tilbake");

        Assert.Equal(
            ("Kaffe", "Vi prater.", "18.00–18.30 Velkommen", "12"),
            (
                Field(organiser, "tittel"),
                Field(organiser, "om"),
                Field(organiser, "program"),
                Field(organiser, "plasser")
            )
        );
    }

    [Fact]
    public async Task a_site_page_can_be_reverted_unless_the_version_was_erased()
    {
        var (centre, national) = (await gateway.CreateCentre(), gateway.UniqueName("nasjonalt"));
        await gateway
            .Operator.Put(
                $"/v1/networks/{national}",
                new { kind = "national", name = national },
                ("If-None-Match", "*")
            )
            .IsStatus(201);
        await gateway
            .Operator.Put(
                $"/v1/networks/{national}/members:sync",
                new { members = new[] { new { member = centre, role = "coordinator" } } }
            )
            .IsStatus(200);
        using var editor = await Visitor.SignInAt(gateway, centre);
        var page = gateway.UniqueName("side");
        await editor.Open($"/desk/{centre}/sider/ny");
        await editor.Press("Publiser", ("tittel-side", page), ("tekst-side", "Ring Kari."));
        await editor.Open($"/desk/{centre}/sider/{page}");
        await editor.Press("Publiser", ("tekst-side", "Ring oss."));

        var id = (await gateway.Public.Get($"/v1/pages/{page}")).Text("id");
        var versionsPath = $"/desk/{centre}/versjoner/side/{id}/alt";
        await editor.Open($"{versionsPath}/1");
        await editor.Press("Ta tilbake");
        Assert.Equal("Ring Kari.", Field(editor, "tekst-side"));
        await editor.Press("Publiser", ("tekst-side", "Ring oss."), ("slett-gammelt", "on"));
        await editor.Open($"{versionsPath}/1");
        editor.ShowsNo("Ring Kari");
        await editor.Open(versionsPath);
        Assert.Equal(2, editor.Page.QuerySelectorAll(".found a").Length);
    }

    [Fact]
    public async Task a_draft_update_can_be_reverted_to_an_earlier_version()
    {
        var centre = await gateway.CreateCentre();
        using var writer = await Visitor.SignInAt(gateway, centre);
        await writer.Follow("Skriv en sak");
        await writer.Press("Lagre uten å publisere", ("tittel-nb", "Tur"), ("tekst-nb", "Lang og god tekst."));
        await writer.Press("Lagre uten å publisere", ("tekst-nb", "Oi."));

        await writer.Follow("Tidligere versjoner");
        await writer.Open(writer.Page.QuerySelectorAll(".found a")[^1].GetAttribute("href")!);
        await writer.Press("Ta tilbake");

        Assert.Equal("Lang og god tekst.", Field(writer, "tekst-nb"));
    }

    [Fact]
    public async Task reverting_a_scheduled_update_to_personal_data_shows_the_personal_data_warning()
    {
        using var writer = await Visitor.SignInAt(gateway, await gateway.CreateCentre());
        await writer.Follow("Skriv en sak");
        await writer.Press(
            "Lagre uten å publisere",
            ("tittel-nb", "Tur"),
            ("tekst-nb", "Kari Hansen fra Hamar har schizofreni.")
        );
        await writer.Press("Publiser", ("tekst-nb", "Bli med."), ("nar", "2099-01-19T18:00"));
        writer.Shows("19. januar 2099");

        await writer.Follow("Tidligere versjoner");
        await writer.Open(writer.Page.QuerySelectorAll(".found a")[^1].GetAttribute("href")!);
        await writer.Press("Ta tilbake");

        writer.Shows(AskingAboutPersonalData.Question);
    }

    /// <summary>The answer that keeps one's own text alone.</summary>
    private static string? Mine(Visitor visitor, string field) =>
        visitor.Page.QuerySelector($"[name=velg-{field}][value^=min]")!.GetAttribute("value");

    private static string? Field(Visitor visitor, string name) =>
        visitor.Page.QuerySelector($"[name='{name}']") is { } field
            ? field.GetAttribute("value") ?? field.TextContent.Trim('\n')
            : null;
}
