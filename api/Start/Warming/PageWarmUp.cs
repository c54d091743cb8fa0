using NetworkBackend.Activities;
using NetworkBackend.Web.Desk;
using NetworkBackend.Web.Desk.Activities;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Responses;
using NetworkBackend.Web.Desk.Updates;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Api.Start.Warming;

/// <summary>Renders the most used pages one at a time, and discards them. Pages without data are left out.</summary>
/// <remarks>
/// The desk is opened by <see cref="Caller.System"/>. It is no person, so nothing is marked as seen or read.
/// </remarks>
internal sealed class PageWarmUp(Web.Site site, DeskPages desk, IGrainFactory grains, TimeProvider clock)
{
    private const string Origin = "http://localhost";

    /// <summary>It names a need and a town, so that every part of the search is used.</summary>
    private const string SearchWords = "kurs om angst i Oslo";

    /// <summary>How many of the latest consultations are searched for responses in different states.</summary>
    private const int MaxConsultations = 20;

    private static readonly DeskLanguage language = new(LanguageInUrl: null, SiteWords.Bokmal.Language);

    private static readonly SiteLinks links = new(LanguagePrefix: "");

    /// <summary>The most used first. None depends on another.</summary>
    public ImmutableArray<Func<CancellationToken, Task>> Steps =>
        [
            cancellation => RenderSitePage(links.FrontPagePath, new PageQuery(), cancellation),
            cancellation => RenderSitePage(links.Search, new PageQuery { Words = SearchWords }, cancellation),
            cancellation => RenderSitePage(links.Centres, new PageQuery(), cancellation),
            cancellation => RenderSitePage(links.Offerings, new PageQuery(), cancellation),
            cancellation => RenderSitePage(links.News, new PageQuery(), cancellation),
            RenderPageOfFirstCentre,
            cancellation => RenderDeskPage(DeskLinks.SignIn, organisation: null, id: "", cancellation),
            RenderDeskOfFirstCentre,
            RenderDeskOfLatestActivity,
            RenderDeskOfLatestResponses,
        ];

    private async Task RenderPageOfFirstCentre(CancellationToken cancellation)
    {
        foreach (var centre in await grains.CentreQueries.ListForDisplay(null, limit: 1, cancellation))
        {
            await RenderSitePage(links.PathOf(centre.Id), new PageQuery(), cancellation);
        }
    }

    private async Task RenderDeskOfFirstCentre(CancellationToken cancellation)
    {
        foreach (var centre in await grains.CentreQueries.ListForDisplay(null, limit: 1, cancellation))
        {
            await RenderDeskPage(DeskLinks.Routes.HomePath, centre.Id, id: "", cancellation);
            await RenderDeskPage(DeskLinks.Routes.Updates, centre.Id, id: "", cancellation);
        }
    }

    /// <summary>Its organiser's first page has tasks more often than that of just any centre.</summary>
    private async Task RenderDeskOfLatestActivity(CancellationToken cancellation)
    {
        ActivityFilter all = new(Centre: null, Network: null, Kind: null, State: null, From: null, To: null);
        var latest = await grains.ActivityQueries.List(Caller.Public, all, before: null, limit: 1, cancellation);
        foreach (var activity in latest)
        {
            await RenderDeskPage(DeskLinks.Routes.HomePath, activity.Owner, id: "", cancellation);
            await RenderDeskPage(ActivityLinks.Route, activity.Owner, activity.Id.Value, cancellation);
        }
    }

    /// <summary>A response has another page in each state.</summary>
    private async Task RenderDeskOfLatestResponses(CancellationToken cancellation)
    {
        var latest = await grains.ConsultationQueries.List(
            Caller.System,
            state: null,
            centre: null,
            before: null,
            MaxConsultations,
            cancellation
        );
        foreach (var consultation in latest.Where(it => it.Response is not null).DistinctBy(it => it.Response))
        {
            await RenderDeskPage(ResponseLinks.Route, consultation.Owner, consultation.Id.Value, cancellation);
        }
    }

    private async Task RenderSitePage(string path, PageQuery query, CancellationToken cancellation) =>
        await site.RenderPage(path, query, Origin, clock.GetUtcNow(), cancellation);

    private async Task RenderDeskPage(
        string route,
        OrganisationId? organisation,
        string id,
        CancellationToken cancellation
    )
    {
        var page = desk.All.Single(it => it.HttpMethodName == HttpMethods.Get && it.RoutePattern == route);
        Dictionary<string, string> values = new()
        {
            [DeskPage.OrganisationValue] = organisation?.Value ?? "",
            ["id"] = id,
        };
        var path = values.Aggregate(route, FillPlaceholder);
        await desk.Respond(page, language, Origin, clock.GetUtcNow(), CreateRequest, cancellation);

        DeskRequest CreateRequest(SiteContext at, DeskWords words)
        {
            DeskContext context = new(at, words, Caller.System, organisation);
            return new(context, path, values, QueryCollection.Empty, UserAgent: "", BrowserSessions: []);
        }
    }

    private static string FillPlaceholder(string route, KeyValuePair<string, string> value) =>
        route.Replace($"{{{value.Key}}}", value.Value, StringComparison.Ordinal);
}
