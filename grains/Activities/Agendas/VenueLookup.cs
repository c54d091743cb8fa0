using NetworkBackend.Activities;
using NetworkBackend.Offerings;
using NetworkBackend.OpeningHours;

namespace NetworkBackend.Agendas;

/// <summary>The centres' premises and the offerings that the days of an activity depend on. Pure.</summary>
/// <param name="FindCentre">Finds a centre that is not closed for good.</param>
/// <param name="FindOffering">Finds the public offering that an activity names.</param>
internal sealed record VenueLookup(
    Func<OrganisationId, CentreWithHours?> FindCentre,
    Func<ActivityView, OfferingView?> FindOffering
)
{
    public static VenueLookup None { get; } = new(_ => null, _ => null);

    public PlacedActivity ResolvePlace(ActivityView activity) => new(activity, FindCentre, FindOffering(activity));

    /// <summary>The same lookup with the facts from before or after a change.</summary>
    public VenueLookup WithFactsBeforeOrAfterChange(WatchedChange change, WatchedFacts? facts)
    {
        if (change.Offering is not { } offering)
        {
            return this with { FindCentre = it => it == change.Centre ? facts?.AsCentreWithHours() : FindCentre(it) };
        }

        // A price that was unknown, or that only members saw, must not be taken for free.
        var hasRisen = change.Before?.Price is { } earlier && PriceComparison.IsHigher(earlier, change.After?.Price);
        var price = hasRisen ? facts?.Price : null;
        var shown = facts is { IsForMembers: false } ? (facts with { Price = price }).AsOffering(offering) : null;
        return this with { FindOffering = it => it.Profile.Offering == offering ? shown : FindOffering(it) };
    }

    /// <summary>
    /// A description in which the place and the venue agree, if only one of them was changed. Programs of earlier
    /// releases move an activity by its place alone.
    /// </summary>
    public ActivityProfile ReconcilePlaceAndVenue(ActivityProfile before, ActivityProfile after)
    {
        if (
            after is not { Location.Centre: { } centre, Place: { } place }
            || FindCentre(centre) is not { } centreWithHours
        )
        {
            return after;
        }

        var hasLostAddress =
            CentrePremisesMatching.MatchesCentreAddress(centreWithHours, before.Place)
            && !CentrePremisesMatching.MatchesCentreAddress(centreWithHours, place);
        var leadsAway = CentrePremisesMatching.NamesOtherPlace(centreWithHours, place);
        return (IsSameHouse: before.Location == after.Location, IsSamePlace: before.Place == place) switch
        {
            (true, false) when leadsAway || hasLostAddress => after with { Location = null },
            (false, true) when leadsAway && CentrePremisesMatching.ContainsStreetAndNumber(place) => after with
            {
                Place = null,
            },
            _ => after,
        };
    }
}
