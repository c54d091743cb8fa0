using Ical.Net;
using Ical.Net.CalendarComponents;
using Ical.Net.DataTypes;
using NetworkBackend.Weekly;

namespace NetworkBackend.Formats.CalendarReading;

/// <summary>Converts the rule of a series to a weekly time, where both give exactly the same dates.</summary>
internal static class WeeklyRuleConversion
{
    /// <summary>Returns null if no weekly time says the same.</summary>
    /// <param name="first">Its first start in Norwegian time.</param>
    public static WeeklyTime? ToWeeklyTime(CalendarEvent series, DateTime first, TimeSpan length, DateOnly today)
    {
        if (series.RecurrenceRule is not { } rule || series.RecurrenceDates.GetAllDates().Any())
        {
            return null;
        }

        var isTimeOfDay = !series.IsAllDay && length > TimeSpan.Zero && length < TimeSpan.FromDays(1);
        var hasOtherParts = rule.ByMonth.Count + rule.ByMonthDay.Count + rule.ByYearDay.Count + rule.ByWeekNo.Count > 0;
        if (!isTimeOfDay || hasOtherParts || !CalendarZones.KeepsNorwegianTime(series.DtStart!.TzId, today.Year))
        {
            return null;
        }

        var starts = TimeOnly.FromDateTime(first);
        WeeklyTime time = new(DaysOf(rule, first), starts, starts.Add(length));
        time = time with { Overnight = time.TimeOfDay.LooksLikeSlip };
        var isEveryNamedDay = rule.BySetPosition.Count == 0 && rule.ByDay.TrueForAll(it => it.Offset is null);
        return (rule.Frequency, rule.Interval) switch
        {
            (FrequencyType.Daily or FrequencyType.Weekly, 1) when isEveryNamedDay => time,
            (FrequencyType.Weekly, 2) when isEveryNamedDay && HasNorwegianWeeks(rule) => time with { Every = 2 },
            (FrequencyType.Monthly, 1) when WeekOfMonthOf(rule) is { } week => time with { OfMonth = week },
            _ => null,
        };
    }

    private static ImmutableArray<DayOfWeek> DaysOf(RecurrenceRule rule, DateTime first)
    {
        IEnumerable<DayOfWeek> days = rule switch
        {
            { ByDay.Count: > 0 } => rule.ByDay.Select(it => it.DayOfWeek),
            { Frequency: FrequencyType.Daily } => Enum.GetValues<DayOfWeek>(),
            _ => [first.DayOfWeek],
        };
        return [.. days.Distinct().OrderBy(DaysSinceMonday)];
    }

    /// <summary>True if weeks that begin on Monday group its days as its own weeks do.</summary>
    private static bool HasNorwegianWeeks(RecurrenceRule rule) =>
        rule.ByDay.DistinctBy(it => DaysSinceMonday(it.DayOfWeek) < DaysSinceMonday(rule.FirstDayOfWeek)).Count() <= 1;

    /// <summary>Google and Apple write <c>BYDAY=2TU</c>, and Outlook also <c>BYDAY=TU;BYSETPOS=2</c>.</summary>
    private static WeekOfMonth? WeekOfMonthOf(RecurrenceRule rule)
    {
        int? number = (rule.ByDay, rule.BySetPosition) switch
        {
            ([{ Offset: { } offset }], []) => offset,
            ([{ Offset: null }], [var position]) => position,
            _ => null,
        };
        return number switch
        {
            -1 => WeekOfMonth.Last,
            >= 1 and <= 4 => (WeekOfMonth)(number.Value - 1),
            _ => null,
        };
    }

    private static int DaysSinceMonday(DayOfWeek day) => ((int)day + 6) % 7;
}
