using NetworkBackend.Activities;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Evaluations;

/// <summary>Builds what callers see of one evaluation, with the free-text answers that are stored beside it.</summary>
internal sealed class EvaluationViews(ActivityId id, string stream, IEventStore store, TimeProvider clock)
{
    public EvaluationView ToView(Evaluation evaluation, ActivityAccess access) =>
        new(
            id,
            evaluation.Version,
            evaluation.Questions,
            evaluation.Until,
            evaluation.MinimumAnswersToShowResults(access),
            evaluation.IsOpen(access, clock.Now()),
            evaluation.IsClosed,
            access.IsOrganiser ? evaluation.Answered : null
        );

    /// <summary>Only organisers get the free-text answers.</summary>
    public async Task<EvaluationResults> LoadResults(
        Evaluation evaluation,
        ActivityAccess access,
        CancellationToken cancellation
    )
    {
        var isFull = access.IsOrganiser;
        if (evaluation.Answered < evaluation.HiddenBelow)
        {
            return new(id, evaluation.Version, evaluation.HiddenBelow, Answered: null, Questions: [], isFull);
        }

        var texts = await ReadTexts(isFull ? [.. evaluation.VisibleTextHashes()] : [], cancellation);
        var questions = evaluation.Questions.Select(it => ToQuestionResult(it, evaluation.VisibleTally(it.Key), texts));
        return new(id, evaluation.Version, evaluation.HiddenBelow, evaluation.Answered, [.. questions], isFull);
    }

    /// <summary>Finds shown answers by their text. Forms change line ends, and hashes are salted since 0.5.0.</summary>
    public async Task<ImmutableArray<string>> FindHashes(
        Evaluation evaluation,
        string text,
        CancellationToken cancellation
    )
    {
        var shown = await ReadTexts([.. evaluation.VisibleTextHashes()], cancellation);
        var same = shown.Values.Where(it => it.Body.ReplaceLineEndings() == text.ReplaceLineEndings());
        return [.. same.Select(it => it.Hash).DefaultIfEmpty(StoredTextFactory.Hash("", text))];
    }

    private async Task<ImmutableDictionary<string, StoredText>> ReadTexts(
        string[] hashes,
        CancellationToken cancellation
    ) =>
        hashes.Length == 0
            ? ImmutableDictionary<string, StoredText>.Empty
            : await store.ReadTexts(stream, hashes, cancellation);

    private static QuestionResult ToQuestionResult(
        EvaluationQuestion question,
        Tally? tally,
        ImmutableDictionary<string, StoredText> texts
    )
    {
        if (tally is null)
        {
            return new(question, Answered: null, Counts: [], Texts: []);
        }

        var bodies = tally.Texts.Select(texts.GetValueOrDefault).OfType<StoredText>().Select(it => it.Body);
        return new(question, tally.Answered, tally.Counts, [.. bodies]);
    }
}
