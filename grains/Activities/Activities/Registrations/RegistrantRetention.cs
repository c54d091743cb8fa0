using NetworkBackend.Activities.Seating;

namespace NetworkBackend.Activities;

/// <summary>When the link between an activity's registrations and persons is deleted. Pure.</summary>
/// <param name="lastChanged">The time of the activity's last change, which a postponement is.</param>
/// <param name="areForgotten">True if everybody is erased already.</param>
internal sealed class RegistrantRetention(
    Seats seats,
    SeatRules rules,
    ActivityTimeline timeline,
    DateTimeOffset lastChanged,
    bool areForgotten
)
{
    /// <summary>
    /// When everybody is erased. For an activity postponed without a date, the period counts from the postponement if
    /// that is later than the end.
    /// </summary>
    public DateTimeOffset? RegistrantsErasureDueAt
    {
        get
        {
            if (areForgotten || seats.All.IsEmpty || timeline.Times.Ends is not { } ends)
            {
                return null;
            }

            var isPostponedAfterEnd = timeline.HaltState == ActivityHaltState.Postponed && lastChanged > ends;
            return (isPostponedAfterEnd ? lastChanged : ends).AddDays(rules.RetentionDays);
        }
    }

    /// <summary>
    /// When the details of one registrant are erased; null if that has happened, or if the activity has no end yet.
    /// </summary>
    public DateTimeOffset? ErasureTimeOf(Registration registration)
    {
        if (areForgotten || registration.Cause == SeatCause.Erased)
        {
            return null;
        }

        var forEverybody = RegistrantsErasureDueAt;
        return registration.ErasureDueAt is { } own && (forEverybody is null || own <= forEverybody)
            ? own
            : forEverybody;
    }

    /// <summary>The registrations of a halted activity end too, because nobody could be told that it resumes.</summary>
    public ImmutableArray<ActivityEvent> EraseEverybody()
    {
        var unchanged = SeatAllocation.Unchanged(seats);
        var allocation = timeline.IsHalted ? unchanged.CancelRemainingAsErased() : unchanged;
        return seats.EventsFor(allocation).Add(new RegistrantsForgotten());
    }

    /// <summary>Erases those who signed off a week ago.</summary>
    public ImmutableArray<ActivityEvent> EraseThoseWhoLeft(DateTimeOffset now)
    {
        if (areForgotten)
        {
            return [];
        }

        var erased = seats.DueForErasureBy(now).Select(it => it with { Cause = SeatCause.Erased });
        return seats.EventsFor(SeatAllocation.Unchanged(seats).WithChangedRegistrations(erased));
    }
}
