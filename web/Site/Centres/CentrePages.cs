using NetworkBackend.Agendas;
using NetworkBackend.Centres;
using NetworkBackend.Feeds;
using NetworkBackend.OpeningHours;
using NetworkBackend.Pages;
using NetworkBackend.Pictures;
using NetworkBackend.Selections;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.OpeningHours;

namespace NetworkBackend.Web.Centres;

/// <summary>The model of a centre's page.</summary>
/// <param name="VisitingDetails">What it says about visits.</param>
/// <param name="LatestNews">The newest updates that it publishes or co-publishes.</param>
/// <param name="UpcomingAgenda">
/// What is on there this week, its next activities, and what it offers without dates.
/// </param>
public sealed record ShownCentre(
    CentreView Centre,
    CentreVisitingDetails VisitingDetails,
    ImmutableArray<FeedEntry> LatestNews,
    AgendaPage UpcomingAgenda,
    ShownPicture? Picture,
    ImmutableArray<PageSummary> Pages
)
{
    /// <summary>What is on in its house this week, also by other organisers.</summary>
    public ImmutableArray<Occurrence> InHouse { get; init; } = [];
}

/// <summary>The model of a closed centre's page.</summary>
/// <param name="OpenCentreToCall">A centre that is open now and has a telephone.</param>
/// <param name="LatestNews">The newest updates that it published.</param>
public sealed record ShownClosedCentre(
    CentreView Centre,
    OtherTelephone? OpenCentreToCall,
    ImmutableArray<FeedEntry> LatestNews
);

/// <summary>The model of the list of centres.</summary>
/// <param name="TypedPlace">The place that somebody asked for, as typed.</param>
/// <param name="DistancesFromPlace">
/// The centres' opening statuses, with their distances from there; null without a place, or for an unknown one.
/// </param>
/// <param name="OpeningStatuses">
/// The opening statuses of all centres: nearest first from a place, else open ones first.
/// </param>
public sealed record ShownCentres(
    string? TypedPlace,
    OpeningStatusesNearPlace? DistancesFromPlace,
    ImmutableArray<OpeningStatus> OpeningStatuses
)
{
    /// <summary>True to show the help numbers before the centres.</summary>
    public bool ShowsHelpFirst { get; init; }
}

/// <summary>Renders the pages of centres.</summary>
internal sealed class CentrePages(IGrainFactory grains, PageRenderer renderer) : ISiteSection
{
    private const int NewsShown = 5;
    private const int ActivitiesShown = 6;
    private const int DaysShown = 7;
    private const int MaxDates = 50;
    private const int MaxPages = 200;

    public static SiteMenuEntry MenuEntry { get; } = new(1, it => it.Centres, it => it.FindACentre);

    public ImmutableArray<string> RootSegments => ["sentre"];

    public Task<Outcome<SitePage>>? RenderPage(
        string[] path,
        SiteContext at,
        PageQuery query,
        CancellationToken cancellation
    ) =>
        path switch
        {
            ["sentre"] => RenderList(at, query, cancellation),
            ["sentre", var centre] when OrganisationId.TryFrom(centre, out var id) => RenderCentre(
                at,
                id,
                cancellation
            ),
            _ => null,
        };

    public IAsyncEnumerable<SitemapEntry> SitemapEntries(SiteContext at, CancellationToken cancellation) =>
        at
            .Centres.Select(it => new SitemapEntry(at.Links.PathOf(it.Id)))
            .Prepend(new SitemapEntry(at.Links.Centres))
            .ToAsyncEnumerable();

    private async Task<Outcome<SitePage>> RenderList(SiteContext at, PageQuery query, CancellationToken cancellation)
    {
        var nearby = query.Place is { } place
            ? await grains.OpeningHoursQueries.ListNearPlace(place, at.Now, cancellation)
            : null;
        if (await grains.RedirectIfSeekingHelp(at, query.Place, nearby, cancellation) is { } help)
        {
            return help;
        }

        var doors = nearby?.Doors ?? await grains.OpeningHoursQueries.ListStatuses(at.Now, cancellation);
        return (
            await renderer.RenderSitePage<CentresPage>(at, new ShownCentres(query.Place, nearby, doors))
        ).WithExpiryAtStatusChange(doors.AsSpan());
    }

    private async Task<Outcome<SitePage>> RenderCentre(
        SiteContext at,
        OrganisationId id,
        CancellationToken cancellation
    )
    {
        var centre = await grains.Centre(id).Get(cancellation);
        if (!centre.Succeeded)
        {
            return centre.Refusal;
        }

        if (centre.Value.Closing is not null)
        {
            var open = OpenCentresOnPages.TelephoneOfFirstOpenCentre(
                await grains.OpeningHoursQueries.ListStatuses(at.Now, cancellation)
            );
            return await renderer.RenderSitePage<ClosedCentrePage>(
                at,
                new ShownClosedCentre(centre.Value, open, await ReadLatestNews(id, cancellation))
            );
        }

        var asked = grains.OpeningHoursQueries.GetVisitingDetails(id, at.Now, cancellation);
        AgendaSelection week = new(at.Today, at.Today.AddDays(DaysShown - 1))
        {
            Centres = [id],
            IsFromNow = true,
            WithRoughTimes = true,
            LaterActivities = ActivitiesShown,
            WithAnyTime = true,
            WithCancelledCourseDays = true,
            WithVacatedDays = true,
        };
        var soon = grains.AgendaQueries.ListOccurrences(week, null, MaxDates, cancellation);
        var inHouse = grains.AgendaQueries.ListAtVenue(id, week.From, week.Until, cancellation);
        var pages = grains.PageQueries.ListByCentre(id, MaxPages, cancellation);
        var news = await ReadLatestNews(id, cancellation);
        var pictures = centre.Value.Profile.Picture is { } picture
            ? await grains.PictureQueries.ListByIds([picture], cancellation)
            : [];
        if (await asked is not { } doors)
        {
            // The centre is being opened right now: its grain is ahead of this page's version.
            return SiteRefusals.NoSuchPage;
        }

        var page = await renderer.RenderSitePage<CentrePage>(
            at,
            new ShownCentre(centre.Value, doors, news, await soon, pictures.FirstOrDefault(), await pages)
            {
                InHouse = await inHouse,
            }
        );
        return page.WithExpiryAtStatusChange(doors.Door);
    }

    private async Task<ImmutableArray<FeedEntry>> ReadLatestNews(OrganisationId id, CancellationToken cancellation)
    {
        FeedQuery newest = new(FeedId.OfCentre(id), Selection.All, After: null, NewsShown) { WithoutActivities = true };
        return (await grains.FeedQueries.GetPage(newest, cancellation)).Entries;
    }
}
