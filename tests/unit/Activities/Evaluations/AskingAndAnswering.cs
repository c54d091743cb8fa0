using NetworkBackend.Activities;
using NetworkBackend.Evaluations;
using static NetworkBackend.Tests.Minutes.Example;
using Held = NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Evaluations;

public class AskingAndAnswering
{
    private static readonly EvaluationAnswerContext withTicket = new(HasValidCodeOrSeat: true);
    private static readonly ActivityId activity = new("conference");
    private static readonly DateTimeOffset now = Held.Ends;
    private static readonly DateTimeOffset until = now.AddDays(14);

    private static readonly EvaluationPlan plan = new(
        [
            Common("overall"),
            Common("best"),
            new("travel", QuestionKind.Choice, "Hvordan kom du?", ["Tog", "Bil", "Til fots"]),
            new("room", QuestionKind.Text, "Noe om rommet?", []),
        ],
        new(until, null),
        5
    );

    private static readonly Evaluation asked = Planned(plan);

    [Fact]
    public void common_questions_are_asked_in_the_language_of_the_activity()
    {
        Assert.Equal("Alt i alt, hvor fornøyd er du?", asked.Questions[0].Text);
        Assert.Equal(
            "Alt i alt, kor nøgd er du?",
            Assert
                .IsType<EvaluationPlanned>(Evaluation.None.SetQuestions(Organiser, 0, plan, "nn", now).Events[0])
                .Questions[0]
                .Text
        );
        Assert.Equal([true, true, false, false], asked.Questions.Select(it => it.IsCommon));
    }

    [Fact]
    public void planning_an_evaluation_needs_an_organiser_and_the_current_version()
    {
        Assert.Equal("activity.not_organiser", Word(Evaluation.None.SetQuestions(Participant, 0, plan, "nb", now)));
        Assert.Equal("precondition.failed", Word(asked.SetQuestions(Organiser, 0, plan, "nb", now)));
        Assert.Equal("so", Word(asked.SetQuestions(Organiser, 1, plan, "nb", now)));
    }

    public static TheoryData<string, EvaluationPlan> Misplanned =>
        new()
        {
            { "evaluation.questions", plan with { Questions = [] } },
            { "evaluation.questions", plan with { Questions = [Common("overall"), Common("overall")] } },
            { "evaluation.questions", plan with { Questions = [Common("unheard-of")] } },
            {
                "evaluation.questions",
                plan with
                {
                    Questions = [new("overall", QuestionKind.Scale, "Noe annet?", [])],
                }
            },
            { "evaluation.questions", plan with { Questions = [new("Own", QuestionKind.Text, "Hva?", [])] } },
            { "evaluation.questions", plan with { Questions = [new("own", QuestionKind.Text, "Hva\n?", [])] } },
            { "evaluation.questions", plan with { Questions = [new("own", QuestionKind.Text, null, [])] } },
            { "evaluation.questions", plan with { Questions = [new("own", null, "Hva?", [])] } },
            {
                "evaluation.questions",
                plan with
                {
                    Questions = [new("own", QuestionKind.Scale, "Hva?", ["en", "to"])],
                }
            },
            { "evaluation.questions", plan with { Questions = [new("own", QuestionKind.Choice, "Hva?", ["en"])] } },
            {
                "evaluation.questions",
                plan with
                {
                    Questions = [new("own", QuestionKind.Choice, "Hva?", ["en", "en"])],
                }
            },
            { "evaluation.hidden_below", plan with { HiddenBelow = 2 } },
            { "evaluation.hidden_below", plan with { HiddenBelow = 101 } },
            { "evaluation.until", plan with { Until = new(now, null) } },
            { "time.skipped_hour", plan with { Until = new(null, new DateTime(2027, 3, 28, 2, 30, 0)) } },
        };

    [Theory, MemberData(nameof(Misplanned))]
    public void an_invalid_evaluation_plan_is_refused(string code, EvaluationPlan misplanned) =>
        Assert.Equal(code, Word(Evaluation.None.SetQuestions(Organiser, 0, misplanned, "nb", now)));

    [Fact]
    public void after_the_first_answer_the_questions_and_threshold_are_fixed_but_not_the_deadline()
    {
        var answered = asked.After(it => it.RecordAnswers(Participant, withTicket, [new("overall", 4, null)], now));
        Assert.Equal(
            "evaluation.has_answers",
            Word(answered.SetQuestions(Organiser, 1, plan with { Questions = [Common("overall")] }, "nb", now))
        );
        Assert.Equal(
            "evaluation.has_answers",
            Word(answered.SetQuestions(Organiser, 1, plan with { HiddenBelow = 3 }, "nb", now))
        );
        Assert.Equal(
            "yes",
            Word(answered.SetQuestions(Organiser, 1, plan with { Until = new(until.AddDays(1), null) }, "nb", now))
        );
    }

    [Fact]
    public void participants_can_answer_from_the_start_until_the_evaluation_closes()
    {
        ImmutableArray<GivenAnswer> answers = [new("overall", 4, null)];
        Assert.Equal(
            "evaluation.not_found",
            Word(Evaluation.None.RecordAnswers(Participant, withTicket, answers, now))
        );
        Assert.Equal(
            "evaluation.not_begun",
            Word(asked.RecordAnswers(Participant with { HasBegun = false }, withTicket, answers, now))
        );
        Assert.Equal("yes", Word(asked.RecordAnswers(Participant, withTicket, answers, until.AddTicks(-1))));
        Assert.Equal("evaluation.closed", Word(asked.RecordAnswers(Participant, withTicket, answers, until)));
        Assert.Equal("evaluation.closed", Word(Closed(asked).RecordAnswers(Participant, withTicket, answers, now)));
        Assert.Equal(
            "evaluation.not_participant",
            Word(asked.RecordAnswers(Outsider, new(HasValidCodeOrSeat: false), answers, now))
        );
    }

    public static TheoryData<string, EvaluationAnswer[]> Answers =>
        new()
        {
            { "yes", [new("overall", 1, null)] },
            { "yes", [new("overall", 5, null), new("travel", 3, null), new("room", null, "hash")] },
            { "evaluation.answers", [] },
            { "evaluation.answers", [new("overall", 0, null)] },
            { "evaluation.answers", [new("overall", 6, null)] },
            { "evaluation.answers", [new("overall", null, "hash")] },
            { "evaluation.answers", [new("overall", 3, "hash")] },
            { "evaluation.answers", [new("overall", 3, null), new("overall", 3, null)] },
            { "evaluation.answers", [new("travel", 4, null)] },
            { "evaluation.answers", [new("room", 1, null)] },
            { "evaluation.answers", [new("room", null, null)] },
            { "evaluation.answers", [new("useful", 3, null)] },
        };

    [Theory, MemberData(nameof(Answers))]
    public void answers_that_do_not_fit_their_questions_are_refused(string word, EvaluationAnswer[] answers) =>
        Assert.Equal(
            word,
            Word(
                asked.RecordAnswers(
                    Participant,
                    withTicket,
                    [.. answers.Select(it => new GivenAnswer(it.Key, it.Value, it.Text))],
                    now
                )
            )
        );

    [Fact]
    public void an_evaluation_is_closed_once_by_an_organiser_or_by_its_deadline()
    {
        Assert.Equal("activity.not_organiser", Word(asked.Close(Participant, activity)));
        Assert.Equal("evaluation.not_found", Word(Evaluation.None.Close(Organiser, activity)));
        Assert.Equal("so", Word(Closed(asked).Close(Organiser, activity)));
        Assert.Equal("so", Word(asked.CloseIfDue(Organiser, activity, until.AddTicks(-1))));
        Assert.Equal("yes", Word(asked.CloseIfDue(Organiser, activity, until)));
        Assert.Equal("so", Word(Closed(asked).CloseIfDue(Organiser, activity, until.AddDays(1))));
        Assert.Equal("evaluation.closed", Word(Closed(asked).SetQuestions(Organiser, 2, plan, "nb", now)));
        Assert.Equal("evaluation.closed", Word(Closed(asked).IssueAnswerCodes(Organiser, 1)));
        Assert.Equal("evaluation.not_found", Word(Evaluation.None.IssueAnswerCodes(Organiser, 1)));
    }

    /// <summary>
    /// Random answers against sums made by hand: what k and more said is shown as it was, what fewer said not at all,
    /// and nothing before it is closed.
    /// </summary>
    [Fact]
    public void random_answers_are_shown_only_after_closing_and_at_or_above_the_threshold()
    {
        for (var seed = 0; seed < 500; seed++)
        {
            Random random = new(seed);
            var (k, evaluation) = (random.Next(3, 9), Evaluation.None);
            evaluation = evaluation.After(state =>
                state.SetQuestions(Organiser, 0, plan with { HiddenBelow = k }, "nb", now)
            );
            List<ImmutableArray<GivenAnswer>> given = [];
            for (var left = random.Next(3 * k); left > 0; left--)
            {
                ImmutableArray<GivenAnswer> answers =
                [
                    .. random.Next(3) > 0 ? new[] { new GivenAnswer("overall", random.Next(1, 6), null) } : [],
                    .. random.Next(2) > 0 ? new[] { new GivenAnswer("travel", random.Next(1, 4), null) } : [],
                    new("room", null, $"hash{random.Next(3)}"),
                ];
                given.Add(answers);
                evaluation = evaluation.After(state => state.RecordAnswers(Participant, withTicket, answers, now));
                Assert.All(evaluation.Questions, question => Assert.Null(evaluation.VisibleTally(question.Key)));
            }

            evaluation = JournalJson.Read<Evaluation>(JournalJson.Write(Closed(evaluation)));
            foreach (var question in evaluation.Questions)
            {
                GivenAnswer[] said = [.. given.SelectMany(all => all).Where(one => one.Key == question.Key)];
                var shown = evaluation.VisibleTally(question.Key);
                Assert.Equal(said.Length >= k, shown is not null);
                Assert.Equal(shown is null ? 0 : said.Length, shown?.Answered ?? 0);
                Assert.Equal(
                    shown is null
                        ? []
                        : Enumerable.Range(1, question.Highest).Select(value => said.Count(one => one.Value == value)),
                    shown?.Counts ?? []
                );
                Assert.Equal(
                    shown is null
                        ? []
                        : said.Select(one => one.TextHash).OfType<string>().Order(StringComparer.Ordinal),
                    shown?.Texts ?? []
                );
            }
        }
    }

    [Fact]
    public void a_question_shows_no_result_with_four_answers_and_a_result_with_five()
    {
        var four = Enumerable
            .Range(0, 4)
            .Aggregate(asked, (it, i) =>
                it.After(state => state.RecordAnswers(Participant, withTicket, [new("overall", 4, null)], now))
            );
        Assert.Null(Closed(four).VisibleTally("overall"));
        Assert.Equal(
            5,
            Closed(four.After(it => it.RecordAnswers(Participant, withTicket, [new("overall", 4, null)], now)))
                .VisibleTally("overall")!
                .Answered
        );
    }

    /// <summary>Somebody can add the service after the questions.</summary>
    [Fact]
    public void a_commissioned_activity_shows_no_result_below_five_answers()
    {
        var service = Organiser with { IsCommissioned = true };
        var few = plan with { HiddenBelow = 3 };
        Assert.Equal("evaluation.hidden_below_five", Word(Evaluation.None.SetQuestions(service, 0, few, "nb", now)));
        var four = Enumerable
            .Range(0, 4)
            .Aggregate(Planned(few), (it, i) =>
                it.After(state => state.RecordAnswers(Participant, withTicket, [new("overall", 4, null)], now))
            );
        Assert.Equal(
            "yes",
            Word(four.SetQuestions(service, 1, plan with { Until = new(until.AddDays(1), null) }, "nb", now))
        );
        Assert.NotNull(Closed(four).VisibleTally("overall"));
        Assert.Null(four.After(it => it.Close(service, activity)).VisibleTally("overall"));
        var five = four.After(it => it.RecordAnswers(Participant, withTicket, [new("overall", 4, null)], now));
        Assert.NotNull(five.After(it => it.CloseIfDue(service, activity, until)).VisibleTally("overall"));
    }

    [Fact]
    public void organisers_see_results_after_closing_and_others_after_the_report()
    {
        Assert.Equal("evaluation.no_results", asked.CheckResultsVisible(Organiser)?.Code);
        Assert.Equal(
            "evaluation.no_results",
            asked.CheckResultsVisible(Outsider with { State = ActivityState.Reported })?.Code
        );
        Assert.Null(Closed(asked).CheckResultsVisible(Organiser));
        Assert.Equal("evaluation.no_results", Closed(asked).CheckResultsVisible(Participant)?.Code);
        Assert.Null(Closed(asked).CheckResultsVisible(Outsider with { State = ActivityState.Reported }));
    }

    [Fact]
    public void a_question_that_is_too_long_is_refused()
    {
        var wordy = plan with { Questions = [new("own", QuestionKind.Text, new string('a', 5000), [])] };
        Assert.Equal("text.too_long", Word(Evaluation.None.SetQuestions(Organiser, 0, wordy, "nb", now)));
    }

    [Fact]
    public void every_common_question_is_found_by_its_key_and_exists_in_three_languages() =>
        Assert.All(CommonQuestions.All, question =>
        {
            Assert.Same(question, CommonQuestions.Find(question.Key));
            Assert.All([question.Nb, question.Nn, question.En], text =>
                Assert.EndsWith("?", text, StringComparison.Ordinal)
            );
            Assert.NotEqual(question.Nb, question.En);
        });

    private static PlannedQuestion Common(string key) => new(key, null, null, []);

    private static Evaluation Planned(EvaluationPlan evaluationPlan) =>
        Evaluation.None.After(state => state.SetQuestions(Organiser, 0, evaluationPlan, "nb", now));

    private static Evaluation Closed(Evaluation evaluation) =>
        evaluation.After(state => state.Close(Organiser, activity));

    private static string Word(Decision<EvaluationEvent> decision) =>
        decision.Refusal is { } refusal ? refusal.Code
        : decision.Events.IsEmpty ? "so"
        : "yes";
}

internal static class EvaluationSteps
{
    public static Evaluation After(this Evaluation evaluation, Func<Evaluation, Decision<EvaluationEvent>> decide) =>
        decide(evaluation) is { Refusal: { } refusal }
            ? throw new InvalidOperationException(refusal.Code)
            : decide(evaluation).Events.Aggregate(evaluation, (state, change) => state.With(change));
}
