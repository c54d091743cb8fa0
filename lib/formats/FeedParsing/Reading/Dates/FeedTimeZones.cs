using System.Collections.Frozen;
using System.Globalization;

namespace NetworkBackend.Sources.Reading.Dates;

/// <summary>
/// Time zones by the names in dates (RFC 822, 5.1, with the corrections of RFC 2822, 4.3), and common European ones.
/// </summary>
internal static class FeedTimeZones
{
    // csharpier-ignore
    private static readonly FrozenDictionary<string, double> hours = new Dictionary<string, double>(StringComparer.OrdinalIgnoreCase)
    {
        ["UT"] = 0, ["UTC"] = 0, ["GMT"] = 0, ["Z"] = 0, ["WET"] = 0,
        ["EST"] = -5, ["EDT"] = -4, ["CST"] = -6, ["CDT"] = -5, ["MST"] = -7, ["MDT"] = -6, ["PST"] = -8, ["PDT"] = -7,
        ["AST"] = -4, ["ADT"] = -3, ["AKST"] = -9, ["AKDT"] = -8, ["HST"] = -10, ["NST"] = -3.5, ["NDT"] = -2.5,
        ["WEST"] = 1, ["BST"] = 1, ["CET"] = 1, ["MET"] = 1, ["MEZ"] = 1, ["CEST"] = 2, ["MEST"] = 2, ["MESZ"] = 2, ["EET"] = 2, ["EEST"] = 3, ["MSK"] = 3,
        ["IST"] = 5.5, ["JST"] = 9, ["KST"] = 9, ["AEST"] = 10, ["AEDT"] = 11, ["NZST"] = 12, ["NZDT"] = 13,
    }.ToFrozenDictionary(StringComparer.OrdinalIgnoreCase);

    /// <summary>True for the name of a known zone.</summary>
    public static bool IsKnown(string zone) => UtcOffsetOf(zone) is not null || FindByIanaName(zone) is not null;

    /// <summary>The offset from UTC, also for places such as Europe/Oslo, where it changes with the season.</summary>
    /// <param name="local">The local time.</param>
    public static TimeSpan? UtcOffsetOf(string zone, DateTime local) =>
        UtcOffsetOf(zone) ?? FindByIanaName(zone)?.GetUtcOffset(local);

    /// <summary>
    /// The offset from UTC; null for a missing or unknown zone. Military letters count as UTC, because their
    /// specification had the wrong sign.
    /// </summary>
    public static TimeSpan? UtcOffsetOf(string zone)
    {
        var name = zone.Trim();
        if (
            name.IndexOfAny(['+', '-']) is > 0 and var sign
            && name[..sign].Trim().ToUpperInvariant() is "UTC" or "GMT" or "UT" or "Z"
        )
        {
            name = name[sign..];
        }

        if (name is ['+' or '-', ..])
        {
            var digits = name[1..].Replace(":", "", StringComparison.Ordinal);
            var size = ParseOffsetDigits(digits);
            return name[0] == '-' ? -size : size;
        }

        if (hours.TryGetValue(name, out var known))
        {
            return TimeSpan.FromHours(known);
        }

        return name is [var letter] && char.IsAsciiLetterUpper(letter) ? TimeSpan.Zero : null;
    }

    private static TimeZoneInfo? FindByIanaName(string zone) =>
        zone.Contains('/', StringComparison.Ordinal)
        && TimeZoneInfo.TryFindSystemTimeZoneById(zone.Trim(), out var place)
            ? place
            : null;

    /// <summary>Reads "2", "02" or "0230"; null for anything else, and above 14 hours.</summary>
    private static TimeSpan? ParseOffsetDigits(string digits)
    {
        if (digits.Length > 4 || !int.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var number))
        {
            return null;
        }

        var size = digits.Length <= 2 ? new TimeSpan(number, 0, 0) : new TimeSpan(number / 100, number % 100, 0);
        return size <= TimeSpan.FromHours(14) ? size : null;
    }
}
