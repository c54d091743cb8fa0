using NetworkBackend.Agendas;
using NetworkBackend.Offerings;

namespace NetworkBackend.Activities;

/// <summary>Where an activity is after its offering has moved. Pure.</summary>
internal sealed record FollowedPlace(string? Line, Location? Location, ActivityFormat Format)
{
    /// <summary>True if the line no longer says where in the town the group meets.</summary>
    public bool IsWithheld { get; init; }

    /// <summary>Null if the offering has not moved, or if staff have given the activity a place of its own.</summary>
    public static FollowedPlace? Of(Activity activity, VenueLookup venues, WatchedChange change)
    {
        if (change is not { Before.Place: { } before, After.Place: { } after, NewPlace: { } place } || before == after)
        {
            return null;
        }

        var placed = activity.ToPlacedActivity(venues);

        // A centre that moves takes its activities along, and their participants are notified of that.
        var staysInHouse = IsInHouseOf(placed, after) && before.Venue == after.Venue && place.Address is not null;
        var hasWithheldStreet = WithheldAddress.BeginsWith(change) && change.RemovesStreetIn(placed.View.Profile.Place);
        if (staysInHouse || !(hasWithheldStreet || WasAt(placed, before, change.Centre)))
        {
            return null;
        }

        // Everybody reads a listed activity, so it must not show where a group for members meets. A private one is
        // listed again with its calendar entry.
        var staysUnlisted = activity.Facts!.IsUnlisted && !activity.IsPrivate;
        var shown = change.After.IsForMembers && !staysUnlisted ? place with { Venue = null, Address = null } : place;
        var keepsAddress = before.Address == after.Address;
        var location = place.Location ?? (keepsAddress ? activity.Facts.Profile.Location : null);
        var hasNoStreet = shown.IsAddressWithheld && location?.Centre is null;
        return new(shown.ToActivityLine(), location, FormatAt(place, activity.Format))
        {
            IsWithheld = hasNoStreet && (shown.Venue is null || !keepsAddress),
        };
    }

    private static bool WasAt(PlacedActivity activity, WatchedPlace place, OrganisationId offeringOwner)
    {
        var isOnline = activity.View.Format == ActivityFormat.Digital;
        if (isOnline || place.IsOnline)
        {
            return isOnline == place.IsOnline;
        }

        var profile = activity.View.Profile;
        if (IsInHouseOf(activity, place))
        {
            return place.Covers(WithoutStreets(profile.Place));
        }

        if (profile.Location is null || profile.Location == place.Location)
        {
            return place.Covers(profile.Place);
        }

        // The activity's form demands a location, also if the offering has none.
        var isInHouseOfOthers = profile.Location.Centre is { } house && house != offeringOwner;
        return place.Location is null
            && !isInHouseOfOthers
            && place.Covers(profile.Place ?? activity.DisplayedPlace.Line);
    }

    private static bool IsInHouseOf(PlacedActivity activity, WatchedPlace place) =>
        place.Location?.Centre is { } house && activity.DisplayedPlace.House == house;

    /// <summary>Within one house, only the room tells two places apart.</summary>
    private static string WithoutStreets(string? line) =>
        string.Join(',', (line ?? "").Split(',').Where(it => !CentrePremisesMatching.HasStreetBesidesRooms(it)));

    private static ActivityFormat FormatAt(OfferingPlace place, ActivityFormat current) =>
        current switch
        {
            _ when place.Town is null => ActivityFormat.Digital,
            ActivityFormat.Digital => ActivityFormat.Physical,
            _ => current,
        };
}
