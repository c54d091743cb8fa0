namespace NetworkBackend.Formats.PersonalDataDetector;

/// <summary>
/// Checks the words next to a position in a text, which show what a number means. A trailing asterisk matches any
/// ending.
/// </summary>
internal static class NeighbouringWords
{
    private const int Reach = 30;

    /// <summary>True if one of the words occurs within 30 characters before the position. Ignores case.</summary>
    public static bool HasWordBefore(string text, int at, params ReadOnlySpan<string> words)
    {
        for (var from = Math.Max(0, at - Reach); from < at; from++)
        {
            if ((from == 0 || !char.IsLetter(text[from - 1])) && HasWordAt(text, from, words))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>True if one of the words follows the position.</summary>
    public static bool HasWordAfter(string text, int at, params ReadOnlySpan<string> words)
    {
        while (at < text.Length && char.IsWhiteSpace(text[at]))
        {
            at++;
        }

        return HasWordAt(text, at, words);
    }

    private static bool HasWordAt(string text, int at, ReadOnlySpan<string> words)
    {
        foreach (var word in words)
        {
            var letters = word.AsSpan().TrimEnd('*');
            if (!text.AsSpan(at).StartsWith(letters, StringComparison.OrdinalIgnoreCase))
            {
                continue;
            }

            var isPrefix = letters.Length < word.Length;
            var end = at + letters.Length;
            if (isPrefix || end == text.Length || !char.IsLetter(text[end]))
            {
                return true;
            }
        }

        return false;
    }
}
