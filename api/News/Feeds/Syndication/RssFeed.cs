using NetworkBackend.Feeds;

namespace NetworkBackend.Api.Feeds.Syndication;

/// <summary>
/// Writes a feed as RSS 2.0. RSS has no tombstones, so updates that left the feed are missing. Marked as withdrawn, they would be the newest story for readers
/// and on the websites that show the feed.
/// </summary>
internal static class RssFeed
{
    /// <summary>The refresh interval for readers without WebSub, in minutes.</summary>
    private const string TimeToLive = "60";

    private static readonly (string, string)[] spaces =
    [
        ("atom", "http://www.w3.org/2005/Atom"),
        ("content", "http://purl.org/rss/1.0/modules/content/"),
        ("dc", "http://purl.org/dc/elements/1.1/"),
    ];

    public static byte[] Write(FeedOutput sheet)
    {
        using FeedXmlWriter xml = new();
        xml.OpenRoot("rss", null, spaces, ("version", "2.0")).Open("channel");
        xml.Add("title", sheet.Title).Add("link", sheet.Self(FeedFormat.Html)).Add("description", sheet.Words.Feeds).Add("language", sheet.Words.Region);
        xml.AddIfAny("lastBuildDate", sheet.Changed is { } changed ? FeedXmlWriter.OldTime(changed) : null).Add("generator", "Network backend")
            .Add("ttl", TimeToLive);
        Link("self", sheet.Self(FeedFormat.Rss), FeedFormat.Rss.Type, xml);
        Link("hub", sheet.Hub, null, xml);
        Link("next", sheet.NextOf(FeedFormat.Rss), FeedFormat.Rss.Type, xml);
        foreach (var entry in sheet.Entries)
        {
            Write(entry, sheet, xml);
        }

        return xml.Close().Close().ToArray();
    }

    private static void Write(FeedOutputEntry entry, FeedOutput sheet, FeedXmlWriter xml)
    {
        // always escaped HTML
        xml.Open("item").Add("title", entry.Text.Title).Add("link", sheet.Addresses.Of(entry.Update, entry.Text.Language)).Add(
            "description", FeedXmlWriter.AsHtml(entry.Text.Summary));
        if (entry.Of.Picture is { } picture)
        {
            xml.AddPicture(picture, sheet.Addresses.Site);
        }

        // Most readers know one only: the sound of a podcast.
        if (Enclosure.Of(entry.Of, sheet.Addresses.Site).FirstOrDefault() is { } enclosure)
        {
            xml.Add("enclosure", null, ("url", enclosure.Url), ("length", enclosure.LengthOrZero), ("type", enclosure.MediaType));
            xml.AddDuration(enclosure.Seconds);
        }

        foreach (var centre in entry.Of.Centres)
        {
            xml.Add("dc:creator", centre.Name);
        }

        foreach (var term in entry.Of.Topics.Concat(entry.Of.Tags))
        {
            xml.Add("category", term);
        }

        xml.Add("guid", FeedAddresses.IdOf(entry.Update), ("isPermaLink", "false")).Add("pubDate", FeedXmlWriter.OldTime(entry.Appeared));
        if (entry.Modified is { } modified)
        {
            xml.Add("atom:updated", FeedXmlWriter.Time(modified));
        }

        Link("via", entry.Of.Via, null, xml);
        var origin = FeedId.OfCentre(entry.Owner.Id);
        if (origin != sheet.Feed.Feed)
        {
            xml.Add("source", entry.Owner.Name, ("url", sheet.Addresses.Of(origin, FeedFormat.Rss)));
        }

        xml.Add("dc:language", entry.Text.Language).Add("content:encoded", entry.Html).Close();
    }

    private static void Link(string relation, string? address, string? type, FeedXmlWriter xml)
    {
        if (address is not null)
        {
            xml.Add("atom:link", null, ("rel", relation), ("type", type), ("href", address));
        }
    }
}
