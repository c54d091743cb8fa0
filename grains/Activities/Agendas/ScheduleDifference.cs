using System.Text.Json.Serialization;
using NetworkBackend.Activities;
using NetworkBackend.Formats.OsloTime;

namespace NetworkBackend.Agendas;

/// <summary>The days whose time or state has changed. Place and format always change for all that remain.</summary>
/// <param name="Dates">The dates by which people knew them, and those of additional days, in order.</param>
/// <param name="NewStarts">When the moved and the additional days begin.</param>
/// <param name="AreAll">True if no coming day is as it was.</param>
internal sealed record ChangedDays(
    ImmutableArray<DateOnly> Dates,
    ImmutableArray<DateTimeOffset> NewStarts,
    bool AreAll
)
{
    /// <summary>
    /// True if they were cancelled, postponed or in doubt, and now take place at the same times. False in events of
    /// releases before 0.14.0.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool AreRestored { get; init; }

    /// <summary>A day that is cancelled or returns changes whether something takes place, and not when.</summary>
    public ScheduleAspects WithoutTimeIfNoneMoves(ScheduleAspects aspects) =>
        aspects.HasFlag(ScheduleAspects.Time) && (AreRestored || NewStarts.IsEmpty)
            ? (aspects & ~ScheduleAspects.Time) | ScheduleAspects.State
            : aspects;
}

/// <summary>What a change does to the coming days of an activity.</summary>
internal sealed record ScheduleDifference(ScheduleAspects Aspects, ChangedDays Days)
{
    public static ScheduleDifference None { get; } =
        new(ScheduleAspects.None, new ChangedDays(Dates: [], NewStarts: [], AreAll: false));

    /// <summary>True if the only news is that some days take place after all.</summary>
    [JsonIgnore]
    public bool IsRestoration => Days.AreRestored && ConcernsOnlyDays;

    /// <summary>True if it changes only when some days are, or whether they take place.</summary>
    [JsonIgnore]
    public bool ConcernsOnlyDays => (Aspects & ~(ScheduleAspects.State | ScheduleAspects.Time)) == ScheduleAspects.None;

    /// <summary>True if a later change leaves everything as it was before this one.</summary>
    public bool IsUndoneBy(ScheduleDifference later) =>
        later.IsRestoration && ConcernsOnlyDays && Days.NewStarts.IsEmpty && Days.Dates.SequenceEqual(later.Days.Dates);

    /// <summary>Two changes as one, for somebody who was notified of neither, and so of no date in between.</summary>
    public ScheduleDifference CombineWith(ScheduleDifference later)
    {
        var known = later.Days.Dates.Except(Days.NewStarts.Select(it => Oslo.DayOf(it)));
        var addsNoOtherNews = Aspects == ScheduleAspects.None || IsRestoration || IsUndoneBy(later);
        ChangedDays days = new(
            [.. Days.Dates.Union(known).Order()],
            [.. Days.NewStarts.Union(later.Days.NewStarts)],
            Days.AreAll || later.Days.AreAll
        )
        {
            AreRestored = later.Days.AreRestored && addsNoOtherNews,
        };
        return new(Aspects | later.Aspects, days);
    }
}
