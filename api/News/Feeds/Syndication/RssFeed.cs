using NetworkBackend.Feeds.Syndication;

namespace NetworkBackend.Api.Feeds.Syndication;

/// <summary>
/// Writes a feed as RSS 2.0. RSS has no tombstones, so updates that left the feed are missing. Marked as withdrawn,
/// they would be the newest story for readers and on the websites that show the feed.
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
        xml.StartRootElement(
            "rss",
            null,
            output.IsNews ? [atom, content, dublinCore] : [atom, dublinCore],
            ("version", "2.0")
        );
        xml.StartElement("channel").Add("title", output.Title).Add("link", output.Home);
        xml.Add("description", FeedXmlWriter.EscapeHtml(output.Description)).Add("language", output.Words.Region);
        if (output.IsNews)
        {
            WriteDate("lastBuildDate", output.Changed, xml);
            xml.Add("generator", "Network backend");
        }

        xml.Add("ttl", TimeToLive);
        WriteChannelLinks(output, xml);
        foreach (var entry in output.Entries)
        {
            Write(entry, output.Request, xml);
        }

        return xml.EndElement().EndElement().FinishAndGetBytes();
    }

    private static void WriteChannelLinks(FeedOutput output, FeedXmlWriter xml)
    {
        var request = output.Request;
        var first = request.FirstPageUrl(FeedFormat.Rss);
        var self = output.IsNews ? first : request.Url;
        WriteLink("self", self, FeedFormat.Rss.Type, xml);
        WriteLink("hub", request.Hub, null, xml);
        WriteLink("first", self == first ? null : first, FeedFormat.Rss.Type, xml);
        WriteLink("next", output.Next, FeedFormat.Rss.Type, xml);
    }

    private static void Write(FeedOutputEntry entry, FeedRequest request, FeedXmlWriter xml)
    {
        xml.StartElement("item").Add("title", entry.Title).Add("link", entry.Url);
        var description = FeedXmlWriter.EscapeHtml(entry.Summary);
        if (entry.News is { } syndicated)
        {
            xml.Add("description", description);
            WriteEnclosureAuthorsAndCategories(entry, xml);
            WriteGuidAndDate(entry, xml);
            xml.AddElementIfNotBlank(
                "atom:updated",
                entry.Modified is { } modified ? FeedXmlWriter.FormatRfc3339(modified) : null
            );
            WriteViaAndSource(syndicated, request, xml);
            WriteLink("related", entry.Related, type: null, xml);
            xml.Add("dc:language", entry.Language).Add("content:encoded", entry.Html);
        }
        else
        {
            xml.AddElementIfNotBlank("description", description);
            WriteGuidAndDate(entry, xml);
            WriteEnclosureAuthorsAndCategories(entry, xml);
        }

        // Pictures come last, or Python's feedparser takes a description for the entry's text.
        foreach (var figure in entry.Figures)
        {
            xml.AddPicture(figure, request.Site);
        }

        xml.EndElement();
    }

    private static void WriteGuidAndDate(FeedOutputEntry entry, FeedXmlWriter xml)
    {
        xml.Add("guid", entry.Id, ("isPermaLink", "false"));
        WriteDate("pubDate", entry.Appeared, xml);
    }

    private static void WriteEnclosureAuthorsAndCategories(FeedOutputEntry entry, FeedXmlWriter xml)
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
            xml.AddPodcastDuration(enclosure.Seconds);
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

    private static void WriteViaAndSource(SyndicatedEntry entry, FeedRequest request, FeedXmlWriter xml)
    {
        WriteLink("via", entry.Via, null, xml);
        var owner = entry.Centres[0];
        var origin = owner.Feed;
        if (origin != request.List.Feed)
        {
            xml.Add("source", owner.Name, ("url", request.Addresses.UrlOf(origin, FeedFormat.Rss)));
        }
    }

    private static void WriteDate(string name, DateTimeOffset? time, FeedXmlWriter xml) =>
        xml.AddElementIfNotBlank(name, time is { } at ? FeedXmlWriter.FormatRfc822(at) : null);

    private static void WriteLink(string relation, string? address, string? type, FeedXmlWriter xml)
    {
        if (address is not null)
        {
            xml.Add("atom:link", null, ("rel", relation), ("type", type), ("href", address));
        }
    }
}
