using NetworkBackend.Agendas;
using NetworkBackend.Feeds;
using NetworkBackend.OpeningHours;
using NetworkBackend.Updates;
using NetworkBackend.Web.Consultations;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.OpeningHours;

namespace NetworkBackend.Web.Front;

/// <summary>The model of the front page. Each item is in it once.</summary>
/// <param name="CentresToVisit">The centres that people can go to, open ones first.</param>
/// <param name="Upcoming">The next days on which anything happens, and a later activity.</param>
/// <param name="LeadStory">The large story, if there is any news.</param>
/// <param name="OtherStories">Smaller stories.</param>
/// <param name="Consultations">What the centres answer together.</param>
public sealed record FrontPageModel(
    ImmutableArray<OpeningStatus> CentresToVisit,
    AgendaPage Upcoming,
    FeedEntry? LeadStory,
    ImmutableArray<FeedEntry> OtherStories,
    ImmutableArray<ListedConsultation> Consultations
)
{
    /// <summary>The regional centres with their newest items.</summary>
    public ImmutableArray<RegionalNews> RegionalCentreNews { get; init; } = [];
}

/// <summary>Renders the front page.</summary>
internal sealed class FrontPages(IGrainFactory grains, PageRenderer renderer) : ISiteSection
{
    private const int ShownOfADay = 2;

    /// <summary>Each day is a column, and a wide screen has room for three in a row.</summary>
    private const int DaysShown = 3;

    private const int ConsultationsShown = 2;

    public ImmutableArray<string> RootSegments => [];

    public Task<Outcome<SitePage>>? RenderPage(
        string[] path,
        SiteContext at,
        PageQuery query,
        CancellationToken cancellation
    ) =>
        path switch
        {
            [""] => RenderFrontPage(at, cancellation),
            _ => null,
        };

    public IAsyncEnumerable<SitemapEntry> SitemapEntries(SiteContext at, CancellationToken cancellation) =>
        new[] { new SitemapEntry(at.Links.FrontPagePath) }.ToAsyncEnumerable();

    private async Task<Outcome<SitePage>> RenderFrontPage(SiteContext at, CancellationToken cancellation)
    {
        var doors = grains.OpeningHoursQueries.ListStatuses(at.Now, cancellation);
        AgendaSelection previewSelection = new(at.Today, at.Today.AddYears(1))
        {
            IsFromNow = true,
            WithoutCancelled = true,
            WithRoughTimes = true,
            MaxDays = DaysShown,
            MostOfADay = ShownOfADay,
        };
        var soon = grains.AgendaQueries.ListOccurrences(previewSelection, null, DaysShown * ShownOfADay, cancellation);
        var consultations = ConsultationPages.ReadLatest(grains, ConsultationsShown, cancellation);
        var newest = await FrontNews.ReadNewestEntries(grains, at, cancellation);
        var signed = await consultations;
        var news = FrontNews.ChooseStories(newest, at, signed.Select(it => it.Submission?.Update).OfType<UpdateId>());
        var toVisit = OpenCentresOnPages.SplitByVisitOrCall(await doors).ToVisit;
        FrontPageModel front = new(
            toVisit,
            await soon,
            news.Stories.FirstOrDefault(),
            [.. news.Stories.Skip(1)],
            signed
        )
        {
            RegionalCentreNews = news.RegionalCentreNews,
        };
        var page = await renderer.RenderSitePage<FrontPage>(at, front);
        return page.WithExpiryAtStatusChange((await doors).AsSpan());
    }
}
