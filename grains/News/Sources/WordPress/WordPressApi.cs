using System.Globalization;
using NetworkBackend.Formats.FeedParsing.Reading;
using NetworkBackend.Formats.FeedParsing.Reading.Formats;
using NetworkBackend.Sources.Fetching;

namespace NetworkBackend.Sources.WordPress;

/// <summary>Asks the public REST API of a WordPress site, and follows no redirect to another host.</summary>
internal sealed class WordPressApi(SourceFetcher fetcher) : ISingleton
{
    /// <summary>The most that WordPress gives at once.</summary>
    private const int PageSize = 100;

    private const int MaxPages = 100;

    private const int MaxPosts = MaxPages * PageSize;

    /// <summary>Few enough whole posts to stay below the limit for a response.</summary>
    private const int PostsAtOnce = 10;

    /// <summary>WordPress embeds nothing without <c>_links</c>.</summary>
    private const string ListedFields = "id,guid,modified_gmt,featured_media,_links,_embedded";

    /// <summary>Lists all public posts, in any category.</summary>
    /// <param name="api">The root of the API.</param>
    /// <returns>Null unless the list is complete.</returns>
    public async Task<ImmutableArray<ListedPost>?> ListAll(string api, SourceId source, CancellationToken deadline)
    {
        Dictionary<long, ListedPost> all = [];
        var offset = 0;
        for (var page = 0; page < MaxPages && offset <= MaxPosts; page++)
        {
            // A page number beyond the end would be an error, while an offset gives an empty list.
            var range = string.Create(CultureInfo.InvariantCulture, $"per_page={PageSize}&offset={offset}");
            var query = $"{range}&orderby=id&order=asc&_fields={ListedFields}&_embed=wp:featuredmedia";
            if (await ReadPosts(api, query, deadline) is not { } posts)
            {
                return null;
            }

            // A short page need not be the last, because a site can have a lower limit.
            var unseen = posts.Where(it => !all.ContainsKey(it.Id)).ToList();
            if (unseen.Count == 0)
            {
                // A full page comes again if the site ignores the offset.
                return posts.Length < PageSize ? [.. all.Values] : null;
            }

            unseen.ForEach(it => all[it.Id] = ListedPost.From(it, source));
            offset += posts.Length;
        }

        return null;
    }

    /// <summary>Whole posts with their featured images. Those that could not be read are left out.</summary>
    public async Task<ImmutableArray<WordPressPost>> Read(string api, IEnumerable<long> ids, CancellationToken deadline)
    {
        List<WordPressPost> read = [];
        foreach (var some in ids.Chunk(PostsAtOnce))
        {
            var query = $"include={string.Join(',', some)}&_embed=wp:featuredmedia";
            var posts = await ReadPosts(api, query, deadline) ?? [];
            foreach (var post in posts.Where(it => some.Contains(it.Id)))
            {
                read.Add(await WithOwnCaptionOnly(api, post, deadline));
            }
        }

        return [.. read];
    }

    /// <summary>The feed that has only one post. WordPress has it for every post, however old.</summary>
    /// <returns>Without items if the site has no such feed; null if a later attempt may succeed.</returns>
    public async Task<ParsedFeed?> ReadFeedOfPost(string api, long id, DateTimeOffset now, CancellationToken deadline)
    {
        var address = string.Create(CultureInfo.InvariantCulture, $"{SiteOf(api)}?p={id}&feed=rss2&withoutcomments=1");
        return await Fetch(address, "application/rss+xml", deadline) switch
        {
            FetchResult.Content feed => FeedReader.Read(feed.Body, feed.ContentType, feed.FinalAddress, now),
            FetchResult.Failed { Failure.IsTemporary: true } => null,
            _ => new ParsedFeed(),
        };
    }

    /// <summary>
    /// Asks for a post by its number. Its own address is no proof, because WordPress can redirect that to a post with a
    /// similar name.
    /// </summary>
    public async Task<bool> IsGone(string api, long id, CancellationToken deadline)
    {
        var address = string.Create(CultureInfo.InvariantCulture, $"{SiteOf(api)}?p={id}");
        var result = await Fetch(address, "text/html", deadline);
        return result is FetchResult.Failed failed && failed.Failure == FetchFailure.NotFound;
    }

    /// <summary>The front page. The API is at <c>/wp-json/</c> below it, or at <c>?rest_route=/</c>.</summary>
    public static string SiteOf(string api) =>
        api.Contains('?', StringComparison.Ordinal)
            ? new Uri(api).GetLeftPart(UriPartial.Path)
            : new Uri(new Uri($"{api.TrimEnd('/')}/"), "..").AbsoluteUri;

    private async Task<WordPressPost> WithOwnCaptionOnly(string api, WordPressPost post, CancellationToken deadline)
    {
        if (post is not { Featured: { Caption: not null } featured, IsProtected: false })
        {
            return post;
        }

        var route = string.Create(CultureInfo.InvariantCulture, $"media/{post.FeaturedId}");
        var result = await Fetch(AddressOf(api, route, "_fields=caption,description"), "application/json", deadline);
        var caption = result is FetchResult.Content content ? WordPressParser.ReadOwnCaption(content.Body.Span) : null;
        return post with { Featured = featured with { Caption = caption } };
    }

    private async Task<ImmutableArray<WordPressPost>?> ReadPosts(string api, string query, CancellationToken deadline)
    {
        var result = await Fetch(AddressOf(api, "posts", query), "application/json", deadline);
        return result is FetchResult.Content content
            ? WordPressParser.ReadPosts(content.Body.Span, content.FinalAddress)
            : null;
    }

    private static string AddressOf(string api, string route, string query)
    {
        var separator = api.Contains('?', StringComparison.Ordinal) ? '&' : '?';
        return $"{api.TrimEnd('/')}/wp/v2/{route}{separator}{query}";
    }

    private Task<FetchResult> Fetch(string address, string mediaType, CancellationToken deadline) =>
        fetcher.FetchBefore(
            new FetchRequest(new Uri(address), ETag: null, LastModified: null, mediaType) { StaysAtHost = true },
            deadline
        );
}
