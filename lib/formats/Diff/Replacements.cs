using System.Text;

namespace NetworkBackend.Formats.Diff;

/// <summary>
/// Applies several replacements to a text. They must be in order and must not overlap. Their offsets refer to the
/// original text.
/// </summary>
internal static class Replacements
{
    /// <summary>The text with all replacements applied.</summary>
    public static string Apply(string text, params ImmutableArray<Replacement> replacements) =>
        Apply(text, 0, text.Length, replacements);

    /// <summary>The resulting text of one range. No replacement may cross its bounds.</summary>
    public static string Apply(string text, int from, int to, IEnumerable<Replacement> replacements)
    {
        StringBuilder result = new();
        foreach (var replacement in replacements)
        {
            result.Append(text, from, replacement.From - from).Append(replacement.Text);
            from = replacement.To;
        }

        return result.Append(text, from, to - from).ToString();
    }

    /// <summary>One replacement with the effect of several, of which there must be at least one.</summary>
    public static Replacement Combine(string text, ImmutableArray<Replacement> replacements)
    {
        var from = replacements[0].From;
        var to = replacements[^1].To;
        return new(from, to, Apply(text, from, to, replacements));
    }
}
