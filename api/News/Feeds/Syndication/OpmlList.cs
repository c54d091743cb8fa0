using NetworkBackend.Feeds.Syndication;

namespace NetworkBackend.Api.Feeds.Syndication;

/// <summary>Writes all public feeds as OPML 2.0, for import into a feed reader.</summary>
internal static class OpmlList
{
    public const string MediaType = "text/x-opml; charset=utf-8";

    public static byte[] Write(IEnumerable<NamedFeed> feeds, FeedAddresses addresses, FeedWords words)
    {
        using FeedXmlWriter xml = new();
        xml.StartRootElement("opml", null, [], ("version", "2.0"))
            .StartElement("head")
            .Add("title", words.Feeds)
            .EndElement()
            .StartElement("body");
        foreach (var feed in feeds)
        {
            var title = words.TitleOf(feed);
            xml.Add(
                "outline",
                null,
                ("type", "rss"),
                ("text", title),
                ("title", title),
                ("language", words.Language),
                ("version", "RSS"),
                ("xmlUrl", addresses.UrlOf(feed.Feed, FeedFormat.Rss)),
                ("htmlUrl", addresses.UrlOf(feed.Feed, FeedFormat.Html))
            );
        }

        return xml.EndElement().EndElement().FinishAndGetBytes();
    }
}
