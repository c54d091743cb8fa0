using NetworkBackend.Api.Caching;
using NetworkBackend.Api.Consultations;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Answers;
using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Http.Problems;
using NetworkBackend.Api.Selections;
using NetworkBackend.Api.Site;
using NetworkBackend.Callers;
using NetworkBackend.Feeds;
using NetworkBackend.Feeds.Syndication;
using NetworkBackend.Networks;
using NetworkBackend.Selections;
using NetworkBackend.Updates;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Api.Feeds.Syndication;

/// <summary>Maps the endpoints of feeds for feed readers and other clients, and of the web pages to which they link.</summary>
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

    public static Problem Cleared { get; } =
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
        var feeds = routes.Files.MapGroup("/feeds").Under(Chapter);

        // These come first, because "/{feed}.{format}" fits them too.
        feeds.MapMethods("/activities.rss", Endpoints.Read, GetActivities).Is(FeedOperations.GetActivityFeed).AnswersFile(FeedFormat.Rss.MediaType)
            .WithOrder(-1);
        feeds.MapMethods("/activities.{format}", Endpoints.Read, GetAgenda).Is(SelectionOperations.GetAgendaFeed).AnswersFile(mediaTypes).WithOrder(-1);
        feeds.MapMethods("/consultations.{format}", Endpoints.Read, GetConsultations).Is(SelectionOperations.GetConsultationFeed).AnswersFile(mediaTypes)
            .WithOrder(-1);
        feeds.MapMethods("/responses.{format}", Endpoints.Read, GetResponses).Is(SelectionOperations.GetResponseFeed).AnswersFile(mediaTypes).WithOrder(-1);
        feeds.MapMethods("/{feed}.{format}", Endpoints.Read, GetShared).Is(FeedOperations.GetFeedFile).AnswersFile(mediaTypes);
        feeds.MapMethods("/{kind}/{key}.{format}", Endpoints.Read, GetOf).Is(FeedOperations.GetFeedFileOf).AnswersFile(mediaTypes);
        feeds.MapMethods("/networks/{id}/members.{format}", Endpoints.Read, GetOfMembers).Is(FeedOperations.GetFeedFileOfMembers).AnswersFile(mediaTypes);
        feeds.MapMethods("/{feed}/archives/{archive}.atom", Endpoints.Read, GetSharedArchive).Is(FeedOperations.GetFeedArchive)
            .AnswersFile(FeedFormat.Atom.MediaType);
        feeds.MapMethods("/{kind}/{key}/archives/{archive}.atom", Endpoints.Read, GetArchiveOf).Is(FeedOperations.GetFeedArchiveOf)
            .AnswersFile(FeedFormat.Atom.MediaType);
        feeds.MapMethods("/networks/{id}/members/archives/{archive}.atom", Endpoints.Read, GetArchiveOfMembers).Is(FeedOperations.GetFeedArchiveOfMembers)
            .AnswersFile(FeedFormat.Atom.MediaType);
        routes.Files.MapMethods("/feeds.opml", Endpoints.Read, GetOpml).Is(FeedOperations.GetFeedDirectory)
            .AnswersFile(OpmlList.MediaType).Under(Chapter).Cached();
        routes.Files.MapMethods("/feeds.html", Endpoints.Read, GetFeedsPage).Is(FeedOperations.GetFeedsPage)
            .AnswersFile(FeedFormat.Html.MediaType).Under(Chapter).Cached();
        routes.Files.MapMethods("/updates/{id}.html", Endpoints.Read, GetUpdatePage).Is(FeedOperations.GetUpdatePage)
            .AnswersFile(FeedFormat.Html.MediaType).Under(Chapter);
    }

    private static Task<IResult> GetActivities(AgendaFeedFilter filter, FeedFiles files, HttpContext http) =>
        GetAgenda(FeedFormat.Rss.Extension, filter, files, http);

    private static Task<IResult> GetAgenda(string format, AgendaFeedFilter filter, FeedFiles files, HttpContext http) =>
        Get(PublicList.Agenda, format, filter.Selection, filter.Page, files, http);

    private static Task<IResult> GetConsultations(
        string format,
        ConsultationFeedFilter filter,
        FeedFiles files,
        HttpContext http
    ) => Get(PublicList.Consultations, format, filter.Selection, filter.Page, files, http);

    private static Task<IResult> GetResponses(
        string format,
        ResponseListFilter filter,
        FeedFiles files,
        HttpContext http
    ) => Get(PublicList.Responses, format, filter.Selection, filter.Page, files, http);

    private static Task<IResult> GetShared(
        string feed,
        string format,
        FeedFilter filter,
        FeedFiles files,
        HttpContext http
    ) => Get(feed, format, filter, files, http);

    private static Task<IResult> GetOf(
        string kind,
        string key,
        string format,
        FeedFilter filter,
        FeedFiles files,
        HttpContext http
    ) => Get($"{kind}/{key}", format, filter, files, http);

    private static Task<IResult> GetOfMembers(
        NetworkId id,
        string format,
        FeedFilter filter,
        FeedFiles files,
        HttpContext http
    ) => Get(FeedId.OfMembers(id).Value, format, filter, files, http);

    private static Task<IResult> GetSharedArchive(
        string feed,
        string archive,
        FeedFilter filter,
        FeedFiles files,
        HttpContext http
    ) => GetArchive(feed, archive, filter, files, http);

    private static Task<IResult> GetArchiveOf(
        string kind,
        string key,
        string archive,
        FeedFilter filter,
        FeedFiles files,
        HttpContext http
    ) => GetArchive($"{kind}/{key}", archive, filter, files, http);

    private static Task<IResult> GetArchiveOfMembers(
        NetworkId id,
        string archive,
        FeedFilter filter,
        FeedFiles files,
        HttpContext http
    ) => GetArchive(FeedId.OfMembers(id).Value, archive, filter, files, http);

    private static Task<IResult> Get(
        string name,
        string extension,
        FeedFilter filter,
        FeedFiles files,
        HttpContext http
    ) =>
        Get(
            FeedId.TryFrom(name, out var feed) ? PublicList.Of(feed) : null,
            extension,
            filter.Selection,
            filter.Page,
            files,
            http
        );

    private static async Task<IResult> Get(
        PublicList? list,
        string extension,
        Selection selection,
        Page page,
        FeedFiles files,
        HttpContext http
    )
    {
        if (FeedFormat.Find(extension) is not { } format)
        {
            return GatewayProblems.RouteNotFound;
        }

        if (list is null)
        {
            return FeedEndpoints.NotFound;
        }

        FeedRequest request = new(list, selection, page, format, FeedAddresses.Of(http.Request).Site);
        return await files.Get(request, http.Caller(), http.RequestAborted);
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

        var site = FeedAddresses.Of(http.Request).Site;
        FeedRequest request = new(PublicList.Of(feed), filter.Selection, filter.Page, FeedFormat.Atom, site);
        return await files.Archive(request, archive, http.Caller(), http.RequestAborted);
    }

    private static Task<IResult> GetOpml(
        WallFilter filter,
        IGrainFactory grains,
        TimeProvider clock,
        HttpContext http
    ) => GetDirectory(OpmlList.Write, OpmlList.MediaType, filter, grains, clock.GetUtcNow(), http);

    private static Task<IResult> GetFeedsPage(
        WallFilter filter,
        IGrainFactory grains,
        TimeProvider clock,
        HttpContext http
    ) => GetDirectory(HtmlPages.Of, FeedFormat.Html.MediaType, filter, grains, clock.GetUtcNow(), http);

    private static async Task<IResult> GetDirectory(
        Func<IReadOnlyList<NamedFeed>, FeedAddresses, FeedWords, byte[]> write,
        string mediaType,
        WallFilter filter,
        IGrainFactory grains,
        DateTimeOffset now,
        HttpContext http
    )
    {
        var changed = await grains.SyndicationQueries.NamedChanged(http.RequestAborted);
        var feeds = await All(grains, http.RequestAborted);
        var content = write(feeds, FeedAddresses.Of(http.Request), FeedWords.In(filter.Language));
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
        if (await grains.SyndicationQueries.Entry(id, http.RequestAborted) is not null)
        {
            return pages.At(new SiteLinks("").Of(id, null));
        }

        var update = await grains.Update(id).Get(Caller.Public, http.RequestAborted);
        if (!update.Succeeded)
        {
            return update.Refusal.ToProblem();
        }

        if (update.Value.MergedInto is { } twin)
        {
            return new RedirectResult(FeedAddresses.Here.Of(twin, filter.Language));
        }

        return update.Value.Content.Texts.IsEmpty ? noTextLeft : behind;
    }

    /// <summary>The general feeds, followed by those of topics, centres and networks.</summary>
    private static async Task<IReadOnlyList<NamedFeed>> All(IGrainFactory grains, CancellationToken cancellation)
    {
        List<NamedFeed> all =
        [
            new(FeedId.Joint, null),
            new(FeedId.All, null),
            .. RecoveryTopic.Keys.Order(StringComparer.Ordinal).Select(it => new NamedFeed(FeedId.OfTopic(it), null)),
        ];
        FeedId? after = null;
        while (true)
        {
            var page = await grains.SyndicationQueries.Named(after, PageSize, cancellation);
            all.AddRange(page);
            if (page.Length < PageSize)
            {
                return all;
            }

            after = page[^1].Feed;
        }
    }
}
