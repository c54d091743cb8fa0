using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Silo;

namespace NetworkBackend.Tests.Consultations.Desk;

/// <summary>A lead asks one party about a draft, without scripts.</summary>
[Collection("desk")]
[Trait("Size", "rest")]
public sealed class AskingAboutADraft(RunningGateway gateway) : IAsyncLifetime
{
    private const string Draft = "## Kort sagt\n\nVi støtter forslaget.\n\n## Tvang\n\nGunnvor ba om fire uker.";
    private const string Confirm = "Dette kan stå, gå videre";
    private const string Finish = "Lag det ferdige svaret";
    private const string Decided = "Dere har fått svar på et forslag eller en kommentar";
    private const string Sent = "Vi har sendt svaret";
    private string leadId = "";
    private string partyId = "";
    private string id = "";
    private Visitor lead = null!;
    private Visitor party = null!;

    public async Task InitializeAsync()
    {
        leadId = await gateway.Centre();
        partyId = await gateway.Centre();
        lead = await Visitor.For(gateway, leadId, "leader");
        party = await Visitor.For(gateway, partyId, "leader");
    }

    public Task DisposeAsync()
    {
        lead.Dispose();
        party.Dispose();
        return Task.CompletedTask;
    }

    [Theory]
    [InlineData("ny", Finish, Sent), InlineData("ny-muntlig", "Lag det ferdige notatet", "Vi har sendt notatet")]
    [InlineData("ny-kronikk", "Kronikken står på trykk")]
    public async Task the_letter_prints_a_renewed_reservation_and_omits_a_lead_that_did_not_sign(
        string kind,
        params string[] buttons
    )
    {
        await Ask(kind);
        await Reload();
        Assert.Null(party.Page.QuerySelector("[name=svar][checked]"));
        await party.Press("Gi svar", ("svar", "SignExcept"), ("ord", "Ikke om tvang."));

        await Correct();
        Assert.Equal("Gunnvor ba om fireseks uker.", party.Page.QuerySelector(".runs")!.TextContent.Trim());
        await party.Press("Gi svar");
        await Reload();
        foreach (var button in buttons)
        {
            await lead.Press(button);
        }

        var page = await PublicPage();
        Assert.Matches($"(?s)seks uker.*{partyId}\\s*Signert med forbehold.*Ikke om tvang", page);
        Assert.DoesNotMatch($@"{leadId}\b|sammen", page);
    }

    [Fact]
    public async Task finishing_is_refused_after_an_answer_that_the_lead_has_not_seen()
    {
        await Ask();
        await Reload();
        await party.Follow("Foreslå endring");
        await party.Press("Foreslå endring", ("tekst-del", $"{Draft} Takk."));
        await lead.Press("Gi svar", ("svar", "Sign"));
        Assert.Matches($"(?s)Disse kommer ikke med: {partyId}.*Forslag fra {partyId} er ikke avgjort", lead.Text);

        await party.Press("Gi svar", ("svar", "Dissent"));
        await lead.Press(Finish);

        lead.Shows("er endret mens du leste");
        await lead.Press(Finish);
        await lead.Press(Sent);
        Assert.Matches($@"{partyId}\s*Signerer ikke", await PublicPage());
        Assert.Matches($@"har skrevet under\s*{leadId}\s*Signert\s*Har ikke skrevet under\s*{partyId}", party.Text);
        Assert.DoesNotMatch("Uten standpunkt|Avstår", party.Text);
        Assert.Matches(
            @"^\s*Kort sagt\s+Vi støtter forslaget.\s*$",
            party.Page.QuerySelector(".text section")!.TextContent
        );
    }

    [Fact]
    public async Task a_new_headline_needs_new_answers_and_a_printed_op_ed_names_no_dissenter()
    {
        await Ask("ny-kronikk");
        await Reload();
        await party.Press("Gi svar", ("svar", "Dissent"), ("ord", "For skarpt."));
        await lead.Press("Gi svar", ("svar", "Sign"));

        await lead.Follow("Endre overskrift, avis eller tema");
        await lead.Press("Lagre", ("tittel", "Gi oss tid"));

        Assert.Null(lead.Page.QuerySelector("[name=sett]"));
        await lead.Press("Gi svar");
        await lead.Press("Kronikken står på trykk");
        Assert.DoesNotMatch($@"{partyId}\b|skarpt", await PublicPage());
    }

    [Fact]
    public async Task personal_data_in_a_draft_must_be_confirmed_before_the_parties_are_asked()
    {
        await Ask(draft: "Ring 912 34 567.");
        await gateway.Operator.Get($"/v1/consultations/{id}/response").IsStatus(404);
        await lead.Press("Rett teksten");
        await lead.Press("Be om svar", ("med", partyId));
        await lead.Press(Confirm);

        await lead.Follow("Rett teksten");
        await lead.Press("Lagre", ("tekst-del", "Ring 912 34 567. Skriv til kari@example.org."));
        Assert.Equal("kari@example.org", lead.Page.QuerySelectorAll("mark").Single().TextContent);
        await lead.Press(Confirm);

        await Reload();
        await party.Follow("Foreslå endring");
        await party.Press("Foreslå endring", ("tekst-del", "Ring 912 34 567. Skriv til ola@example.org."));
        await Reload();
        await lead.Press("Godta");
        await lead.Press(Confirm);
        await lead.Press("Gi svar", ("svar", "SignExcept"), ("ord", "Spør per@example.org."));
        await lead.Press(Confirm);
        await lead.Press(Finish);
        await lead.Press(Sent);

        Assert.Matches("(?s)ola@example.org.*per@example.org", await PublicPage());
    }

    [Fact]
    public async Task an_answer_to_a_text_that_was_corrected_meanwhile_is_refused_and_kept()
    {
        await Ask();
        await Reload();
        await lead.Follow("Rett teksten");
        await lead.Press("Lagre", ("tekst-del", "Noe helt annet."));

        await party.Press("Gi svar", ("svar", "Dissent"), ("ord", "For kort."));

        Assert.Matches("(?s)Teksten er endret mens du leste.*Noe helt annet.*For kort", party.Text);
        party.Shows($"{partyId}: har ikke svart");
    }

    [Theory, InlineData("del", "Gunnvor", "Åsmund"), InlineData("ord", "Åsmund", "Gunnvor")]
    public async Task a_name_in_a_published_text_is_found_and_erased(string part, string name, string kept)
    {
        await Ask();
        await Reload();
        await party.Press("Gi svar", ("svar", "Dissent"), ("ord", "Åsmund er uenig."));
        await Correct();
        await lead.Press("Gi svar", ("svar", "Sign"));
        await lead.Press(Finish);
        await lead.Press(Sent);
        Assert.Contains(
            "Uenig, med egne ord (gjelder et tidligere utkast)",
            await PublicPage(),
            StringComparison.Ordinal
        );
        var search = $"/desk/{leadId}/svar?sok={name.ToUpperInvariant()}";
        await lead.Open(search);
        await lead.Follow("Ny lov");
        lead.Shows("blir filen også slettet.");

        await lead.Press("Slett dette for godt", ("hva", part == "del" ? "del:1" : $"ord:{partyId}"));

        Assert.Matches("(?s)slettet for godt.*Den ferdige filen er slettet", lead.Text);
        Assert.DoesNotContain(name, await PublicPage(), StringComparison.Ordinal);
        party.Shows(kept);
        await gateway.Public.Get($"/v1/consultations/{id}/submission/file").IsStatus(410);
        var first = await gateway.Operator.Get($"/v1/consultations/{id}/response/sections/1/versions/1");
        Assert.DoesNotContain(name, first.Text("text"), StringComparison.Ordinal);
        await lead.Open(search);
        lead.Shows("Ingen av tekstene");
    }

    [Fact]
    public async Task the_statement_of_a_lapsed_dissent_can_be_erased_before_the_letter_is_made()
    {
        await Ask();
        await Reload();
        await party.Press("Gi svar", ("svar", "Dissent"), ("ord", "Åsmund er uenig."));
        await Reload();
        Assert.Null(lead.Page.QuerySelector($"[value='ord:{partyId}']"));
        await Correct();

        await lead.Press("Slett dette for godt", ("hva", $"ord:{partyId}"));
        await lead.Press("Gi svar", ("svar", "Sign"));
        await lead.Press(Finish);
        await lead.Press(Sent);

        var letter = await PublicPage();
        Assert.Contains("Uenig, med egne ord", letter, StringComparison.Ordinal);
        Assert.DoesNotContain("Åsmund", letter, StringComparison.Ordinal);
    }

    [Fact]
    public async Task reverting_the_text_does_not_revive_a_signature_whose_reservation_was_erased()
    {
        await Ask();
        await Reload();
        await party.Press("Gi svar", ("svar", "SignExcept"), ("ord", "Ikke det om Åsmund."));
        await Correct();

        await lead.Press("Slett dette for godt", ("hva", $"ord:{partyId}"));
        await lead.Follow("Rett teksten");
        await lead.Press("Lagre", ("tekst-del", Draft));

        Assert.Contains($"{partyId}: har ikke svart", lead.Text, StringComparison.OrdinalIgnoreCase);
    }

    [Fact]
    public async Task the_contact_of_an_unsent_letter_is_found_and_erased()
    {
        await Ask();
        await lead.Press("Gi svar", ("svar", "Sign"));
        await lead.Press(Finish, ("kontakt", "Berit Vårbakk"));
        await lead.Open($"/desk/{leadId}/svar");
        await lead.Press("Søk", ("sok", "vårbakk"));
        await lead.Follow("Ny lov");

        await lead.Press("Slett dette for godt", ("hva", "Contact:"));

        Assert.Empty(await EveryTable.With(gateway.Services.GetRequiredService<IDatabase>(), "Vårbakk"));
        await lead.Press(Finish);
        await lead.Press(Sent);
        await gateway.Public.Get($"/v1/consultations/{id}/submission/file").IsStatus(200);
    }

    [Fact]
    public async Task an_unsaved_answer_shows_a_warning_if_the_text_was_corrected_since()
    {
        const string Warning = "endret siden du fylte ut svaret";
        await Ask();
        await Reload();
        await party.Press("Gi svar", ("svar", "Sign"), ("ord", "Et ja kan ikke ha ord."));
        await Reload();
        party.ShowsNo(Warning);

        await lead.Follow("Rett teksten");
        await lead.Press("Lagre", ("tekst-del", "Noe helt annet."));
        await Reload();

        party.Shows(Warning);
    }

    [Fact]
    public async Task an_oral_hearing_shows_no_countdown_that_ends_after_the_notes_are_due()
    {
        await Ask("ny-muntlig");
        lead.Shows("dager igjen");

        await lead.Follow("Rett høringen");
        await lead.Press("Lagre", ("notatfrist", "2099-02-20"));

        lead.Shows("0 av 2 har signert");
        lead.ShowsNo("dager igjen");
    }

    [Fact]
    public async Task a_signature_from_a_page_with_an_outdated_case_reference_is_refused()
    {
        await Ask();
        await lead.Follow("Rett høringen");
        await lead.Press("Lagre", ("saksnummer", $"26/{leadId}"));
        await Reload();
        await lead.Follow("Rett høringen");
        await lead.Press("Lagre", ("saksnummer", $"27/{leadId}"));

        await party.Press("Gi svar", ("svar", "Sign"));

        Assert.Matches($"(?s)27/{leadId}.*{partyId}: har ikke svart", party.Text);
        await party.Press("Gi svar");
        party.Shows($"{partyId}: Signert");
    }

    [Theory, InlineData("Sign", true), InlineData("Dissent", false)]
    public async Task only_a_lead_that_signed_is_the_letters_contact(string answer, bool isContact)
    {
        await Ask();
        await Reload();
        await party.Press("Gi svar", ("svar", "Sign"));
        await lead.Press("Gi svar", ("svar", answer));
        Assert.Equal(isContact, lead.Page.QuerySelector("[name=kontakt]")!.HasAttribute("required"));

        await lead.Press(Finish);

        await lead.Open($"/desk/{leadId}/svar/{id}/brev");
        var head = lead.Page.QuerySelector("header")!.TextContent;
        Assert.Equal(isContact, head.Contains("Kontaktperson", StringComparison.Ordinal));
    }

    [Theory, InlineData("Daily", 1), InlineData("Never", 0)]
    public async Task a_correction_is_mailed_at_once_unless_mail_is_off(string pace, int messages)
    {
        await party.Open($"/desk/{partyId}/meg");
        await party.Press("Lagre", ("epost", $"{partyId}@senteret.example"), ("epostvalg", pace));
        await Ask();
        var earlier = await MailToParty();
        await Ask();
        Assert.Equal(earlier, await MailToParty());
        await Reload();
        await party.Press("Gi svar", ("svar", "Sign"));

        await lead.Follow("Rett teksten");
        await lead.Press("Lagre", ("tekst-del", "Noe helt annet."));

        var mailed = (await MailToParty())[earlier.Length..];
        Assert.Equal(messages, mailed.Length);
        Assert.All(mailed, it => Assert.Contains("Svar på nytt\n«Ny lov»", it, StringComparison.Ordinal));
    }

    [Theory]
    [
        InlineData("Avvis forslaget", "har avvist et forslag fra dere.*For kort tid"),
        InlineData("Godta", "har godtatt et forslag fra dere")
    ]
    [InlineData("Avvis forslaget", "har avvist et forslag fra dere.*For kort tid", Finish, Sent)]
    public async Task the_author_of_a_suggestion_is_notified_of_the_decision(
        string decision,
        string notice,
        params string[] next
    )
    {
        await Ask();
        await Reload();
        await party.Follow("Foreslå endring");
        await party.Press("Foreslå endring", ("tekst-del", $"{Draft} Takk."));
        await party.Press("Gi svar", ("svar", "Sign"));
        await Reload();

        await lead.Press(decision, ("grunn", "For kort tid"));
        foreach (var button in next)
        {
            await lead.Press(button);
        }

        await ReadAndDismiss(notice);
    }

    [Theory, InlineData(""), InlineData("Det tar vi neste gang")]
    public async Task the_author_of_a_comment_is_notified_when_the_thread_is_resolved(string reply)
    {
        await Ask();
        await Reload();
        await party.Press("Send kommentar", ("kommentar", "Hva med kommunene?"));
        await Reload();
        var section = $"/v1/consultations/{id}/response/sections/1";
        var before = await gateway.Operator.Get(section);

        await lead.Press("Ferdig snakket", ("kommentar", reply));

        await gateway.Operator.Send("GET", section, null, ("If-None-Match", before.Header("ETag")!)).IsStatus(304);
        await ReadAndDismiss($"har avsluttet samtalen.*{reply}");
    }

    [Fact]
    public async Task resolving_ones_own_thread_creates_no_notice()
    {
        await Ask();
        await Reload();
        await party.Press("Send kommentar", ("kommentar", "Hva med kommunene?"));

        await party.Press("Ferdig snakket");

        await ShowsNoDecision();
    }

    [Fact]
    public async Task only_the_lead_sees_the_parties_without_email()
    {
        await Ask();
        await Reload();

        lead.Shows("Sentre å ringe (1)");
        party.ShowsNo("Sentre å ringe");
    }

    private async Task ReadAndDismiss(string notice)
    {
        await party.Open($"/desk/{partyId}");
        Assert.Matches($"(?s)Til orientering.*{Decided}", party.Text);
        await party.Follow("Ny lov");
        Assert.Matches($"(?s){leadId} {notice}", party.Text);
        await party.Press("Vi har sett det");
        await ShowsNoDecision();
    }

    private async Task ShowsNoDecision()
    {
        await Task.WhenAll(lead.Open($"/desk/{leadId}"), party.Open($"/desk/{partyId}"));
        lead.ShowsNo(Decided);
        party.ShowsNo(Decided);
    }

    private async Task<string[]> MailToParty()
    {
        // Twice, because the first may only wait for a round that had begun before.
        var mailer = gateway.Services.GetRequiredService<IGrainFactory>().Mailer;
        await mailer.Start(CancellationToken.None);
        await mailer.Start(CancellationToken.None);
        return
        [
            .. gateway
                .Post.Sent.Where(it => it.RecipientAddress == $"{partyId}@senteret.example")
                .Select(it => it.Text),
        ];
    }

    private async Task Ask(string kind = "ny", string draft = Draft)
    {
        await lead.Open($"/desk/{leadId}/svar/{kind}");
        await lead.Press("Lagre", ("tittel", "Ny lov"), ("fra", "Mottakeren"), ("frist", "2099-03-01"));
        id = lead.CurrentId;
        await lead.Press("Be om svar", ("tekst-del", draft), ("med", partyId));
    }

    private async Task Correct()
    {
        await lead.Follow("Rett teksten");
        lead.Shows($"må disse svare på nytt: {partyId}.");
        await lead.Press("Lagre", ("tekst-del", Draft.Replace("fire", "seks", StringComparison.Ordinal)));
        await party.Open($"/desk/{partyId}");
        await party.Follow("Ny lov");
    }

    private Task Reload() =>
        Task.WhenAll(lead.Open($"/desk/{leadId}/svar/{id}"), party.Open($"/desk/{partyId}/svar/{id}"));

    private async Task<string> PublicPage()
    {
        await party.Open($"/horingssvar/{id}");
        return party.Text;
    }
}
