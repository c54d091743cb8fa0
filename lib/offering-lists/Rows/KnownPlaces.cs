using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Lists.Matching;
using NetworkBackend.Members;
using NetworkBackend.Offerings;

namespace NetworkBackend.Lists.Rows;

/// <summary>What staff have said about a place.</summary>
/// <param name="IsInHouse">True if it is in the centre's own house.</param>
/// <param name="Address">The address of a place elsewhere; null if people get it when they make contact.</param>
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
    private readonly Dictionary<string, PlaceAnswer> _answers = [];

    private KnownPlaces() { }

    /// <summary>Where items disagree about a place, the one that changed last decides.</summary>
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

        KnownPlaces places = new();
        foreach (var (_, name, answer) in ofOfferings.Concat(ofActivities).OrderBy(it => it.Changed))
        {
            if (name is not null && answer is not null)
            {
                places._answers[Names.Normalise(name)] = answer;
            }
        }

        return places;
    }

    /// <summary>Returns the answer about a place; null if nobody has given one.</summary>
    public PlaceAnswer? Find(string place) => _answers.GetValueOrDefault(Names.Normalise(place));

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
        var isElsewhere = place is { Town: not null, Location.Kind: LocationKind.Elsewhere };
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
        return isPublic && profile.Location == Location.Elsewhere && parts is [_, var address]
            ? new(IsInHouse: false, address)
            : null;
    }
}
