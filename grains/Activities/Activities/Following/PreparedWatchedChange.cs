using NetworkBackend.Agendas;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Activities;

/// <summary>A change of an activity's house or offering, with all that was looked up for it. Pure.</summary>
/// <param name="Dropped">The days of a course that were cancelled with the offering.</param>
internal sealed record PreparedWatchedChange(
    WatchedChange Change,
    VenueLookup Venues,
    DroppedDays Dropped,
    bool IsDuringRestore
)
{
    public static IEnumerable<DateOnly> DaysThatMayReturn(Activity activity, WatchedChange change)
    {
        var cancelled = change.Offering is null ? null : activity.ScheduleDoubts.CancelledWithOffering;
        return (cancelled ?? []).Select(it => it.Day);
    }

    public Decision<ActivityEvent> Decide(Activity activity, DateTimeOffset now)
    {
        if (Change.Offering is null || activity.Facts is null)
        {
            return activity.OnVenueOrOfferingChanged(Change, Venues, now);
        }

        var reason = StoredTextFactory.FromBody(ChangeReasons.GeneralIn(activity.Facts.Profile.Language));
        var restorable = Dropped.IsOutdatedBy(activity) ? [] : Dropped.Days;
        OfferingFollower follower = new(Change, reason, restorable, now)
        {
            IsDuringRestore = IsDuringRestore,
            Venues = Venues,
        };
        return activity
            .OnVenueOrOfferingChanged(Change, Venues, now, follower)
            .Then(events =>
                ImmutableArray.Create<ActivityEvent>(WithheldAddress.HideIn(activity.With(events), Change, Venues, now))
            )
            .Storing(reason);
    }
}
