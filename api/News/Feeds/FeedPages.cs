using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.IO.Compression;
using System.Text.Json;
using Microsoft.Extensions.Primitives;
using NetworkBackend.Api.Http.Answers;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.Feeds;

namespace NetworkBackend.Api.Feeds;

/// <summary>Identifies a page of a feed.</summary>
/// <param name="Limit">The maximum number of entries.</param>
/// <param name="Language">The requested language; null for the original one.</param>
/// <param name="Before">Only entries below this position.</param>
internal readonly record struct PageKey(int Limit, string? Language, long Before)
{
    /// <summary>True for the page that starts with the newest entry.</summary>
    public bool IsFirst => Before == long.MaxValue;
}

/// <summary>A serialised page.</summary>
internal sealed class FeedPage(FeedPageResponse page)
{
    private readonly Representation representation = Render(page);
    private readonly StringValues link = page.Next is null ? default : new StringValues($"<{page.Next}>; rel=\"next\"");

    /// <summary>The approximate number of times it was served.</summary>
    public int Uses { get; private set; }

    public Task Serve(HttpContext http, StringValues cacheControl)
    {
        Uses++; // concurrent requests may lose an increment, which does not matter
        http.Response.Headers.Link = link;
        return representation.Serve(http, cacheControl);
    }

    private static Representation Render(FeedPageResponse page)
    {
        var body = JsonSerializer.SerializeToUtf8Bytes(page, Json.Options);
        return new(body, "application/json", EntityTag.Of(body), CompressionLevel.Optimal);
    }
}

/// <summary>One version of a feed's newest entries, with the pages rendered from it. The version is part of each page, and therefore of its ETag.</summary>
internal sealed class FeedPages(FeedId feed, FeedWindow window)
{
    /// <summary>The maximum number of cached pages for a version. The least used one is evicted.</summary>
    private const int Kept = 12;
    private readonly ConcurrentDictionary<PageKey, FeedPage> pages = new();

    public long Version => window.Version;

    /// <summary>The pinned entries in this version.</summary>
    public ImmutableArray<FeedEntry> Pinned => window.Pinned;

    /// <summary>The page; null if it is not completely within the window.</summary>
    public FeedPage? Find(PageKey key) => pages.TryGetValue(key, out var page) ? page : Make(key);

    private FeedPage? Make(PageKey key)
    {
        var first = First(key.Before);
        if (first < 0 || (!window.IsWhole && first + key.Limit > window.Entries.Length))
        {
            return null;
        }

        var entries = window.Entries.AsSpan(first, Math.Min(key.Limit, window.Entries.Length - first));
        var hasMore = first + entries.Length < window.Entries.Length || !window.IsWhole;
        var page = new FeedPage(FeedPageResponse.Of(feed, window.Version, window.Pinned, entries, key, hasMore));
        if (pages.Count >= Kept)
        {
            pages.TryRemove(pages.MinBy(it => it.Value.Uses));
        }

        pages.TryAdd(key, page);
        return page;
    }

    /// <summary>The index of the first entry below a position; -1 if the window does not contain that position.</summary>
    private int First(long before)
    {
        for (var i = 0; before != long.MaxValue && i < window.Entries.Length; i++)
        {
            if (window.Entries[i].Place == before)
            {
                return i + 1;
            }
        }

        return before == long.MaxValue ? 0 : -1;
    }
}
