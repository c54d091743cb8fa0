using System.Globalization;
using NetworkBackend.Weekly;

namespace NetworkBackend.Lists.Times;

/// <summary>
/// Makes every second week of even or odd weeks. The two agree until a year has 53 weeks: then two odd weeks follow
/// each other. So the times begin in a week of the right kind, and end with such a year.
/// </summary>
internal static class EvenAndOddWeeks
{
    /// <summary>
    /// An offering that would end within so many days is hardly what anybody wants, so the reader asks.
    /// </summary>
    private const int MinDays = 56;

    public static ParsedSchedule ToEverySecondWeek(WeeklyTimes times, bool isEven, DateOnly today)
    {
        bool IsRight(DateOnly day) => ISOWeek.GetWeekOfYear(day) % 2 == (isEven ? 0 : 1);
        var days = times.Times.Where(it => it.Every == 2).SelectMany(it => it.Days).ToHashSet();
        DateOnly Next(DateOnly from) =>
            Enumerable
                .Range(0, 4 * WeekdayNames.Week)
                .Select(from.AddDays)
                .First(it => days.Contains(it.DayOfWeek) && IsRight(it));

        var start = times.From > today ? times.From.Value : today;
        if (times.From is { } first && days.Contains(first.DayOfWeek) && !IsRight(first))
        {
            var week = ISOWeek.GetWeekOfYear(first).ToString(CultureInfo.InvariantCulture);
            return ParsedSchedule.FromQuestion(
                Unclear.OtherWeek,
                TypedDateParser.Format(first),
                week,
                TypedDateParser.Format(Next(start))
            );
        }

        // Other times in the row must not wait for that week. What has begun can as well have begun a week earlier.
        var from = start;
        if (times.Times.All(it => it.Every == 2))
        {
            from = Next(start);
        }
        else if (!IsRight(start) && start <= today)
        {
            from = start.AddDays(-WeekdayNames.Week);
        }

        if (!IsRight(from))
        {
            return ParsedSchedule.FromQuestion(Unclear.OwnRows);
        }

        var year = Enumerable.Range(ISOWeek.GetYear(from), 10).First(it => ISOWeek.GetWeeksInYear(it) == 53);
        var end = ISOWeek.ToDateOnly(year, 53, DayOfWeek.Sunday);
        var number = year.ToString(CultureInfo.InvariantCulture);
        var last = TypedDateParser.Format(end);
        if (from > times.Until)
        {
            return ParsedSchedule.FromQuestion(Unclear.IsOver, TypedDateParser.Format(times.Until.Value));
        }

        if (times.Until <= end)
        {
            return new(times with { From = from });
        }

        if (end.DayNumber - from.DayNumber < MinDays)
        {
            return ParsedSchedule.FromQuestion(
                Unclear.Week53,
                number,
                last,
                TypedDateParser.Format(Next(end.AddDays(1)))
            );
        }

        return new(times with { From = from, Until = end })
        {
            Remarks = [new(RemarkKind.EndsWithWeek53, number, last)],
        };
    }
}
