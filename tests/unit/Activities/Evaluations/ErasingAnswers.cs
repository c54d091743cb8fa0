using NetworkBackend.Activities;
using NetworkBackend.Evaluations;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Tests.Evaluations;

public class ErasingAnswers
{
    private static readonly ActivityAccess organiser = new(
        ActivityState.Held,
        HasBegun: true,
        IsOrganiser: true,
        NotArranging: null,
        Seat: null,
        "nb",
        Dated: default
    );

    private static readonly Evaluation open = Evaluation.None.With([
        new EvaluationPlanned(
            [new("best", QuestionKind.Text, "", [], true), new("better", QuestionKind.Text, "", [], true)],
            default,
            HiddenBelow: 3
        ),
        new EvaluationAnswered([new("best", null, "a"), new("better", null, "hidden")]),
        new EvaluationAnswered([new("best", null, "b")]),
        new EvaluationAnswered([new("best", null, "b")]),
    ]);

    private static readonly Evaluation closed = open.With(new EvaluationClosed(default(DateTimeOffset)));

    [Fact]
    public void erasing_an_answer_before_the_evaluation_closes_is_refused() =>
        Assert.Equal("evaluation.not_closed", open.RedactAnswers(organiser, ["a"], "Navn").Refusal?.Code);

    [Theory, InlineData("hidden"), InlineData("unknown")]
    public void a_hidden_answer_and_an_unknown_answer_get_the_same_refusal(string hash) =>
        Assert.Equal("evaluation.no_such_answer", closed.RedactAnswers(organiser, [hash], "Navn").Refusal?.Code);

    [Theory, InlineData("b", "b"), InlineData(null, "a b hidden")]
    public void erasing_answers_is_idempotent_and_keeps_the_answer_count(string? hash, string expected)
    {
        var erased = closed.With(closed.RedactAnswers(organiser, hash is null ? null : [hash], "Navn").Events);
        Assert.Equal((expected, 3), (string.Join(' ', erased.Redacted), erased.VisibleTally("best")!.Answered));
        Assert.True(
            erased.RedactAnswers(organiser, hash is null ? null : [hash], "Navn") is { Refusal: null, Events: [] }
        );
    }

    [Fact]
    public void a_shortened_answer_replaces_the_original_and_can_be_erased_too()
    {
        var remainder = StoredTextFactory.FromBody("[…] var der.") with { Hash = "0" };
        var shortened = closed.With(closed.RedactAnswers(organiser, ["b"], "Navn", remainder).Events);

        Assert.Equal(
            ["a", "0", "0"],
            shortened.VisibleTally("best")!.Texts.Where(it => !shortened.Redacted.Contains(it))
        );
        Assert.Equal(3, shortened.VisibleTally("best")!.Answered);
        Assert.Equal("evaluation.no_such_answer", shortened.RedactAnswers(organiser, ["b"], "Navn").Refusal?.Code);
        Assert.Contains("0", shortened.With(shortened.RedactAnswers(organiser, hashes: null, "Navn").Events).Redacted);
    }

    [Theory]
    [InlineData("Kari og KARI, ikke Karin.", "kari", "[…] og […], ikke Karin.")]
    [InlineData("Åse\nØrn sa 🙂", "åse ørn|Åse", "[…] sa 🙂")]
    [InlineData("Ring +47 912 34 567 (Per)", "+47 912 34 567|Per", "Ring […] ([…])")]
    [InlineData("Det var ikke bra", "ikke", "Det var […] bra")]
    public void shortening_removes_only_whole_words_and_marks_each_gap(string answer, string words, string expected) =>
        Assert.Equal(expected, AnswerRedaction.RemovePhrases(answer, [.. words.Split('|')]).Value);

    [Theory]
    [InlineData("Jeg var utrygg", "u")]
    [InlineData("Kari var grei", "Kari|Per")]
    [InlineData("Kari var grei", "K.*")]
    [InlineData("[…] var grei", "[…]")]
    [InlineData("Kari, var grei", " ")]
    public void removing_words_that_the_answer_lacks_is_refused(string answer, string words) =>
        Assert.Equal(
            "evaluation.no_such_words",
            AnswerRedaction.RemovePhrases(answer, [.. words.Split('|')]).Refusal?.Code
        );
}
