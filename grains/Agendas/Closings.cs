using NetworkBackend.OpenDoors;
using NetworkBackend.Weekly;

namespace NetworkBackend.Agendas;

/// <summary>Why a centre's door may be locked although something is planned.</summary>
/// <param name="Cause">Whether it is closed all day, or has shorter hours.</param>
/// <param name="Reason">What the centre wrote about that day.</param>
internal sealed record Closing(OccurrenceCause Cause, string? Reason);

/// <summary>What the days on which a centre differs mean for what is on. Usual closing hours mean nothing: groups meet in the evening. Pure.</summary>
internal static class Closings
{
    /// <summary>What the centre has said about a day, for something that starts at a time of it; null if that changes nothing.</summary>
    public static Closing? Of(House? house, DateOnly day, DateTimeOffset starts)
    {
        if (house?.Hours?.Week is not { Exceptions.IsEmpty: false } week || week.On(day) is not { Exception: { AsUsual: false } exception } said)
        {
            return null;
        }

        return exception.IsClosing ? new(OccurrenceCause.CentreClosed, exception.Reason)
            : IsOpen(week.Usual(day), day, starts) && !IsOpen(said.Times, day, starts) ? new(OccurrenceCause.ShorterHours, exception.Reason)
            : null;
    }

    extension(Occurrence occurrence)
    {
        public Occurrence Cancelled(OccurrenceCause cause, string? reason) =>
            occurrence with { State = OccurrenceState.Cancelled, Cause = cause, Reason = reason, Way = WayToJoin.NotOpen };

        public Occurrence InDoubt(OccurrenceCause cause, string? reason) =>
            occurrence with { State = OccurrenceState.RingFirst, Cause = cause, Reason = reason };
    }

    private static bool IsOpen(IEnumerable<TimeOfDay> times, DateOnly day, DateTimeOffset at) =>
        times.Select(it => WeeklyDates.InstantsOf(day, it)).Any(it => it.Starts <= at && at < it.Ends);
}
