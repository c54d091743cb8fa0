using NetworkBackend.Sources.Reading.Markup;

namespace NetworkBackend.Sources.Reading.Formats;

/// <summary>Finds the feeds that an HTML page links to.</summary>
internal static class LinkedFeeds
{
    public static ParsedFeed Read(Element root, Reading reading)
    {
        reading.Flaws.Add(
            FlawCodes.IsAPage,
            "The document is a web page, not a feed. Use the URL of a feed; those that the page links to are listed."
        );
        var all = Within(root).ToList();
        var at = Addresses.Base(all.FirstOrDefault(it => it.Name == "base")?["href"], reading.Address);
        return new()
        {
            Format = SourceFormat.Page,
            Title = FeedHeading.OfHtml(all.FirstOrDefault(it => it.Name == "title")?.Text),
            Feeds =
            [
                .. all.Where(it => it.Name == "link" && IsFeed(it))
                    .Select(element =>
                        Addresses.Whole(element["href"], at, reading.Flaws) is { } address
                            ? new LinkedFeed(address, FeedHeading.OfHtml(element["title"]), element["type"]!)
                            : null
                    )
                    .OfType<LinkedFeed>()
                    .DistinctBy(it => it.Address)
                    .Take(20),
            ],
        };
    }

    private static bool IsFeed(Element link) =>
        link["rel"]?.Split(' ').Contains("alternate", StringComparer.OrdinalIgnoreCase) == true
        && link["type"]?.Trim().ToLowerInvariant()
            is "application/rss+xml"
                or "application/atom+xml"
                or "application/feed+json"
                or "application/rdf+xml";

    private static IEnumerable<Element> Within(Element element) =>
        element.Children.SelectMany(it => Within(it).Prepend(it));
}
