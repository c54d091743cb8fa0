using NetworkBackend.Html.Converting;

namespace NetworkBackend.Formats.FeedParsing.Reading;

/// <summary>Resolves URLs in feeds, and accepts only http and https.</summary>
internal static class FeedUrls
{
    /// <summary>The absolute URL; null if it is not http or https.</summary>
    /// <param name="reference">The reference in the feed.</param>
    /// <param name="flaws">Collects invalid URLs.</param>
    public static string? ToAbsoluteWebUrl(string? reference, Uri baseUrl, FlawList flaws)
    {
        var text = reference?.Trim().ReplaceLineEndings("");
        if (string.IsNullOrEmpty(text))
        {
            return null;
        }

        if (Uri.TryCreate(baseUrl, text, out var absolute) && IsHttpOrHttps(absolute))
        {
            return absolute.AbsoluteUri;
        }

        flaws.Add(FlawCodes.AddressRefused, "A URL in the feed is invalid; it was ignored.");
        return null;
    }

    /// <summary>The base URL of an element, from its own reference or the outer one.</summary>
    public static Uri ResolveBase(string? reference, Uri outer) =>
        !string.IsNullOrWhiteSpace(reference)
        && Uri.TryCreate(outer, reference.Trim(), out var baseUrl)
        && IsHttpOrHttps(baseUrl)
            ? baseUrl
            : outer;

    /// <summary>
    /// The base URL of relative links in an item's text. A feed can lie on another server than the site that it is
    /// about, for example at FeedBurner. Relative links belong to that site, unless the document names another base
    /// (<c>xml:base</c>).
    /// </summary>
    /// <param name="item">The URL of the item.</param>
    /// <param name="home">The URL of the site.</param>
    /// <param name="baseUrl">The base URL of the item's element.</param>
    /// <param name="feed">The URL of the feed.</param>
    public static Uri BaseForItemText(string? item, string? home, Uri baseUrl, Uri feed)
    {
        var site = home is null ? feed : new Uri(home);
        var page = item is null ? site : new Uri(item);
        if (baseUrl != feed || site.Host == feed.Host || page.Host == feed.Host)
        {
            return baseUrl;
        }

        return page.Host == site.Host ? page : site;
    }

    public static bool IsHttpOrHttps(Uri address) => LinkCleaner.IsWebUrl(address);
}
