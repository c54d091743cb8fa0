using System.Buffers;

namespace NetworkBackend.Formats.WordForms;

/// <summary>Removes the endings of words that are not in the lexicon. In doubt it removes too little.</summary>
internal static class WordStems
{
    private const int MinWordLength = 5;
    private const int MinStemLength = 3;
    private static readonly SearchValues<char> vowels = SearchValues.Create("aeiouyæøåáö");

    // csharpier-ignore
    /// <summary>The endings, longest first, and what replaces them.</summary>
    private static readonly (string Ending, string Stays)[] endings =
    [
        ("ingene", "ing"), ("ingane", "ing"), ("hetene", "het"), ("heitene", "heit"), ("ingen", "ing"), ("inger", "ing"), ("ingar", "ing"), ("heten", "het"),
        ("heter", "het"),
        ("inga", "ing"), ("erte", ""), ("erer", ""), ("eres", ""), ("ene", ""), ("ane", ""), ("ert", ""), ("ere", ""),
        ("en", ""), ("et", ""), ("er", ""), ("ar", ""), ("ne", ""), ("a", ""), ("e", ""),
    ];

    /// <summary>The neuter endings of adjectives: regionalt, individuelt, effektivt.</summary>
    private static readonly string[] neuters = ["alt", "elt", "ivt", "ært"];

    public static string StemOf(string word)
    {
        if (word.Length < MinWordLength || char.IsDigit(word[0]))
        {
            return word;
        }

        var stem = WithoutEnding(WithoutGenitive(word));
        if (stem.EndsWith("er", StringComparison.Ordinal) && stem != word && IsPlausibleStem(stem[..^2]))
        {
            stem = stem[..^2]; // kunstneren and kunstnere become kunstner, whose own -er looks like an ending
        }

        stem = WithoutGenitive(stem);
        return stem.EndsWith("mm", StringComparison.Ordinal) ? stem[..^1] : stem; // no word ends in mm: rommet belongs to rom
    }

    private static string WithoutEnding(string word)
    {
        foreach (var (ending, stays) in endings)
        {
            if (word.EndsWith(ending, StringComparison.Ordinal) && IsPlausibleStem(word[..^ending.Length]))
            {
                return word[..^ending.Length] + stays;
            }
        }

        return neuters.Any(it => word.EndsWith(it, StringComparison.Ordinal)) && IsPlausibleStem(word[..^3])
            ? word[..^1]
            : word;
    }

    private static string WithoutGenitive(string word) =>
        word.Length >= MinWordLength && word[^1] == 's' && "bdfghklmnprtv".Contains(word[^2], StringComparison.Ordinal)
            ? word[..^1]
            : word;

    private static bool IsPlausibleStem(string stem) =>
        stem.Length >= MinStemLength && stem.AsSpan().ContainsAny(vowels);
}
