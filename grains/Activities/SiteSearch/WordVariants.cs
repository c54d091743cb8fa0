using NetworkBackend.Formats.WordForms;

namespace NetworkBackend.SiteSearch;

/// <summary>Other queries for a word without hits. Pure.</summary>
internal static class WordVariants
{
    private const int MinPartLength = 3;
    private const int MinStemLength = 4;
    private const int MinPrefixLength = 5;

    /// <summary>Last parts that leave the subject to the first.</summary>
    private static readonly string[] generalParts =
    [
        // How something is organised.
        .. "gruppe kurs trening tilbud aktivitet klubb lag treff møte kveld time verksted".Split(' '),
        // How help is given.
        .. "hjelp støtte samtale veiledning rådgivning rådgiving undervisning opplæring mestring".Split(' '),
        // That something is hard.
        .. "problem vanske plage".Split(' '),
    ];

    private static readonly string[] generalForms = [.. generalParts.SelectMany(WordForms.ForQueryWord)];

    private static readonly string[] nounEndings = ["", "n", "r", "ne", "en", "er", "et", "ene"];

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

    /// <summary>The closest first: another spelling, a compound's parts, its subject alone, and a prefix.</summary>
    public static IEnumerable<string> ListFor(string word)
    {
        if (OtherSpellingOf(word) is { } spelling)
        {
            yield return spelling;
        }

        var parts = SplitCompound(word);
        if (!parts.IsEmpty)
        {
            yield return string.Join(' ', parts);
        }

        var hasGeneralPart = !parts.IsEmpty && WordForms.ForQueryWord(parts[^1]).Intersect(generalForms).Any();
        if (hasGeneralPart)
        {
            yield return string.Join(' ', parts[..^1]);
        }

        var subject = hasGeneralPart && parts.Length == 2 ? parts[0] : word;
        foreach (var shortened in Shorten(subject))
        {
            yield return shortened;
        }
    }

    /// <summary>"Kafé" for "café" and the reverse, also in compounds; null for other words.</summary>
    private static string? OtherSpellingOf(string word)
    {
        var plain = word.Replace('é', 'e');
        if (plain.Contains("cafe", StringComparison.Ordinal))
        {
            return word.Replace("caf", "kaf", StringComparison.Ordinal);
        }

        return plain.Contains("kafe", StringComparison.Ordinal)
            ? word.Replace("kaf", "caf", StringComparison.Ordinal)
            : null;
    }

    /// <summary>Empty if it is no compound, or if the search would ignore a part: "ettervern" is not "vern".</summary>
    private static ImmutableArray<string> SplitCompound(string word)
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
    private static ImmutableArray<string>? SplitBeforeGeneralPart(string word)
    {
        foreach (var last in generalParts.Where(it => it.Length > MinPartLength))
        {
            var start = word.LastIndexOf(last, StringComparison.Ordinal);
            if (start >= 0 && nounEndings.Contains(word[(start + last.Length)..]))
            {
                // The parts can share a letter: "musikkurs".
                var withSharedLetter = word[..(start + 1)];
                return
                [
                    Lexicon.CanonicalWordsByForm.ContainsKey(withSharedLetter) ? withSharedLetter : word[..start],
                    last,
                ];
            }
        }

        return null;
    }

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
