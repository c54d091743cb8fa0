using System.Collections.Frozen;
using System.Text.RegularExpressions;

namespace NetworkBackend.Sources.Reading.Dates;

/// <summary>The names of zones that .NET does not read: those of RFC 822, 5.1, and common others.</summary>
internal static partial class FeedTimeZones
{
    // csharpier-ignore
    private static readonly FrozenDictionary<string, string> offsets = new Dictionary<string, string>
    {
        ["UT"] = "+00", ["UTC"] = "+00", ["GMT"] = "+00", ["WET"] = "+00", ["WEST"] = "+01", ["BST"] = "+01",
        ["CET"] = "+01", ["MET"] = "+01", ["MEZ"] = "+01", ["CEST"] = "+02", ["MEST"] = "+02", ["MESZ"] = "+02", ["EET"] = "+02", ["EEST"] = "+03",
        ["EST"] = "-05", ["EDT"] = "-04", ["CST"] = "-06", ["CDT"] = "-05", ["MST"] = "-07", ["MDT"] = "-06", ["PST"] = "-08", ["PDT"] = "-07",
    }.ToFrozenDictionary(StringComparer.OrdinalIgnoreCase);

    /// <summary>Writes a known zone after the time as an offset. An offset beside its name decides.</summary>
    public static string WithNumericZone(string date) =>
        ZonePattern()
            .Replace(date, zone =>
                offsets.TryGetValue(zone.Groups["name"].Value, out var offset)
                    ? $" {(zone.Groups["offset"].Success ? zone.Groups["offset"].Value : offset)}"
                    : zone.Value
            );

    [GeneratedRegex(
        @"(?<=:\d\d(\.\d+)?( [AP]M)?) (?:(?<offset>[+-][\d:]+) )?\(?(?<name>[A-Za-z]+)\)?(?<offset>[+-][\d:]+)?(?=$| \d{4}$)"
    )]
    private static partial Regex ZonePattern();
}
