using System.Collections.Frozen;
using System.Collections.Immutable;
using NetworkBackend.Activities;
using NetworkBackend.Members;
using NetworkBackend.Offerings;
using NetworkBackend.OpenDoors;

namespace NetworkBackend.Agendas;

/// <summary>All that doors and the public agenda follow from. Immutable, apart from what it remembers of its own results. Thread-safe.</summary>
internal sealed class AgendaSources
{
    private readonly Lazy<Dictionary<ActivityId, PlacedActivity>> byId;

    /// <param name="houses">The centres that are not closed for good.</param>
    /// <param name="offerings">The published offerings that everybody may see.</param>
    /// <param name="activities">The activities that are in lists.</param>
    /// <param name="earlier">Earlier sources, whose entries are used again where nothing has changed.</param>
    public AgendaSources(
        IEnumerable<CentreWithHours> houses,
        IEnumerable<OfferingView> offerings,
        IEnumerable<ActivityView> activities,
        AgendaSources? earlier = null
    )
    {
        Directory = new(houses, now => WalkIns.At(this, now));
        var knownOfferings = earlier?.Offerings.ToDictionary(it => it.View.Id);
        var knownActivities = earlier?.Activities.ToDictionary(it => it.View.Id);
        bool IsSame(OrganisationId centre) =>
            ReferenceEquals(Houses.GetValueOrDefault(centre), earlier?.Houses.GetValueOrDefault(centre));
        Offerings =
        [
            .. from view in offerings
            let known = knownOfferings?.GetValueOrDefault(view.Id)
            select ReferenceEquals(known?.View, view) && IsSame(HouseOf(view)) ? known : Placed(view),
        ];
        OfferingsOf = Offerings.ToLookup(it => it.View.Owner);
        Activities = [.. activities.Select(ReuseOrPlace)];
        ActivitiesOf = Activities
            .SelectMany(it => it.Centres, (activity, centre) => (activity, centre))
            .ToLookup(it => it.centre, it => it.activity);
        StandIns = new(Activities);
        byId = new(() => Activities.ToDictionary(it => it.View.Id));

        PlacedActivity ReuseOrPlace(ActivityView view)
        {
            var known = knownActivities?.GetValueOrDefault(view.Id);
            if (!ReferenceEquals(known?.View, view) || view.Profile.Offering is not null)
            {
                return Placed(view);
            }

            var house = view.Profile.Location?.Centre ?? view.Owner;
            return IsSame(house) && known.Centres.All(IsSame) ? known : Placed(view);
        }
    }

    public HouseDirectory Directory { get; }

    public FrozenDictionary<OrganisationId, CentreWithHours> Houses => Directory.Houses;

    public ImmutableArray<PlacedOffering> Offerings { get; }

    public ImmutableArray<PlacedActivity> Activities { get; }

    public ILookup<OrganisationId, PlacedOffering> OfferingsOf { get; }

    public ILookup<OrganisationId, PlacedActivity> ActivitiesOf { get; }

    /// <summary>The dates of offerings that activities take the place of.</summary>
    public StandIns StandIns { get; }

    public PlacedOffering Placed(OfferingView offering) => new(offering, Houses.GetValueOrDefault(HouseOf(offering)));

    public VenueLookup Surroundings => new(it => Houses.GetValueOrDefault(it), OfferingOf);

    public PlacedActivity Placed(ActivityView activity) => Surroundings.Placed(activity);

    /// <summary>The activities that give seats to dates of an offering.</summary>
    public IEnumerable<PlacedActivity> StandingInFor(OfferingView offering) =>
        ActivitiesOf[offering.Owner].Where(it => it.IsStandIn && it.Offering!.Id == offering.Id);

    /// <summary>Null for an activity that is in no list.</summary>
    public PlacedActivity? Listed(ActivityId id) => byId.Value.GetValueOrDefault(id);

    /// <summary>The centre whose house an offering names, or else its own.</summary>
    public static OrganisationId HouseOf(OfferingView offering) =>
        offering.Facts.Place.Location?.Centre ?? offering.Owner;

    private OfferingView? OfferingOf(ActivityView activity) =>
        activity.Profile.Offering is { } id
            ? activity.Organisers.SelectMany(it => OfferingsOf[it.Id]).FirstOrDefault(it => it.View.Id == id)?.View
            : null;
}
