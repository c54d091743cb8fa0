using NetworkBackend.Consultations;
using static NetworkBackend.Formats.Diff.Reviewing.SentenceComparison;

namespace NetworkBackend.Formats.Diff.Reviewing;

/// <summary>Finds the steps that must be chosen together, because one alone would lose or double a sentence.</summary>
internal static class StepGroups
{
    /// <summary>More sentences than this are a rewrite, in which no second wording is looked for.</summary>
    private const int MaxComparedSentences = 500;

    public static List<List<EditStep>> Of(List<EditStep> steps)
    {
        var groups = Enumerable.Range(0, steps.Count).ToArray();
        foreach (var (one, other) in FindEndsOfMoves(steps).Concat(FindSecondWordings(steps)))
        {
            groups.AsSpan().Replace(groups[one], groups[other]);
        }

        return [.. steps.Index().GroupBy(it => groups[it.Index], it => it.Item).Select(it => it.ToList())];
    }

    private static IEnumerable<(int, int)> FindEndsOfMoves(List<EditStep> steps)
    {
        var changes = steps.ConvertAll(it => new ParagraphChange(from: 0, it.Removed, it.Written));
        return from later in Enumerable.Range(0, steps.Count)
            from earlier in Enumerable.Range(0, later)
            where changes[earlier].ExchangesTextWith(changes[later])
            select (later, earlier);
    }

    /// <summary>
    /// A step without a doubt can write a new wording of a sentence that a doubtful step removes. Alone, it would leave
    /// both wordings in the text.
    /// </summary>
    private static IEnumerable<(int, int)> FindSecondWordings(List<EditStep> steps)
    {
        var staying = ListSentencesThatStayByDefault(steps).Take(MaxComparedSentences).ToList();
        var written = steps
            .Index()
            .Where(it => it.Item.Doubt == ChangeDoubt.None)
            .SelectMany(it => ListSentences(it.Index, it.Item.Written, except: it.Item.Removed));
        foreach (var sentence in written.Take(MaxComparedSentences))
        {
            var replaced = steps[sentence.Step].Removed;
            var nearest = staying
                .Where(it => it.Words.Resembles(sentence.Words))
                .MinBy(it => CountChangedWords(it.Text, sentence.Text));
            if (nearest is null)
            {
                continue;
            }

            var isAddition = replaced.Length == 0;
            if (
                isAddition
                || CountChangedWords(nearest.Text, sentence.Text) <= CountChangedWords(replaced, sentence.Text)
            )
            {
                yield return (sentence.Step, nearest.Step);
            }
        }
    }

    /// <summary>A sentence whose earlier wording would return has its counterpart already.</summary>
    private static IEnumerable<StepSentence> ListSentencesThatStayByDefault(List<EditStep> steps) =>
        steps
            .Index()
            .Where(it => it.Item.Doubt is not (ChangeDoubt.None or ChangeDoubt.RestoresEarlierWording))
            .SelectMany(it => ListSentences(it.Index, it.Item.Removed, except: it.Item.Written));

    private static IEnumerable<StepSentence> ListSentences(int step, string passage, string except) =>
        SentenceSplitter
            .SentencesOf(passage)
            .Except(SentenceSplitter.SentencesOf(except))
            .Select(it => new StepSentence(step, it, WordSet.Of(it)));

    private sealed record StepSentence(int Step, string Text, WordSet Words);
}
