using NetworkBackend.Activities;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Evaluations;

/// <summary>Takes a name out of the free-text answers that nobody may read, and reveals nothing about them.</summary>
internal static class HiddenAnswers
{
    private const string Reason = "Noen har bedt om å bli slettet.";

    /// <summary>All answers of an open evaluation, and those that too few people gave. Without erased ones.</summary>
    public static string[] HashesIn(Evaluation evaluation)
    {
        var all = evaluation.Tallies.Values.SelectMany(it => it.Texts);
        return [.. all.Except(evaluation.VisibleTextHashes()).Except(evaluation.Redacted)];
    }

    /// <summary>What is left of the answers that have one of the names, by their hashes.</summary>
    public static ImmutableDictionary<string, StoredText> ShortenedTexts(
        IEnumerable<StoredText> answers,
        ImmutableArray<string> names
    ) =>
        answers
            .Select(it => (Answer: it, Remainder: AnswerRedaction.WithoutFullNames(it.Body, names)))
            .Where(it => it.Remainder != it.Answer.Body)
            .ToImmutableDictionary(it => it.Answer.Hash, it => StoredTextFactory.ToSalted(it.Remainder));

    /// <summary>
    /// Records one event, also if no answer had the name. Otherwise the audit log and its positions would say so.
    /// </summary>
    /// <param name="remainders">See <see cref="ShortenedTexts"/>.</param>
    public static Decision<EvaluationEvent> Redact(
        Evaluation evaluation,
        ActivityAccess standing,
        ImmutableDictionary<string, StoredText> remainders,
        string stream
    )
    {
        if (standing.NotArranging is { } refusal)
        {
            return refusal;
        }

        var textQuestions = evaluation.Questions.Where(it => it.Kind == QuestionKind.Text);
        if (evaluation.Answered == 0 || textQuestions.All(it => evaluation.VisibleTally(it.Key) is not null))
        {
            return Decision.AlreadySo;
        }

        ImmutableArray<string> hashes = [.. HashesIn(evaluation).Where(remainders.ContainsKey)];
        ImmutableArray<ShortenedAnswer> shortened =
        [
            .. hashes.Select(it => new ShortenedAnswer(it, remainders[it].Hash)),
        ];
        EvaluationRedacted redacted = new(hashes, Reason, Hidden: shortened);

        // Unsaved forms keep their words: a gap there would show that an answer had them.
        var erasure = ErasedTexts.EraseStatement(stream, hashes) with { IsSideText = true };
        return Decision.Of<EvaluationEvent>(redacted).Storing(remainders.Values).Writing(erasure);
    }
}
