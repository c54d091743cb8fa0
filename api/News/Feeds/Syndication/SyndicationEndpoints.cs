using NetworkBackend.Api.Caching;
using NetworkBackend.Api.Consultations;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Selections;
using NetworkBackend.Api.Site;
using NetworkBackend.Feeds;
using NetworkBackend.Feeds.Syndication;
using NetworkBackend.Networks;
using NetworkBackend.Selections;
using NetworkBackend.Updates;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Api.Feeds.Syndication;

/// <summary>
/// Maps the endpoints of feeds for feed readers and other clients, and of the web pages to which they link.
/// </summary>
internal sealed class SyndicationEndpoints : IEndpoints
{
    public static ApiChapter Chapter { get; } =
        new(
            "Feed files",
            "Feeds for feed readers and websites: RSS 2.0, Atom 1.0 with archives and tombstones (RFC 4287, 5005, 6721), JSON Feed 1.1 and OPML 2.0."
        );

    public static Problem NoSuchArchive { get; } =
        new(
            404,
            "feed.archive_not_found",
            "The feed has no archive with this number yet. "
                + "The feed's `.atom` document links to the newest archive in `prev-archive`, and each archive to the previous one."
        );

    public static Problem ArchiveCleared { get; } =
        new(
            410,
            "feed.archive_cleared",
            "This archive was rebuilt under another URL, because an entry was removed from the feed. "
                + "The feed's `.atom` document links to the newest archive, and each archive to the previous one."
        );

    private static readonly Problem noTextLeft = new(
        410,
        "update.no_text_left",
        "All texts of the update were redacted. `GET /v1/updates/{id}` says when."
    );

    private static readonly Problem behind = new(503, "feed.behind", "The feed is not up to date yet. Try again.")
    {
        RetryAfterSeconds = 1,
    };

    private const int PageSize = 500;

    private static readonly string[] mediaTypes = [.. FeedFormat.All.Select(it => it.MediaType)];

    // csharpier-ignore
    public static void Map(ApiRoutes routes)
    {
        var feeds = routes.Files.MapGroup("/feeds").InChapter(Chapter);

        // These come first, because "/{feed}.{format}" fits them too.
        feeds.MapMethods("/activities.rss", Endpoints.GetAndHeadMethods, GetAgendaAsRss)
            .WithOperation(FeedOperations.GetActivityFeed).ProducesFile(FeedFormat.Rss.MediaType)
            .WithOrder(-1);
        feeds.MapMethods("/activities.{format}", Endpoints.GetAndHeadMethods, GetAgendaFeed)
            .WithOperation(SelectionOperations.GetAgendaFeed).ProducesFile(mediaTypes).WithOrder(-1);
        feeds.MapMethods("/consultations.{format}", Endpoints.GetAndHeadMethods, GetConsultationsFeed)
            .WithOperation(SelectionOperations.GetConsultationFeed).ProducesFile(mediaTypes)
            .WithOrder(-1);
        feeds.MapMethods("/responses.{format}", Endpoints.GetAndHeadMethods, GetSubmittedResponsesFeed)
            .WithOperation(SelectionOperations.GetResponseFeed).ProducesFile(mediaTypes).WithOrder(-1);
        feeds.MapMethods("/{feed}.{format}", Endpoints.GetAndHeadMethods, GetAllOrJointFeed).WithOperation(FeedOperations.GetFeedFile).ProducesFile(mediaTypes);
        feeds.MapMethods("/{kind}/{key}.{format}", Endpoints.GetAndHeadMethods, GetFeedByKindAndKey)
            .WithOperation(FeedOperations.GetFeedFileOf).ProducesFile(mediaTypes);
        feeds.MapMethods("/networks/{id}/members.{format}", Endpoints.GetAndHeadMethods, GetMembersOnlyFeed)
            .WithOperation(FeedOperations.GetFeedFileOfMembers).ProducesFile(mediaTypes);
        feeds.MapMethods("/{feed}/archives/{archive}.atom", Endpoints.GetAndHeadMethods, GetAllOrJointFeedArchive).WithOperation(FeedOperations.GetFeedArchive)
            .ProducesFile(FeedFormat.Atom.MediaType);
        feeds.MapMethods("/{kind}/{key}/archives/{archive}.atom", Endpoints.GetAndHeadMethods, GetArchiveByKindAndKey)
            .WithOperation(FeedOperations.GetFeedArchiveOf)
            .ProducesFile(FeedFormat.Atom.MediaType);
        feeds.MapMethods("/networks/{id}/members/archives/{archive}.atom", Endpoints.GetAndHeadMethods, GetMembersOnlyArchive).WithOperation(FeedOperations.GetFeedArchiveOfMembers)
            .ProducesFile(FeedFormat.Atom.MediaType);
        routes.Files.MapMethods("/feeds.opml", Endpoints.GetAndHeadMethods, GetOpml).WithOperation(FeedOperations.GetFeedDirectory)
            .ProducesFile(OpmlList.MediaType).InChapter(Chapter).WithResponseCache();
        routes.Files.MapMethods("/feeds.html", Endpoints.GetAndHeadMethods, GetFeedDirectoryHtml).WithOperation(FeedOperations.GetFeedsPage)
            .ProducesFile(FeedFormat.Html.MediaType).InChapter(Chapter).WithResponseCache();
        routes.Files.MapMethods("/updates/{id}.html", Endpoints.GetAndHeadMethods, GetUpdatePage).WithOperation(FeedOperations.GetUpdatePage)
            .ProducesFile(FeedFormat.Html.MediaType).InChapter(Chapter);
    }

    private static Task<IResult> GetAgendaAsRss(AgendaFeedFilter filter, FeedFiles files, HttpContext http) =>
        GetAgendaFeed(FeedFormat.Rss.Extension, filter, files, http);

    private static Task<IResult> GetAgendaFeed(
        string format,
        AgendaFeedFilter filter,
        FeedFiles files,
        HttpContext http
    ) => GetFeedDocument(PublicList.Agenda, format, filter.Selection, filter.Page, files, http);

    private static Task<IResult> GetConsultationsFeed(
        string format,
        ConsultationFeedFilter filter,
        FeedFiles files,
        HttpContext http
    ) => GetFeedDocument(PublicList.Consultations, format, filter.Selection, filter.Page, files, http);

    private static Task<IResult> GetSubmittedResponsesFeed(
        string format,
        ResponseListFilter filter,
        FeedFiles files,
        HttpContext http
    ) => GetFeedDocument(PublicList.Responses, format, filter.Selection, filter.Page, files, http);

    private static Task<IResult> GetAllOrJointFeed(
        string feed,
        string format,
        FeedFilter filter,
        FeedFiles files,
        HttpContext http
    ) => GetFeedDocument(feed, format, filter, files, http);

    private static Task<IResult> GetFeedByKindAndKey(
        string kind,
        string key,
        string format,
        FeedFilter filter,
        FeedFiles files,
        HttpContext http
    ) => GetFeedDocument($"{kind}/{key}", format, filter, files, http);

    private static Task<IResult> GetMembersOnlyFeed(
        NetworkId id,
        string format,
        FeedFilter filter,
        FeedFiles files,
        HttpContext http
    ) => GetFeedDocument(FeedId.OfMembers(id).Value, format, filter, files, http);

    private static Task<IResult> GetAllOrJointFeedArchive(
        string feed,
        string archive,
        FeedFilter filter,
        FeedFiles files,
        HttpContext http
    ) => GetArchive(feed, archive, filter, files, http);

    private static Task<IResult> GetArchiveByKindAndKey(
        string kind,
        string key,
        string archive,
        FeedFilter filter,
        FeedFiles files,
        HttpContext http
    ) => GetArchive($"{kind}/{key}", archive, filter, files, http);

    private static Task<IResult> GetMembersOnlyArchive(
        NetworkId id,
        string archive,
        FeedFilter filter,
        FeedFiles files,
        HttpContext http
    ) => GetArchive(FeedId.OfMembers(id).Value, archive, filter, files, http);

    private static Task<IResult> GetFeedDocument(
        string name,
        string extension,
        FeedFilter filter,
        FeedFiles files,
        HttpContext http
    ) =>
        GetFeedDocument(
            FeedId.TryFrom(name, out var feed) ? PublicList.Of(feed) : null,
            extension,
            filter.Selection,
            filter.Page,
            files,
            http
        );

    private static async Task<IResult> GetFeedDocument(
        PublicList? list,
        string extension,
        Selection selection,
        Page page,
        FeedFiles files,
        HttpContext http
    )
    {
        if (FeedFormat.FindByExtension(extension) is not { } format)
        {
            return GatewayProblems.RouteNotFound;
        }

        if (list is null)
        {
            return FeedEndpoints.NotFound;
        }

        FeedRequest request = new(list, selection, page, format, FeedAddresses.UrlOf(http.Request).Site);
        return await files.GetDocument(request, http.Caller(), http.RequestAborted);
    }

    private static async Task<IResult> GetArchive(
        string name,
        string archive,
        FeedFilter filter,
        FeedFiles files,
        HttpContext http
    )
    {
        if (!FeedId.TryFrom(name, out var feed))
        {
            return FeedEndpoints.NotFound;
        }

        var site = FeedAddresses.UrlOf(http.Request).Site;
        FeedRequest request = new(PublicList.Of(feed), filter.Selection, filter.Page, FeedFormat.Atom, site);
        return await files.GetArchive(request, archive, http.Caller(), http.RequestAborted);
    }

    private static Task<IResult> GetOpml(
        WallFilter filter,
        IGrainFactory grains,
        TimeProvider clock,
        HttpContext http
    ) => RenderFeedDirectory(OpmlList.Write, OpmlList.MediaType, filter, grains, clock.GetUtcNow(), http);

    private static Task<IResult> GetFeedDirectoryHtml(
        WallFilter filter,
        IGrainFactory grains,
        TimeProvider clock,
        HttpContext http
    ) => RenderFeedDirectory(FeedHtmlPages.Render, FeedFormat.Html.MediaType, filter, grains, clock.GetUtcNow(), http);

    private static async Task<IResult> RenderFeedDirectory(
        Func<IReadOnlyList<NamedFeed>, FeedAddresses, FeedWords, byte[]> write,
        string mediaType,
        WallFilter filter,
        IGrainFactory grains,
        DateTimeOffset now,
        HttpContext http
    )
    {
        var changed = await grains.SyndicationQueries.GetNamedFeedsLastModified(http.RequestAborted);
        var feeds = await ListPublicFeeds(grains, http.RequestAborted);
        var content = write(feeds, FeedAddresses.UrlOf(http.Request), FeedWords.ForLanguage(filter.Language));
        return PreparedResponse.Of(content, mediaType, ModificationDate.Of(changed, now));
    }

    private static async Task<IResult> GetUpdatePage(
        UpdateId id,
        WallFilter filter,
        IGrainFactory grains,
        SitePages pages,
        HttpContext http
    )
    {
        if (await grains.SyndicationQueries.GetEntry(id, http.RequestAborted) is not null)
        {
            return pages.ResultServingPageAtPath(new SiteLinks("").PathOf(id, null));
        }

        var update = await grains.Update(id).Get(Caller.Public, http.RequestAborted);
        if (!update.Succeeded)
        {
            return update.Refusal.ToProblem();
        }

        if (update.Value.MergedInto is { } twin)
        {
            return new RedirectResult(FeedAddresses.WithRelativeUrls.UrlOf(twin, filter.Language));
        }

        return update.Value.Content.Texts.IsEmpty ? noTextLeft : behind;
    }

    /// <summary>The general feeds, followed by those of topics, centres and networks.</summary>
    private static async Task<IReadOnlyList<NamedFeed>> ListPublicFeeds(
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        List<NamedFeed> allFeeds =
        [
            new(FeedId.Joint, null),
            new(FeedId.All, null),
            .. RecoveryTopic.Keys.Order(StringComparer.Ordinal).Select(it => new NamedFeed(FeedId.OfTopic(it), null)),
        ];
        FeedId? after = null;
        while (true)
        {
            var page = await grains.SyndicationQueries.ListNamedFeeds(after, PageSize, cancellation);
            allFeeds.AddRange(page);
            if (page.Length < PageSize)
            {
                return allFeeds;
            }

            after = page[^1].Feed;
        }
    }
}
