using System.Collections.Immutable;
using NetworkBackend.OpeningHours;

namespace NetworkBackend.Places;

/// <summary>A place that a visitor asked for.</summary>
/// <param name="Place">The most likely one.</param>
/// <param name="Name">
/// Its name; with its county if others have that name or may be meant. Asking for it again gives the same place.
/// </param>
/// <param name="OtherCandidates">Other places that may be meant, with their counties.</param>
/// <param name="IsGuess">True if the text does not name it for certain.</param>
/// <param name="IsArea">True if the guess is a town in the county or part of the country that was typed.</param>
internal sealed record SoughtPlace(
    Place Place,
    string Name,
    ImmutableArray<string> OtherCandidates,
    bool IsGuess,
    bool IsArea = false
)
{
    /// <summary>
    /// The answer to the visitor. A centre that takes no visits, or that cannot be placed, does not count as near.
    /// </summary>
    /// <param name="doors">The opening statuses of all centres, with their distances from the place.</param>
    public OpeningStatusesNearPlace ToNearestCentresResult(ImmutableArray<OpeningStatus> doors) =>
        new(
            Name,
            doors,
            OtherCandidates,
            IsGuess,
            IsFar: doors.Where(it => it.TakesVisitors).Min(it => it.Distance) > PlaceLocator.Reach,
            IsArea
        );
}

/// <summary>Finds where a centre, an offering or a visitor is. Pure.</summary>
internal static class PlaceLocator
{
    /// <summary>How far people travel to a centre or a group, in kilometres.</summary>
    public const int Reach = 60;

    /// <summary>
    /// The place of a town and a street address; null if neither names one. Misspelt names are not guessed: nobody
    /// would see the guess.
    /// </summary>
    /// <param name="town">The town, as staff wrote it.</param>
    /// <param name="address">
    /// The street address, or any line that says where something is: <c>Hamar kulturhus</c>.
    /// </param>
    /// <param name="region">
    /// The centre's county, part of the country or town, which chooses between places of one name if the address does
    /// not.
    /// </param>
    public static Place? Locate(string? town, string? address, string? region) =>
        FindCandidates(town, address, region).FirstOrDefault();

    /// <summary>
    /// Every place that Locate could have chosen, its choice first. Several mean that a postcode is needed.
    /// </summary>
    public static ImmutableArray<Place> FindCandidates(string? town, string? address, string? region)
    {
        var namedMatch = town is null ? PlaceMatch.None : PlaceNames.MatchExactSpelling(town, isPlaceAskedFor: true);
        if (
            namedMatch is { Certainty: >= PlaceCertainty.Certain, Places: [var onlyPlace] }
            && PlaceList.Instance.IsWellKnownTown(onlyPlace)
        )
        {
            return namedMatch.Places;
        }

        var places = CombineTownAndAddress(
            namedMatch,
            address is null ? PlaceMatch.None : PlaceNames.MatchExactSpelling(address, isPlaceAskedFor: false)
        );
        return places.Length > 1 && region is not null
            ? NarrowToRegion(places, PlaceNames.MatchExactSpelling(region, isPlaceAskedFor: true))
            : places;
    }

    /// <summary>The place that a visitor typed; null if the text is none in Norway.</summary>
    public static SoughtPlace? FindSoughtPlace(string text)
    {
        var match = PlaceNames.MatchAllowingMisspellings(text);
        if (match.Places is not [var first, .. var others])
        {
            return null;
        }

        var name = others.IsEmpty || match.IsArea ? PlaceNames.UniqueNameOf(first) : first.FullName;
        return new(
            first,
            name,
            [.. others.Select(it => it.FullName)],
            IsGuess: match.Certainty < PlaceCertainty.Certain,
            match.IsArea
        );
    }

    /// <summary>
    /// The address chooses between the places of the town's name. A postcode far from all of them is at a namesake that
    /// the list lacks.
    /// </summary>
    private static ImmutableArray<Place> CombineTownAndAddress(PlaceMatch town, PlaceMatch address)
    {
        if (town.Certainty == PlaceCertainty.Possible)
        {
            return address.Certainty == PlaceCertainty.Possible ? [] : address.Places;
        }

        if (address is not { Places: [var there], IsArea: false })
        {
            return town.Places;
        }

        if (PlaceRules.NearestWithinTravelDistance(town.Places, there) is { } near)
        {
            return [near];
        }

        return address.Certainty == PlaceCertainty.Postal ? address.Places : town.Places;
    }

    private static ImmutableArray<Place> NarrowToRegion(ImmutableArray<Place> places, PlaceMatch region)
    {
        if (
            region is { IsArea: false, Places: [var town] }
            && PlaceRules.NearestWithinTravelDistance(places, town) is { } near
        )
        {
            return [near];
        }

        return PlaceList.Instance.FilterToCountiesOfTowns(region.Places, places) is { IsEmpty: false } inside
            ? inside
            : places;
    }
}
