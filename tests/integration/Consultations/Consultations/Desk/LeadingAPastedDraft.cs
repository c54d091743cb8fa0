using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Tests.Desk;
using NetworkBackend.UnsavedTexts;

namespace NetworkBackend.Tests.Consultations.Desk;

/// <summary>The lead sees and decides each change to its draft, and reads what the letter will say.</summary>
[Collection("desk")]
[Trait("Size", "rest")]
public sealed class LeadingAPastedDraft(RunningGateway gateway) : IAsyncLifetime
{
    private const string Draft = "Vi støtter forslagget.\n\nDøra må stå åpen. Alle kan komme.\n\nGi kommunene to år.";
    private const string Edited = "Vi støtter forslaget.\n\nDøra må stå åpen. Alle kan komme.\n\nGi kommunene ett år.";
    private const string Finish = "Lag det ferdige svaret";

    private string _leadId = "";
    private string _partyId = "";
    private string _id = "";
    private Visitor _lead = null!;
    private Visitor _party = null!;

    private string Response => $"/v1/consultations/{_id}/response";

    public async Task InitializeAsync()
    {
        _leadId = await gateway.CreateCentre();
        _partyId = await gateway.CreateCentre();
        _lead = await Visitor.SignInAt(gateway, _leadId, "leader");
        _party = await Visitor.SignInAt(gateway, _partyId, "leader");
        await _lead.Open($"/desk/{_leadId}/svar/ny");
        await _lead.Press("Lagre", ("tittel", "Ny lov"), ("fra", "Mottakeren"), ("frist", "2099-03-01"));
        _id = _lead.CurrentId;
    }

    public Task DisposeAsync()
    {
        _lead.Dispose();
        _party.Dispose();
        return Task.CompletedTask;
    }

    [Theory, InlineData(Draft, false, 403), InlineData(Draft, true, 403)]
    [InlineData("", false, 200), InlineData("", true, 200)]
    public async Task a_party_can_write_only_a_section_that_began_empty(string draft, bool isAskedLater, int status)
    {
        await _lead.Press("Be om innspill", ("tekst-del", draft), ("med", isAskedLater ? null : _partyId));
        if (isAskedLater)
        {
            await _lead.Press("Ta med", ("ny-part", _partyId));
        }

        var key = await gateway.IssueKeyFor(_partyId, "leader");
        var section = await key.Get($"{Response}/sections/1");
        var text = new { title = "Svaret vårt", text = "Vi støtter ikke." };

        await key.Put($"{Response}/sections/1", text, ("If-Match", section.Tag!)).IsStatus(status);
    }

    [Fact]
    public async Task a_former_lead_can_only_suggest_changes_to_the_draft()
    {
        await _lead.Press("Be om innspill", ("tekst-del", Draft), ("med", _partyId));

        await _lead.Press("Gi fra oss ledelsen", ("ny-leder", _partyId));

        _lead.Shows("Foreslå endring");
        _lead.ShowsNo("Rett teksten");
    }

    [Fact]
    public async Task each_changed_paragraph_is_decided_at_its_place_and_the_page_goes_on_to_the_next()
    {
        await Ask();
        await Suggest(Edited);
        await Reload();
        Assert.Equal(["avsnitt-1-1", "avsnitt-1-3"], ParagraphsWithSuggestions(_lead));
        using var reader = await Visitor.SignInAt(gateway, _partyId, "reader");
        await reader.Open(_party.Path);
        Assert.Equal(2, reader.Page.QuerySelectorAll(".paragraph > .change:not(:has(form))").Length);
        Assert.DoesNotMatch("Svaret vårt|Flytt eller slett", _lead.Text);

        await _lead.Press(_lead.Page.QuerySelectorAll<IHtmlButtonElement>("[value=avvis]").Last(), []);
        Assert.NotNull(_lead.Page.QuerySelector($"{_lead.Fragment} + #forslag-1"));
        await _lead.Press("Godta");

        Assert.NotNull(_lead.Page.QuerySelector($"aside > {_lead.Fragment}"));
        Assert.Equal(
            $"{Draft.Replace("forslagget", "forslaget", StringComparison.Ordinal)}\n",
            (await gateway.Operator.Get($"{Response}/sections/1")).Text("text")
        );
    }

    [Theory]
    [InlineData($"Hei.\n\n{Draft}", "avsnitt-1-1"), InlineData($"{Draft}\n\nTakk.", "avsnitt-1-3")]
    [InlineData("Vi støtter forslagget.\n\nGi kommunene to år.", "avsnitt-1-2")]
    [InlineData("Vi støtter forslagget.\n\nDøra må stå åpen. Alle kan komme.", "avsnitt-1-3")]
    [InlineData(
        "Vi støtter forslagget.\n\nHei.\n\nDøra må stå åpen. Alle kan komme.\n\nGi kommunene to år.",
        "avsnitt-1-1"
    )]
    public async Task an_added_or_removed_paragraph_is_suggested_at_its_place(string edited, string paragraph)
    {
        await Ask();
        await Suggest(edited);
        await Reload();

        Assert.Equal([paragraph], ParagraphsWithSuggestions(_lead));
    }

    [Fact]
    public async Task sending_the_same_changes_again_doubles_no_suggestion()
    {
        await Ask();
        await Suggest(Edited);

        await Suggest(Edited);
        await Suggest($"{Edited}\n\nTakk.");

        Assert.Equal(3, (await gateway.Operator.Get($"{Response}/amendments")).Items.Count());
    }

    [Fact]
    public async Task an_old_form_does_not_suggest_an_accepted_change_again()
    {
        await Ask();
        await _party.Open($"/desk/{_partyId}/svar/{_id}/del/1");
        var oldForm = _party.Page;
        await Suggest(Edited);
        await Reload();
        await _lead.Press("Godta");

        _party.Page = oldForm;
        await _party.Press("Send forslagene", ("tekst-del", $"{Edited}\n\nTakk."));

        Assert.Equal(3, (await gateway.Operator.Get($"{Response}/amendments")).Items.Count());
    }

    [Fact]
    public async Task two_colleagues_who_send_the_same_changes_at_once_double_no_suggestion()
    {
        await Ask();
        using var colleague = await Visitor.SignInAt(gateway, _partyId);
        Visitor[] both = [_party, colleague];
        await Task.WhenAll(both.Select(it => it.Open($"/desk/{_partyId}/svar/{_id}/del/1")));

        await Task.WhenAll(both.Select(it => it.Press("Send forslagene", ("tekst-del", Edited))));

        Assert.All(both, it => it.Shows("Forslagene er sendt"));
        Assert.Equal(2, (await gateway.Operator.Get($"{Response}/amendments")).Items.Count());
    }

    [Fact]
    public async Task repeated_suggestions_store_no_copy_that_an_erasure_would_miss()
    {
        await Ask();
        using var colleague = await Visitor.SignInAt(gateway, _partyId);
        Visitor[] both = [_party, colleague];
        await Task.WhenAll(both.Select(it => it.Open($"/desk/{_partyId}/svar/{_id}/del/1")));

        await Task.WhenAll(both.Select(it => it.Press("Send forslagene", ("tekst-del", $"Gunnvor: {Draft}"))));
        await Suggest($"Gunnvor: {Draft}\n\nTakk.");

        var readModel = gateway.Services.GetRequiredService<IReadModel>();
        var storedTexts = await StreamTexts.ReadUnerasedTexts(readModel, $"consultation/h:{_id}", default);
        Assert.Single(storedTexts, it => it.Body.Contains("Gunnvor", StringComparison.Ordinal));
    }

    [Fact]
    public async Task the_author_of_a_moved_paragraph_is_told_that_it_became_one_suggestion()
    {
        await Ask();

        await Suggest("Døra må stå åpen. Alle kan komme.\n\nGi kommunene to år.\n\nVi støtter forslagget.");

        _party.Shows("Endringene ble ett forslag");
    }

    [Theory, InlineData(Finish), InlineData(Finish, "Vi har sendt svaret"), InlineData("Ikke svar likevel")]
    public async Task a_suggestion_that_comes_too_late_is_refused_and_stays_on_the_page(params string[] steps)
    {
        await Ask();
        await _lead.Press("Gi svar", ("svar", "Sign"));
        await _party.Open($"/desk/{_partyId}/svar/{_id}/del/1");
        foreach (var step in steps)
        {
            await _lead.Press(step, step == "Ikke svar likevel" ? [("grunn", "Vi rekker det ikke.")] : []);
        }

        await _party.Press("Send forslagene", ("tekst-del", Edited));

        Assert.Contains(Edited, _party.Page.QuerySelector("textarea")!.TextContent, StringComparison.Ordinal);
        Assert.Empty((await gateway.Operator.Get($"{Response}/amendments")).Items);
    }

    [Theory]
    [InlineData("Sign", null, "blir dere ikke nevnt"), InlineData("SignExcept", "Nesten.", "blir dere ikke nevnt")]
    [InlineData("Dissent", null, "står til dere endrer det"), InlineData("Dissent", "Nei.", "står til dere endrer det")]
    public async Task a_party_that_is_asked_again_is_told_whether_its_earlier_answer_stands(
        string answer,
        string? statement,
        string notice
    )
    {
        await Ask();
        await Reload();
        await _party.Press("Gi svar", ("svar", answer), ("ord", statement));
        await _lead.Follow("Endre hele teksten");
        await _lead.Press("Lagre", ("tekst-del", Edited));

        await Reload();

        _party.Shows(notice);
    }

    [Fact]
    public async Task open_suggestions_come_before_the_leads_own_answer()
    {
        await Ask();
        await Suggest(Edited);

        await Reload();

        var steps = _lead.Page.QuerySelectorAll("a.button[href^='#forslag-'], form.verdict");
        Assert.Equal(["a", "form"], steps.Select(it => it.LocalName));
    }

    [Fact]
    public async Task a_form_without_a_change_is_refused()
    {
        await Ask();

        await Suggest(Draft);

        _party.Shows("Du har ikke endret noe ennå.");
    }

    [Fact]
    public async Task the_summary_above_the_finish_button_quotes_a_no_to_an_earlier_text()
    {
        await Ask();
        await Reload();
        await _party.Press("Gi svar", ("svar", "Dissent"), ("ord", "Rett tallet, så sier vi ja."));
        await _lead.Follow("Endre hele teksten");
        await _lead.Press("Lagre", ("tekst-del", Edited));

        await _lead.Press("Gi svar", ("svar", "Sign"));

        Assert.Matches(
            $@"(?s)bak teksten nå: {_leadId}\..*{_partyId}: Uenig.*tidligere utkast.*Rett tallet, så sier vi ja.*{Finish}",
            _lead.Page.QuerySelector("form[action$='/send']")!.TextContent
        );
    }

    [Fact]
    public async Task a_lead_that_agreed_on_two_signatures_is_not_told_that_one_is_enough()
    {
        await _lead.Press("Be om signaturer", ("tekst-del", Draft), ("med", _partyId), ("minst", "alle"));

        _lead.Shows("avtalt at minst 2 skal signere");
        _lead.ShowsNo("minst 1");
    }

    [Fact]
    public async Task asking_the_whole_network_later_notifies_only_the_added_centres()
    {
        string[] added = [await gateway.CreateCentre(), await gateway.CreateCentre()];
        var network = await gateway.CreateNetwork();
        var members = added
            .Concat([_leadId, _partyId])
            .Select(it => new { member = it, role = it == _partyId ? "coordinator" : "member" });
        await gateway.Operator.Put($"/v1/networks/{network}/members:sync", new { members }).IsStatus(200);
        await Ask();
        _lead.Shows($"Spør alle de andre sentrene i {network} (2)");

        await _lead.Press("Ta med", ("alle-i", network));

        Assert.Equal(4, (await gateway.Operator.Get(Response)).Json.GetProperty("centres").GetArrayLength());
        Assert.Equal(["response.signature"], await TasksOf(added[0]));
        Assert.Equal(["response.signature"], await TasksOf(_partyId));
    }

    [Fact]
    public async Task asking_more_without_choosing_anybody_says_what_to_do()
    {
        await Ask();
        await gateway.CreateCentre();
        await Reload();

        await _lead.Press("Ta med");

        Assert.StartsWith("Velg", _lead.Page.QuerySelector(".trouble")!.TextContent.Trim(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task the_letter_and_the_public_page_name_the_lead_first_and_then_each_signer_alphabetically()
    {
        string[] names = ["Bakken", "dalen", "Vestre hus", "Ærlig talt", "Ørsta", "Åsen"];
        var centres = await Task.WhenAll(names.Reverse().Select(CreateCentre));
        await _lead.Press("Be om signaturer", ("tekst-del", Draft), ("med", centres[..3]));
        await _lead.Press("Ta med", ("ny-part", centres[3..]));
        var hash = (await gateway.Operator.Get($"{Response}/sections/1")).Text("hash");
        foreach (var centre in centres)
        {
            var verdict = new { verdict = "sign", read = new[] { new { section = 1, hash } } };
            await gateway.Operator.Put($"{Response}/verdicts/{centre}", verdict).IsStatus(200);
        }

        await _lead.Press("Gi svar", ("svar", "Sign"));
        await _lead.Press(Finish);
        await _lead.Press("Vi har sendt svaret");

        await _lead.Follow("Vis som brev");
        Assert.Equal(
            [_leadId, .. names],
            _lead.Page.QuerySelectorAll("tbody tr > :first-child").Select(it => it.TextContent)
        );
        await _party.Open($"/horingssvar/{_id}");
        Assert.Equal(
            [_leadId, .. names],
            _party.Page.QuerySelectorAll(".signatures li a").Select(it => it.TextContent)
        );
        Assert.All(names, name => Assert.Equal(1, _party.Text.AsSpan().Count(name)));
    }

    [Fact]
    public async Task missing_answers_are_folded_among_many_parties()
    {
        var others = await Task.WhenAll(Enumerable.Range(0, 8).Select(_ => gateway.CreateCentre()));

        await _lead.Press("Be om signaturer", ("tekst-del", Draft), ("med", others));

        Assert.Equal(8, _lead.Page.QuerySelectorAll(".folds > details:not([open]) > .who li").Length);
    }

    [Fact]
    public async Task the_public_page_of_an_unanswered_consultation_says_that_there_is_no_response()
    {
        await Ask();

        await _party.Open($"/horingssvar/{_id}");

        _party.Shows("Her er det ikke noe svar å lese ennå.");
        _party.ShowsNo("Døra må stå åpen");
    }

    private static IEnumerable<string?> ParagraphsWithSuggestions(Visitor visitor) =>
        visitor.Page.QuerySelectorAll(".paragraph > .change").Select(it => it.PreviousElementSibling!.Id);

    private async Task<string> CreateCentre(string name)
    {
        var centre = gateway.UniqueName("senter");
        await gateway
            .Operator.Put($"/v1/centres/{centre}", new { kind = "local", name }, ("If-None-Match", "*"))
            .IsStatus(201);
        return centre;
    }

    private async Task<IEnumerable<string?>> TasksOf(string centre)
    {
        var tasks = await gateway.Operator.Get($"/v1/centres/{centre}/waiting");
        return tasks
            .Items.Select(it => it.GetProperty("type").GetString())
            .Where(it => it!.StartsWith("response.", StringComparison.Ordinal));
    }

    private Task Ask() => _lead.Press("Be om signaturer", ("tekst-del", Draft), ("med", _partyId));

    private async Task Suggest(string text)
    {
        await _party.Open($"/desk/{_partyId}/svar/{_id}/del/1");
        await _party.Press("Send forslagene", ("tekst-del", text));
        await _party.TickAllChanges("Send forslagene");
    }

    private Task Reload() =>
        Task.WhenAll(_lead.Open($"/desk/{_leadId}/svar/{_id}"), _party.Open($"/desk/{_partyId}/svar/{_id}"));
}
