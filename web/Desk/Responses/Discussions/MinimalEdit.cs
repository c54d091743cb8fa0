namespace NetworkBackend.Web.Desk.Responses.Discussions;

/// <summary>The smallest range in which two texts differ. Offsets count UTF-16 code units, as in amendments.</summary>
/// <param name="StartOffset">The start offset in the old text.</param>
/// <param name="EndOffset">The end offset in the old text, exclusive.</param>
/// <param name="Replacement">The replacement text.</param>
internal readonly record struct MinimalEdit(int StartOffset, int EndOffset, string Replacement)
{
    /// <summary>Compares two texts; null if they are equal.</summary>
    public static MinimalEdit? Between(string before, string after)
    {
        if (before == after)
        {
            return null;
        }

        var most = Math.Min(before.Length, after.Length);
        var start = 0;
        while (start < most && before[start] == after[start])
        {
            start++;
        }

        var end = 0;
        while (end < most - start && before[^(end + 1)] == after[^(end + 1)])
        {
            end++;
        }

        // Never split a surrogate pair.
        start -= start > 0 && char.IsHighSurrogate(before[start - 1]) ? 1 : 0;
        end -= end > 0 && char.IsLowSurrogate(before[^end]) ? 1 : 0;
        return new(start, before.Length - end, after[start..^end]);
    }
}
