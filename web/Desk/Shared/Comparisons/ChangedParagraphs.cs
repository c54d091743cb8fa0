using System.Text.RegularExpressions;

namespace NetworkBackend.Web.Desk.Comparisons;

/// <summary>
/// Shortens the difference of two texts, in which each paragraph is a line, to the lines that differ.
/// </summary>
internal static partial class ChangedParagraphs
{
    private const string Gap = "[…]\n";

    public static ImmutableArray<DifferenceRun> Extract(ImmutableArray<DifferenceRun> runs)
    {
        List<DifferenceRun> shownRuns = [];
        var hasGap = false;
        foreach (var paragraph in SplitIntoParagraphs(runs))
        {
            if (paragraph.All(it => it.Kind == RunKind.Kept))
            {
                hasGap = shownRuns.Count > 0;
                continue;
            }

            if (hasGap)
            {
                shownRuns.Add(new DifferenceRun(RunKind.Kept, Gap));
            }

            shownRuns.AddRange(paragraph);
            hasGap = false;
        }

        return [.. shownRuns];
    }

    /// <summary>
    /// Leaves out the sentences before the first change and after the last, for a page that has the text.
    /// </summary>
    public static ImmutableArray<DifferenceRun> TrimToSentences(ImmutableArray<DifferenceRun> runs)
    {
        var boundary = SentenceEndPattern();
        var trimmed = runs.Where(it => it.Text.Length > 0).ToList();
        if (trimmed is [{ Kind: RunKind.Kept } first, _, ..])
        {
            trimmed[0] = first with { Text = boundary.Split(first.Text)[^1] };
        }

        if (trimmed is [.., _, { Kind: RunKind.Kept } last])
        {
            trimmed[^1] = last with { Text = boundary.Split(last.Text)[0] };
        }

        return [.. trimmed];
    }

    /// <summary>
    /// Only a line feed that both texts have ends a paragraph, so a split or joined one is shown whole.
    /// </summary>
    private static IEnumerable<List<DifferenceRun>> SplitIntoParagraphs(ImmutableArray<DifferenceRun> runs)
    {
        List<DifferenceRun> paragraph = [];
        foreach (var run in runs)
        {
            var lines = run.Kind == RunKind.Kept ? run.Text.Split('\n') : [run.Text];
            foreach (var line in lines[..^1])
            {
                yield return [.. paragraph, run with { Text = $"{line}\n" }];
                paragraph = [];
            }

            paragraph.Add(run with { Text = lines[^1] });
        }

        yield return paragraph;
    }

    /// <summary>Not within brackets, so that a footnote is shown whole, with its sentence.</summary>
    [GeneratedRegex(@"(?<=[.!?]) (?=\p{Lu})(?<!\[[^\[\]]{0,2000})(?![^\[\]]{0,2000}\])")]
    private static partial Regex SentenceEndPattern();
}
