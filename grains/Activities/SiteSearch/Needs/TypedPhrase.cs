using NetworkBackend.Formats.WordForms;
using NetworkBackend.Places;

namespace NetworkBackend.SiteSearch;

/// <summary>One or more words by which people name a need, such as "mistet/mista mann*". Pure.</summary>
/// <param name="Spellings">For each of its words, the patterns of which one must match.</param>
internal sealed record TypedPhrase(ImmutableArray<ImmutableArray<string>> Spellings)
{
    /// <summary>The initial of a pattern for an ending.</summary>
    public const char AnyInitial = '*';

    /// <summary>"Min gamle mor" is "min mor". With more words between them, they rarely belong together.</summary>
    private const int MaxWordsBetween = 1;

    /// <summary>The letters with which it can begin.</summary>
    public IEnumerable<char> Initials => Spellings[0].Select(it => it[0]).Distinct();

    public static TypedPhrase Parse(string entry) => new([.. entry.Split(' ').Select(ParseAlternatives)]);

    /// <summary>Its words in a question, if it begins at a position; else empty.</summary>
    public ImmutableArray<QuestionWord> MatchAt(ImmutableArray<QuestionWord> words, int start)
    {
        if (!MatchesAny(Spellings[0], words[start].Key))
        {
            return [];
        }

        List<QuestionWord> matched = [words[start]];
        foreach (var patterns in Spellings.Skip(1))
        {
            var following = words.Skip(words.IndexOf(matched[^1]) + 1).Take(MaxWordsBetween + 1);
            if (following.FirstOrDefault(it => MatchesAny(patterns, it.Key)) is not { } next)
            {
                return [];
            }

            matched.Add(next);
        }

        return [.. matched];
    }

    private static ImmutableArray<string> ParseAlternatives(string word) =>
        [.. word.Split('/').SelectMany(it => PlainSpellingsOf(it).Prepend(it))];

    /// <summary>"Som" is a word of its own, and not "søm".</summary>
    private static IEnumerable<string> PlainSpellingsOf(string pattern) =>
        AsciiFolding.PlainSpellings(pattern).Where(it => !WordForms.IsStopWord(it));

    private static bool MatchesAny(ImmutableArray<string> patterns, ReadOnlySpan<char> word)
    {
        foreach (var pattern in patterns)
        {
            var isMatch = pattern.AsSpan() switch
            {
                ['*', .. var ending] => word.EndsWith(ending, StringComparison.Ordinal),
                [.. var beginning, '*'] => word.StartsWith(beginning, StringComparison.Ordinal),
                var whole => word.Equals(whole, StringComparison.Ordinal),
            };
            if (isMatch)
            {
                return true;
            }
        }

        return false;
    }
}
