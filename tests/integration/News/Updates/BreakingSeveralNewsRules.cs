using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Deadlines;
using NetworkBackend.Pages;
using NetworkBackend.Pictures;
using NetworkBackend.Recommendations;
using NetworkBackend.Sources;
using NetworkBackend.Tests.Sources;
using NetworkBackend.Updates;

namespace NetworkBackend.Tests.Updates;

/// <summary>The order of refusals. The tests call the grains, because the gateway refuses long texts itself.</summary>
public class BreakingSeveralNewsRules(RunningGateway gateway) : CentreWithSources(gateway)
{
    private static readonly string tooLong = new('a', 5000);
    private static readonly UpdateContent content = new(
        [new("nb", "Tur", "Bli med.")],
        Topics: [],
        Tags: [],
        Networks: []
    );

    private IGrainFactory Grains => Gateway.Services.GetRequiredService<IGrainFactory>();

    private OrganisationId Owner => new(Centre);

    [Fact]
    public async Task a_draft_checks_its_time_then_alternative_texts_then_closed_centres()
    {
        PictureId picture = new(NewId("pic"));
        await Succeeds(Grains.Picture(picture).Store(By(Owner), Owner, new("Bål"), [new(480, 360, [1])], default));
        await Close(Owner);
        var update = Grains.Update(new(NewId("upd")));
        UpdateDraft valid = new(Owner, content with { Picture = picture }, Invite: []);
        var longAlt = valid with { PictureAlt = tooLong };
        var late = longAlt with { PublishAt = InDays(-9) };

        await AssertRefused("update.schedule_past", update.CreateDraft(By(Owner), late, default));
        await AssertRefused("text.too_long", update.CreateDraft(By(Owner), longAlt, default));
        await AssertRefused("centre.closed", update.CreateDraft(By(Owner), valid, default));
    }

    [Fact]
    public async Task a_publication_checks_closed_centres_last()
    {
        var draft = Grains.Update(await Drafted(new(Owner, content, Invite: [])));
        var published = Grains.Update(await Drafted(new(Owner, content, Invite: [], Publish: true)));
        await Close(Owner);

        await AssertRefused("update.schedule_past", draft.Schedule(By(Owner), InDays(-9), default));
        await AssertRefused("centre.closed", draft.Schedule(By(Owner), InDays(9), default));
        await AssertRefused("centre.closed", draft.Publish(By(Owner), default));
        await Succeeds(published.Publish(By(Owner), default));
    }

    [Fact]
    public async Task an_answer_checks_the_consent_then_the_comment_then_closed_centres()
    {
        OrganisationId invited = new(await Gateway.CreateCentre());
        var update = Grains.Update(await Drafted(new(Owner, content, [invited])));
        await Close(invited);

        await AssertRefused(UpdateRefusals.HasNotAccepted.Code, Answer(ConsentAnswer.Withdraw, tooLong));
        await AssertRefused("text.too_long", Answer(ConsentAnswer.Accept, tooLong));
        await AssertRefused("centre.closed", Answer(ConsentAnswer.Accept, "Ja"));

        Task<Outcome<UpdateView>> Answer(ConsentAnswer answer, string comment) =>
            update.AnswerInvitation(By(invited), new(invited, answer, comment), default);
    }

    [Fact]
    public async Task a_page_checks_the_editor_then_languages_then_files_then_lengths()
    {
        var page = Grains.Page(new(Gateway.UniqueName("side")));
        UpdateText text = new("nb", tooLong, "Tekst.");
        var asOperator = By(Owner) with { By = Caller.System };

        await AssertRefused(
            "page.not_editor",
            page.Revise(By(Owner), new PageChange([text, text], ErasesEarlier: true), default)
        );
        await AssertRefused(
            "page.language_twice",
            page.Revise(asOperator, new PageChange([text, text], ErasesEarlier: true), default)
        );
        await AssertRefused("page.no_such_file", page.Revise(asOperator, new([text], [new(NewId("fil"))]), default));
        await AssertRefused(
            "text.too_long",
            page.Revise(asOperator, new PageChange([text], ErasesEarlier: true), default)
        );
        await AssertRefused("page.not_editor", page.ListVersions(By(Owner).By, long.MaxValue, limit: 1, default));
        await AssertRefused("page.not_found", page.ListVersions(Caller.System, long.MaxValue, limit: 1, default));
    }

    [Fact]
    public async Task a_closed_centre_is_the_first_refusal_of_a_new_source_and_the_last_of_a_change()
    {
        var source = Grains.Source(new(NewId("src")));
        SourceDraft valid = new(Owner, Elsewhere.At("/feed").AbsoluteUri, "Nytt", "nb", IsHeld: false);
        SourceChange resume = new(Address: null, Label: null, Language: null, IsHeld: null, IsStopped: false);
        var longDraft = valid with { Label = tooLong };
        var longChange = resume with { Label = tooLong };
        var unknownLanguage = SourceRefusals.UnknownLanguage.Code;
        var registration = By(Owner);

        await AssertRefused(unknownLanguage, source.Register(By(Owner), longDraft with { Language = "de" }, default));
        await AssertRefused("text.too_long", source.Register(By(Owner), longDraft, default));
        await Succeeds(source.Register(registration, valid, default));
        await Succeeds(source.Edit(By(Owner), resume with { IsStopped = true }, default));
        await Close(Owner);

        await AssertRefused("centre.closed", source.Register(registration, valid, default));
        await AssertRefused(unknownLanguage, source.Edit(By(Owner), longChange with { Language = "de" }, default));
        await AssertRefused("text.too_long", source.Edit(By(Owner), longChange, default));
        await AssertRefused("centre.closed", source.Edit(By(Owner), resume, default));
    }

    [Fact]
    public async Task recommendations_check_lengths_last()
    {
        var report = content with { Material = new(MaterialKind.Report, ForWhom: []) };
        var list = Grains.Recommendations(await Drafted(new(Owner, report, Invite: [], Publish: true)));
        WrittenRecommendation item = new(Number: null, tooLong, Service: null, "Kommunen");

        await AssertRefused(RecommendationRefusals.NoSuchNumber.Code, Write(item with { Number = 7 }));
        await AssertRefused("text.too_long", Write(item));
        await Succeeds(Write(item with { Text = "Ring." }));
        await AssertRefused(RecommendationRefusals.NotAnswered.Code, See(tooLong));
        await AssertRefused(RecommendationRefusals.NoDate.Code, Answer(ServiceAnswer.WillDo, tooLong));
        await AssertRefused("text.too_long", Answer(ServiceAnswer.WillNot, tooLong));
        await Succeeds(Answer(ServiceAnswer.WillNot, "Nei."));
        await AssertRefused("text.too_long", See(tooLong));

        Task<Outcome<RecommendationsView>> Write(WrittenRecommendation written) =>
            list.ReplaceRecommendations(By(Owner), [written], default);

        Task<Outcome<RecommendationsView>> Answer(ServiceAnswer answer, string text) =>
            list.RecordAnswer(By(Owner), number: 1, new(answer, text, Again: null), erasesEarlier: false, default);

        Task<Outcome<RecommendationsView>> See(string text) =>
            list.RecordFollowUp(By(Owner), number: 1, text, again: null, erasesEarlier: false, default);
    }

    private async Task<UpdateId> Drafted(UpdateDraft draft)
    {
        UpdateId id = new(NewId("upd"));
        await Succeeds(Grains.Update(id).CreateDraft(By(Owner), draft, default));
        return id;
    }

    private async Task Close(OrganisationId centre) =>
        await Gateway.Operator.Post($"/v1/centres/{centre}/close", new { }, ("If-Match", "*")).IsStatus(200);

    private static Command By(OrganisationId centre) =>
        new(new(Person: null, centre, Role.Editor, Scopes: [], Key: null), NewId("command"), Fingerprint: "");

    private static string NewId(string prefix) => $"{prefix}-{Guid.NewGuid():N}";

    private static Moment InDays(int days) => new(TestClock.Now.AddDays(days), Local: null);

    private static async Task Succeeds<T>(Task<Outcome<T>> call) => Assert.Null((await call).Refusal);

    private static async Task AssertRefused<T>(string code, Task<Outcome<T>> call) =>
        Assert.Equal(code, (await call).Refusal?.Code);
}
