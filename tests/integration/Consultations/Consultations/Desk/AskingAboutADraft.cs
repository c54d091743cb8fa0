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
    private string _leadId = "";
    private string _partyId = "";
    private string _id = "";
    private Visitor _lead = null!;
    private Visitor _party = null!;

    public async Task InitializeAsync()
    {
        _leadId = await gateway.CreateCentre();
        _partyId = await gateway.CreateCentre();
        _lead = await Visitor.SignInAt(gateway, _leadId, "leader");
        _party = await Visitor.SignInAt(gateway, _partyId, "leader");
    }

    public Task DisposeAsync()
    {
        _lead.Dispose();
        _party.Dispose();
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
        Assert.Null(_party.Page.QuerySelector("[name=svar][checked]"));
        await _party.Press("Gi svar", ("svar", "SignExcept"), ("ord", "Ikke om tvang."));

        await Correct();
        Assert.Equal("Gunnvor ba om fireseks uker.", _party.Page.QuerySelector(".runs")!.TextContent.Trim());
        await _party.Press("Gi svar");
        await Reload();
        foreach (var button in buttons)
        {
            await _lead.Press(button);
        }

        var page = await PublicPage();
        Assert.Matches($"(?s)seks uker.*{_partyId}\\s*Signert med forbehold.*Ikke om tvang", page);
        Assert.DoesNotMatch($@"{_leadId}\b|sammen", page);
    }

    [Fact]
    public async Task finishing_is_refused_after_an_answer_that_the_lead_has_not_seen()
    {
        await Ask();
        await Reload();
        await _party.Follow("Endre hele teksten");
        await _party.Press("Send forslagene", ("tekst-del", $"{Draft} Takk."));
        await _lead.Press("Gi svar", ("svar", "Sign"));
        Assert.Matches($"(?s)Disse kommer ikke med: {_partyId}.*Forslag fra {_partyId} er ikke avgjort", _lead.Text);

        await _party.Press("Gi svar", ("svar", "Dissent"));
        await _lead.Press(Finish);

        _lead.Shows("er endret mens du leste");
        await _lead.Press(Finish);
        await _lead.Press(Sent);
        Assert.Matches($@"{_partyId}\s*Signerer ikke", await PublicPage());
        Assert.Matches($@"har skrevet under\s*{_leadId}\s*Signert\s*Har ikke skrevet under\s*{_partyId}", _party.Text);
        Assert.DoesNotMatch("Uten standpunkt|Avstår", _party.Text);
        Assert.Matches(
            @"^\s*Kort sagt\s+Vi støtter forslaget.\s*$",
            _party.Page.QuerySelector(".text section")!.TextContent
        );
    }

    [Fact]
    public async Task a_new_headline_needs_new_answers_and_a_printed_op_ed_names_no_dissenter()
    {
        await Ask("ny-kronikk");
        await Reload();
        await _party.Press("Gi svar", ("svar", "Dissent"), ("ord", "For skarpt."));
        await _lead.Press("Gi svar", ("svar", "Sign"));

        await _lead.Follow("Endre overskrift, avis eller tema");
        await _lead.Press("Lagre", ("tittel", "Gi oss tid"));

        Assert.Null(_lead.Page.QuerySelector("[name=sett]"));
        await _lead.Press("Gi svar");
        await _lead.Press("Kronikken står på trykk");
        Assert.DoesNotMatch($@"{_partyId}\b|skarpt", await PublicPage());
    }

    [Fact]
    public async Task personal_data_in_a_draft_must_be_confirmed_before_the_parties_are_asked()
    {
        await Ask(draft: "Ring 912 34 567.");
        await gateway.Operator.Get($"/v1/consultations/{_id}/response").IsStatus(404);
        await _lead.Press("Rett teksten");
        await _lead.Press("Be om signaturer", ("med", _partyId));
        await _lead.Press(Confirm);

        await _lead.Follow("Endre hele teksten");
        await _lead.Press("Lagre", ("tekst-del", "Ring 912 34 567. Skriv til kari@example.org."));
        Assert.Equal("kari@example.org", _lead.Page.QuerySelectorAll("mark").Single().TextContent);
        await _lead.Press(Confirm);

        await Reload();
        await _party.Follow("Endre hele teksten");
        await _party.Press("Send forslagene", ("tekst-del", "Ring 912 34 567. Skriv til ola@example.org."));
        await _party.TickAllChanges("Send forslagene");
        await Reload();
        await _lead.Press("Godta");
        await _lead.Press(Confirm);
        await _lead.Press("Gi svar", ("svar", "SignExcept"), ("ord", "Spør per@example.org."));
        await _lead.Press(Confirm);
        await _lead.Press(Finish);
        await _lead.Press(Sent);

        Assert.Matches("(?s)ola@example.org.*per@example.org", await PublicPage());
    }

    [Fact]
    public async Task an_answer_to_a_text_that_was_corrected_meanwhile_is_refused_and_kept()
    {
        await Ask();
        await Reload();
        await _lead.Follow("Endre hele teksten");
        await _lead.Press("Lagre", ("tekst-del", "Noe helt annet."));
        await _lead.TickAllChanges("Lagre endringene");

        await _party.Press("Gi svar", ("svar", "Dissent"), ("ord", "For kort."));

        Assert.Matches("(?s)Teksten er endret mens du leste.*Noe helt annet.*For kort", _party.Text);
        _party.Shows($"{_partyId}: har ikke svart");
    }

    [Theory, InlineData("del", "Gunnvor", "Åsmund"), InlineData("ord", "Åsmund", "Gunnvor")]
    public async Task a_name_in_a_published_text_is_found_and_erased(string part, string name, string kept)
    {
        await Ask();
        await Reload();
        await _party.Press("Gi svar", ("svar", "Dissent"), ("ord", "Åsmund er uenig."));
        await Correct();
        await _lead.Press("Gi svar", ("svar", "Sign"));
        await _lead.Press(Finish);
        await _lead.Press(Sent);
        Assert.Contains(
            "Uenig, med egne ord (gjelder et tidligere utkast)",
            await PublicPage(),
            StringComparison.Ordinal
        );
        var searchPath = $"/desk/{_leadId}/svar?sok={name.ToUpperInvariant()}";
        await _lead.Open(searchPath);
        await _lead.Follow("Ny lov");
        _lead.Shows("blir filen også slettet.");

        await _lead.Press("Slett dette for godt", ("hva", part == "del" ? "del:1" : $"ord:{_partyId}"));

        Assert.Matches("(?s)slettet for godt.*Den ferdige filen er slettet", _lead.Text);
        Assert.DoesNotContain(name, await PublicPage(), StringComparison.Ordinal);
        _party.Shows(kept);
        await gateway.Public.Get($"/v1/consultations/{_id}/submission/file").IsStatus(410);
        var first = await gateway.Operator.Get($"/v1/consultations/{_id}/response/sections/1/versions/1");
        Assert.DoesNotContain(name, first.Text("text"), StringComparison.Ordinal);
        await _lead.Open(searchPath);
        _lead.Shows("Ingen av tekstene");
    }

    [Fact]
    public async Task the_statement_of_a_lapsed_dissent_can_be_erased_before_the_letter_is_made()
    {
        await Ask();
        await Reload();
        await _party.Press("Gi svar", ("svar", "Dissent"), ("ord", "Åsmund er uenig."));
        await Reload();
        Assert.Null(_lead.Page.QuerySelector($"[value='ord:{_partyId}']"));
        await Correct();

        await _lead.Press("Slett dette for godt", ("hva", $"ord:{_partyId}"));
        await _lead.Press("Gi svar", ("svar", "Sign"));
        await _lead.Press(Finish);
        await _lead.Press(Sent);

        var letter = await PublicPage();
        Assert.Contains("Uenig, med egne ord", letter, StringComparison.Ordinal);
        Assert.DoesNotContain("Åsmund", letter, StringComparison.Ordinal);
    }

    [Fact]
    public async Task reverting_the_text_does_not_revive_a_signature_whose_reservation_was_erased()
    {
        await Ask();
        await Reload();
        await _party.Press("Gi svar", ("svar", "SignExcept"), ("ord", "Ikke det om Åsmund."));
        await Correct();

        await _lead.Press("Slett dette for godt", ("hva", $"ord:{_partyId}"));
        await _lead.Follow("Endre hele teksten");
        await _lead.Press("Lagre", ("tekst-del", Draft));
        await _lead.TickAllChanges("Lagre endringene");

        Assert.Contains($"{_partyId}: har ikke svart", _lead.Text, StringComparison.OrdinalIgnoreCase);
    }

    [Fact]
    public async Task the_contact_of_an_unsent_letter_is_found_and_erased()
    {
        await Ask();
        await _lead.Press("Gi svar", ("svar", "Sign"));
        await _lead.Press(Finish, ("kontakt", "Berit Vårbakk"));
        await _lead.Open($"/desk/{_leadId}/svar");
        await _lead.Press("Søk", ("sok", "vårbakk"));
        await _lead.Follow("Ny lov");

        await _lead.Press("Slett dette for godt", ("hva", "Contact:"));

        Assert.Empty(await EveryTable.FindContaining(gateway.Services.GetRequiredService<IDatabase>(), "Vårbakk"));
        await _lead.Press(Finish);
        await _lead.Press(Sent);
        await gateway.Public.Get($"/v1/consultations/{_id}/submission/file").IsStatus(200);
    }

    [Fact]
    public async Task an_unsaved_answer_shows_a_warning_if_the_text_was_corrected_since()
    {
        const string Warning = "endret siden du fylte ut svaret";
        await Ask();
        await Reload();
        await _party.Press("Gi svar", ("svar", "Sign"), ("ord", "Et ja kan ikke ha ord."));
        await Reload();
        _party.ShowsNo(Warning);

        await _lead.Follow("Endre hele teksten");
        await _lead.Press("Lagre", ("tekst-del", "Noe helt annet."));
        await _lead.TickAllChanges("Lagre endringene");
        await Reload();

        _party.Shows(Warning);
    }

    [Fact]
    public async Task an_oral_hearing_shows_no_countdown_that_ends_after_the_notes_are_due()
    {
        await Ask("ny-muntlig");
        _lead.Shows("dager igjen");

        await _lead.Follow("Rett høringen");
        await _lead.Press("Lagre", ("notatfrist", "2099-02-20"));

        _lead.Shows("0 av 2 har signert");
        _lead.ShowsNo("dager igjen");
    }

    [Fact]
    public async Task a_signature_from_a_page_with_an_outdated_case_reference_is_refused()
    {
        await Ask();
        await _lead.Follow("Rett høringen");
        await _lead.Press("Lagre", ("saksnummer", $"26/{_leadId}"));
        await Reload();
        await _lead.Follow("Rett høringen");
        await _lead.Press("Lagre", ("saksnummer", $"27/{_leadId}"));

        await _party.Press("Gi svar", ("svar", "Sign"));

        Assert.Matches($"(?s)27/{_leadId}.*{_partyId}: har ikke svart", _party.Text);
        await _party.Press("Gi svar");
        _party.Shows($"{_partyId}: Signert");
    }

    [Theory, InlineData("Sign", true), InlineData("Dissent", false)]
    public async Task only_a_lead_that_signed_is_the_letters_contact(string answer, bool isContact)
    {
        await Ask();
        await Reload();
        await _party.Press("Gi svar", ("svar", "Sign"));
        await _lead.Press("Gi svar", ("svar", answer));
        Assert.Equal(isContact, _lead.Page.QuerySelector("[name=kontakt]")!.HasAttribute("required"));

        await _lead.Press(Finish);

        await _lead.Open($"/desk/{_leadId}/svar/{_id}/brev");
        var head = _lead.Page.QuerySelector("header")!.TextContent;
        Assert.Equal(isContact, head.Contains("Kontaktperson", StringComparison.Ordinal));
    }

    [Theory, InlineData("Daily", 1), InlineData("Never", 0)]
    public async Task a_correction_is_mailed_at_once_unless_mail_is_off(string pace, int messages)
    {
        await _party.Open($"/desk/{_partyId}/meg");
        await _party.Press("Lagre", ("epost", $"{_partyId}@senteret.example"), ("epostvalg", pace));
        await Ask();
        var earlier = await MailToParty();
        await Ask();
        Assert.Equal(earlier, await MailToParty());
        await Reload();
        await _party.Press("Gi svar", ("svar", "Sign"));

        await _lead.Follow("Endre hele teksten");
        await _lead.Press("Lagre", ("tekst-del", "Noe helt annet."));
        await _lead.TickAllChanges("Lagre endringene");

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
        await _party.Follow("Endre hele teksten");
        await _party.Press("Send forslagene", ("tekst-del", $"{Draft} Takk."));
        await _party.Press("Gi svar", ("svar", "Sign"));
        await Reload();

        await _lead.Press(decision, ("grunn", "For kort tid"));
        foreach (var button in next)
        {
            await _lead.Press(button);
        }

        await ReadAndDismiss(notice);
    }

    [Theory, InlineData(""), InlineData("Det tar vi neste gang")]
    public async Task the_author_of_a_comment_is_notified_when_the_thread_is_resolved(string reply)
    {
        await Ask();
        await Reload();
        await _party.Press("Send kommentar", ("kommentar", "Hva med kommunene?"));
        await Reload();
        var sectionPath = $"/v1/consultations/{_id}/response/sections/1";
        var before = await gateway.Operator.Get(sectionPath);

        await _lead.Press("Ferdig snakket", ("kommentar", reply));

        await gateway.Operator.Send("GET", sectionPath, null, ("If-None-Match", before.Header("ETag")!)).IsStatus(304);
        var heading = reply.Length == 0 ? "En samtale om den felles teksten er avsluttet" : Decided;
        await ReadAndDismiss($"har avsluttet samtalen.*{reply}", heading);
    }

    [Fact]
    public async Task resolving_ones_own_thread_creates_no_notice()
    {
        await Ask();
        await Reload();
        await _party.Press("Send kommentar", ("kommentar", "Hva med kommunene?"));

        await _party.Press("Ferdig snakket");

        await ShowsNoDecision();
    }

    [Fact]
    public async Task only_the_lead_sees_the_parties_without_email()
    {
        await Ask();
        await Reload();

        _lead.Shows("Sentre å ringe (1)");
        _party.ShowsNo("Sentre å ringe");
    }

    private async Task ReadAndDismiss(string notice, string heading = Decided)
    {
        await _party.Open($"/desk/{_partyId}");
        Assert.Matches($"(?s)Til orientering.*{heading}", _party.Text);
        await _party.Follow("Ny lov");
        Assert.Matches($"(?s){_leadId} {notice}", _party.Text);
        await _party.Press("Vi har sett det");
        await ShowsNoDecision();
    }

    private async Task ShowsNoDecision()
    {
        await Task.WhenAll(_lead.Open($"/desk/{_leadId}"), _party.Open($"/desk/{_partyId}"));
        _lead.ShowsNo(Decided);
        _party.ShowsNo(Decided);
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
                .MailRecorder.Sent.Where(it => it.RecipientAddress == $"{_partyId}@senteret.example")
                .Select(it => it.Text),
        ];
    }

    private async Task Ask(string kind = "ny", string draft = Draft)
    {
        await _lead.Open($"/desk/{_leadId}/svar/{kind}");
        await _lead.Press("Lagre", ("tittel", "Ny lov"), ("fra", "Mottakeren"), ("frist", "2099-03-01"));
        _id = _lead.CurrentId;
        await _lead.Press("Be om signaturer", ("tekst-del", draft), ("med", _partyId));
    }

    private async Task Correct()
    {
        await _lead.Follow("Endre hele teksten");
        _lead.Shows($"må disse svare på nytt: {_partyId}.");
        await _lead.Press("Lagre", ("tekst-del", Draft.Replace("fire", "seks", StringComparison.Ordinal)));
        await _party.Open($"/desk/{_partyId}");
        await _party.Follow("Ny lov");
    }

    private Task Reload() =>
        Task.WhenAll(_lead.Open($"/desk/{_leadId}/svar/{_id}"), _party.Open($"/desk/{_partyId}/svar/{_id}"));

    private async Task<string> PublicPage()
    {
        await _party.Open($"/horingssvar/{_id}");
        return _party.Text;
    }
}
