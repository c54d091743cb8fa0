using System.Collections.Frozen;
using NetworkBackend.Formats.FeedParsing.Recognising;

namespace NetworkBackend.Sources.Recognising;

/// <summary>Measures how alike two texts are. Pure; the time is proportional to their length.</summary>
internal static class TextSimilarity
{
    /// <summary>The similarity from which a person is asked whether two texts are about the same event.</summary>
    public const double Asked = 0.5;

    /// <summary>Fewer common words can be an accident.</summary>
    private const int MinCommonWords = 3;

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
    /// The share of the shorter text's rare words that the other one contains, from 0 to 1. It is high for two reports
    /// about one event. It may ask a person or keep two posts apart, and joins none by itself.
    /// </summary>
    public static double RareWordOverlap(string one, string other)
    {
        var a = RareWords(one);
        var b = RareWords(other);
        var common = a.Count(b.Contains);
        return common < MinCommonWords ? 0 : (double)common / Math.Min(a.Count, b.Count);
    }

    private static HashSet<string> RareWords(string text) =>
        [
            .. Fingerprint
                .SplitIntoWords(text)
                .Where(it => it.Length > 3 && !char.IsDigit(it[0]) && !everywhere.Contains(it)),
        ];
}
