using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Weeks;

/// <summary>Renders a centre's week, which staff share and print.</summary>
internal sealed class CentreWeekPages(IGrainFactory grains, PageRenderer renderer) : ISiteSection
{
    /// <summary>Cancellations are forgotten after 30 days, so an older week could show what never took place.</summary>
    private const int DaysBack = 21;

    private const int DaysAhead = 366;

    public ImmutableArray<string> RootSegments => [WeekPaths.Root];

    /// <summary>True if the week of a day has a page. Links to other weeks lead to the current one.</summary>
    public static bool HasWeekOf(DateOnly day, DateOnly today)
    {
        var monday = DayRange.WeekOf(day).First;
        return monday.DayNumber - today.DayNumber is >= -DaysBack and <= DaysAhead;
    }

    public Task<Outcome<SitePage>>? RenderPage(
        string[] path,
        SiteContext at,
        PageQuery query,
        CancellationToken cancellation
    ) =>
        path is [WeekPaths.Root, var centre] && OrganisationId.TryFrom(centre, out var id)
            ? RenderWeek(at, id, query, cancellation)
            : null;

    private async Task<Outcome<SitePage>> RenderWeek(
        SiteContext at,
        OrganisationId centre,
        PageQuery query,
        CancellationToken cancellation
    )
    {
        if (at.ClosedCentres.Any(it => it.Id == centre))
        {
            return new SitePage(Content: null, at.Links.PathOf(centre));
        }

        if (await grains.OpeningHoursQueries.ListStatusesOfCentres([centre], at.Now, cancellation) is not [var door])
        {
            return SiteRefusals.NoSuchPage;
        }

        var day = query.SharedChanges is { } changes ? DayToShow(changes.Days, at.Today) : query.Week ?? at.Today;
        if (!HasWeekOf(day, at.Today))
        {
            return new SitePage(Content: null, at.Links.CurrentWeekOf(centre));
        }

        var programme = await PublicDays.Load(grains, at, centre, DayRange.WeekOf(day), cancellation);
        CentreWeek week = new(at, programme, door)
        {
            Notice = await ChangeNotice.Load(grains, at, centre, query.SharedChanges, cancellation),
        };
        var page = await renderer.RenderSitePage<CentreWeekPage>(at, week);
        return page with { HasScript = true };
    }

    /// <summary>A link to a long closing opens the week that is current, for as long as the closing lasts.</summary>
    private static DateOnly DayToShow(DayRange days, DateOnly today) =>
        DateOnly.FromDayNumber(Math.Clamp(today.DayNumber, days.First.DayNumber, days.Last.DayNumber));
}
