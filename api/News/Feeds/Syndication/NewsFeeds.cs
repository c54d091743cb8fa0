using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.Feeds;
using NetworkBackend.Feeds.Syndication;
using NetworkBackend.Pictures;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Api.Feeds.Syndication;

/// <summary>The queries for documents of news: whole feeds, selections and archives.</summary>
internal sealed class NewsFeeds(IGrainFactory grains, TimeProvider clock) : ISingleton
{
    public async Task<FeedOutput> ReadFeedPage(FeedRequest request, SiteContext at, CancellationToken cancellation)
    {
        var feed = request.List.Feed!.Value;
        FeedFilter filter = new(request.Selection, request.Page);
        var modified = await GetLastModified(feed, cancellation);
        var page = await grains.SyndicationQueries.GetPage(
            filter.ToQuery(feed),
            FeedExtrasToLoad(request),
            cancellation
        );
        var output = ToFeedOutput(request, await AddPicturePasses(request, page, cancellation));
        var selected = request.Selection.IsAll ? [] : output.Words.NamesOfSelectedFilters(feed, request.Selection, at);
        return output with
        {
            Title = output.Words.TitleOf(page.Feed, selected),
            NextPath = filter.NextPagePath(page.Next),
            LastModified = modified,
        };
    }

    /// <summary>The archive with a number; null if it is not complete yet.</summary>
    public async Task<FeedOutput?> ReadArchive(FeedRequest request, long number, CancellationToken cancellation)
    {
        var feed = request.List.Feed!.Value;
        var modified = await GetLastModified(feed, cancellation);
        if (await grains.SyndicationQueries.GetArchive(feed, number, cancellation) is not { } archive)
        {
            return null;
        }

        var name = await grains.SyndicationQueries.GetNamedFeed(feed, cancellation);
        SyndicatedPage page = new(name, archive.Entries, archive.Gone, Next: null, archive.Changed, archive.Previous);
        page = await AddPicturePasses(request, page, cancellation);
        return ToFeedOutput(request, page) with { Archive = archive.Link, LastModified = modified };
    }

    /// <summary>
    /// The path of the archive with a number. While that is not complete, its entries are in the feed itself.
    /// </summary>
    public async Task<string?> PathOfArchiveOrFeed(FeedRequest request, long number, CancellationToken cancellation)
    {
        var feed = request.List.Feed!.Value;
        if (await grains.SyndicationQueries.GetArchive(feed, number, cancellation) is { } archive)
        {
            return FeedAddresses.WithRelativeUrls.UrlOf(feed, archive.Link, request.Page.Query);
        }

        var current = await grains.SyndicationQueries.GetSubscriptionDocument(feed, newest: 1, cancellation);
        var isNext = number == 1 + (current.Previous?.Number ?? 0);
        return isNext ? FeedAddresses.WithRelativeUrls.UrlOf(feed, FeedFormat.Atom, request.Page.Query) : null;
    }

    /// <summary>Read before the content, so that a document never claims to be newer than it is.</summary>
    private async Task<ModificationDate?> GetLastModified(FeedId feed, CancellationToken cancellation)
    {
        var now = clock.GetUtcNow();
        return ModificationDate.Of(await grains.SyndicationQueries.GetLastModified(feed, cancellation), now);
    }

    private async Task<SyndicatedPage> AddPicturePasses(
        FeedRequest request,
        SyndicatedPage page,
        CancellationToken cancellation
    )
    {
        if (request.MembersKey is not { } key)
        {
            return page;
        }

        var pictures = page.Entries.SelectMany(it => it.Figures()).Select(it => it.Picture.Id);
        var passes = await grains.PicturePasses.ListPasses(key, [.. pictures], cancellation);
        return page with { Entries = [.. page.Entries.Select(WithPasses)] };

        SyndicatedEntry WithPasses(SyndicatedEntry entry) =>
            entry with
            {
                Picture = entry.Picture is { } lead ? WithPass(lead) : null,
                Gallery = [.. entry.Gallery.Select(it => it with { Picture = WithPass(it.Picture) })],
            };

        ShownPicture WithPass(ShownPicture picture) => picture with { Pass = passes.GetValueOrDefault(picture.Id) };
    }

    private static FeedExtras FeedExtrasToLoad(FeedRequest request) =>
        request.Format.Extras | (request.IsForSubscribers ? FeedExtras.ChangedInSelection : FeedExtras.None);

    private static FeedOutput ToFeedOutput(FeedRequest request, SyndicatedPage page)
    {
        var words = FeedWords.ForLanguage(request.Selection.Language);
        var entries = page.Entries.Select(it => FeedOutputEntry.Of(it, request));
        FeedOutput output = new(request, words.TitleOf(page.Feed), [.. entries], NextPath: null);
        return output with
        {
            Description = words.Feeds,
            Changed = page.Changed ?? page.Gone.Select(it => (DateTimeOffset?)it.When).Append(output.Changed).Max(),
            Gone = page.Gone,
            Previous = page.Previous,
        };
    }
}
