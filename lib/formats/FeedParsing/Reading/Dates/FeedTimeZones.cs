using System.Collections.Frozen;

namespace NetworkBackend.Formats.FeedParsing.Reading.Dates;

/// <summary>The names of zones, which .NET does not read: those of RFC 822, 5.1, and common others.</summary>
internal static class FeedTimeZones
{
    // csharpier-ignore
    private static readonly FrozenDictionary<string, string> offsets = new Dictionary<string, string>
    {
        ["UT"] = "+00", ["UTC"] = "+00", ["GMT"] = "+00", ["Z"] = "+00", ["WET"] = "+00", ["WEST"] = "+01", ["BST"] = "+01",
        ["CET"] = "+01", ["MET"] = "+01", ["MEZ"] = "+01", ["CEST"] = "+02", ["MEST"] = "+02", ["MESZ"] = "+02",
        ["EET"] = "+02", ["EEST"] = "+03", ["MSK"] = "+03", ["IST"] = "+05:30", ["JST"] = "+09", ["KST"] = "+09",
        ["AEST"] = "+10", ["AEDT"] = "+11", ["NZST"] = "+12", ["NZDT"] = "+13",
        ["NST"] = "-03:30", ["NDT"] = "-02:30", ["AST"] = "-04", ["ADT"] = "-03", ["EST"] = "-05", ["EDT"] = "-04", ["CST"] = "-06", ["CDT"] = "-05",
        ["MST"] = "-07", ["MDT"] = "-06", ["PST"] = "-08", ["PDT"] = "-07", ["AKST"] = "-09", ["AKDT"] = "-08", ["HST"] = "-10",
    }.ToFrozenDictionary(StringComparer.OrdinalIgnoreCase);

    /// <summary>The offset from UTC as in ISO 8601; null for a word that is no known zone.</summary>
    public static string? FindOffset(string name) => offsets.GetValueOrDefault(name);
}
