namespace NetworkBackend.Places;

/// <summary>Counts letters that are wrong, missing, too many, or swapped with the next (optimal string alignment).</summary>
internal static class EditDistance
{
    /// <summary>True for equal words, and for words with one typo between them. Quick for words of any length.</summary>
    public static bool IsAtMostOne(string typed, string meant)
    {
        var same = typed.AsSpan().CommonPrefixLength(meant);
        var typedRest = typed.AsSpan(same);
        var meantRest = meant.AsSpan(same);
        while (!typedRest.IsEmpty && !meantRest.IsEmpty && typedRest[^1] == meantRest[^1])
        {
            typedRest = typedRest[..^1];
            meantRest = meantRest[..^1];
        }

        return Math.Max(typedRest.Length, meantRest.Length) <= 2 && Count(typedRest, meantRest) <= 1;
    }

    public static int Count(ReadOnlySpan<char> typed, ReadOnlySpan<char> meant)
    {
        var before = new int[meant.Length + 1];
        var last = Enumerable.Range(0, meant.Length + 1).ToArray();
        var row = new int[meant.Length + 1];
        for (var i = 1; i <= typed.Length; i++)
        {
            row[0] = i;
            for (var j = 1; j <= meant.Length; j++)
            {
                var replaced = last[j - 1] + (typed[i - 1] == meant[j - 1] ? 0 : 1);
                row[j] = Math.Min(Math.Min(last[j], row[j - 1]) + 1, replaced);
                if (i > 1 && j > 1 && typed[i - 1] == meant[j - 2] && typed[i - 2] == meant[j - 1])
                {
                    row[j] = Math.Min(row[j], before[j - 2] + 1);
                }
            }

            (before, last, row) = (last, row, before);
        }

        return last[meant.Length];
    }
}
