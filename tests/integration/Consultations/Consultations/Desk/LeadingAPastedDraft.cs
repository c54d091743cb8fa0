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

    private string leadId = "";
    private string partyId = "";
    private string id = "";
    private Visitor lead = null!;
    private Visitor party = null!;

    private string Response => $"/v1/consultations/{id}/response";

    public async Task InitializeAsync()
    {
        leadId = await gateway.Centre();
        partyId = await gateway.Centre();
        lead = await Visitor.For(gateway, leadId, "leader");
        party = await Visitor.For(gateway, partyId, "leader");
        await lead.Open($"/desk/{leadId}/svar/ny");
        await lead.Press("Lagre", ("tittel", "Ny lov"), ("fra", "Mottakeren"), ("frist", "2099-03-01"));
        id = lead.CurrentId;
    }

    public Task DisposeAsync()
    {
        lead.Dispose();
        party.Dispose();
        return Task.CompletedTask;
    }

    [Theory, InlineData(Draft, false, 403), InlineData(Draft, true, 403)]
    [InlineData("", false, 200), InlineData("", true, 200)]
    public async Task a_party_can_write_only_a_section_that_began_empty(string draft, bool isAskedLater, int status)
    {
        await lead.Press("Skriv sammen først", ("tekst-del", draft), ("med", isAskedLater ? null : partyId));
        if (isAskedLater)
        {
            await lead.Press("Ta med", ("ny-part", partyId));
        }

        var key = await gateway.KeyFor(partyId, "leader");
        var section = await key.Get($"{Response}/sections/1");
        var text = new { title = "Svaret vårt", text = "Vi støtter ikke." };

        await key.Put($"{Response}/sections/1", text, ("If-Match", section.Tag!)).IsStatus(status);
    }

    [Fact]
    public async Task a_former_lead_can_only_suggest_changes_to_the_draft()
    {
        await lead.Press("Skriv sammen først", ("tekst-del", Draft), ("med", partyId));

        await lead.Press("Gi fra oss ledelsen", ("ny-leder", partyId));

        lead.Shows("Foreslå endring");
        lead.ShowsNo("Rett teksten");
    }

    [Fact]
    public async Task each_changed_paragraph_is_decided_at_its_place_and_the_page_returns_there()
    {
        await Ask();
        await Suggest(Edited);
        await Reload();
        Assert.Equal(["avsnitt-1-1", "avsnitt-1-3"], ParagraphsWithSuggestions(lead));
        using var reader = await Visitor.For(gateway, partyId, "reader");
        await reader.Open(party.Path);
        Assert.Equal(2, reader.Page.QuerySelectorAll(".letter > details.change:not([open])").Length);
        Assert.DoesNotMatch("Svaret vårt|Flytt eller slett", lead.Text);

        await lead.Press(lead.Page.QuerySelectorAll<IHtmlButtonElement>("[value=avvis]").Last(), []);
        Assert.Equal("#avsnitt-1-3", lead.Fragment);
        await lead.Press("Godta");

        Assert.Equal("#avsnitt-1-1", lead.Fragment);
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

        Assert.Equal([paragraph], ParagraphsWithSuggestions(lead));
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
        await party.Open($"/desk/{partyId}/svar/{id}/del/1");
        var oldForm = party.Page;
        await Suggest(Edited);
        await Reload();
        await lead.Press("Godta");

        party.Page = oldForm;
        await party.Press("Foreslå endring", ("tekst-del", $"{Edited}\n\nTakk."));

        Assert.Equal(3, (await gateway.Operator.Get($"{Response}/amendments")).Items.Count());
    }

    [Fact]
    public async Task two_colleagues_who_send_the_same_changes_at_once_double_no_suggestion()
    {
        await Ask();
        using var colleague = await Visitor.For(gateway, partyId);
        Visitor[] both = [party, colleague];
        await Task.WhenAll(both.Select(it => it.Open($"/desk/{partyId}/svar/{id}/del/1")));

        await Task.WhenAll(both.Select(it => it.Press("Foreslå endring", ("tekst-del", Edited))));

        Assert.All(both, it => it.Shows("Forslagene er sendt"));
        Assert.Equal(2, (await gateway.Operator.Get($"{Response}/amendments")).Items.Count());
    }

    [Fact]
    public async Task repeated_suggestions_store_no_copy_that_an_erasure_would_miss()
    {
        await Ask();
        using var colleague = await Visitor.For(gateway, partyId);
        Visitor[] both = [party, colleague];
        await Task.WhenAll(both.Select(it => it.Open($"/desk/{partyId}/svar/{id}/del/1")));

        await Task.WhenAll(both.Select(it => it.Press("Foreslå endring", ("tekst-del", $"Gunnvor: {Draft}"))));
        await Suggest($"Gunnvor: {Draft}\n\nTakk.");

        var readModel = gateway.Services.GetRequiredService<IReadModel>();
        var stored = await StreamTexts.ReadUnerasedTexts(readModel, $"consultation/h:{id}", default);
        Assert.Single(stored, it => it.Body.Contains("Gunnvor", StringComparison.Ordinal));
    }

    [Fact]
    public async Task the_author_of_a_moved_paragraph_is_told_that_it_became_one_suggestion()
    {
        await Ask();

        await Suggest("Døra må stå åpen. Alle kan komme.\n\nGi kommunene to år.\n\nVi støtter forslagget.");

        party.Shows("Endringene ble ett forslag");
    }

    [Theory, InlineData(Finish), InlineData(Finish, "Vi har sendt svaret"), InlineData("Ikke svar likevel")]
    public async Task a_suggestion_that_comes_too_late_is_refused_and_stays_on_the_page(params string[] steps)
    {
        await Ask();
        await lead.Press("Gi svar", ("svar", "Sign"));
        await party.Open($"/desk/{partyId}/svar/{id}/del/1");
        foreach (var step in steps)
        {
            await lead.Press(step, step == "Ikke svar likevel" ? [("grunn", "Vi rekker det ikke.")] : []);
        }

        await party.Press("Foreslå endring", ("tekst-del", Edited));

        Assert.Contains(Edited, party.Page.QuerySelector("textarea")!.TextContent, StringComparison.Ordinal);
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
        await party.Press("Gi svar", ("svar", answer), ("ord", statement));
        await lead.Follow("Rett teksten");
        await lead.Press("Lagre", ("tekst-del", Edited));

        await Reload();

        party.Shows(notice);
    }

    [Fact]
    public async Task open_suggestions_come_before_the_leads_own_answer()
    {
        await Ask();
        await Suggest(Edited);

        await Reload();

        Assert.Equal(["neste", "svar"], lead.Page.QuerySelectorAll("aside > .panel").Select(it => it.Id));
    }

    [Fact]
    public async Task a_form_without_a_change_is_refused()
    {
        await Ask();

        await Suggest(Draft);

        party.Shows("Du har ikke endret noe ennå.");
    }

    [Fact]
    public async Task the_summary_above_the_finish_button_quotes_a_no_to_an_earlier_text()
    {
        await Ask();
        await Reload();
        await party.Press("Gi svar", ("svar", "Dissent"), ("ord", "Rett tallet, så sier vi ja."));
        await lead.Follow("Rett teksten");
        await lead.Press("Lagre", ("tekst-del", Edited));

        await lead.Press("Gi svar", ("svar", "Sign"));

        Assert.Matches(
            $@"(?s)bak teksten nå: {leadId}\..*{partyId}: Uenig.*tidligere utkast.*Rett tallet, så sier vi ja.*{Finish}",
            lead.Page.QuerySelector("form[action$='/send']")!.TextContent
        );
    }

    [Fact]
    public async Task a_lead_that_agreed_on_two_signatures_is_not_told_that_one_is_enough()
    {
        await lead.Press("Be om svar", ("tekst-del", Draft), ("med", partyId), ("minst", "alle"));

        lead.Shows("avtalt at minst 2 skal signere");
        lead.ShowsNo("minst 1");
    }

    [Fact]
    public async Task asking_the_whole_network_later_notifies_only_the_added_centres()
    {
        string[] added = [await gateway.Centre(), await gateway.Centre()];
        var network = await gateway.Network();
        var members = added
            .Concat([leadId, partyId])
            .Select(it => new { member = it, role = it == partyId ? "coordinator" : "member" });
        await gateway.Operator.Put($"/v1/networks/{network}/members:sync", new { members }).IsStatus(200);
        await Ask();
        lead.Shows($"Spør alle de andre sentrene i {network} (2)");

        await lead.Press("Ta med", ("alle-i", network));

        Assert.Equal(4, (await gateway.Operator.Get(Response)).Json.GetProperty("centres").GetArrayLength());
        Assert.Equal(["response.signature"], await TasksOf(added[0]));
        Assert.Equal(["response.signature"], await TasksOf(partyId));
    }

    [Fact]
    public async Task asking_more_without_choosing_anybody_says_what_to_do()
    {
        await Ask();
        await gateway.Centre();
        await Reload();

        await lead.Press("Ta med");

        Assert.StartsWith("Velg", lead.Page.QuerySelector(".trouble")!.TextContent.Trim(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task the_letter_and_the_public_page_name_the_lead_first_and_then_each_signer_alphabetically()
    {
        string[] names = ["Bakken", "dalen", "Vestre hus", "Ærlig talt", "Ørsta", "Åsen"];
        var centres = await Task.WhenAll(names.Reverse().Select(CreateCentre));
        await lead.Press("Be om svar", ("tekst-del", Draft), ("med", centres[..3]));
        await lead.Press("Ta med", ("ny-part", centres[3..]));
        var hash = (await gateway.Operator.Get($"{Response}/sections/1")).Text("hash");
        foreach (var centre in centres)
        {
            var verdict = new { verdict = "sign", read = new[] { new { section = 1, hash } } };
            await gateway.Operator.Put($"{Response}/verdicts/{centre}", verdict).IsStatus(200);
        }

        await lead.Press("Gi svar", ("svar", "Sign"));
        await lead.Press(Finish);
        await lead.Press("Vi har sendt svaret");

        await lead.Follow("Vis som brev");
        Assert.Equal(
            [leadId, .. names],
            lead.Page.QuerySelectorAll("tbody tr > :first-child").Select(it => it.TextContent)
        );
        await party.Open($"/horingssvar/{id}");
        Assert.Equal([leadId, .. names], party.Page.QuerySelectorAll(".signatures li a").Select(it => it.TextContent));
        Assert.All(names, name => Assert.Equal(1, party.Text.AsSpan().Count(name)));
    }

    [Fact]
    public async Task missing_answers_are_folded_among_many_parties()
    {
        var others = await Task.WhenAll(Enumerable.Range(0, 8).Select(_ => gateway.Centre()));

        await lead.Press("Be om svar", ("tekst-del", Draft), ("med", others));

        Assert.Equal(8, lead.Page.QuerySelectorAll(".folds > details:not([open]) > .who li").Length);
    }

    [Fact]
    public async Task the_public_page_of_an_unanswered_consultation_says_that_there_is_no_response()
    {
        await Ask();

        await party.Open($"/horingssvar/{id}");

        party.Shows("Her er det ikke noe svar å lese ennå.");
        party.ShowsNo("Døra må stå åpen");
    }

    private static IEnumerable<string?> ParagraphsWithSuggestions(Visitor visitor) =>
        visitor.Page.QuerySelectorAll(".letter > .change").Select(it => it.PreviousElementSibling!.Id);

    private async Task<string> CreateCentre(string name)
    {
        var centre = gateway.Name("senter");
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

    private Task Ask() => lead.Press("Be om svar", ("tekst-del", Draft), ("med", partyId));

    private async Task Suggest(string text)
    {
        await party.Open($"/desk/{partyId}/svar/{id}/del/1");
        await party.Press("Foreslå endring", ("tekst-del", text));
    }

    private Task Reload() =>
        Task.WhenAll(lead.Open($"/desk/{leadId}/svar/{id}"), party.Open($"/desk/{partyId}/svar/{id}"));
}
