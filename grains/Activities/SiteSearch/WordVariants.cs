using NetworkBackend.Shared.Search.Words;

namespace NetworkBackend.SiteSearch;

/// <summary>Other queries for a word without hits, made of its own letters. Pure.</summary>
internal static class WordVariants
{
    private const int MinPartLength = 3;
    private const int MinStemLength = 4;
    private const int MinPrefixLength = 5;

    /// <summary>Last parts that say only how something is organised, as the lexicon spells them.</summary>
    private static readonly string[] generalParts =
    [
        "gruppe",
        "kurs",
        "trening",
        "hjelp",
        "tilbud",
        "aktivitet",
        "klubb",
        "lag",
        "treff",
        "møte",
        "kveld",
        "time",
        "problem",
    ];

    /// <summary>Norwegian and English endings, longest first. Cutting more would make "barnepass" find "barnet".</summary>
    private static readonly string[] endings =
    [
        "ering",
        "heit",
        "else",
        "ning",
        "het",
        "ing",
        "ene",
        "ane",
        "ere",
        "er",
        "ar",
        "en",
        "et",
        "es",
        "ed",
        "e",
        "a",
        "s",
    ];

    /// <summary>The closest first: a compound's parts, its subject alone, and a prefix.</summary>
    public static IEnumerable<string> ListFor(string word)
    {
        var parts = SplitCompound(word);
        if (!parts.IsEmpty)
        {
            yield return string.Join(' ', parts);
        }

        var hasGeneralPart = !parts.IsEmpty && WordForms.ForQueryWord(parts[^1]).Intersect(generalParts).Any();
        if (hasGeneralPart)
        {
            yield return string.Join(' ', parts[..^1]);
        }

        foreach (var shortened in Shorten(hasGeneralPart && parts.Length == 2 ? parts[0] : word))
        {
            yield return shortened;
        }
    }

    /// <summary>Empty if it is no compound, or if the search would ignore a part: "ettervern" is not "vern".</summary>
    public static ImmutableArray<string> SplitCompound(string word)
    {
        var parts = Compounds.SplitPlainSpelling(word);
        if (parts.IsEmpty && !Lexicon.CanonicalWordsByForm.ContainsKey(word))
        {
            parts = SplitBeforeGeneralPart(word) ?? CompoundSplitter.Split(word);
        }

        var isSearchable = parts.Length > 1 && parts.All(it => it.Length >= MinPartLength && !WordForms.IsStopWord(it));
        return isSearchable ? parts : [];
    }

    /// <summary>The splitter's statistics miss some boundaries, such as those after abbreviations.</summary>
    private static ImmutableArray<string>? SplitBeforeGeneralPart(string word) =>
        generalParts.FirstOrDefault(it => it.Length > MinPartLength && word.EndsWith(it, StringComparison.Ordinal))
            is { } last
            ? [word[..^last.Length], last]
            : null;

    private static string[] Shorten(string word)
    {
        var ending = endings.FirstOrDefault(
            it => word.EndsWith(it, StringComparison.Ordinal) && word.Length - it.Length >= MinStemLength,
            ""
        );
        var stem = word[..^ending.Length];
        return stem.Length switch
        {
            >= MinPrefixLength => [$"{stem}*"],
            _ when ending.Length > 0 => [stem, $"{stem}e*"],
            _ => [],
        };
    }
}
