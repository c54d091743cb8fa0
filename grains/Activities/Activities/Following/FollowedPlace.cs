using NetworkBackend.Agendas;
using NetworkBackend.Offerings;

namespace NetworkBackend.Activities;

/// <summary>Where an activity is after its offering has moved. Pure.</summary>
internal sealed record FollowedPlace(string? Line, Location? Location, ActivityFormat Format)
{
    /// <summary>Null if the offering has not moved, or if staff have given the activity a place of its own.</summary>
    public static FollowedPlace? Of(PlacedActivity activity, WatchedChange change)
    {
        if (change is not { Before.Place: { } before, After.Place: { } after, NewPlace: { } place } || before == after)
        {
            return null;
        }

        // A centre that moves takes its activities along, and their participants are notified of that.
        var staysInHouse = IsInHouseOf(activity, after) && before.Venue == after.Venue && place.Address is not null;
        if (staysInHouse || !WasAt(activity, before, change.Centre))
        {
            return null;
        }

        // Everybody reads a listed activity, so it must not show where a group for members meets.
        var isWithheld = change.After.IsForMembers && !activity.View.IsUnlisted;
        var shown = isWithheld ? place with { Venue = null, Address = null } : place;
        var keptLocation = before.Address == after.Address ? activity.View.Profile.Location : null;
        return new(shown.ToActivityLine(), place.Location ?? keptLocation, FormatAt(place, activity.View.Format));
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
