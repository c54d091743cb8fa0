using System.Text.RegularExpressions;
using NetworkBackend.Formats.FeedParsing.Reading;
using NetworkBackend.Sources.WordPress;

namespace NetworkBackend.Sources.Finding;

/// <summary>A page whose address somebody has entered as a source. Pure.</summary>
/// <param name="Address">Its final URL.</param>
/// <param name="LinkedFeeds">The feeds that it links to, in its own order.</param>
/// <param name="Api">The root of its WordPress's API; null if it names none.</param>
/// <param name="Html">Its markup.</param>
internal sealed partial record WebPage(Uri Address, ImmutableArray<string> LinkedFeeds, string? Api, string Html)
{
    /// <summary>True for the list of one category in WordPress.</summary>
    public bool IsCategory =>
        CategoryMarkupPattern().IsMatch(Html)
        || (Api is not null && CategoryUrlPattern().IsMatch(Address.PathAndQuery));

    /// <summary>
    /// The feeds to try, the best first. A category's page links first to the whole site's feed, which can be a parent
    /// organisation's, so only its own counts.
    /// </summary>
    public IEnumerable<string> CandidateFeeds()
    {
        var linked = LinkedFeeds.Where(it => !CommentFeeds.IsCommentFeedUrl(it)).ToList();
        var own = linked.Where(it => PageOf(new Uri(it)) == PageOf(Address)).ToList();
        if (IsCategory)
        {
            // Some themes link to no feed. The page's own is then where WordPress always has it.
            return own.Count > 0 ? own : [GuessOwnFeed()];
        }

        string[] ofSite = Api is null ? [] : [$"{WordPressApi.SiteOf(Api)}?feed=rss2"];
        return own.Union(linked).Union(ofSite);
    }

    /// <summary>True for the front page of a host, or of a site in a folder.</summary>
    public bool IsFrontPageOf(ParsedFeed feed)
    {
        var isHomePage = feed.HomePageUrl is { } home && PageOf(new Uri(home)) == PageOf(Address);
        return isHomePage || Address.PathAndQuery == "/";
    }

    /// <summary>The page that a feed's address belongs to; null if it does not end as WordPress's feeds do.</summary>
    public static Uri? PageOfFeed(Uri feed)
    {
        var page = WithoutFeed(feed);
        return page == feed.AbsoluteUri ? null : new Uri(page);
    }

    private string GuessOwnFeed()
    {
        var firstPage = PageNumberPattern().Replace(Address.GetLeftPart(UriPartial.Query), "");
        return firstPage.Contains('?', StringComparison.Ordinal)
            ? $"{firstPage}&feed=rss2"
            : $"{firstPage.TrimEnd('/')}/feed/";
    }

    /// <summary>What a list's pages and its feed have in common.</summary>
    private static string PageOf(Uri address)
    {
        Uri page = new(PageNumberPattern().Replace(WithoutFeed(address), ""));
        return $"{page.Host}{page.AbsolutePath.TrimEnd('/')}{page.Query}";
    }

    private static string WithoutFeed(Uri address)
    {
        var parameters = address.Query.TrimStart('?').Split('&', StringSplitOptions.RemoveEmptyEntries);
        var query = string.Join('&', parameters.Where(it => !it.StartsWith("feed=", StringComparison.Ordinal)));
        var path = FeedPathPattern().Replace(address.AbsolutePath, "/");
        return $"{address.GetLeftPart(UriPartial.Authority)}{path}{(query.Length > 0 ? "?" : "")}{query}";
    }

    [GeneratedRegex(@"(?:/comments)?/feed(?:/(?:rss2?|atom))?/?$")]
    private static partial Regex FeedPathPattern();

    [GeneratedRegex(@"(?<=/)page/\d+/?(?=\?|$)|&paged=\d+")]
    private static partial Regex PageNumberPattern();

    [GeneratedRegex("/(?:category|kategori)/|[?&](?:cat|category_name)=")]
    private static partial Regex CategoryUrlPattern();

    [GeneratedRegex("""wp/v2/categories/\d+["']|<body[^<>]{0,200}class=["']archive (?:paged )?category """)]
    private static partial Regex CategoryMarkupPattern();
}
