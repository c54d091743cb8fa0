using NetworkBackend.OpenDoors;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Weekly;

namespace NetworkBackend.Agendas;

/// <summary>Why a centre's door may be locked although something is planned.</summary>
/// <param name="Cause">Whether it is closed all day, or has shorter hours.</param>
/// <param name="Reason">What the centre wrote about that day.</param>
internal sealed record Closing(OccurrenceCause Cause, string? Reason);

/// <summary>What the days on which a centre differs mean for what is on. Usual closing hours mean nothing: groups meet in the evening. Pure.</summary>
internal static class Closings
{
    /// <summary>What the centre has said about a day, for something from one time of it to another; null if that changes nothing.</summary>
    public static Closing? Of(CentreWithHours? house, DateOnly day, DateTimeOffset starts, DateTimeOffset ends)
    {
        if (
            house?.Hours?.Week is not { Exceptions.IsEmpty: false } week
            || week.On(day) is not { Exception: { AsUsual: false } exception } hours
        )
        {
            return null;
        }

        if (exception.IsClosing)
        {
            return new(OccurrenceCause.CentreClosed, exception.Reason);
        }

        var isShorter = OpenFor(hours.Times, day, starts, ends) < OpenFor(week.Usual(day), day, starts, ends);
        return isShorter ? new(OccurrenceCause.ShorterHours, exception.Reason) : null;
    }

    /// <summary>The first closed day of a period; null if there is none.</summary>
    public static Closing? During(CentreWithHours? house, Period period) =>
        (
            from exception in house?.Hours?.Week.Exceptions ?? []
            where exception.IsClosing && exception.Date <= period.Last && exception.Last >= period.First
            from day in new Period(exception.Date, exception.Last).Days
            where day >= period.First && day <= period.Last && house!.Hours!.Week.On(day).Exception!.IsClosing
            select new Closing(OccurrenceCause.CentreClosed, exception.Reason)
        ).FirstOrDefault();

    extension(Occurrence occurrence)
    {
        public Occurrence Cancelled(OccurrenceCause cause, string? reason) =>
            occurrence with
            {
                State = OccurrenceState.Cancelled,
                Cause = cause,
                Reason = reason,
                Way = WayToJoin.NotOpen,
            };

        public Occurrence InDoubt(OccurrenceCause cause, string? reason) =>
            occurrence with
            {
                State = OccurrenceState.RingFirst,
                Cause = cause,
                Reason = reason,
            };
    }

    /// <summary>How long the door stays open from a start on, until an end at most; zero if it is locked at the start.</summary>
    private static TimeSpan OpenFor(
        IEnumerable<TimeOfDay> times,
        DateOnly day,
        DateTimeOffset starts,
        DateTimeOffset ends
    ) =>
        times
            .Select(it => WeeklyDates.InstantsOf(day, it))
            .Where(it => it.Starts <= starts && starts < it.Ends)
            .Select(it => (it.Ends < ends ? it.Ends : ends) - starts)
            .FirstOrDefault();
}
