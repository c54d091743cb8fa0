using System.Text.RegularExpressions;
using NodaTime;
using NodaTime.TimeZones;

namespace NetworkBackend.Formats.CalendarReading;

/// <summary>Replaces the names that a calendar gives its time zones with those of the tz database.</summary>
/// <remarks>
/// Ical.Net ignores a calendar's own definitions. It fails on Outlook's «Customized Time Zone», and reads
/// «(UTC+01:00) Amsterdam, Berlin, …» as UTC.
/// </remarks>
internal sealed partial class CalendarZones(ImmutableArray<CalendarBlock> definitions)
{
    public const string Norwegian = "Europe/Oslo";

    private readonly ILookup<string, CalendarBlock> _definitions = definitions.ToLookup(it =>
        (it.ValueOf("TZID") ?? "").Replace("\\", "", StringComparison.Ordinal)
    );

    /// <summary>True if a zone's clocks show Norwegian time all year. Times without a zone are Norwegian.</summary>
    public static bool KeepsNorwegianTime(string? zone, int year)
    {
        Instant[] seasons = [Instant.FromUtc(year, 1, 15, 0, 0), Instant.FromUtc(year, 7, 15, 0, 0)];
        var other = DateTimeZoneProviders.Tzdb[zone ?? Norwegian];
        return seasons.All(it => other.GetUtcOffset(it) == DateTimeZoneProviders.Tzdb[Norwegian].GetUtcOffset(it));
    }

    /// <summary>The line with the standard name of its zone, if it has one.</summary>
    /// <exception cref="FormatException">The zone is unknown.</exception>
    public string WithStandardName(string line) =>
        CalendarLines.NameOf(line) is "DTSTART" or "DTEND" or "RDATE" or "EXDATE" or "RECURRENCE-ID"
            ? ZoneParameter().Replace(line, it => $";TZID={StandardNameOf(it.Groups["name"].Value.Trim('"'))}", 1)
            : line;

    private string StandardNameOf(string name)
    {
        if (DateTimeZoneProviders.Tzdb.GetZoneOrNull(name) is not null)
        {
            return name;
        }

        if (TzdbDateTimeZoneSource.Default.WindowsToTzdbIds.TryGetValue(name, out var standardName))
        {
            return standardName;
        }

        var offsets = _definitions[name]
            .SelectMany(it => it.Lines)
            .Where(it => CalendarLines.NameOf(it) == "TZOFFSETTO")
            .Select(it => it[(it.IndexOf(':', StringComparison.Ordinal) + 1)..].Trim())
            .Distinct()
            .Order(StringComparer.Ordinal);
        return offsets.ToArray() switch
        {
            ["+0100", "+0200"] => Norwegian,
            ["+0000"] => "UTC",

            // The tz database reverses the sign.
            ["+0100"] => "Etc/GMT-1",
            ["+0200"] => "Etc/GMT-2",
            [] when name.Length == 0 => Norwegian,
            _ => throw new FormatException("The time zone is unknown."),
        };
    }

    /// <summary>Outlook does not always quote a name with a colon, so the value begins after the last one.</summary>
    [GeneratedRegex(""";TZID=(?<name>"[^"]{0,200}"|[^;"]{0,200}(?=[;:]))""", RegexOptions.IgnoreCase)]
    private static partial Regex ZoneParameter();
}
