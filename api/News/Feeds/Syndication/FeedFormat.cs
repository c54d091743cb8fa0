using NetworkBackend.Feeds;

namespace NetworkBackend.Api.Feeds.Syndication;

/// <summary>A format of feed documents.</summary>
/// <param name="Extension">The file extension in the URL.</param>
/// <param name="Write">Its writer.</param>
/// <param name="Extras">What it can say of news besides the newest entries.</param>
internal sealed record FeedFormat(
    string Extension,
    string MediaType,
    Func<FeedOutput, byte[]> Write,
    FeedExtras Extras = FeedExtras.None
)
{
    /// <summary>RSS 2.0.</summary>
    public static FeedFormat Rss { get; } = new("rss", "application/rss+xml; charset=utf-8", RssFeed.Write);

    /// <summary>Atom 1.0 (RFC 4287).</summary>
    public static FeedFormat Atom { get; } =
        new(
            "atom",
            "application/atom+xml; charset=utf-8",
            AtomFeed.Write,
            FeedExtras.Tombstones | FeedExtras.ChangedSinceArchive
        );

    /// <summary>JSON Feed 1.1, which is always UTF-8.</summary>
    public static FeedFormat Json { get; } =
        new("json", "application/feed+json", JsonFeed.Write, FeedExtras.Tombstones);

    /// <summary>A web page with links to the other formats.</summary>
    public static FeedFormat Html { get; } = new("html", "text/html; charset=utf-8", FeedHtmlPages.Render);

    public static IReadOnlyList<FeedFormat> All { get; } = [Rss, Atom, Json, Html];

    /// <summary>The formats for feed readers.</summary>
    public static IReadOnlyList<FeedFormat> Subscribable { get; } = [Atom, Rss, Json];

    /// <summary>The media type without its parameters.</summary>
    public string Type => MediaType.Split(';')[0];

    public static FeedFormat? FindByExtension(string extension) => All.FirstOrDefault(it => it.Extension == extension);
}
