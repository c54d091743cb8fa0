namespace NetworkBackend.Weekly;

/// <summary>Which weekly times make sense. Pure.</summary>
internal static class WeeklyRules
{
    /// <summary>Every time that returns has a date within so many days.</summary>
    private const int MaxDaysToNextDate = 366;

    private const int MaxExceptionDays = 366;

    /// <summary>The calendar ends before anything could be computed from a later day.</summary>
    private static readonly DateOnly latest = DateOnly.MaxValue.AddDays(-MaxDaysToNextDate);

    private static readonly DateOnly earliest = DateOnly.MinValue.AddDays(2 * MaxDaysToNextDate);

    /// <summary>What is wrong with the times, naming the element; null if nothing is.</summary>
    public static Refusal? Check(this WeeklyTimes times)
    {
        if (times.Until < times.From)
        {
            return WeeklyRefusals.EndsBeforeItBegins;
        }

        if (!times.Times.IsEmpty && (times.From > latest || times.Until < earliest))
        {
            return WeeklyRefusals.NoDate with { Elements = [0] };
        }

        foreach (var (index, time) in times.Times.Index())
        {
            if (Check(times, time) is { } refusal)
            {
                return refusal with { Elements = [index] };
            }
        }

        foreach (var (index, exception) in times.Exceptions.Index())
        {
            if (Check(exception, times.Exceptions.Take(index)) is { } refusal)
            {
                return refusal with { Elements = [index] };
            }
        }

        return null;
    }

    private static Refusal? Check(WeeklyTimes times, WeeklyTime time) =>
        time switch
        {
            _ when IsLikelyTypo(time.TimeOfDay) => WeeklyRefusals.EndsTooEarly,
            { Every: not 1, OfMonth: not null } => WeeklyRefusals.TwoRhythms,
            { Every: not 1, From: null } when times.From is null => WeeklyRefusals.NoFirstWeek,
            _ when !HasAnyOccurrence(Isolate(times, time)) => WeeklyRefusals.NoDate,
            _ => null,
        };

    /// <summary>A time with days of its own is judged by those, so that one which has ended blocks no new season.</summary>
    private static WeeklyTimes Isolate(WeeklyTimes times, WeeklyTime time) =>
        time is { From: null, Until: null }
            ? times with
            {
                Times = [time],
                Exceptions = [],
            }
            : new([time], Exceptions: [], time.From, time.Until, OnHolidays: true);

    private static Refusal? Check(WeeklyException exception, IEnumerable<WeeklyException> earlier) =>
        exception switch
        {
            _ when exception.Last.DayNumber - exception.Date.DayNumber is < 0 or > MaxExceptionDays =>
                WeeklyRefusals.ExceptionDays,
            _ when exception.Last > latest => WeeklyRefusals.ExceptionDays,
            _ when exception.Times.Any(IsLikelyTypo) => WeeklyRefusals.ExceptionEndsTooEarly,
            { AsUsual: true, Times.IsEmpty: false } => WeeklyRefusals.ExceptionBoth,
            _ when earlier.Any(it => (it.Date, it.Last) == (exception.Date, exception.Last)) =>
                WeeklyRefusals.ExceptionTwice,
            _ => null,
        };

    private static bool IsLikelyTypo(TimeOfDay time) => time is { LooksLikeSlip: true, Overnight: false };

    private static bool HasAnyOccurrence(WeeklyTimes times)
    {
        if (times.From > latest || times.Until < earliest)
        {
            return false;
        }

        // Without a first day, any year will do.
        var first = times.From ?? times.Until?.AddDays(-MaxDaysToNextDate) ?? new DateOnly(2026, 1, 1);
        var last =
            times.Until is { } until && until < first.AddDays(MaxDaysToNextDate)
                ? until
                : first.AddDays(MaxDaysToNextDate);
        return times.ScheduledDaysBetween(first, last).Any();
    }
}
