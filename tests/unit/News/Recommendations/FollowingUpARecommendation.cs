using NetworkBackend.Recommendations;
using NetworkBackend.Updates;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Recommendations;

/// <summary>Sagatun's report has a recommendation to bikuben, and one to a clinic that is no member.</summary>
public class FollowingUpARecommendation
{
    private static readonly DateOnly today = new(2026, 3, 1);
    private static readonly DateOnly autumn = new(2026, 9, 1);
    private static readonly ReportFacts report = new(
        Sagatun,
        UpdateState.Published,
        IsMaterial: true,
        IsPublic: true,
        UnknownServices: [],
        ServicesWithoutStaff: []
    );

    private static readonly ImmutableArray<WrittenRecommendation> two =
    [
        new(Number: null, "Spør hva som er viktig for meg.", Bikuben, Name: null),
        new(Number: null, "Ha telefontid om kvelden.", Service: null, "Klinikken"),
    ];

    private static readonly ReportRecommendations written = After(ReportRecommendations.None, it => Write(it, two));
    private static readonly RecommendationAnswer will = new(ServiceAnswer.WillDo, "Fra høsten.", autumn);
    private static readonly ReportRecommendations answered = After(written, it => Answer(it, 1, will));

    [Fact]
    public void only_the_reports_owner_can_write_recommendations_and_each_needs_a_text_and_a_service()
    {
        Assert.Equal("recommendations.not_owner", Word(Write(written, two, Editor(Bikuben))));
        Assert.Equal(
            "recommendations.not_material",
            Word(Write(ReportRecommendations.None, two, of: report with { IsMaterial = false }))
        );
        Assert.Equal(
            "update.is_withdrawn",
            Word(Write(written, two, of: report with { State = UpdateState.Withdrawn }))
        );
        Assert.Equal(
            "recommendations.no_such_service",
            Word(Write(ReportRecommendations.None, two, of: report with { UnknownServices = [Bikuben] }))
        );
        Assert.Equal("recommendations.too_many", Word(Write(written, [.. Enumerable.Repeat(two[0], 51)])));
        Assert.Equal("yes", Word(Write(ReportRecommendations.None, [.. Enumerable.Repeat(two[0], 50)])));
        Assert.Equal("recommendations.no_text", Word(Write(written, [two[0] with { Text = " " }])));
        Assert.Equal("recommendations.no_service", Word(Write(written, [two[1] with { Name = null }])));
        Assert.Equal("recommendations.no_service", Word(Write(written, [two[0] with { Name = "Klinikken" }])));
        Assert.Equal("recommendations.no_such_number", Word(Write(written, [two[0] with { Number = 3 }])));
    }

    [Fact]
    public void repeating_the_same_recommendations_or_answer_changes_nothing()
    {
        Assert.Equal("so", Word(Write(written, [two[0] with { Number = 1 }, two[1] with { Number = 2 }])));
        Assert.Equal("so", Word(Answer(answered, 1, will)));
        Assert.Equal("yes", Word(Answer(answered, 1, will with { Again = autumn.AddDays(1) })));
    }

    [Fact]
    public void only_the_service_can_answer_unless_the_service_has_no_staff_here()
    {
        Assert.Equal("recommendations.not_service", Word(Answer(written, 1, will, Editor(Sagatun))));
        Assert.Equal(Bikuben, answered.Find(1)!.Entries[^1].By);
        Assert.Equal(
            "yes",
            Word(Answer(written, 1, will, Editor(Sagatun), report with { ServicesWithoutStaff = [Bikuben] }))
        );
        Assert.Equal("recommendations.not_service", Word(Answer(written, 2, will, Editor(Bikuben))));
        Assert.Equal(Sagatun, After(written, it => Answer(it, 2, will, Editor(Sagatun))).Find(2)!.Entries[^1].By);
    }

    [Fact]
    public void an_answer_needs_a_published_report_a_text_and_for_a_promise_a_future_date()
    {
        Assert.Equal(
            "recommendations.not_published",
            Word(Answer(written, 1, will, of: report with { State = UpdateState.Draft }))
        );
        Assert.Equal("recommendations.no_text", Word(Answer(written, 1, will with { Text = "" })));
        Assert.Equal("recommendations.no_date", Word(Answer(written, 1, will with { Again = null })));
        Assert.Equal("recommendations.date_past", Word(Answer(written, 1, will with { Again = today })));
        Assert.Equal("yes", Word(Answer(written, 1, new(ServiceAnswer.WillNot, "Vi har ikke folk.", null))));
    }

    [Fact]
    public void a_follow_up_needs_an_earlier_answer_and_without_a_new_date_ends_the_review()
    {
        Assert.Equal("recommendations.not_answered", Word(See(written, "Ingenting.", null)));
        Assert.Equal(autumn, answered.Find(1)!.FollowUpDate);
        Assert.Null(After(answered, it => See(it, "Alle blir spurt.", null)).Find(1)!.FollowUpDate);
        Assert.Equal("yes", Word(See(answered, "Halvparten blir spurt.", autumn.AddYears(1), Editor(Bikuben))));
        Assert.Equal("recommendations.not_service", Word(See(answered, "Alle blir spurt.", null, Editor(Kbt))));
    }

    /// <summary>A service never seems to have agreed to something else.</summary>
    [Fact]
    public void an_answered_recommendation_is_reset_by_a_new_text_and_cannot_be_removed()
    {
        ImmutableArray<WrittenRecommendation> other =
        [
            two[0] with
            {
                Number = 1,
                Text = "Spør alle.",
            },
            two[1] with
            {
                Number = 2,
            },
        ];
        Assert.False(After(answered, it => Write(it, other)).Find(1)!.IsAnswered);
        Assert.Equal("recommendations.answered", Word(Write(answered, [two[1] with { Number = 2 }])));
        Assert.Equal("yes", Word(Write(answered, [two[0] with { Number = 1 }])));
    }

    [Fact]
    public void erasing_removes_only_the_replaced_answer_or_removed_recommendation_and_is_idempotent()
    {
        var again = After(answered, it => Answer(it, 1, will with { Text = "Fra høsten av." }, erases: true));
        Assert.Equal([false, true, false], again.Find(1)!.Entries.Select(it => it.Hash is null));
        Assert.Equal(
            [written.Find(2)!.LastWrittenEntry.Hash!],
            Erased(Write(answered, [two[0] with { Number = 1 }])).AsEnumerable()
        );
        Assert.Equal(3, Erased(again.EraseAll(Noon)).Length);
        Assert.Equal("so", Word(After(again, it => it.EraseAll(Noon)).EraseAll(Noon)));
    }

    private static Decision<RecommendationEvent> Write(
        ReportRecommendations recommendations,
        ImmutableArray<WrittenRecommendation> items,
        Caller? by = null,
        ReportFacts? of = null
    ) => recommendations.Write(by ?? Editor(Sagatun), of ?? report, items, Noon);

    private static Decision<RecommendationEvent> Answer(
        ReportRecommendations recommendations,
        int number,
        RecommendationAnswer answer,
        Caller? by = null,
        ReportFacts? of = null,
        bool erases = false
    ) => recommendations.Answer(by ?? Editor(Bikuben), of ?? report, number, answer, erases, Noon, today);

    private static Decision<RecommendationEvent> See(
        ReportRecommendations recommendations,
        string text,
        DateOnly? again,
        Caller? by = null
    ) => recommendations.See(by ?? Editor(Sagatun), report, 1, text, again, false, Noon, today);

    private static ImmutableArray<string> Erased(Decision<RecommendationEvent> decision) =>
        Assert.IsType<RecommendationsRedacted>(decision.Events[^1]).Hashes;

    private static ReportRecommendations After(
        ReportRecommendations recommendations,
        Func<ReportRecommendations, Decision<RecommendationEvent>> decide
    ) =>
        decide(recommendations) is { Refusal: { } refusal }
            ? throw new InvalidOperationException(refusal.Code)
            : JournalJson.Read<ReportRecommendations>(
                JournalJson.Write(
                    decide(recommendations).Events.Aggregate(recommendations, (state, change) => state.With(change))
                )
            );

    private static string Word(Decision<RecommendationEvent> decision) =>
        decision.Refusal?.Code ?? (decision.Events.IsEmpty ? "so" : "yes");
}
