using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Lists.Matching;
using NetworkBackend.Members;
using NetworkBackend.Offerings;

namespace NetworkBackend.Lists.Rows;

/// <summary>What staff have said about a place.</summary>
/// <param name="IsInHouse">True if it is in the centre's own house.</param>
/// <param name="Address">The address of a place elsewhere; null in the house.</param>
public sealed record PlaceAnswer(bool IsInHouse, string? Address = null)
{
    /// <summary>The town of a place elsewhere; null if only its address says that.</summary>
    public string? Town { get; init; }
}

/// <summary>
/// The places that a centre has answered about. Nothing is stored for this: each group and activity says whether its
/// place is in the house, so an answer is corrected and erased with it.
/// </summary>
public sealed class KnownPlaces
{
    private readonly ILookup<string, PlaceAnswer> _answers;

    private KnownPlaces(ILookup<string, PlaceAnswer> answers) => _answers = answers;

    /// <summary>Collects what a centre's items say about their places.</summary>
    /// <param name="centreAddress">The address of the centre's house; null if it has given none.</param>
    public static KnownPlaces Of(
        OrganisationId centre,
        string? centreAddress,
        IEnumerable<OfferingView> offerings,
        IEnumerable<ActivityView> activities
    )
    {
        var ofOfferings = offerings.Select(it =>
            (it.Changed, Name: it.Facts.Place.Venue, Answer: FindAnswer(it, centre, centreAddress))
        );
        var ofActivities = activities.Select(it =>
            (it.Changed, Name: it.Profile.Place?.Split(',')[0], Answer: FindAnswer(it, centre))
        );
        var latestFirst = ofOfferings
            .Concat(ofActivities)
            .Where(it => it is { Name: not null, Answer: not null })
            .OrderByDescending(it => it.Changed);
        return new(latestFirst.ToLookup(it => Names.Normalise(it.Name!), it => it.Answer!));
    }

    /// <summary>Returns the answer about a place; null if nobody has given one, or if items disagree.</summary>
    public PlaceAnswer? Find(string place)
    {
        var answers = _answers[Names.Normalise(place)];
        var streets = answers.DistinctBy(it => Names.Normalise(it.Address?.Split(',')[0] ?? ""));
        return streets.ToArray() is [var only] ? only : null;
    }

    /// <summary>An address that is not public must not reach a new public group.</summary>
    private static PlaceAnswer? FindAnswer(OfferingView offering, OrganisationId centre, string? centreAddress)
    {
        var place = offering.Facts.Place;
        var hasCentresAddress = centreAddress is not null && Names.AreSame(place.Address, centreAddress);
        if (place.Location is null ? hasCentresAddress : place.Location.Centre == centre)
        {
            return new(IsInHouse: true);
        }

        var isPublic =
            offering.State is OfferingState.Published or OfferingState.Paused
            && offering.Facts.MembersOf is null or { IsEmpty: true };
        var isElsewhere = place is { Town: not null, Address: not null, Location.Kind: LocationKind.Elsewhere };
        return isPublic && isElsewhere ? new(IsInHouse: false, place.Address) { Town = place.Town } : null;
    }

    /// <summary>An activity has one line: the place's name, and then its address.</summary>
    private static PlaceAnswer? FindAnswer(ActivityView activity, OrganisationId centre)
    {
        var profile = activity.Profile;
        if (profile.Location?.Centre == centre)
        {
            return new(IsInHouse: true);
        }

        var isPublic = !activity.IsUnlisted && activity.State != ActivityState.Proposed;
        var parts = profile.Place?.Split(',', 2, StringSplitOptions.TrimEntries);
        if (!isPublic || profile.Location != Location.Elsewhere || parts is not [var name, var address])
        {
            return null;
        }

        return !name.Any(char.IsDigit) && address.Any(char.IsDigit) ? new(IsInHouse: false, address) : null;
    }
}
