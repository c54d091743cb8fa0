using NetworkBackend.Formats.OsloTime;

namespace NetworkBackend.Weekly;

/// <summary>Changes weekly times from a day on, so that earlier dates keep their times. Pure.</summary>
internal static class WeeklyChanges
{
    /// <summary>A difference that lies further ahead is noticed when it comes closer.</summary>
    private const int DaysCompared = 731;

    /// <summary>Times that ended earlier are forgotten. The event log still tells which dates they gave.</summary>
    private const int DaysKept = 400;

    /// <summary>True if both give the same usual dates from a day on, however they are written.</summary>
    public static bool HaveSameDates(WeeklyTimes one, WeeklyTimes other, DateOnly first)
    {
        if ((one.From, one.Until) == (other.From, other.Until) && one.Times.SequenceEqual(other.Times))
        {
            return true;
        }

        var days = Enumerable.Range(first.DayNumber, DaysCompared).Select(DateOnly.FromDayNumber);
        return one.Times.IsEmpty == other.Times.IsEmpty
            && days.All(day => one.UsualTimesOn(day).SequenceEqual(other.UsualTimesOn(day)));
    }

    /// <summary>Today, or tomorrow if one of the times has begun today.</summary>
    public static DateOnly FirstDayToChange(WeeklyTimes stored, WeeklyTimes wanted, DateTimeOffset now)
    {
        var today = Oslo.DayOf(now);
        var hasBegun = stored
            .UsualTimesOn(today)
            .Concat(wanted.UsualTimesOn(today))
            .Any(it => WeeklyDates.StartAndEndInstants(today, it).Starts <= now);
        return hasBegun ? today.AddDays(1) : today;
    }

    /// <summary>The stored times until the day before <paramref name="first"/>, and the wanted ones from then.</summary>
    public static WeeklyTimes ChangeFrom(WeeklyTimes stored, WeeklyTimes wanted, DateOnly first)
    {
        var added = WithOwnPeriods(wanted).Select(it => StartNoEarlierThan(it, first)).Where(HasDate).ToList();
        List<WeeklyTime> times = [];
        foreach (var time in WithOwnPeriods(stored))
        {
            var continuation = added.Find(it => Continues(it, time, first));
            if (continuation is not null)
            {
                added.Remove(continuation);
            }

            var lastDay = continuation is null ? EarlierLastDay(time.Until, first.AddDays(-1)) : continuation.Until;
            times.Add(time with { Until = lastDay });
        }

        times.RemoveAll(it => it.Until < first.AddDays(-DaysKept) || !HasDate(it));
        times.AddRange(added);
        return times.Count == 0
            ? stored with
            {
                Times = wanted.Times,
                From = wanted.From,
                Until = wanted.Until,
            }
            : WithSharedPeriod(stored, times, wanted);
    }

    /// <summary>Every second week keeps its rhythm.</summary>
    public static WeeklyTime StartNoEarlierThan(WeeklyTime time, DateOnly? first)
    {
        if (first is not { } day || time.From >= day)
        {
            return time;
        }

        var everyDay = time with { Days = [.. Enum.GetValues<DayOfWeek>()], OfMonth = null, Until = null };
        while (!everyDay.FallsOn(day, time.From))
        {
            day = day.AddDays(1);
        }

        return time with
        {
            From = day,
        };
    }

    private static IEnumerable<WeeklyTime> WithOwnPeriods(WeeklyTimes week) =>
        from time in week.Times
        let bounded = time with
        {
            From = time.From ?? week.From,
            Until = EarlierLastDay(time.Until, week.Until),
        }
        select StartNoEarlierThan(bounded, week.From);

    /// <summary>The wanted period, widened to the earlier times. A time names only the days that differ from it.</summary>
    private static WeeklyTimes WithSharedPeriod(WeeklyTimes stored, List<WeeklyTime> times, WeeklyTimes wanted)
    {
        var hasFirstDay = wanted.From is not null && times.TrueForAll(it => it.From is not null);
        var first = hasFirstDay ? times.Min(it => it.From) : null;
        var last = wanted.Until is null ? null : times.Max(it => it.Until);
        var relative = times.Select(it =>
            it with
            {
                From = it.From == first ? null : it.From,
                Until = it.Until == last ? null : it.Until,
            }
        );
        var shared = stored with { Times = [.. relative], From = first, Until = last };

        // A time whose only dates are public holidays is valid only with days of its own.
        var lacksDate = shared.Check()?.Code == WeeklyRefusals.NoDate.Code;
        return lacksDate ? shared with { Times = [.. times] } : shared;
    }

    private static bool Continues(WeeklyTime wanted, WeeklyTime stored, DateOnly first)
    {
        var hasEnded = stored.Until < first;
        return !hasEnded
            && HaveSameDates(WeekWithOnly(stored with { Until = wanted.Until }), WeekWithOnly(wanted), first);
    }

    private static bool HasDate(WeeklyTime time) => WeekWithOnly(time).Check()?.Code != WeeklyRefusals.NoDate.Code;

    private static WeeklyTimes WeekWithOnly(WeeklyTime time) => WeeklyTimes.None with { Times = [time] };

    /// <summary>Null stands for no last day.</summary>
    private static DateOnly? EarlierLastDay(DateOnly? one, DateOnly? other) => new[] { one, other }.Min();
}
