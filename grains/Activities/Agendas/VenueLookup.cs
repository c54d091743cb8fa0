using NetworkBackend.Activities;
using NetworkBackend.Members;
using NetworkBackend.Offerings;
using NetworkBackend.OpenDoors;

namespace NetworkBackend.Agendas;

/// <summary>The centres' premises and the offerings that the days of an activity depend on. Pure.</summary>
/// <param name="House">Finds a centre that is not closed for good.</param>
/// <param name="OfferingOf">Finds the public offering that an activity names.</param>
internal sealed record VenueLookup(Func<OrganisationId, CentreWithHours?> House, Func<ActivityView, OfferingView?> OfferingOf)
{
    public static VenueLookup None { get; } = new(_ => null, _ => null);

    public PlacedActivity Placed(ActivityView activity) => new(activity, House, OfferingOf(activity));

    /// <summary>The same with one side of a change.</summary>
    public VenueLookup With(WatchedChange change, WatchedFacts? facts)
    {
        if (change.Offering is not { } offering)
        {
            return this with { House = it => it == change.Centre ? facts?.AsHouse() : House(it) };
        }

        return this with
        {
            OfferingOf = it => it.Profile.Offering == offering ? facts?.AsOffering(offering) : OfferingOf(it),
        };
    }

    /// <summary>
    /// A description in which the place and the house agree, if only one of them was changed.
    /// Programs of earlier releases move an activity by its place alone.
    /// </summary>
    public ActivityProfile Relocated(ActivityProfile before, ActivityProfile after)
    {
        if (after is not { Location.Centre: { } centre, Place: { } place } || House(centre) is not { } house)
        {
            return after;
        }

        var hasLostAddress = Premises.HasAddress(house, before.Place) && !Premises.HasAddress(house, place);
        var leadsAway = Premises.LeadsAway(house, place);
        return (IsSameHouse: before.Location == after.Location, IsSamePlace: before.Place == place) switch
        {
            (true, false) when leadsAway || hasLostAddress => after with { Location = null },
            (false, true) when leadsAway && Premises.HasStreet(place) => after with { Place = null },
            _ => after,
        };
    }
}
