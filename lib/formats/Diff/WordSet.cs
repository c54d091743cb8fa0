using System.Text.RegularExpressions;
using NetworkBackend.Html.Footnotes;

namespace NetworkBackend.Formats.Diff;

/// <summary>The different words of a passage, without regard to capitals.</summary>
/// <remarks>Footnotes are left out. A source is often longer than its sentence, and others cite it too.</remarks>
internal sealed partial class WordSet
{
    private readonly HashSet<string> _words;

    private WordSet(HashSet<string> words) => _words = words;

    public static WordSet Of(string text) =>
        new([.. WordPattern().Matches(FootnoteSyntax.RemoveFrom(text)).Select(it => it.Value.ToUpperInvariant())]);

    /// <summary>True if the passages share at least half of their words.</summary>
    public bool Resembles(WordSet other) => PercentSharedWith(other) >= 50;

    /// <summary>True if it has three quarters of the words of another passage, which has more than three.</summary>
    public bool HasMostOf(WordSet other) =>
        other._words.Count > 3 && 4 * other._words.Count(_words.Contains) >= 3 * other._words.Count;

    public int PercentSharedWith(WordSet other)
    {
        var (fewer, more) = _words.Count < other._words.Count ? (_words, other._words) : (other._words, _words);
        return 200 * fewer.Count(more.Contains) / Math.Max(1, fewer.Count + more.Count);
    }

    [GeneratedRegex(@"\w+")]
    private static partial Regex WordPattern();
}
