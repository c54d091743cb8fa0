using NetworkBackend.Activities;
using NetworkBackend.Offerings;
using NetworkBackend.Places;
using NetworkBackend.Selections;

namespace NetworkBackend.Agendas;

/// <summary>The parts of a selection that say where and how people take part. Pure.</summary>
internal sealed class PlaceAndJoiningFilter(Selection selection)
{
    private readonly SelectedArea? _counties = SelectedArea.FromCounties(selection.Counties);

    /// <summary>What the selection's place means; null for none, or an unknown one.</summary>
    public SelectedArea? Area { get; } =
        selection.Place is { } typed ? SelectedArea.FromText(typed, selection.Radius) : null;

    public bool IsInSelectedArea(Place? place) => Area is null || Area.Contains(place);

    /// <summary>In kilometres; null unless the selection has exactly one place.</summary>
    public int? DistanceTo(Place? place) =>
        place is not null && Area?.OnlyPlace is { } sought ? (int)Math.Round(sought.Place.DistanceTo(place)) : null;

    public bool Matches(PlacedOffering offering) =>
        MatchesLocation(
            offering.MapPosition,
            offering.DisplayedPlace.IsOnline,
            hasVenue: !offering.DisplayedPlace.IsOnline
        ) && (selection.Ways.IsEmpty || selection.Ways.Contains(offering.View.Way));

    public bool Matches(PlacedActivity activity) =>
        MatchesLocation(
            activity.MapPosition,
            activity.DisplayedPlace.IsOnline,
            hasVenue: activity.View.Format != ActivityFormat.Digital
        ) && (selection.Ways.IsEmpty || selection.Ways.Contains(UsualWayToJoin(activity.View)));

    /// <summary>What is only online is near every town, and in no county.</summary>
    private bool MatchesLocation(Place? place, bool isOnline, bool hasVenue)
    {
        var hasFormat = selection.IsOnline is not { } wantsOnline || (wantsOnline ? isOnline : hasVenue);
        var isInArea = (isOnline && Area is { AroundPlaces.IsEmpty: false }) || IsInSelectedArea(place);
        return hasFormat && isInArea && (_counties is null || _counties.Contains(place));
    }

    /// <summary>
    /// Not the way of a date: a cancelled one would leave the partner's list instead of being marked there.
    /// </summary>
    private static WayToJoin UsualWayToJoin(ActivityView activity) =>
        activity.Profile.Access switch
        {
            OfferingAccess.Referral => WayToJoin.Referral,
            OfferingAccess.ContactFirst => WayToJoin.ContactFirst,
            OfferingAccess.WalkIn when activity.Format != ActivityFormat.Digital => WayToJoin.WalkIn,
            _ => WayToJoin.SignUp,
        };
}
