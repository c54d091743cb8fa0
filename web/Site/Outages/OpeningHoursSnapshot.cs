using System.Collections.Frozen;
using NetworkBackend.Centres;
using NetworkBackend.OpeningHours;
using NetworkBackend.Places;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Outages;

/// <summary>
/// What a gateway keeps, so that it can say where to go while it reaches no data.
/// It only looks up what a grain has computed. Immutable.
/// </summary>
/// <remarks>
/// <para>People need a centre's address, telephone number and opening hours even during an outage of the database or
/// the silos. Cached pages do not help, because a centre's status (open or closed) changes with the time of day.</para>
/// <para>Each gateway therefore keeps a precomputed timetable, with every centre's status for the next 26 hours and its
/// opening hours for two weeks.</para>
/// <para>The timetable lacks the changes of the last five seconds before the outage.</para>
/// <para>The timetable has opening hours only, so it shows a centre as closed even if an offering, such as an evening
/// café, takes place outside those hours.</para>
/// <para>During an outage, the gateway cannot look up which search words suggest a crisis, so any search that is not
/// just a place name shows the helplines first.</para>
/// <para>Rejected alternative: Serving the last rendered page. That page could show news that has since been withdrawn,
/// or say that a closed centre is open. It also exists only if somebody requested it before the outage.</para>
/// <para>Rejected alternative: Computing each centre's status from its opening hours in the gateway. The rules for
/// opening hours would have to be duplicated, or <c>web</c> would depend on <c>grains</c>.</para>
/// </remarks>
/// <param name="ContextWithNames">A context with the names of centres and networks.</param>
/// <param name="OpeningForecast">The doors.</param>
/// <param name="LastChangeNumber">It includes all changes of them up to this one.</param>
/// <param name="ConfirmedAt">When the database last said that nothing had changed.</param>
internal sealed record OpeningHoursSnapshot(
    SiteContext ContextWithNames,
    OpeningForecast OpeningForecast,
    long LastChangeNumber,
    DateTimeOffset ConfirmedAt
)
{
    private const int DaysShown = 7;

    private readonly FrozenDictionary<OrganisationId, CentreForecast> _centres =
        OpeningForecast.Centres.ToFrozenDictionary(it => it.Centre);

    /// <summary>True if it need not be read again, given the database's last change.</summary>
    public bool IsUpToDateWithDatabase(long change, DateTimeOffset now) =>
        change == LastChangeNumber
        && now >= OpeningForecast.Moments[0].From
        && now - OpeningForecast.Moments[0].From < OpeningForecast.RenewedAfter;

    /// <summary>True if it no longer says what is open.</summary>
    public bool IsTooOldToTrust(DateTimeOffset now) =>
        now - ConfirmedAt >= OpeningForecast.TrustedFor || now >= OpeningForecast.Until;

    /// <summary>The opening status of all centres, open ones first.</summary>
    public ImmutableArray<OpeningStatus> CentreStatusesAt(DateTimeOffset now) =>
        IsTooOldToTrust(now)
            ? OpeningForecast.InDoubt
            : OpeningForecast.Moments.LastOrDefault(it => it.From <= now, OpeningForecast.Moments[0]).Doors;

    /// <summary>The centres as seen from a place; null if the text is no place in Norway.</summary>
    public OpeningStatusesNearPlace? CentresNear(string place, DateTimeOffset now) =>
        PlaceLocator.FindSoughtPlace(place) is { } sought
            ? sought.ToNearestCentresResult(
                NearestCentres.SortByDistanceFrom(
                    sought.Place,
                    CentreStatusesAt(now).Select(it => (it, CoordinatesOf(_centres[it.Centre])))
                )
            )
            : null;

    /// <summary>A centre, also a closed one; null if it is unknown.</summary>
    public CentreView? FindCentre(OrganisationId id) =>
        (_centres.ContainsKey(id) ? ContextWithNames.Centres : ContextWithNames.ClosedCentres).FirstOrDefault(it =>
            it.Id == id
        );

    /// <summary>The opening status and the hours of a centre that is not closed for good.</summary>
    public CentreVisitingDetails StatusAndHoursOf(OrganisationId id, SiteContext at)
    {
        var centre = _centres[id];
        return new(
            CentreStatusesAt(at.Now).Single(it => it.Centre == id),
            [.. centre.Days.Where(it => it.Date >= at.Today).Take(DaysShown)],
            centre.Exceptions.RemoveAll(it => it.Date < at.Today),
            FirstVisit: null,
            centre.Checked
        )
        {
            SpecialHours = centre.SpecialHours,
        };
    }

    private static Place? CoordinatesOf(CentreForecast centre) =>
        centre is { Latitude: { } latitude, Longitude: { } longitude }
            ? new(Name: "", CountyOrMunicipality: "", latitude, longitude)
            : null;
}
