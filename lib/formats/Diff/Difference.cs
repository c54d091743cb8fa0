using NetworkBackend.Outcomes;

namespace NetworkBackend.Formats.Diff;

/// <summary>
/// Compares two texts word by word. Takes a fraction of a second for two texts of 200 kB, however different they are.
/// </summary>
internal static class Difference
{
    /// <summary>
    /// The passages of both texts in order, removed ones before those added in their place. Kept and removed passages
    /// form the first text, kept and added ones the second. No passage is empty or splits a grapheme.
    /// </summary>
    public static ImmutableArray<DifferenceRun> RunsBetween(string before, string after)
    {
        var runs = ImmutableArray.CreateBuilder<DifferenceRun>();
        var at = 0;
        foreach (var replacement in ReplacementsBetween(before, after))
        {
            Add(RunKind.Kept, before[at..replacement.From]);
            Add(RunKind.Removed, before[replacement.From..replacement.To]);
            Add(RunKind.Added, replacement.Text);
            at = replacement.To;
        }

        Add(RunKind.Kept, before[at..]);
        return runs.ToImmutable();

        void Add(RunKind kind, string text)
        {
            if (text.Length > 0)
            {
                runs.Add(new(kind, text));
            }
        }
    }

    /// <summary>The replacements that turn the first text into the second, in order and never adjacent.</summary>
    public static ImmutableArray<Replacement> ReplacementsBetween(string before, string after)
    {
        var (old, young) = Tokens.Tokenise(before, after);
        EditScript script = new(old.TokenIds, young.TokenIds);
        var x = 0;
        var y = 0;
        foreach (var passage in UniquePassages.FindCommon(old.TokenIds, young.TokenIds))
        {
            if (passage.Before >= x && passage.After >= y)
            {
                script.MarkDifferencesIn(new EditGraphBox(x, passage.Before, y, passage.After));
                (x, y) = passage;
                while (x < old.TokenIds.Length && y < young.TokenIds.Length && old.TokenIds[x] == young.TokenIds[y])
                {
                    x++;
                    y++;
                }
            }
        }

        script.MarkDifferencesIn(new EditGraphBox(x, old.TokenIds.Length, y, young.TokenIds.Length));
        return JoinAdjacentChanges(before, after, ChangedRanges(script, old, young));
    }

    /// <summary>The range from the first change to the last, as an amendment is stored; null for equal texts.</summary>
    public static Replacement? SpanningReplacement(string before, string after)
    {
        var changes = ReplacementsBetween(before, after);
        return changes.IsEmpty ? null : Replacements.Combine(before, changes);
    }

    /// <summary>The changed ranges of both texts.</summary>
    private static IEnumerable<(int From, int To, int Start, int End)> ChangedRanges(
        EditScript script,
        Tokens old,
        Tokens young
    )
    {
        for (int x = 0, y = 0; x < script.Removed.Length || y < script.Added.Length; x++, y++)
        {
            var left = x;
            var top = y;
            while (x < script.Removed.Length && script.Removed[x])
            {
                x++;
            }

            while (y < script.Added.Length && script.Added[y])
            {
                y++;
            }

            if (x > left || y > top)
            {
                yield return (
                    old.StartOffsets[left],
                    old.StartOffsets[x],
                    young.StartOffsets[top],
                    young.StartOffsets[y]
                );
            }
        }
    }

    /// <summary>
    /// Joins changes that are separated by spaces only, so that several replaced words read as one change.
    /// </summary>
    private static ImmutableArray<Replacement> JoinAdjacentChanges(
        string before,
        string after,
        IEnumerable<(int From, int To, int Start, int End)> changes
    )
    {
        List<(int From, int To, int Start, int End)> joined = [];
        foreach (var change in changes)
        {
            if (joined is [.., var last] && IsWhiteSpaceWithinLine(before.AsSpan(last.To..change.From)))
            {
                joined[^1] = (last.From, change.To, last.Start, change.End);
            }
            else
            {
                joined.Add(change);
            }
        }

        return [.. joined.Select(it => new Replacement(it.From, it.To, after[it.Start..it.End]))];
    }

    private static bool IsWhiteSpaceWithinLine(ReadOnlySpan<char> between) =>
        between.IsWhiteSpace() && !between.Contains('\n');
}
