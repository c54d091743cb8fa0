namespace NetworkBackend.Web.Desk.Responses.Discussions;

/// <summary>
/// Shortens the difference of two texts, in which each paragraph is a line, to the lines that differ.
/// </summary>
internal static class ChangedParagraphs
{
    private const string Gap = "[…]\n";

    public static ImmutableArray<DifferenceRun> Extract(ImmutableArray<DifferenceRun> runs)
    {
        List<DifferenceRun> shown = [];
        var hasGap = false;
        foreach (var paragraph in SplitIntoParagraphs(runs))
        {
            if (paragraph.All(it => it.Kind == RunKind.Kept))
            {
                hasGap = shown.Count > 0;
                continue;
            }

            if (hasGap)
            {
                shown.Add(new DifferenceRun(RunKind.Kept, Gap));
            }

            shown.AddRange(paragraph);
            hasGap = false;
        }

        return [.. shown];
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
}
