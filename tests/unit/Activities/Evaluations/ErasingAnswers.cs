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
    [InlineData("Kari Berg", "Kari Berg holdt et fint innlegg.", "[…] holdt et fint innlegg.")]
    [InlineData("Kari Berg", "kari berg og KARI\nBERG", "[…] og […]")]
    [InlineData("Kari Berg", "Kari Bergs innlegg, og Kari Berg-kvelden", "[…] innlegg, og […]-kvelden")]
    [InlineData("Anne-Lise Ås", "Anne Lise Ås sang.", "[…] sang.")]
    [InlineData("Anne Lise Ås", "Anne-Lise Ås sang.", "[…] sang.")]
    [InlineData("Jose Berg", "🙂 José Berg sang på kafé.", "🙂 […] sang på kafé.")]
    public void a_full_name_is_removed_however_it_is_written(string name, string answer, string expected) =>
        Assert.Equal(expected, AnswerRedaction.WithoutFullNames(answer, [name]));

    [Theory]
    [InlineData("Kari Berg", "Kari kom, men ikke Berg.")]
    [InlineData("Kari Berg", "Kari Bergersen kom.")]
    [InlineData("Kari Berg", "Kari Berg-Lie kom.")]
    [InlineData("Kari Berg", "Anne-Kari Berg kom.")]
    [InlineData("Kari Berg", "Ola Berg, Kari Lie")]
    [InlineData("Kari Ås", "Kari As kom.")]
    [InlineData("Kari", "Kari kom.")]
    [InlineData("Anne-Lise", "Anne-Lise kom.")]
    [InlineData("K.* B.*", "Kari Berg kom.")]
    public void other_names_and_parts_of_a_name_stay(string name, string answer) =>
        Assert.Equal(answer, AnswerRedaction.WithoutFullNames(answer, [name]));

    [Theory, InlineData(false, "a b hidden"), InlineData(true, "hidden")]
    public void a_name_is_removed_only_from_answers_that_are_hidden(bool isClosed, string expected)
    {
        var before = isClosed ? closed : open;

        var after = before.With(RemoveName(before, "a", "b", "hidden").Events);

        Assert.Equal(expected, string.Join(' ', after.Redacted.Order(StringComparer.Ordinal)));
        Assert.Equal("left of hidden", Assert.Single(after.Tallies["better"].Texts));
        Assert.Equal(before.Version, after.Version);
    }

    [Fact]
    public void the_audit_log_is_the_same_whether_or_not_a_hidden_answer_had_the_name()
    {
        Assert.Equal(AuditEntryOf(RemoveName(closed)), AuditEntryOf(RemoveName(closed, "hidden")));

        static string AuditEntryOf(Decision<EvaluationEvent> decision)
        {
            EvaluationDefinition definition = new();
            var change = Assert.Single(decision.Events);
            var data = EventJson<EvaluationEvent>.Write(definition.WithoutSensitiveFields(change));
            return $"{definition.AuditSentence("act-1", change)} {data}";
        }
    }

    [Fact]
    public void removing_a_name_from_hidden_answers_leaves_no_gap_in_unsaved_forms() =>
        Assert.False(Assert.Single(RemoveName(closed, "hidden").Statements).ErasesFieldTexts);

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

    private static Decision<EvaluationEvent> RemoveName(Evaluation evaluation, params string[] hashesWithName)
    {
        var remainder = StoredTextFactory.FromBody("[…] var der.");
        var remainders = hashesWithName.ToImmutableDictionary(
            it => it,
            it => remainder with { Hash = $"left of {it}" }
        );
        return HiddenAnswers.Redact(evaluation, organiser, remainders, "evaluation/a:act-1");
    }
}
