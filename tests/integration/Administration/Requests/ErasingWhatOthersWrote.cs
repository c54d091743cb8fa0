using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Activities;
using NetworkBackend.Evaluations;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Silo;
using NetworkBackend.Tests.UnsavedTexts.Desk;

namespace NetworkBackend.Tests.Requests;

/// <summary>Other participants have named somebody in sign-ups and evaluations, and so has the leader.</summary>
[Collection("passing months")]
[Trait("Size", "rest")]
public class ErasingWhatOthersWrote(AgeingSessions gateway) : IAsyncLifetime
{
    private const string Name = "Gunhild Tveterås";

    private string _centre = "";
    private Client _key = null!;

    private IGrainFactory Grains => gateway.Services.GetRequiredService<IGrainFactory>();

    public async Task InitializeAsync()
    {
        _centre = await gateway.CreateCentre();
        _key = await gateway.IssueKeyFor(_centre, "leader");
    }

    public Task DisposeAsync() => Task.CompletedTask;

    [Theory]
    [InlineData("note", "Rullestol. Kjører med Gunhild Tveterås.", Name, "Rullestol. Kjører med […].")]
    [InlineData("note", "Gunhild Tveterås og Gunhild Lie", Name, "[…] og Gunhild Lie")]
    [InlineData("note", "Sitter på med Gunhilds bror", "gunhild", "Sitter på med […] bror")]
    [InlineData("note", "Ring 912 34 567 først", "91234567", "Ring […] først")]
    [InlineData("food", "Samme som Gunhild Tveterås", Name, "Samme som […]")]
    [InlineData("transport", "gunhild tveterås henter", Name, "[…] henter")]
    [InlineData("phone", "91234567 (Gunhild Tveterås)", Name, "91234567 ([…])")]
    public async Task a_name_in_a_sign_up_is_found_and_removed_and_the_rest_stays(
        string field,
        string written,
        string searched,
        string expected
    )
    {
        var path = await Register(await CreateActivity(), new() { ["name"] = "Per Prøve", [field] = written });
        using var leader = await Search(searched);
        leader.Shows(written);

        await leader.Press("Fjern ord");

        leader.Shows("Ingen av tekstene deres har dette");
        Assert.Equal(expected, (await _key.Get(path)).Text(field));
    }

    [Fact]
    public async Task words_that_the_sign_up_lacks_remove_nothing()
    {
        var path = await Register(await CreateActivity(), new() { ["name"] = "Per Prøve", ["note"] = Name });
        using var leader = await Search(Name);

        await leader.Press("Fjern ord", ("ord", "Gunhild, metadon"));

        leader.Shows("Ingenting er fjernet");
        Assert.Equal(Name, (await _key.Get(path)).Text("note"));
    }

    [Fact]
    public async Task a_centre_that_joined_later_neither_finds_nor_redacts_an_earlier_note()
    {
        var later = await gateway.CreateCentre();
        var activity = await CreateActivity(later);
        var path = await Register(activity, new() { ["name"] = "Per Prøve", ["note"] = Name });
        await gateway.Operator.Post($"/v1/activities/{activity}/organisers/{later}/accept", null).IsStatus(200);
        RegistrationId registration = new(path.Split('/')[^1]);

        var found = await Grains.Requests(new OrganisationId(later)).SearchPeople(ByLeaderOf(later), Name, default);
        var refusal = await Grains
            .Activity(activity)
            .RedactWordsInRegistration(ByLeaderOf(later), registration, [Name], default);

        Assert.Empty(found.Value!.Texts!.Hits);
        Assert.Equal("registration.from_before", refusal?.Code);
    }

    [Fact]
    public async Task the_leader_finds_and_erases_her_own_unsaved_text_but_no_colleagues()
    {
        using var colleague = await Visitor.SignInAt(gateway, _centre);
        using var leader = await Visitor.SignInAt(gateway, _centre, "leader");
        await TypeTitle(colleague, $"Brev fra {Name}");
        await TypeTitle(leader, $"Takk til {Name}, Ulagretsen");

        await leader.Open($"/desk/{_centre}/innsyn");
        await leader.Press("Søk", ("sok", Name));
        leader.Shows($"Takk til {Name}");
        leader.ShowsNo("Brev fra");
        await leader.Press("Slett den for godt");

        leader.Shows("Ingen av tekstene deres har dette");
        Assert.Empty(await EveryTable.FindContaining(gateway.Services.GetRequiredService<IDatabase>(), "Ulagretsen"));
    }

    [Fact]
    public async Task the_hit_for_a_discarded_text_leads_to_the_bin()
    {
        using var leader = await Visitor.SignInAt(gateway, _centre, "leader");
        await TypeTitle(leader, $"Takk til {Name}");
        await leader.Open($"/desk/{_centre}");
        await leader.Press("Kast");

        await leader.Open($"/desk/{_centre}/innsyn");
        await leader.Press("Søk", ("sok", Name));

        leader.Shows("Du har kastet teksten");
        await leader.Open(leader.Page.QuerySelector("#tekster h3 a")!.GetAttribute("href")!);
        leader.Shows("Hent teksten tilbake");
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task erasing_her_removes_her_name_from_hidden_answers_and_nothing_says_which_had_it(bool hasSignUp)
    {
        var naming = await CreateActivity();
        var other = await CreateActivity();
        await Register(other, new() { ["name"] = hasSignUp ? Name : "Per Prøve" });
        gateway.Clock.Now += TimeSpan.FromDays(2);
        await AnswerAndClose(naming, $"{Name} holdt et fint innlegg.");
        await AnswerAndClose(other, "Gunhild Lie sang.");
        using var leader = await Search(Name);
        leader.Shows("Ingen av tekstene deres har dette");

        if (hasSignUp)
        {
            await leader.Press("Vis alt");
        }

        await leader.Press(hasSignUp ? "Slett alt for godt" : "Fjern navnet fra skjulte svar");

        Assert.Equal("[…] holdt et fint innlegg.", await ReadStoredAnswer(naming));
        Assert.Equal("Gunhild Lie sang.", await ReadStoredAnswer(other));
        var audited = await ReadAuditedTypes(naming);
        Assert.Contains("evaluation.redacted", audited, StringComparison.Ordinal);
        Assert.Equal(audited, await ReadAuditedTypes(other));
    }

    [Fact]
    public async Task a_first_name_alone_is_not_removed_from_hidden_answers()
    {
        using var leader = await Search("Gunhild");

        await leader.Press("Fjern navnet fra skjulte svar");

        leader.Shows("Skriv både fornavn og etternavn");
    }

    private static Command ByLeaderOf(string centre) =>
        new(TestCaller.Leader(new(centre)), Guid.NewGuid().ToString(), "");

    private async Task<Visitor> Search(string words)
    {
        var leader = await Visitor.SignInAt(gateway, _centre, "leader");
        await leader.Open($"/desk/{_centre}/innsyn");
        await leader.Press("Søk", ("sok", words));
        return leader;
    }

    private async Task TypeTitle(Visitor staff, string title)
    {
        await staff.Open($"/desk/{_centre}/svar/ny");
        await Typist.Type(staff, "tittel", ("tittel", title));
    }

    private async Task<ActivityId> CreateActivity(params string[] invited)
    {
        var tomorrow = gateway.Clock.Now.AddDays(1);
        var proposal = ExampleItems.Activity(_centre, tomorrow, tomorrow.AddHours(1), seats: 5, organisers: invited);
        var id = (await _key.Post("/v1/activities", proposal).IsStatus(201)).Text("id");
        await _key.Post($"/v1/activities/{id}/confirm", new { announce = false }, IfMatch.Any).IsStatus(200);
        await _key.Post($"/v1/activities/{id}/open", null, IfMatch.Any).IsStatus(200);
        return new(id);
    }

    /// <summary>Returns the path of the registration.</summary>
    private async Task<string> Register(ActivityId activity, Dictionary<string, string> details)
    {
        var path = $"/v1/activities/{activity}/registrations";
        var registered = await _key.Post(path, details).IsStatus(201);
        return $"{path}/{registered.Text("id")}";
    }

    /// <summary>One answer is too few to be shown.</summary>
    private async Task AnswerAndClose(ActivityId activity, string text)
    {
        var evaluation = Grains.Evaluation(activity);
        var codes = await evaluation.OpenAndCreateCodes(ByLeaderOf(_centre), 1, default);
        Command anonymous = new(Caller.Public, Guid.NewGuid().ToString(), "");
        EvaluationAnswer answer = new("best", Value: null, text);
        await evaluation.SubmitAnswers(anonymous, codes.Value[0], [answer], default).Succeeds();
        await evaluation.Close(ByLeaderOf(_centre), default).Succeeds();
    }

    /// <summary>Leaves out the reason for the erasure, which is stored as JSON.</summary>
    private async Task<string> ReadStoredAnswer(ActivityId activity)
    {
        var bodies = await gateway
            .Services.GetRequiredService<IReadModel>()
            .Query(
                $"SELECT body FROM content WHERE stream = {$"evaluation/a:{activity}"} AND NOT redacted",
                row => row.Text("body"),
                default
            );
        return Assert.Single(bodies, it => !it.StartsWith('{'));
    }

    private async Task<string> ReadAuditedTypes(ActivityId activity)
    {
        var log = await _key.Get($"/v1/audit?stream=evaluation/{activity}").IsStatus(200);
        return string.Join(' ', log.Items.Select(it => it.GetProperty("type").GetString()));
    }
}
