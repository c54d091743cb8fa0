using NetworkBackend.Activities;
using NetworkBackend.Shared.Calendars;

namespace NetworkBackend.Agendas;

/// <summary>The days whose time or state has changed. Place and format always change for all that remain.</summary>
/// <param name="Dates">The dates by which people knew them, and those of additional days, in order.</param>
/// <param name="NewStarts">When the moved and the additional days begin.</param>
/// <param name="AreAll">True if no coming day is as it was.</param>
internal sealed record ChangedDays(
    ImmutableArray<DateOnly> Dates,
    ImmutableArray<DateTimeOffset> NewStarts,
    bool AreAll
);

/// <summary>What a change does to the coming days of an activity.</summary>
internal sealed record ScheduleDifference(ScheduleAspects Aspects, ChangedDays Days)
{
    public static ScheduleDifference None { get; } =
        new(ScheduleAspects.None, new ChangedDays(Dates: [], NewStarts: [], AreAll: false));

    /// <summary>Two changes as one, for somebody who was notified of neither, and so of no date in between.</summary>
    public ScheduleDifference CombineWith(ScheduleDifference later)
    {
        var known = later.Days.Dates.Except(Days.NewStarts.Select(it => Oslo.DayOf(it)));
        ChangedDays days = new(
            [.. Days.Dates.Union(known).Order()],
            [.. Days.NewStarts.Union(later.Days.NewStarts)],
            Days.AreAll || later.Days.AreAll
        );
        return new(Aspects | later.Aspects, days);
    }
}
