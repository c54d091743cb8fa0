using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Consultations.Desk;

/// <summary>Centres carry a response that a program began without a text to its file.</summary>
[Collection("desk")]
public class AnsweringAHearing(RunningGateway gateway)
{
    private async Task<(Visitor Lead, Visitor Other, string Path)> Begun(params string[] partners)
    {
        var (centre, other) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        var lead = await Visitor.SignInAt(gateway, centre, "leader");
        await lead.Open($"/desk/{centre}/svar/ny");
        lead.Shows("Alle kan lese disse opplysningene på nettstedet");
        await lead.Press(
            "Lagre",
            ("tittel", gateway.UniqueName("Ny lov")),
            ("fra", "Departementet"),
            ("frist", "2099-03-01"),
            ("sporsmal", "Hva mener dere?")
        );
        var path = lead.Path[$"/desk/{centre}".Length..];
        await EmptyText.Begin(gateway, lead, [other, .. partners]);
        lead.Shows("Teksten skrives");
        var colleague = await Visitor.SignInAt(gateway, other, "leader");
        await colleague.Open($"/desk/{other}{path}");
        return (lead, colleague, path);
    }

    [Fact]
    public async Task a_non_binding_quorum_is_worded_as_an_agreement_and_not_a_requirement()
    {
        var (lead, other, _) = await Begun();
        using var disposed = lead;
        using var alsoDisposed = other;

        other.Shows("Dere har avtalt minst 2 signaturer.");
        other.ShowsNo("Minst 2 må signere");
    }

    [Fact]
    public async Task a_suggestion_sent_after_abandonment_is_refused_and_its_text_stays_on_the_page()
    {
        var (lead, other, path) = await Begun();
        using var disposed = lead;
        using var alsoDisposed = other;
        await lead.Follow("Hva mener dere?");
        await lead.Press("Lagre", ("tittel-del", "Kort sagt"), ("tekst-del", "Vi vil ha mindre tvang."));
        await other.Follow("Hva mener dere?");
        await lead.Open($"/desk/{lead.CurrentOrganisation}{path}");
        await lead.Press("Ikke svar likevel", ("grunn", "For sent"));
        await lead.Follow("Vis som brev");
        Assert.Equal(
            $"/desk/{lead.CurrentOrganisation}{path}",
            lead.Page.QuerySelector(".back a")!.GetAttribute("href")
        );

        await other.Press("Send forslagene", ("tekst-del", "Vi vil ha **ingen** tvang."));

        other.Shows("Teksten tar ikke imot forslag og kommentarer nå.");
        Assert.Equal("Vi vil ha **ingen** tvang.", other.Page.QuerySelector("textarea[readonly]")!.TextContent.Trim());
    }

    [Fact]
    public async Task two_centres_write_sign_and_publish_a_joint_response()
    {
        var (lead, other, path) = await Begun();
        using var disposed = lead;
        using var alsoDisposed = other;
        await lead.Follow("Hva mener dere?");
        await lead.Press(
            "Lagre",
            ("tittel-del", "Kort sagt"),
            ("tekst-del", "Vi vil ha mindre tvang. Ring 912 34 567.")
        );
        await other.Follow("Hva mener dere?");
        await other.Press("Send forslagene", ("tekst-del", "Vi vil ha **ingen** tvang. Ring 912 34 567."));
        other.Shows("Forslaget er sendt");
        await lead.Open($"/desk/{lead.CurrentOrganisation}{path}");
        Assert.Equal("mindre", lead.Page.QuerySelector(".runs del")!.TextContent.Trim());
        Assert.Equal("ingen", lead.Page.QuerySelector(".runs ins")!.TextContent.Trim());
        await lead.Press("Godta");
        lead.Shows("ingen tvang");

        await lead.Open($"/desk/{lead.CurrentOrganisation}{path}");
        await lead.Press("Dette kan stå");
        await lead.Press("Be om signaturer");
        await other.Open($"/desk/{other.CurrentOrganisation}");
        other.Shows("Les høringssvaret og svar");
        foreach (var leader in new[] { lead, other })
        {
            await leader.Open($"/desk/{leader.CurrentOrganisation}{path}/signer");
            await leader.Press("Gi svar", ("svar", "Sign"));
        }

        await lead.Open($"/desk/{lead.CurrentOrganisation}{path}");
        await lead.Press("Lag det ferdige svaret");

        Assert.Contains("Svaret er ferdig. Send det", await Waiting(lead), StringComparison.Ordinal);
        await lead.Open($"/desk/{lead.CurrentOrganisation}{path}");
        await lead.Press("Vi har sendt svaret");
        lead.Shows("Svaret er ferdig og offentlig.");
        await lead.Press("Lagre", ("kvittering", "Takk"), ("adresse", ""));
        Assert.Equal("Takk", lead.Page.QuerySelector("[name=kvittering]")!.GetAttribute("value"));
        Assert.DoesNotContain("Send det", await Waiting(lead), StringComparison.Ordinal);
        await other.Open($"/desk/{other.CurrentOrganisation}{path}");
        other.Shows("har sendt det til dem som spurte.");
        await other.Follow("Vis som brev");
        Assert.Contains("ingen tvang", other.Page.Body!.TextContent, StringComparison.Ordinal);
        await lead.Open(path.Replace("/svar/", "/horingssvar/", StringComparison.Ordinal));
        Assert.Equal(2, lead.Page.QuerySelectorAll(".signatures li").Length);
        Assert.StartsWith(
            "Kort sagt Vi vil ha ingen tvang",
            string.Join(
                ' ',
                lead.Page.QuerySelector(".text section")!
                    .TextContent.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)
            ),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task two_centres_and_a_member_follow_their_tasks_to_a_response_with_three_signatures()
    {
        var organisation = gateway.UniqueName("kommune");
        Assert.Equal(
            201,
            (
                await gateway.Operator.Put(
                    $"/v1/members/{organisation}",
                    new { kind = "municipality", name = "Lillevik kommune" },
                    ("If-None-Match", "*")
                )
            ).Status
        );
        var (lead, other, path) = await Begun(organisation);
        using var disposed = lead;
        using var alsoDisposed = other;
        using var partner = await Visitor.SignInAt(gateway, organisation, "leader");
        Assert.Contains("Skriv deres del av høringssvaret", await Waiting(partner), StringComparison.Ordinal);
        partner.ShowsNo("Skriv en sak");
        await lead.Follow("Hva mener dere?");
        await lead.Press("Lagre", ("tekst-del", "Vi vil ha mindre tvang."));
        Assert.DoesNotContain("Skriv deres del", await Waiting(partner), StringComparison.Ordinal);

        await partner.Open($"/desk/{organisation}{path}");
        await partner.Press("Send kommentar", ("kommentar", "Hva med kommunene?"));
        Assert.Contains("Svar på forslag og kommentarer", await Waiting(lead), StringComparison.Ordinal);
        Assert.DoesNotContain("Svar på forslag", await Waiting(other), StringComparison.Ordinal);
        await lead.Open($"/desk/{lead.CurrentOrganisation}{path}");
        await lead.Press("Svar", ("kommentar", "Skriv gjerne om dem."));
        Assert.DoesNotContain("Svar på forslag", await Waiting(lead), StringComparison.Ordinal);
        Assert.Contains("Svar på forslag", await Waiting(partner), StringComparison.Ordinal);
        await partner.Open($"/desk/{organisation}{path}");
        await partner.Press("Ferdig snakket");
        Assert.DoesNotContain("Svar på forslag", await Waiting(partner), StringComparison.Ordinal);

        Assert.Contains("spør de andre om de står bak", await Waiting(lead), StringComparison.Ordinal);
        await lead.Open($"/desk/{lead.CurrentOrganisation}{path}");
        await lead.Press("Be om signaturer");
        foreach (var leader in new[] { lead, other, partner })
        {
            Assert.Contains("Les høringssvaret og svar", await Waiting(leader), StringComparison.Ordinal);
            await leader.Open($"/desk/{leader.CurrentOrganisation}{path}/signer");
            await leader.Press("Gi svar", ("svar", "Sign"));
        }

        Assert.Contains("Lag det ferdige svaret", await Waiting(lead), StringComparison.Ordinal);
        await lead.Open($"/desk/{lead.CurrentOrganisation}{path}");
        await lead.Press("Lag det ferdige svaret");
        await lead.Press("Vi har sendt svaret");
        await lead.Open(path.Replace("/svar/", "/horingssvar/", StringComparison.Ordinal));
        Assert.Equal(3, lead.Page.QuerySelectorAll(".signatures li").Length);
        Assert.Contains(
            "Lillevik kommune",
            lead.Page.QuerySelector(".signatures")!.TextContent,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task conflicting_edits_of_one_paragraph_show_both_versions_to_choose_from()
    {
        var (lead, other, _) = await Begun();
        using var disposed = lead;
        using var alsoDisposed = other;
        await lead.Follow("Hva mener dere?");
        await lead.Press("Lagre", ("tekst-del", "Første avsnitt.\n\nVi sier ja."));
        await other.Follow("Hva mener dere?");

        await lead.Press("Lagre", ("tekst-del", "Første avsnitt.\n\nVi sier kanskje."));
        await other.Press("Lagre", ("tekst-del", "Første avsnitt.\n\nVi sier nei."));

        other.Shows($"{lead.CurrentOrganisation} lagret her mens du skrev");
        Assert.Contains("kanskje", other.Page.QuerySelector(".theirs")!.TextContent, StringComparison.Ordinal);
        await other.Press(
            "Lagre",
            ("velg-tekst-del", other.Page.QuerySelector("[name=velg-tekst-del][value^=deres]")!.GetAttribute("value"))
        );
        Assert.Equal(
            "Første avsnitt.\n\nVi sier kanskje.",
            other.Page.QuerySelector("[name=tekst-del]")!.TextContent.Trim()
        );
    }

    [Fact]
    public async Task two_colleagues_starting_the_same_new_section_lose_neither_text_nor_title()
    {
        var (lead, other, _) = await Begun();
        using var disposed = lead;
        using var alsoDisposed = other;
        await lead.Follow("Ny del");
        other.ShowsNo("Ny del"); // only the lead can save one
        using var colleague = await Visitor.SignInAt(gateway, lead.CurrentOrganisation);
        await colleague.Open(lead.Address);

        await lead.Press("Lagre", ("tittel-del", "Innledning"), ("tekst-del", "Vi er fem sentre."));
        await colleague.Press("Lagre", ("tittel-del", "Til slutt"), ("tekst-del", "Takk for høringen."));

        var text = colleague.Page.QuerySelector("[name=tekst-del]")!.TextContent;
        Assert.Contains("Takk for høringen.", text, StringComparison.Ordinal);
        Assert.Contains("Vi er fem sentre.", text, StringComparison.Ordinal);
        await colleague.Press("Lagre", ("tekst-del", "Vi er fem sentre. Takk for høringen."));
        Assert.Equal("Til slutt", colleague.Page.QuerySelector("h1")!.TextContent);
    }

    [Fact]
    public async Task concurrent_edits_of_a_sections_title_and_text_are_merged()
    {
        var (lead, other, _) = await Begun();
        using var disposed = lead;
        using var alsoDisposed = other;
        await lead.Follow("Hva mener dere?");
        await lead.Press("Lagre", ("tekst-del", "Første.\n\nAndre."));
        await other.Follow("Hva mener dere?");

        await lead.Press("Lagre", ("tittel-del", "Hva vi mener"));
        await other.Press("Lagre", ("tekst-del", "Første.\n\nAndre, og tredje."));

        Assert.Equal("Hva vi mener", other.Page.QuerySelector("h1")!.TextContent);
        Assert.Equal("Første.\n\nAndre, og tredje.", other.Page.QuerySelector("[name=tekst-del]")!.TextContent.Trim());
    }

    [Fact]
    public async Task concurrent_corrections_of_different_consultation_fields_are_merged()
    {
        var centre = await gateway.CreateCentre();
        using var one = await Visitor.SignInAt(gateway, centre);
        using var other = await Visitor.SignInAt(gateway, centre);
        await one.Open($"/desk/{centre}/svar/ny");
        await one.Press(
            "Lagre",
            ("tittel", "Ny lov"),
            ("fra", "Departementet"),
            ("frist", "2099-03-01"),
            ("saksnummer", "26/1")
        );
        await one.Follow("Rett høringen");
        await other.Open(one.Address);
        await one.Press("Lagre", ("saksnummer", ""));
        await other.Press("Lagre", ("tittel", "Endringer i loven"));
        Assert.Equal("Endringer i loven", other.Page.QuerySelector("h1")!.TextContent);
        await other.Follow("Rett høringen");
        Assert.Equal("", other.Page.QuerySelector("[name=saksnummer]")!.GetAttribute("value") ?? "");
    }

    [Fact]
    public async Task the_final_letter_has_the_ordered_sections_and_the_contact_person()
    {
        var (lead, other, path) = await Begun();
        using var disposed = lead;
        using var alsoDisposed = other;
        var itemPath = $"/desk/{lead.CurrentOrganisation}{path}";
        foreach (
            var (title, text) in new[]
            {
                ("Innledning", "Vi er to sentre."),
                ("Uten innhold", ""),
                ("Feil", "Dette skal bort."),
            }
        )
        {
            await lead.Open(itemPath);
            await lead.Follow("Ny del");
            await lead.Press("Lagre", ("tittel-del", title), ("tekst-del", text));
        }

        await lead.Open($"{itemPath}/del/1");
        await lead.Press("Lagre", ("tekst-del", "Vi sier ja."));
        await lead.Open(itemPath);
        await lead.Press("Opp"); // the first button is that of the second section
        await lead.Press("Slett", ("del", "4"));
        lead.Shows("Hent tilbake");
        lead.Shows("kommer ikke med: «Uten innhold»");

        await lead.Press("Be om signaturer");
        foreach (var leader in new[] { lead, other })
        {
            await leader.Open($"/desk/{leader.CurrentOrganisation}{path}/signer");
            await leader.Press("Gi svar", ("svar", "Sign"));
        }

        await lead.Open(itemPath);
        await lead.Press("Lag det ferdige svaret", ("kontakt", "Ola Nordmann"), ("telefon", "73 00 00 00"));
        await lead.Open($"{itemPath}/brev");

        Assert.StartsWith("Høringssvar: ", lead.Page.QuerySelector("h1")!.TextContent, StringComparison.Ordinal);
        Assert.Equal(
            ["1. Innledning", "2. Hva mener dere?"],
            lead.Page.QuerySelectorAll("main h2").Take(2).Select(it => it.TextContent)
        );
        Assert.Contains(
            "KontaktpersonOla NordmannTelefon73 00 00 00",
            lead.Page.QuerySelector("header")!.TextContent,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task a_dissent_needs_a_statement_and_is_otherwise_shown_as_a_no_without_words()
    {
        var (lead, other, path) = await Begun();
        using var disposed = lead;
        using var alsoDisposed = other;
        await lead.Follow("Hva mener dere?");
        await lead.Press("Lagre", ("tekst-del", "Ja."));
        await lead.Open($"/desk/{lead.CurrentOrganisation}{path}");
        await lead.Press("Be om signaturer");
        await other.Open($"/desk/{other.CurrentOrganisation}{path}/signer");
        await other.Press("Gi svar", ("svar", "Dissent"));
        other.Shows($"{other.CurrentOrganisation}: Signerer ikke");

        await other.Press("Gi svar", ("svar", "Dissent"), ("ord", "Vi mener nei."));

        other.Shows("Uenig, med egne ord");
    }

    private static async Task<string> Waiting(Visitor visitor)
    {
        await visitor.Open($"/desk/{visitor.CurrentOrganisation}");
        return visitor.Text;
    }
}
