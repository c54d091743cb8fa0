using NetworkBackend.Formats.Diff;

namespace NetworkBackend.Web.Desk.Comparisons;

/// <summary>Compares plain text by words, but keeps rewritten sentences in one piece.</summary>
internal static class ReadableRuns
{
    /// <summary>Fewer words are easier to read within their sentence.</summary>
    private const int MinWordsOfPassage = 6;

    public static ImmutableArray<DifferenceRun> Between(string before, string after)
    {
        var old = SentenceSplitter.Split(before, endsWithLine: true);
        var writtenSegments = SentenceSplitter.Split(after, endsWithLine: true);
        List<DifferenceRun> runs = [];
        var oldEnd = 0;
        var newEnd = 0;
        foreach (var pair in SentenceDifference.UnchangedPairs(old, writtenSegments))
        {
            runs.AddRange(
                ComparePassage(before[oldEnd..old[pair.Old].From], after[newEnd..writtenSegments[pair.New].From])
            );
            runs.Add(new(RunKind.Kept, old[pair.Old].Text));
            oldEnd = old[pair.Old].To;
            newEnd = writtenSegments[pair.New].To;
        }

        runs.AddRange(ComparePassage(before[oldEnd..], after[newEnd..]));
        return JoinRunsOfOneKind(runs.Where(it => it.Text.Length > 0).Select(WithVisibleLineBreak));
    }

    /// <summary>True for either half of a long replacement, which is shown old and then new.</summary>
    public static bool IsPassage(ImmutableArray<DifferenceRun> runs, int index)
    {
        var start = runs[index].Kind == RunKind.Added ? index - 1 : index;
        return IsLong(start, RunKind.Removed) && IsLong(start + 1, RunKind.Added);

        bool IsLong(int position, RunKind kind) =>
            runs.ElementAtOrDefault(position)?.Kind == kind
            && runs[position].Text.Split(' ').Length >= MinWordsOfPassage;
    }

    private static ImmutableArray<DifferenceRun> ComparePassage(string before, string after)
    {
        if (before == after)
        {
            return [new(RunKind.Kept, before)];
        }

        var runs = Difference.RunsBetween(before, after);
        var kept = runs.Where(it => it.Kind == RunKind.Kept).Sum(it => it.Text.Length);
        var keptShare = (double)kept / Math.Max(1, Math.Min(before.Length, after.Length));
        var pieces = runs.Count(it => it.Kind != RunKind.Kept);

        // Small words such as "og" survive any rewrite. The more pieces they make, the harder it is to read.
        var isFragmented = (pieces >= 4 && keptShare < 0.5) || (pieces >= 8 && keptShare < 0.7);
        if (!isFragmented)
        {
            return runs;
        }

        return
        [
            new(RunKind.Kept, after[..^after.TrimStart().Length]),
            new(RunKind.Removed, before.Trim()),
            new(RunKind.Added, after.Trim()),
            new(RunKind.Kept, after[after.TrimEnd().Length..]),
        ];
    }

    /// <summary>A paragraph that is only split or joined would show no mark.</summary>
    private static DifferenceRun WithVisibleLineBreak(DifferenceRun run) =>
        run is { Kind: not RunKind.Kept, Text: "\n" } ? run with { Text = " ¶\n" } : run;

    private static ImmutableArray<DifferenceRun> JoinRunsOfOneKind(IEnumerable<DifferenceRun> runs)
    {
        List<List<DifferenceRun>> groups = [];
        foreach (var run in runs)
        {
            if (groups is [] || groups[^1][0].Kind != run.Kind)
            {
                groups.Add([]);
            }

            groups[^1].Add(run);
        }

        return [.. groups.Select(group => group[0] with { Text = string.Concat(group.Select(it => it.Text)) })];
    }
}
