using NetworkBackend.Formats.FeedParsing.Reading.Markup;

namespace NetworkBackend.Formats.FeedParsing.Reading.Formats;

/// <summary>Finds the feeds that an HTML page links to.</summary>
internal static class LinkedFeeds
{
    public static ParsedFeed ReadPageAsFeedLinks(Element root, FeedParseContext context)
    {
        context.Flaws.Add(
            FlawCodes.IsAPage,
            "The document is a web page, not a feed. Use the URL of a feed; those that the page links to are listed."
        );
        var allElements = Descendants(root).ToList();
        var baseUrl = FeedUrls.ResolveBase(
            allElements.FirstOrDefault(it => it.Name == "base")?["href"],
            context.FeedUrl
        );
        return new()
        {
            Format = SourceFormat.Page,
            Title = FeedTitleText.HtmlToPlainLine(allElements.FirstOrDefault(it => it.Name == "title")?.Text),
            DiscoveredFeeds =
            [
                .. allElements
                    .Where(it => it.Name == "link" && IsFeedLink(it))
                    .Select(element =>
                        FeedUrls.ToAbsoluteWebUrl(element["href"], baseUrl, context.Flaws) is { } address
                            ? new LinkedFeed(address, FeedTitleText.HtmlToPlainLine(element["title"]), element["type"]!)
                            : null
                    )
                    .OfType<LinkedFeed>()
                    .DistinctBy(it => it.Address)
                    .Take(20),
            ],
        };
    }

    private static bool IsFeedLink(Element link) =>
        link["rel"]?.Split(' ').Contains("alternate", StringComparer.OrdinalIgnoreCase) == true
        && link["type"]?.Trim().ToLowerInvariant()
            is "application/rss+xml"
                or "application/atom+xml"
                or "application/feed+json"
                or "application/rdf+xml";

    private static IEnumerable<Element> Descendants(Element element) =>
        element.Children.SelectMany(it => Descendants(it).Prepend(it));
}
