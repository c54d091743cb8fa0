using System.Collections.Frozen;
using System.Collections.Immutable;
using NetworkBackend.Centres;
using NetworkBackend.Members;
using NetworkBackend.OpenDoors;
using NetworkBackend.Places;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Outages;

/// <summary>
/// What a gateway keeps, so that it can say where to go while it reaches no data
/// (docs/design/site.md#doors-during-an-outage). It only looks up what a grain has computed. Immutable.
/// </summary>
/// <param name="Directory">A context with the names of centres and networks.</param>
/// <param name="Forecast">The doors.</param>
/// <param name="Change">It includes all changes of them up to this one.</param>
/// <param name="Confirmed">When the database last said that nothing had changed.</param>
internal sealed record DoorCopy(SiteContext Directory, DoorForecast Forecast, long Change, DateTimeOffset Confirmed)
{
    private const int DaysShown = 7;

    private readonly FrozenDictionary<OrganisationId, CentreForecast> centres = Forecast.Centres.ToFrozenDictionary(
        it => it.Centre
    );

    /// <summary>True if it need not be read again, given the database's last change.</summary>
    public bool IsCurrent(long change, DateTimeOffset now) =>
        change == Change
        && now >= Forecast.Moments[0].From
        && now - Forecast.Moments[0].From < DoorForecast.RenewedAfter;

    /// <summary>True if it no longer says what is open.</summary>
    public bool IsOld(DateTimeOffset now) => now - Confirmed >= DoorForecast.TrustedFor || now >= Forecast.Until;

    /// <summary>All doors, open ones first.</summary>
    public ImmutableArray<Door> Doors(DateTimeOffset now) =>
        IsOld(now) ? Forecast.InDoubt : Forecast.Moments.LastOrDefault(it => it.From <= now, Forecast.Moments[0]).Doors;

    /// <summary>The doors from a place; null if the text is none in Norway.</summary>
    public DoorsFromPlace? Near(string place, DateTimeOffset now) =>
        Whereabouts.Sought(place) is { } sought
            ? sought.With(NearestDoors.From(sought.Place, Doors(now).Select(it => (it, PlaceOf(centres[it.Centre])))))
            : null;

    /// <summary>A centre, also a closed one; null if it is unknown.</summary>
    public CentreView? Centre(OrganisationId id) =>
        (centres.ContainsKey(id) ? Directory.Centres : Directory.ClosedCentres).FirstOrDefault(it => it.Id == id);

    /// <summary>The door and the hours of a centre that is not closed for good.</summary>
    public CentreDoors Of(OrganisationId id, SiteContext at)
    {
        var centre = centres[id];
        return new(
            Doors(at.Now).Single(it => it.Centre == id),
            [.. centre.Days.Where(it => it.Date >= at.Today).Take(DaysShown)],
            centre.Exceptions.RemoveAll(it => it.Date < at.Today),
            FirstVisit: null,
            centre.Checked
        );
    }

    private static Place? PlaceOf(CentreForecast centre) =>
        centre is { Latitude: { } latitude, Longitude: { } longitude }
            ? new(Name: "", Area: "", latitude, longitude)
            : null;
}
