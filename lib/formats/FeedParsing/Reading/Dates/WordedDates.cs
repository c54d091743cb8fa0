using System.Text.RegularExpressions;

namespace NetworkBackend.Formats.FeedParsing.Reading.Dates;

/// <summary>Finds the day, time and zone in a date as people write it, such as "tirsdag 3. sept. 2026 kl. 9.05".</summary>
internal static partial class WordedDates
{
    /// <summary>The same date as a standard call reads it; null if the text has no day with a year.</summary>
    public static string? ToStandardForm(string text)
    {
        var clock = ClockPattern().Match(text);
        if (!clock.Success)
        {
            return FindDay(text);
        }

        var afterClock = text[(clock.Index + clock.Length)..];
        var zone = ZonePattern().Match(afterClock);
        var offset = zone.Groups["offset"].Success
            ? zone.Groups["offset"].Value
            : FeedTimeZones.FindOffset(zone.Groups["name"].Value);
        var rest = offset is null ? afterClock : afterClock[zone.Length..];
        var day = FindDay($"{text[..clock.Index]} {rest}");
        var time = clock.Result("${hour}:${minute}${seconds}");
        var half = clock.Groups["half"].Success ? $"{clock.Groups["half"].Value}M" : "";
        return day is null ? null : $"{day} {time} {half} {offset}";
    }

    private static string? FindDay(string text)
    {
        foreach (Match match in DayPattern().Matches(text))
        {
            var written = match.Groups["month"].Value;
            var month = char.IsAsciiDigit(written[0]) ? written : $"{MonthNames.MonthNumberOf(written)}";
            if (month.Length > 0)
            {
                return $"{month}/{match.Groups["day"].Value}/{match.Groups["year"].Value}";
            }
        }

        return null;
    }

    /// <summary>A dot between hour and minute counts only after "kl.", because "3.11" is a day.</summary>
    [GeneratedRegex(
        """
            (?:\bkl(?:okka|okken)?\.?\s*(?<hour>\d\d?)[.:] | (?<![\d+-])(?<hour>\d\d?):)
            (?<minute>\d\d) (?<seconds>:\d\d(?:[.,]\d+)?)? (?:\s*(?<half>[AP])\.?M\b\.?)?
            """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.IgnoreCase
    )]
    private static partial Regex ClockPattern();

    [GeneratedRegex(@"^\s*(?:(?:UTC|GMT|UT|Z)?\s?(?<offset>[+-]\d\d?(?::?\d\d)?)(?!\d)|\(?(?<name>[A-Za-z]+))")]
    private static partial Regex ZonePattern();

    [GeneratedRegex(
        """
            (?<!\d)
            (?: (?<year>\d{4})-(?<month>\d\d)-(?<day>\d\d)
              | (?<day>\d\d?)[./](?<month>\d\d?)[./](?<year>\d{4}|\d\d)
              | (?<day>\d\d?)(?:st|nd|rd|th)?[.\s-]+(?<month>\p{L}{3,})\.?,?[\s-]+(?<year>\d{4}|\d\d)
              | (?<month>\p{L}{3,})\.?\s+(?<day>\d\d?)(?:st|nd|rd|th)?,?\s+(?<year>\d{4})
            )(?!\d)
            """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.IgnoreCase
    )]
    private static partial Regex DayPattern();
}
