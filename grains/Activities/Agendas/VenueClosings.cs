using NetworkBackend.OpeningHours;
using NetworkBackend.Shared.Deadlines;
using NetworkBackend.Weekly;

namespace NetworkBackend.Agendas;

/// <summary>Why a centre's venue may be closed although something is planned.</summary>
/// <param name="Cause">Whether it is closed all day, or has shorter hours.</param>
/// <param name="Reason">What the centre wrote about that day.</param>
internal sealed record VenueClosing(OccurrenceCause Cause, string? Reason);

/// <summary>
/// What the days on which a centre differs mean for what is on. Usual closing hours mean nothing: groups meet in the
/// evening. Pure.
/// </summary>
internal static class VenueClosings
{
    /// <summary>
    /// The closing that the centre has entered for a day, for something from one time of it to another; null if that
    /// changes nothing.
    /// </summary>
    public static VenueClosing? FindFor(
        CentreWithHours? centre,
        DateOnly day,
        DateTimeOffset starts,
        DateTimeOffset ends
    )
    {
        if (
            centre?.Hours?.Week is not { Exceptions.IsEmpty: false } week
            || week.ScheduleOn(day) is not { Exception: { AsUsual: false } exception } hours
        )
        {
            return null;
        }

        if (exception.IsClosing)
        {
            return centre.Hours.WasClosedAfter(day, ends) ? null : new(OccurrenceCause.CentreClosed, exception.Reason);
        }

        var isShorter =
            OpenDuration(hours.Times, day, starts, ends) < OpenDuration(week.UsualTimesOn(day), day, starts, ends);
        return isShorter ? new(OccurrenceCause.ShorterHours, exception.Reason) : null;
    }

    /// <summary>The first closed day of a period; null if there is none.</summary>
    public static VenueClosing? FirstClosingDuring(CentreWithHours? centre, Period period) =>
        (
            from exception in centre?.Hours?.Week.Exceptions ?? []
            where exception.IsClosing && exception.Date <= period.LastDay && exception.Last >= period.FirstDay
            from day in new Period(exception.Date, exception.Last).Days
            where
                day >= period.FirstDay
                && day <= period.LastDay
                && centre!.Hours!.Week.ScheduleOn(day).Exception!.IsClosing
            select new VenueClosing(OccurrenceCause.CentreClosed, exception.Reason)
        ).FirstOrDefault();

    extension(Occurrence occurrence)
    {
        public Occurrence AsCancelled(OccurrenceCause cause, string? reason) =>
            occurrence with
            {
                State = OccurrenceState.Cancelled,
                Cause = cause,
                Reason = reason,
                Way = WayToJoin.NotOpen,
            };

        public Occurrence AsRingFirst(OccurrenceCause cause, string? reason) =>
            occurrence with
            {
                State = OccurrenceState.RingFirst,
                Cause = cause,
                Reason = reason,
            };
    }

    /// <summary>
    /// How long the centre stays open from a start on, until an end at most; zero if it is closed at the start.
    /// </summary>
    private static TimeSpan OpenDuration(
        IEnumerable<TimeOfDay> times,
        DateOnly day,
        DateTimeOffset starts,
        DateTimeOffset ends
    ) =>
        times
            .Select(it => WeeklyDates.StartAndEndInstants(day, it))
            .Where(it => it.Starts <= starts && starts < it.Ends)
            .Select(it => (it.Ends < ends ? it.Ends : ends) - starts)
            .FirstOrDefault();
}
