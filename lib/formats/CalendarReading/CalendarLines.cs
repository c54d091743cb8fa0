using System.Collections.Frozen;
using System.Text;

namespace NetworkBackend.Formats.CalendarReading;

/// <summary>The unfolded lines of an event or a time zone.</summary>
internal sealed record CalendarBlock(ImmutableArray<string> Lines)
{
    /// <summary>The value of a property whose parameters have no colon; null if it is absent.</summary>
    public string? ValueOf(string name)
    {
        var line = Lines.FirstOrDefault(it => CalendarLines.NameOf(it) == name);
        return line?[(line.IndexOf(':', StringComparison.Ordinal) + 1)..].Trim();
    }

    public bool Has(string name) => ValueOf(name) is not null;
}

/// <summary>
/// Splits an iCalendar file (RFC 5545, 3.1) into its events and time zones, so that one faulty event spoils no other.
/// Only the listed properties are kept: descriptions, attendees, organisers and alarms are never parsed.
/// </summary>
internal sealed record CalendarLines(ImmutableArray<CalendarBlock> Events, ImmutableArray<CalendarBlock> Zones)
{
    private static readonly FrozenSet<string> keptProperties =
    [
        "UID",
        "SEQUENCE",
        "CLASS",
        "STATUS",
        "SUMMARY",
        "LOCATION",
        "DTSTART",
        "DTEND",
        "DURATION",
        "RRULE",
        "RDATE",
        "EXDATE",
        "RECURRENCE-ID",
        "TZID",
        "TZOFFSETTO",
    ];

    /// <summary>Returns null unless the file is a calendar from its first line to its last.</summary>
    public static CalendarLines? Split(ReadOnlySpan<byte> file)
    {
        var lines = Unfold(file).Split(['\r', '\n'], StringSplitOptions.RemoveEmptyEntries);
        if (lines.Length == 0 || !Is(lines[0], "BEGIN:VCALENDAR") || !Is(lines[^1], "END:VCALENDAR"))
        {
            return null;
        }

        return new([.. BlocksNamed("VEVENT", lines)], [.. BlocksNamed("VTIMEZONE", lines)]);
    }

    /// <summary>The name of a line's property, in upper case.</summary>
    public static string NameOf(string line) => line[..Math.Max(0, line.IndexOfAny([':', ';']))].ToUpperInvariant();

    private static IEnumerable<CalendarBlock> BlocksNamed(string component, string[] lines)
    {
        var begin = $"BEGIN:{component}";
        var end = $"END:{component}";
        List<string>? kept = null;
        var isInAlarm = false;
        foreach (var line in lines)
        {
            if (Is(line, begin))
            {
                kept = [];
                isInAlarm = false;
            }
            else if (kept is not null && Is(line, end))
            {
                yield return new([.. kept]);
                kept = null;
            }
            else if (Is(line, "BEGIN:VALARM") || Is(line, "END:VALARM"))
            {
                // An alarm has a UID, a summary and a duration of its own.
                isInAlarm = Is(line, "BEGIN:VALARM");
            }
            else if (kept is not null && !isInAlarm && keptProperties.Contains(NameOf(line)))
            {
                kept.Add(line);
            }
        }
    }

    /// <summary>Joins lines before the text is decoded, because a fold can be in the middle of a character.</summary>
    private static string Unfold(ReadOnlySpan<byte> file)
    {
        var unfolded = Encoding
            .Latin1.GetString(file)
            .Replace("\r\n", "\n", StringComparison.Ordinal)
            .Replace("\n ", "", StringComparison.Ordinal)
            .Replace("\n\t", "", StringComparison.Ordinal);
        return Encoding.UTF8.GetString(Encoding.Latin1.GetBytes(unfolded)).TrimStart('\uFEFF');
    }

    private static bool Is(string line, string expected) =>
        line.AsSpan().Trim().Equals(expected, StringComparison.OrdinalIgnoreCase);
}
