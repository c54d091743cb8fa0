using System.Collections.Immutable;
using NetworkBackend.Agendas;
using NetworkBackend.Feeds;
using NetworkBackend.OpenDoors;
using NetworkBackend.Outcomes;
using NetworkBackend.Updates;
using NetworkBackend.Web.Consultations;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.OpenDoors;

namespace NetworkBackend.Web.Front;

/// <summary>The model of the front page. Each item is in it once.</summary>
/// <param name="Doors">The doors that people can go to, open ones first.</param>
/// <param name="Soon">What is on today and tomorrow, and the next activities.</param>
/// <param name="First">The large story, if there is any news.</param>
/// <param name="Others">Smaller stories.</param>
/// <param name="Consultations">What the centres answer together.</param>
public sealed record ShownFront(
    ImmutableArray<Door> Doors,
    ImmutableArray<Occurrence> Soon,
    FeedEntry? First,
    ImmutableArray<FeedEntry> Others,
    ImmutableArray<SignedConsultation> Consultations
)
{
    /// <summary>The regional centres with their newest items.</summary>
    public ImmutableArray<RegionalNews> Regional { get; init; } = [];
}

/// <summary>Renders the front page.</summary>
internal sealed class FrontPages(IGrainFactory grains, PageRenderer renderer) : ISiteSection
{
    private const int ActivitiesShown = 6;
    private const int ShownOfADay = 3;
    private const int ConsultationsShown = 2;

    public ImmutableArray<string> Roots => [];

    public Task<Outcome<SitePage>>? Page(
        string[] path,
        SiteContext at,
        PageQuery query,
        CancellationToken cancellation
    ) =>
        path switch
        {
            [""] => Front(at, cancellation),
            _ => null,
        };

    public IAsyncEnumerable<SitemapEntry> InSitemap(SiteContext at, CancellationToken cancellation) =>
        new[] { new SitemapEntry(at.Links.Front) }.ToAsyncEnumerable();

    private async Task<Outcome<SitePage>> Front(SiteContext at, CancellationToken cancellation)
    {
        var doors = grains.DoorQueries.Now(at.Now, cancellation);
        AgendaSelection glimpse = new(at.Today, at.Today.AddDays(1))
        {
            IsFromNow = true,
            WithoutCancelled = true,
            WithRoughTimes = true,
            LaterActivities = ActivitiesShown,
            MostOfADay = ShownOfADay,
        };
        var soon = grains.AgendaQueries.Read(glimpse, null, ActivitiesShown + ShownOfADay, cancellation);
        var consultations = ConsultationPages.Newest(grains, ConsultationsShown, cancellation);
        var newest = await FrontNews.ReadNewest(grains, at, cancellation);
        var signed = await consultations;
        var news = FrontNews.Choose(newest, at, signed.Select(it => it.Submission?.Update).OfType<UpdateId>());
        var toVisit = DoorsOnPages.Split(await doors).ToVisit;
        ShownFront front = new(
            toVisit,
            (await soon).Items,
            news.Stories.FirstOrDefault(),
            [.. news.Stories.Skip(1)],
            signed
        )
        {
            Regional = news.Regional,
        };
        var page = await renderer.Render<FrontPage>(at, front);
        return page.RightUntilChange((await doors).AsSpan());
    }
}
