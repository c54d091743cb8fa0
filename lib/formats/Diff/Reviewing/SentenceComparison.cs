using System.Text.RegularExpressions;

namespace NetworkBackend.Formats.Diff.Reviewing;

/// <summary>Compares two sentences by their words. Punctuation and the marks of Markdown count as words.</summary>
internal static partial class SentenceComparison
{
    /// <summary>True if they share half of their words, or of their letters, as a word and its misspelling do.</summary>
    public static bool AreAlike(string one, string other)
    {
        var start = one.AsSpan().CommonPrefixLength(other);
        var rests = one.Skip(start).Reverse().Zip(other.Skip(start).Reverse());
        var end = rests.TakeWhile(it => it.First == it.Second).Count();
        var sharesLetters = 2 * (start + end) > Math.Max(one.Length, other.Length);
        return sharesLetters || WordSet.Of(one).Resembles(WordSet.Of(other));
    }

    /// <summary>The words that a sentence has more often than another one.</summary>
    public static HashSet<string> FindWordsBeyond(string sentence, string other)
    {
        var counts = SplitIntoWords(other).CountBy(it => it).ToDictionary();
        var surplus = SplitIntoWords(sentence)
            .CountBy(it => it)
            .Where(it => it.Value > counts.GetValueOrDefault(it.Key));
        return [.. surplus.Select(it => it.Key)];
    }

    /// <summary>Each two capitalised words in a row. A name matters in whatever sentence it returns.</summary>
    public static IEnumerable<string> FindNames(string text) =>
        NamePattern().Matches(text).Select(it => $"{it.Value} {it.Groups["next"].Value}");

    public static int CountChangedWords(string before, string after)
    {
        var (old, written) = Tokens.Tokenise(before, after);
        EditScript script = new(old.TokenIds, written.TokenIds);
        script.MarkDifferencesIn(new EditGraphBox(0, old.TokenIds.Length, 0, written.TokenIds.Length));
        return script.Removed.Concat(script.Added).Count(isChanged => isChanged);
    }

    private static IEnumerable<string> SplitIntoWords(string sentence)
    {
        var starts = Tokens.Tokenise(sentence, after: "").Before.StartOffsets;
        var tokens = starts.Zip(starts.Skip(1), (start, end) => sentence[start..end]);
        return tokens.Where(it => !string.IsNullOrWhiteSpace(it));
    }

    [GeneratedRegex(@"\b\p{Lu}\p{Ll}+(?= (?<next>\p{Lu}\p{Ll}+))")]
    private static partial Regex NamePattern();
}
