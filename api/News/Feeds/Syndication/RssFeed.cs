using NetworkBackend.Feeds.Syndication;

namespace NetworkBackend.Api.Feeds.Syndication;

/// <summary>
/// Writes a feed as RSS 2.0. RSS has no tombstones, so updates that left the feed are missing. Marked as withdrawn, they would be the newest story for readers
/// and on the websites that show the feed.
/// </summary>
internal static class RssFeed
{
    /// <summary>The refresh interval for readers without WebSub, in minutes.</summary>
    private const string TimeToLive = "60";

    private static readonly (string, string) atom = ("atom", "http://www.w3.org/2005/Atom");
    private static readonly (string, string) content = ("content", "http://purl.org/rss/1.0/modules/content/");
    private static readonly (string, string) dublinCore = ("dc", "http://purl.org/dc/elements/1.1/");

    public static byte[] Write(FeedOutput output)
    {
        using FeedXmlWriter xml = new();
        xml.OpenRoot("rss", null, output.IsNews ? [atom, content, dublinCore] : [atom, dublinCore], ("version", "2.0"));
        xml.Open("channel").Add("title", output.Title).Add("link", output.Home);
        xml.Add("description", FeedXmlWriter.AsHtml(output.Description)).Add("language", output.Words.Region);
        if (output.IsNews)
        {
            Date("lastBuildDate", output.Changed, xml);
            xml.Add("generator", "Network backend");
        }

        xml.Add("ttl", TimeToLive);
        Links(output, xml);
        foreach (var entry in output.Entries)
        {
            Write(entry, output.Request, xml);
        }

        return xml.Close().Close().ToArray();
    }

    private static void Links(FeedOutput output, FeedXmlWriter xml)
    {
        var request = output.Request;
        var first = request.FirstPage(FeedFormat.Rss);
        var self = output.IsNews ? first : request.Url;
        Link("self", self, FeedFormat.Rss.Type, xml);
        Link("hub", request.Hub, null, xml);
        Link("first", self == first ? null : first, FeedFormat.Rss.Type, xml);
        Link("next", output.Next, FeedFormat.Rss.Type, xml);
    }

    private static void Write(FeedOutputEntry entry, FeedRequest request, FeedXmlWriter xml)
    {
        xml.Open("item").Add("title", entry.Title).Add("link", entry.Url);
        var description = FeedXmlWriter.AsHtml(entry.Summary);
        if (entry.News is { } news)
        {
            xml.Add("description", description);
            Details(entry, xml);
            Identity(entry, xml);
            xml.AddIfAny("atom:updated", entry.Modified is { } modified ? FeedXmlWriter.Time(modified) : null);
            Source(news, request, xml);
            Link("related", entry.Related, type: null, xml);
            xml.Add("dc:language", entry.Language).Add("content:encoded", entry.Html);
        }
        else
        {
            xml.AddIfAny("description", description);
            Identity(entry, xml);
            Details(entry, xml);
        }

        // Pictures come last, or Python's feedparser takes a description for the entry's text.
        foreach (var figure in entry.Figures)
        {
            xml.AddPicture(figure, request.Site);
        }

        xml.Close();
    }

    private static void Identity(FeedOutputEntry entry, FeedXmlWriter xml)
    {
        xml.Add("guid", entry.RssId ?? entry.Id, ("isPermaLink", "false"));
        Date("pubDate", entry.Appeared, xml);
    }

    private static void Details(FeedOutputEntry entry, FeedXmlWriter xml)
    {
        // Most readers know one only: the sound of a podcast.
        if (entry.Enclosures is [var enclosure, ..])
        {
            xml.Add(
                "enclosure",
                null,
                ("url", enclosure.Url),
                ("length", enclosure.LengthOrZero),
                ("type", enclosure.MediaType)
            );
            xml.AddDuration(enclosure.Seconds);
        }

        foreach (var author in entry.Authors)
        {
            xml.Add("dc:creator", author.Name);
        }

        foreach (var term in entry.Categories)
        {
            xml.Add("category", term);
        }
    }

    private static void Source(SyndicatedEntry news, FeedRequest request, FeedXmlWriter xml)
    {
        Link("via", news.Via, null, xml);
        var owner = news.Centres[0];
        var origin = owner.Feed;
        if (origin != request.List.Feed)
        {
            xml.Add("source", owner.Name, ("url", request.Addresses.Of(origin, FeedFormat.Rss)));
        }
    }

    private static void Date(string name, DateTimeOffset? time, FeedXmlWriter xml) =>
        xml.AddIfAny(name, time is { } at ? FeedXmlWriter.OldTime(at) : null);

    private static void Link(string relation, string? address, string? type, FeedXmlWriter xml)
    {
        if (address is not null)
        {
            xml.Add("atom:link", null, ("rel", relation), ("type", type), ("href", address));
        }
    }
}
