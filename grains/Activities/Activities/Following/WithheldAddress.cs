using NetworkBackend.Agendas;
using NetworkBackend.Offerings;

namespace NetworkBackend.Activities;

/// <summary>
/// Takes an address that an offering begins to withhold out of the dates that do not follow its place. Pure.
/// </summary>
/// <remarks>
/// A date that has begun loses whichever place it has. It may have an earlier room or spelling of the same address.
/// </remarks>
internal static class WithheldAddress
{
    /// <summary>True if an offering stops saying where in its town it meets.</summary>
    public static bool BeginsWith(WatchedChange change)
    {
        if (change is not { Before.Place: { } before, NewPlace: { IsAddressWithheld: true } after })
        {
            return false;
        }

        var losesVenue = before.Venue.Length > 0 && after.Venue is null;
        var leavesHouse = before.Location?.Centre is not null && after.Location?.Centre is null;
        return before.HasStreet() || before.IsOnline || losesVenue || leavesHouse;
    }

    /// <summary>Nobody is notified, because nobody is to go anywhere else.</summary>
    public static ActivityChanged[] HideIn(
        Activity activity,
        WatchedChange change,
        VenueLookup venues,
        DateTimeOffset now
    )
    {
        if (!BeginsWith(change) || !activity.GivesSeatsTo(change))
        {
            return [];
        }

        var hasOnlyPeriod = activity.Times.Starts is null;
        if (!activity.IsPublic || hasOnlyPeriod)
        {
            return MoveWithOffering(activity, change, venues, now);
        }

        // A coming date has followed already, except during a restore, which only puts it in doubt.
        var moves = activity.HasDayToCome(now)
            ? MoveWithOffering(activity, change, venues, now)
            : MoveToTown(activity, change, venues, now);
        var heldDays = activity.CourseHistory?.Held ?? [];
        var showsHeldPlaces = heldDays.Any(it => it.Place is not null || it.Location != Location.Elsewhere);
        if (moves.Length == 0 && !showsHeldPlaces)
        {
            return [];
        }

        var edit = moves.SingleOrDefault() ?? new(activity.Facts!, activity.SeatRules, now);
        return [edit with { HidesHeldPlaces = true }];
    }

    private static ActivityChanged[] MoveWithOffering(
        Activity activity,
        WatchedChange change,
        VenueLookup venues,
        DateTimeOffset now
    )
    {
        var followed = FollowedPlace.Of(activity, venues, change);
        return followed is null || followed.Format != activity.Format
            ? []
            : activity.MoveTo(followed.Location, followed.Line, now);
    }

    private static ActivityChanged[] MoveToTown(
        Activity activity,
        WatchedChange change,
        VenueLookup venues,
        DateTimeOffset now
    )
    {
        if (activity.Format == ActivityFormat.Digital)
        {
            return activity.MoveTo(location: null, place: null, now);
        }

        var town = activity.ToPlacedActivity(venues).DisplayedPlace.Town ?? change.NewPlace!.Town;
        return activity.MoveTo(Location.Elsewhere, town, now);
    }
}
