using System.Collections.Frozen;
using NetworkBackend.Formats.FeedParsing.Recognising;

namespace NetworkBackend.Sources.Recognising;

/// <summary>Measures how alike two texts are. Pure; the time is proportional to their length.</summary>
internal static class TextSimilarity
{
    /// <summary>The similarity from which texts of one centre at about the same time are duplicates.</summary>
    public const double Same = 0.9;

    /// <summary>The similarity from which a person is asked whether two texts are about the same event.</summary>
    public const double Asked = 0.5;

    /// <summary>Shorter texts can be alike by accident.</summary>
    private const int MinTextLength = 40;

    /// <summary>Fewer common words can be an accident.</summary>
    private const int MinCommonWords = 3;

    // csharpier-ignore
    /// <summary>Days and months. Texts that name different ones are different.</summary>
    private static readonly FrozenSet<string> times = FrozenSet.Create(
        StringComparer.Ordinal,
        "mandag", "tirsdag", "onsdag", "torsdag", "fredag", "lørdag", "søndag", "måndag", "tysdag", "laurdag", "sundag", "monday", "tuesday", "wednesday",
        "thursday", "friday", "saturday", "sunday",
        "januar", "februar", "mars", "april", "mai", "juni", "juli", "august", "september", "oktober", "november", "desember",
        "january", "february", "march", "may", "june", "july", "october", "december");

    // csharpier-ignore
    /// <summary>Words that are too common in this field, or in general, to mean anything.</summary>
    private static readonly FrozenSet<string> everywhere = FrozenSet.Create(
        StringComparer.Ordinal,
        "alle", "andre", "arrangement", "arrangementet", "bare", "bruker", "brukerstyrt", "brukerstyrte", "brukarstyrt", "både", "dagen", "dere", "deres",
        "dersom", "desse", "disse", "dykk", "eller",
        "enn", "etter", "frem", "fram", "fra", "gode", "godt", "helse", "hele", "heile", "hilsen", "hjelp", "hvor", "ikke", "ikkje", "ingen", "inviterer",
        "kan", "kom", "komme", "kommer", "kjem", "mange", "med", "mellom",
        "meir", "mer", "mener", "mot", "mye", "mykje", "noen", "nokon", "nye", "også", "over", "personer", "psykisk", "psykiske", "regionalt", "rus",
        "rusfeltet", "saman", "sammen", "samt", "senter", "senteret", "sine", "siden",
        "skal", "som", "stor", "store", "takk", "til", "tilbud", "tilbod", "under", "uten", "utan", "var", "ved", "velkommen", "velkomen", "vere", "være",
        "vert", "ville", "våre", "about", "from", "have", "that", "their", "this", "with", "will", "your");

    /// <summary>
    /// The share of common three-letter sequences, from 0 to 1. It is 0 for different numbers, days or months, and for
    /// short texts that are not equal.
    /// </summary>
    public static double TrigramSimilarity(string one, string other)
    {
        var a = Fingerprint.Normalise(one);
        var b = Fingerprint.Normalise(other);
        if (a == b)
        {
            return a.Length == 0 ? 0 : 1;
        }

        if (
            Math.Min(a.Length, b.Length) < MinTextLength
            || !NumberAndDateWords(one).SetEquals(NumberAndDateWords(other))
        )
        {
            return 0;
        }

        var runs = Trigrams(a);
        var others = Trigrams(b);
        var common = runs.Count(others.Contains);
        return (double)common / (runs.Count + others.Count - common);
    }

    /// <summary>
    /// The share of the shorter text's rare words that the other one contains, from 0 to 1. It is high for two reports
    /// about one event. It is only a suggestion: a person decides.
    /// </summary>
    public static double RareWordOverlap(string one, string other)
    {
        var a = RareWords(one);
        var b = RareWords(other);
        var common = a.Count(b.Contains);
        return common < MinCommonWords ? 0 : (double)common / Math.Min(a.Count, b.Count);
    }

    /// <summary>The numbers, days and months in a text.</summary>
    public static HashSet<string> NumberAndDateWords(string text) =>
        [.. Fingerprint.SplitIntoWords(text).Where(it => char.IsDigit(it[0]) || times.Contains(it))];

    private static HashSet<string> RareWords(string text) =>
        [
            .. Fingerprint
                .SplitIntoWords(text)
                .Where(it => it.Length > 3 && !char.IsDigit(it[0]) && !everywhere.Contains(it)),
        ];

    private static HashSet<(char, char, char)> Trigrams(string text) =>
        [.. Enumerable.Range(0, text.Length - 2).Select(i => (text[i], text[i + 1], text[i + 2]))];
}
