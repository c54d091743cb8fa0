using System.Globalization;
using System.Security;
using System.Text;
using System.Text.RegularExpressions;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Feeds;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Sitemaps;

/// <summary>
/// Generates the sitemaps for search engines (sitemaps.org): an index, because one sitemap may have at most 50,000
/// URLs.
/// </summary>
internal sealed partial class SitemapPages(IGrainFactory grains, IServiceProvider services) : ISiteSection
{
    private const string MediaType = "application/xml; charset=utf-8";
    private const string Namespace = "http://www.sitemaps.org/schemas/sitemap/0.9";

    /// <summary>
    /// The range of places in the feed of all updates that one sitemap covers. Some places are empty.
    /// </summary>
    private const int PlacesInList = 10_000;

    private const int Batch = 500;
    private const int MaxEntries = 45_000;

    /// <summary>None: files are mapped one by one.</summary>
    public ImmutableArray<string> RootSegments => [];

    public Task<Outcome<SitePage>>? RenderPage(
        string[] path,
        SiteContext at,
        PageQuery query,
        CancellationToken cancellation
    ) =>
        path switch
        {
            ["robots.txt"] => Task.FromResult<Outcome<SitePage>>(RenderRobotsTxt(at)),
            ["sitemap.xml"] => RenderIndex(at, cancellation),
            ["sitemap-sider.xml"] => RenderOtherPagesSitemap(at, cancellation),
            [var list] when NewsSitemapPattern().Match(list) is { Success: true } number => RenderNewsSitemap(
                at,
                int.Parse(number.Groups[1].ValueSpan, CultureInfo.InvariantCulture),
                cancellation
            ),
            _ => null,
        };

    public bool CanPageBeLarge(string[] path) =>
        path is [var file] && file.StartsWith("sitemap-", StringComparison.Ordinal);

    /// <summary>Returns <c>robots.txt</c>, which excludes search results and the API.</summary>
    private static SitePage RenderRobotsTxt(SiteContext at) =>
        new(
            $"User-agent: *\nDisallow: /sok\nDisallow: /nn/sok\nDisallow: /en/sok\nDisallow: /v1/\n\nSitemap: {at.PublicOrigin}/sitemap.xml\n"
        )
        {
            MediaType = "text/plain; charset=utf-8",
        };

    private async Task<Outcome<SitePage>> RenderIndex(SiteContext at, CancellationToken cancellation)
    {
        var newest = await grains.FeedQueries.ListEntries(FeedId.All, long.MaxValue, 1, cancellation);
        var lists = newest.IsEmpty ? 0 : (newest[0].Place / PlacesInList) + 1;
        StringBuilder xml = new(
            $"<?xml version=\"1.0\" encoding=\"utf-8\"?>\n<sitemapindex xmlns=\"{Namespace}\">\n<sitemap><loc>{at.PublicOrigin}/sitemap-sider.xml</loc></sitemap>\n"
        );
        for (var list = 1; list <= lists; list++)
        {
            xml.Append(
                CultureInfo.InvariantCulture,
                $"<sitemap><loc>{at.PublicOrigin}/sitemap-nyheter-{list}.xml</loc></sitemap>\n"
            );
        }

        return new SitePage(xml.Append("</sitemapindex>\n").ToString()) { MediaType = MediaType };
    }

    /// <summary>Returns the sitemap of updates in one range of the feed of all updates.</summary>
    private async Task<Outcome<SitePage>> RenderNewsSitemap(SiteContext at, int list, CancellationToken cancellation)
    {
        var first = (list - 1L) * PlacesInList;
        List<SitemapEntry> pages = [];
        for (var before = first + PlacesInList; before > first; )
        {
            var entries = await grains.FeedQueries.ListEntries(FeedId.All, before, Batch, cancellation);
            pages.AddRange(
                entries
                    .Where(it => it.Place >= first)
                    .Select(entry => new SitemapEntry(
                        at.Links.PathOf(entry.Update, Languages.Choose(entry.Texts, at.Words.Language)!.Title),
                        entry.Revised ?? entry.Published
                    ))
            );
            before = entries.Length < Batch ? first : entries[^1].Place;
        }

        return pages.Count == 0 ? SiteRefusals.NoSuchPage : RenderUrlSet(at, pages);
    }

    /// <summary>Returns the sitemap of all other pages.</summary>
    private async Task<Outcome<SitePage>> RenderOtherPagesSitemap(SiteContext at, CancellationToken cancellation) =>
        RenderUrlSet(
            at,
            await services
                .GetServices<ISiteSection>()
                .ToAsyncEnumerable()
                .SelectMany(it => it.SitemapEntries(at, cancellation))
                .Take(MaxEntries)
                .ToListAsync(cancellation)
        );

    [GeneratedRegex(@"^sitemap-nyheter-([1-9][0-9]{0,6})\.xml$", RegexOptions.CultureInvariant)]
    private static partial Regex NewsSitemapPattern();

    private static SitePage RenderUrlSet(SiteContext at, IEnumerable<SitemapEntry> pages)
    {
        StringBuilder xml = new($"<?xml version=\"1.0\" encoding=\"utf-8\"?>\n<urlset xmlns=\"{Namespace}\">\n");
        foreach (var (address, changed) in pages)
        {
            xml.Append("<url><loc>").Append(SecurityElement.Escape(at.PublicOrigin + address)).Append("</loc>");
            xml.Append(
                changed is { } day ? $"<lastmod>{NorwegianDates.FormatRfc3339(day)}</lastmod></url>\n" : "</url>\n"
            );
        }

        return new(xml.Append("</urlset>\n").ToString()) { MediaType = MediaType };
    }
}
