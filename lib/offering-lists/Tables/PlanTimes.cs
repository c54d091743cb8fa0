using System.Globalization;
using System.Text.RegularExpressions;

namespace NetworkBackend.Lists.Tables;

/// <summary>
/// Finds and compares the times in a <see cref="WeekPlanReader"/>, where they stand among other words and numbers.
/// </summary>
internal static partial class PlanTimes
{
    private const int Hour = 60,
        Day = 24 * Hour;

    /// <summary>After a longer gap between two rows, nobody can tell when the first one ends.</summary>
    private const int MaxRowMinutes = 3 * Hour;

    /// <summary>The time of day that is all of a cell, without "kl."; null for other cells.</summary>
    public static string? ParseStartTime(string cell) =>
        StartTimePattern().Match(cell) is { Success: true } match ? match.Groups["at"].Value : null;

    /// <summary>True if the start of the next row can be taken for the end of a row.</summary>
    public static bool CanEndAtNextStart(string start, string next) =>
        ParseMinutesOfDay(next) - ParseMinutesOfDay(start) is > 0 and <= MaxRowMinutes;

    /// <summary>True if the time in a cell agrees with that of its row, or the row has none.</summary>
    /// <param name="own">The cell's time.</param>
    /// <param name="row">The row's time, or only its start.</param>
    /// <param name="hasEnd">False if the plan does not say when the row ends. The cell may then last longer.</param>
    public static bool AgreesWithRowTime(string own, string row, bool hasEnd)
    {
        if (ParseStartTime(own) is not null)
        {
            return true;
        }

        var (from, to) = StartAndEndMinutes(TimeRangePattern().Match(own));
        if (TimeRangePattern().Match(row) is not { Success: true } span)
        {
            return ParseStartTime(row) is not { } start || from >= ParseMinutesOfDay(start);
        }

        var (first, last) = StartAndEndMinutes(span);
        return from >= first && (hasEnd ? to <= last : from < last);
    }

    /// <summary>True if a cell has only a start, and its row begins then too.</summary>
    public static bool IsStartOfRow(string own, string row)
    {
        var span = TimeRangePattern().Match(row);
        var rowStart = span.Success ? span.Groups["from"].Value : ParseStartTime(row);
        return ParseStartTime(own) is { } start
            && rowStart is not null
            && ParseMinutesOfDay(start) == ParseMinutesOfDay(rowStart);
    }

    /// <summary>
    /// The times in a cell, in their order. A start without an end counts at the beginning of a line, and wherever
    /// nothing else gives a time: in "10–14 Kafé, lunsj kl. 12" it is part of the name.
    /// </summary>
    public static Match[] FindTimesIn(string cell, bool hasRowTime)
    {
        var ranges = TimeRangePattern().Matches(cell);
        var hasOtherTime = hasRowTime || ranges.Count > 0;
        var starts =
            from start in StartInTextPattern().Matches(cell)
            where !hasOtherTime || start.Index == 0 || cell[start.Index - 1] == '\n'
            where !ranges.Any(it => it.Index < start.Index + start.Length && start.Index < it.Index + it.Length)
            select start;
        return [.. ranges.Concat(starts).OrderBy(it => it.Index)];
    }

    /// <summary>"18–25 år", "uke 2–12", "12.1–23.3", "5–26. mai" and "50–100 kr" are none.</summary>
    [GeneratedRegex(
        """
            (?:kl\.?\s*)?(?<![0-9][.:/]?|(?<!(?:hver|kvar|andre)\ )\b(?:uke|veke)(?:ne|\ ?nr\.?)?:?\s*)
            (?<from>[0-9]{1,2}(?:[.:]?[0-9]{2})?)\s*(?:[-\u2010-\u2015\u2212]|til)\s*(?<to>[0-9]{1,2}(?:[.:]?[0-9]{2})?)
            (?![.:]?[0-9]|\s*(?:år|kr|kroner)\b|\.\s*(?:jan|januar|feb|februar|mars|apr|april|mai|juni|juli|aug|august|sept?|okt|nov|des|\w+(?:ember|ober))\b)
            """,
        RegexOptions.CultureInvariant | RegexOptions.IgnoreCase | RegexOptions.IgnorePatternWhitespace
    )]
    public static partial Regex TimeRangePattern();

    private static (int From, int To) StartAndEndMinutes(Match span)
    {
        var from = ParseMinutesOfDay(span.Groups["from"].Value);
        var to = ParseMinutesOfDay(span.Groups["to"].Value);
        return (from, to > from ? to : to + Day);
    }

    private static int ParseMinutesOfDay(string time)
    {
        var number = int.Parse(string.Concat(time.Where(char.IsAsciiDigit)), CultureInfo.InvariantCulture);
        return time.Length <= 2 ? number * Hour : (number / 100 * Hour) + (number % 100);
    }

    [GeneratedRegex(
        @"^(?:kl\.?\s*)?(?<at>[0-9]{1,2}(?:[.:]?[0-9]{2})?)(?::00)?$",
        RegexOptions.CultureInvariant | RegexOptions.IgnoreCase
    )]
    private static partial Regex StartTimePattern();

    /// <summary>"09.30" and "kl. 12". "12.01", "til 10.05", "10.05.2027" and "20.50 kr" are none.</summary>
    [GeneratedRegex(
        """
            (?:\bkl\.?\ ?(?:[01]?[0-9]|2[0-3])(?:[.:]?[0-5][0-9])?
            |(?<![0-9.,:/–-]|\b(?:fra|frå|til|kr\.?)\ )(?:[01]?[0-9]|2[0-3])(?::[0-5][0-9]|\.[0-5][05]))
            (?![.:]?[0-9]|\ ?[-–]\ ?[0-9]|\ ?(?:kr|kroner)\b)
            """,
        RegexOptions.CultureInvariant | RegexOptions.IgnoreCase | RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex StartInTextPattern();
}
