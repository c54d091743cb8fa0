using System.Collections.Frozen;
using System.Text.RegularExpressions;
using NetworkBackend.Feeds;
using NetworkBackend.Formats.FeedParsing.Reading;

namespace NetworkBackend.Silo.WordPress;

/// <summary>
/// Recognises in which language a text is written, for screen readers and the search. The language that an export
/// declares is that of the menus of WordPress: often English for a Norwegian site, and one for all texts of a site that
/// writes in two.
/// </summary>
internal static partial class LanguageDetector
{
    /// <summary>So many words have to be of one language, and so many times as many as of any other.</summary>
    private const int MinEvidence = 4;

    /// <summary>Later words do not change the answer.</summary>
    private const int MaxWords = 2000;

    /// <summary>Frequent words that the other languages do not have.</summary>
    private static readonly FrozenDictionary<string, string> languages = new Dictionary<string, string>
    {
        ["nb"] =
            "ikke jeg fra være hva hvordan hvor hvem noen noe mer selv også hos hver sammen blir uke åpent åpen gjøre mye dere deres velkommen",
        ["nn"] =
            "ikkje eg frå vere kva korleis kvar kven nokon noko meir sjølv òg hjå saman vert veke ope open gjere mykje dykk dykkar velkomen velkomne eit ein dei",
        ["en"] = "the and of is with you are this we our will that your have not from they was",
        ["se"] = "lea leat mii dii sii eai dat dán dahje ovdal maŋŋel sámi",
    }
        .SelectMany(it => it.Value.Split(' ').Select(word => (Word: word, Language: it.Key)))
        .GroupBy(it => it.Word)
        .Where(it => it.Count() == 1)
        .ToFrozenDictionary(it => it.Key, it => it.First().Language, StringComparer.OrdinalIgnoreCase);

    /// <summary>The language of a text, as updates and pages name it.</summary>
    /// <param name="plain">The text.</param>
    /// <param name="declared">The language tag of the site or of the text; it decides about short texts.</param>
    public static string Detect(string plain, string? declared)
    {
        var counts = WordPattern()
            .Matches(plain)
            .Take(MaxWords)
            .Select(it => languages.GetValueOrDefault(it.Value))
            .OfType<string>()
            .CountBy(it => it)
            .OrderByDescending(it => it.Value)
            .ToArray();
        var isClear =
            counts.Length > 0
            && counts[0].Value >= MinEvidence
            && (counts.Length == 1 || counts[0].Value >= MinEvidence * counts[1].Value);
        if (isClear)
        {
            return counts[0].Key;
        }

        return FeedLanguages.PrimarySubtag(declared) is { } tag && Languages.Known.Contains(tag) ? tag : "nb";
    }

    [GeneratedRegex(@"\p{L}+")]
    private static partial Regex WordPattern();
}
