using System.Collections.Immutable;
using NetworkBackend.Shared.Calendars;

namespace NetworkBackend.Activities;

/// <summary>The days of an activity over several, as dates in Norway. What goes on after midnight belongs to the day on which it began.</summary>
internal static class PlannedDays
{
    /// <summary>An activity that is not longer has one day, also overnight.</summary>
    private static readonly TimeSpan oneDay = TimeSpan.FromHours(12);

    /// <summary>The days of the programme or, if it does not say more than one, those from the first to the last. Empty for an activity of one day.</summary>
    public static ImmutableArray<DateOnly> Of(PlannedTime times, ImmutableArray<ShownSession> programme)
    {
        if (times is not { Starts: { } starts, Ends: { } ends } || ends - starts <= oneDay)
        {
            return [];
        }

        ImmutableArray<DateOnly> planned = [.. programme.Select(it => Of(it.Starts, starts)).Distinct().Order()];
        var first = Oslo.DayOf(starts);
        return planned.Length > 1 ? planned
            : Of(ends, starts) == first ? []
            : [.. Enumerable.Range(0, Of(ends, starts).DayNumber - first.DayNumber + 1).Select(first.AddDays)];
    }

    /// <summary>The day to which a time belongs, of an activity that began at another.</summary>
    public static DateOnly Of(DateTimeOffset time, DateTimeOffset starts)
    {
        var (day, first) = (DateOnly.FromDateTime(Oslo.Local(time).DateTime - ActivityView.Night), Oslo.DayOf(starts));
        return day < first ? first : day;
    }
}
