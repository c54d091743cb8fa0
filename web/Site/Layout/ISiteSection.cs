namespace NetworkBackend.Web.Layout;

/// <summary>Pages of the public site that belong together. Found by type.</summary>
internal interface ISiteSection : ISingleton
{
    /// <summary>The first parts of their paths. Everything below them belongs to the section.</summary>
    ImmutableArray<string> RootSegments { get; }

    /// <summary>Renders a page; null if the section has none at this path.</summary>
    /// <param name="path">The parts of the path, without the language.</param>
    /// <param name="at">The context.</param>
    /// <param name="query">The parsed query string.</param>
    Task<Outcome<SitePage>>? RenderPage(string[] path, SiteContext at, PageQuery query, CancellationToken cancellation);

    /// <summary>True if the page at a path can have many megabytes. Few of those are rendered at a time.</summary>
    bool CanPageBeLarge(string[] path) => false;

    /// <summary>The pages that search engines should know.</summary>
    IAsyncEnumerable<SitemapEntry> SitemapEntries(SiteContext at, CancellationToken cancellation) =>
        AsyncEnumerable.Empty<SitemapEntry>();
}

/// <summary>A page in the sitemap.</summary>
/// <param name="LastModified">When it changed; null if unknown.</param>
internal sealed record SitemapEntry(string PagePath, DateTimeOffset? LastModified = null)
{
    private const int Batch = 500;

    /// <summary>Entries for everything that a query returns in several parts.</summary>
    /// <param name="read">Returns at most so many after the last one.</param>
    /// <param name="entryOf">The entry of one; null to leave it out.</param>
    public static async IAsyncEnumerable<SitemapEntry> ReadAll<T>(
        Func<T?, int, Task<ImmutableArray<T>>> read,
        Func<T, SitemapEntry?> entryOf
    )
        where T : class
    {
        T? last = null;
        while (true)
        {
            var found = await read(last, Batch);
            foreach (var entry in found.Select(entryOf).OfType<SitemapEntry>())
            {
                yield return entry;
            }

            if (found.Length < Batch)
            {
                yield break;
            }

            last = found[^1];
        }
    }
}

/// <summary>An entry of the site's menu. Found by type.</summary>
/// <param name="Label">Its text.</param>
internal sealed record SiteMenuEntry(
    int SortOrder,
    Func<SiteLinks, string> PagePath,
    Func<Words.SiteWords, string> Label
);
