using System.Collections.Frozen;
using NetworkBackend.Activities;
using NetworkBackend.Offerings;
using NetworkBackend.OpeningHours;

namespace NetworkBackend.Agendas;

/// <summary>
/// Everything from which the centres' opening status and the public agenda follow. Immutable, apart from what it
/// remembers of its own results. Thread-safe.
/// </summary>
internal sealed class AgendaSources
{
    private readonly Lazy<Dictionary<ActivityId, PlacedActivity>> _byId;
    private readonly Lazy<Dictionary<OfferingId, PlacedOffering>> _offeringsById;

    /// <param name="centres">The centres that are not closed for good.</param>
    /// <param name="offerings">The published offerings that everybody may see.</param>
    /// <param name="activities">The activities that are in lists.</param>
    /// <param name="earlier">Earlier sources, whose entries are used again where nothing has changed.</param>
    public AgendaSources(
        IEnumerable<CentreWithHours> centres,
        IEnumerable<OfferingView> offerings,
        IEnumerable<ActivityView> activities,
        AgendaSources? earlier = null
    )
    {
        Directory = new(centres, now => WalkIns.RemainingTodayByCentre(this, now));
        var knownOfferings = earlier?.Offerings.ToDictionary(it => it.View.Id);
        var knownActivities = earlier?.Activities.ToDictionary(it => it.View.Id);
        bool IsSame(OrganisationId centre) =>
            ReferenceEquals(CentresById.GetValueOrDefault(centre), earlier?.CentresById.GetValueOrDefault(centre));
        Offerings =
        [
            .. from view in offerings
            let knownOffering = knownOfferings?.GetValueOrDefault(view.Id)
            select ReferenceEquals(knownOffering?.View, view) && IsSame(VenueCentreOf(view))
                ? knownOffering
                : ResolvePlace(view),
        ];
        OfferingsByCentre = Offerings.ToLookup(it => it.View.Owner);
        Activities = [.. activities.Select(ReuseOrPlace)];
        ActivitiesByCentre = Activities
            .SelectMany(it => it.OrganisingCentres, (activity, centre) => (activity, centre))
            .ToLookup(it => it.centre, it => it.activity);
        DatesReplacedByActivities = new(Activities);
        ComingDates = new(this);
        _offeringsById = new(() => Offerings.ToDictionary(it => it.View.Id));
        _byId = new(() => Activities.ToDictionary(it => it.View.Id));

        PlacedActivity ReuseOrPlace(ActivityView view)
        {
            var knownActivity = knownActivities?.GetValueOrDefault(view.Id);
            if (!ReferenceEquals(knownActivity?.View, view) || view.Profile.Offering is not null)
            {
                return ResolvePlace(view);
            }

            var house = view.Profile.Location?.Centre ?? view.Owner;
            return IsSame(house) && knownActivity.OrganisingCentres.All(IsSame) ? knownActivity : ResolvePlace(view);
        }
    }

    public CentreDirectory Directory { get; }

    public FrozenDictionary<OrganisationId, CentreWithHours> CentresById => Directory.CentresById;

    public ImmutableArray<PlacedOffering> Offerings { get; }

    public ImmutableArray<PlacedActivity> Activities { get; }

    public ILookup<OrganisationId, PlacedOffering> OfferingsByCentre { get; }

    public ILookup<OrganisationId, PlacedActivity> ActivitiesByCentre { get; }

    /// <summary>The dates of offerings that activities take the place of.</summary>
    public ReplacedOfferingDates DatesReplacedByActivities { get; }

    public ComingDates ComingDates { get; }

    public PlacedOffering ResolvePlace(OfferingView offering) =>
        new(offering, CentresById.GetValueOrDefault(VenueCentreOf(offering)));

    public VenueLookup Venues => new(it => CentresById.GetValueOrDefault(it), FindLinkedOffering);

    public PlacedActivity ResolvePlace(ActivityView activity) => Venues.ResolvePlace(activity);

    /// <summary>The activities that give seats to dates of an offering.</summary>
    public IEnumerable<PlacedActivity> ActivitiesReplacingDatesOf(OfferingView offering) =>
        ActivitiesByCentre[offering.Owner]
            .Where(it => it.ReplacesOfferingDates && it.LinkedOffering!.Id == offering.Id);

    /// <summary>Null for an activity that is in no list.</summary>
    public PlacedActivity? FindListedActivity(ActivityId id) => _byId.Value.GetValueOrDefault(id);

    /// <summary>Null for an offering that is not public.</summary>
    public PlacedOffering? FindOffering(OfferingId id) => _offeringsById.Value.GetValueOrDefault(id);

    /// <summary>The centre whose premises an offering names, or else its own.</summary>
    public static OrganisationId VenueCentreOf(OfferingView offering) =>
        offering.Facts.Place.Location?.Centre ?? offering.Owner;

    private OfferingView? FindLinkedOffering(ActivityView activity) =>
        activity.Profile.Offering is { } id
            ? activity
                .Organisers.SelectMany(it => OfferingsByCentre[it.Id])
                .FirstOrDefault(it => it.View.Id == id)
                ?.View
            : null;
}
