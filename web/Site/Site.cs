using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Web;

/// <summary>The public website: routes a URL to its page and renders it for anonymous readers. Thread-safe.</summary>
internal sealed class Site(IEnumerable<ISiteSection> sections, SiteDirectory directory) : ISingleton
{
    private readonly ImmutableArray<ISiteSection> _sections = [.. sections];

    /// <summary>The first path segments of all pages, without the language prefix.</summary>
    public IEnumerable<string> RootSegments => _sections.SelectMany(it => it.RootSegments);

    /// <summary>Renders the page at a path.</summary>
    /// <param name="path">The path, with the language prefix.</param>
    /// <param name="query">The parsed query string.</param>
    /// <param name="host">The public scheme and host.</param>
    /// <returns>The page, a redirect, or the reason why there is none.</returns>
    public async Task<Outcome<SitePage>> RenderPage(
        string path,
        PageQuery query,
        string host,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var (words, here) = SplitLanguagePrefix(path);
        var at = await directory.WithCentresAndNetworks(
            new SiteContext(words, host, here, now) { FilterQuery = query.Chosen },
            cancellation
        );
        var parts = here[1..].Split('/');
        return
            _sections.Select(it => it.RenderPage(parts, at, query, cancellation)).FirstOrDefault(it => it is not null)
                is { } page
            ? await page
            : SiteRefusals.NoSuchPage;
    }

    /// <summary>True if the page at a path can have many megabytes.</summary>
    public bool CanPageBeLarge(string path)
    {
        var parts = SplitLanguagePrefix(path).Path[1..].Split('/');
        return _sections.Any(it => it.CanPageBeLarge(parts));
    }

    /// <summary>The language that a path selects, and the path without its prefix.</summary>
    public static (SiteWords Words, string Path) SplitLanguagePrefix(string path)
    {
        var words = SiteWords.FromPathPrefix(path) ?? SiteWords.Bokmal;
        return (words, path[words.Prefix.Length..] is { Length: > 0 } rest ? rest : "/");
    }
}
