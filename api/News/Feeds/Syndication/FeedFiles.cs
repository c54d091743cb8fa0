using NetworkBackend.Api.Selections;
using NetworkBackend.Selections;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Api.Feeds.Syndication;

/// <summary>
/// Makes the document of any list in any format: it checks the request, runs the list's query, and calls the writer.
/// </summary>
internal sealed class FeedFiles(NewsFeeds news, ListFeeds lists, SelectionContexts contexts, IGrainFactory grains)
    : ISingleton
{
    /// <summary>A <see cref="PreparedResponse"/>, or a problem.</summary>
    public async Task<IResult> GetDocument(FeedRequest request, Caller caller, CancellationToken cancellation)
    {
        if (!await CanRead(request, caller, cancellation))
        {
            return FeedEndpoints.NotFound;
        }

        // A subscription outlasts the last centre of its region.
        var at = await contexts.LoadSiteContext(request.Selection, request.Site, cancellation);
        if (
            !request.IsForSubscribers && SelectionContexts.CheckFeedPeriodAndNames(request.Selection, at) is { } problem
        )
        {
            return problem;
        }

        var output = await ReadListAsFeedOutput(request.ReadBy(caller), at, cancellation);
        return RenderResponse(FeedNoticeEntries.AddClosedCentresAndPlaceholder(output, at));
    }

    /// <summary>An archive of a feed of news, a redirect to it, or a problem.</summary>
    public async Task<IResult> GetArchive(
        FeedRequest request,
        string name,
        Caller caller,
        CancellationToken cancellation
    )
    {
        if (!await CanRead(request, caller, cancellation))
        {
            return FeedEndpoints.NotFound;
        }

        if (ArchiveName.ParseNumber(name) is { } number)
        {
            var path = await news.PathOfArchiveOrFeed(request, number, cancellation);
            return path is null ? SyndicationEndpoints.NoSuchArchive : new RedirectResult(path);
        }

        if (
            ArchiveName.Parse(name) is not { } link
            || await news.ReadArchive(request.ReadBy(caller), link.Number, cancellation) is not { } archive
        )
        {
            return SyndicationEndpoints.NoSuchArchive;
        }

        if (archive.Archive != link)
        {
            return SyndicationEndpoints.ArchiveCleared;
        }

        return RenderResponse(archive) with
        {
            IsArchive = true,
            Links = null,
        };
    }

    /// <summary>False if the list does not exist, or is hidden from the caller.</summary>
    public async Task<bool> CanRead(FeedRequest request, Caller caller, CancellationToken cancellation) =>
        request.List.Feed is not { } feed || await grains.FeedQueries.CanRead(caller, feed, cancellation);

    private Task<FeedOutput> ReadListAsFeedOutput(
        FeedRequest request,
        SiteContext at,
        CancellationToken cancellation
    ) =>
        request.List switch
        {
            { Feed: not null } => news.ReadFeedPage(request, at, cancellation),
            var list when list == PublicList.Agenda => lists.ReadAgendaFeed(request, at, cancellation),
            var list when list == PublicList.Responses => lists.ReadSubmittedResponsesFeed(request, at, cancellation),
            var list when list == PublicList.Consultations => lists.ReadOpenConsultationsFeed(
                request,
                at,
                cancellation
            ),
            var list => throw new InvalidOperationException($"no query for the list {list.Name}"),
        };

    private static PreparedResponse RenderResponse(FeedOutput output)
    {
        var request = output.Request;
        var response = PreparedResponse.Of(request.Format.Write(output), request.Format.MediaType, output.LastModified);
        return response with { Links = WebSubLinkHeaderOf(request), Feed = request.List.Feed?.Value };
    }

    /// <summary>
    /// The feed's own URL and its hub (WebSub, section 4), on the first page of a format that has subscriptions.
    /// </summary>
    private static string? WebSubLinkHeaderOf(FeedRequest request)
    {
        if (request.Format == FeedFormat.Html || request.IsLater)
        {
            return null;
        }

        var self = $"<{request.Url}>; rel=\"self\"";
        return request.Hub is { } hub ? $"<{hub}>; rel=\"hub\", {self}" : self;
    }
}
