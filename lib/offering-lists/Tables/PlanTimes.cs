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
        var (from, to) = StartAndEndMinutes(TimeRangePattern().Match(own));
        if (TimeRangePattern().Match(row) is not { Success: true } span)
        {
            return ParseStartTime(row) is not { } start || from >= ParseMinutesOfDay(start);
        }

        var (first, last) = StartAndEndMinutes(span);
        return from >= first && (hasEnd ? to <= last : from < last);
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
}
