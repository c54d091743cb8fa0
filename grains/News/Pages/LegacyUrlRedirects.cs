using System.Text.RegularExpressions;

namespace NetworkBackend.Pages;

/// <summary>The URLs of earlier websites, and where their content is now.</summary>
internal static partial class LegacyUrlRedirects
{
    /// <summary>Stands for the front page of an earlier website.</summary>
    public const string Front = "?";

    /// <summary>A URL can have several additions, such as a page number and a feed.</summary>
    private const int MaxAdditions = 4;

    /// <summary>Adds or replaces a redirect.</summary>
    /// <param name="host">The host of the earlier site; empty for any.</param>
    /// <param name="path">The path or query, as <see cref="NormalisePath"/> returns it.</param>
    /// <param name="target">The path on this site.</param>
    public static Statement SaveRedirectStatement(string host, string path, string target)
    {
        var normalHost = NormaliseHost(host);
        return Statement.Of(
            $"""
            INSERT INTO old_address (path, host, target) VALUES ({path}, {normalHost}, {target}) ON CONFLICT (path, host) DO UPDATE SET target = excluded.target
            """
        );
    }

    /// <summary>The path for comparisons: unescaped, in lower case, without a trailing or repeated slash.</summary>
    public static string NormalisePath(string path) =>
        RepeatedSlashesPattern().Replace(Uri.UnescapeDataString(path), "/").TrimEnd('/').ToLowerInvariant();

    /// <summary>
    /// The paths under which the content of a URL can be stored, the best first: WordPress has many URLs for the same
    /// content.
    /// </summary>
    public static ImmutableArray<string> CandidatePathsOf(string address)
    {
        var path = NormalisePath(address);
        var paths = ImmutableArray.CreateBuilder<string>();
        for (var i = 0; i <= MaxAdditions && path.Length > 0 && !paths.Contains(path); i++)
        {
            paths.Add(path);
            path = WordPressSuffixPattern().Replace(path, "$1");
        }

        var withoutScript = paths.Select(it => IndexPhpSegmentPattern().Replace(it, ""));
        var additional = withoutScript.Where(it => it.Length > 0 && !paths.Contains(it)).ToArray();
        paths.AddRange(additional);

        return paths.ToImmutable();
    }

    /// <summary>Chooses the target of a URL among the redirects for <see cref="CandidatePathsOf"/>.</summary>
    /// <param name="address">The path or query.</param>
    /// <param name="host">The host that was asked.</param>
    /// <param name="isOnlyOfHost">True to ignore the redirects of other hosts.</param>
    /// <param name="known">The redirects.</param>
    /// <returns>The path on this site; null if there is none.</returns>
    public static string? ChooseTarget(
        string address,
        string host,
        bool isOnlyOfHost,
        ImmutableArray<(string Path, string Host, string Target)> known
    )
    {
        foreach (var path in CandidatePathsOf(address))
        {
            var redirects = known.Where(it => it.Path == path).ToArray();
            var ofThisHost = redirects.FirstOrDefault(it => it.Host == NormaliseHost(host)).Target;
            if (ofThisHost is not null)
            {
                return RedirectTargetWithRequestedWidth(address, ofThisHost);
            }

            if (redirects.Length > 0 && !isOnlyOfHost)
            {
                var ofOtherHosts = redirects
                    .Where(it => it.Host.Length > 0)
                    .Select(it => it.Target)
                    .Distinct()
                    .ToArray();
                var ofAnyHost = redirects.FirstOrDefault(it => it.Host.Length == 0).Target;
                var target = ofOtherHosts is [var only] ? only : ofAnyHost ?? SearchUrlForPath(path);
                return RedirectTargetWithRequestedWidth(address, target);
            }
        }

        return null;
    }

    /// <summary>The host for comparisons: a site has the same pages with and without <c>www</c>.</summary>
    public static string NormaliseHost(string host)
    {
        var lower = host.ToLowerInvariant();
        return lower.StartsWith("www.", StringComparison.Ordinal) ? lower[4..] : lower;
    }

    /// <summary>
    /// A search for the words in a path that several sites had, which finds the pages of all of them.
    /// </summary>
    private static string? SearchUrlForPath(string path) =>
        path.StartsWith('/')
            ? $"/sok?q={Uri.EscapeDataString(path[(path.LastIndexOf('/') + 1)..].Replace('-', ' '))}"
            : null;

    /// <summary>A smaller copy of a picture leads to one of about the same width.</summary>
    private static string? RedirectTargetWithRequestedWidth(string address, string? target)
    {
        if (target is null || PictureSizeSuffixPattern().Match(address) is not { Success: true } size)
        {
            return target;
        }

        var width = size.Groups[1].Value;
        return OwnPictureUrlWithWidthPattern().Replace(target, it => $"{it.Groups[1].Value}-{width}.jpg");
    }

    /// <summary>The entry script of WordPress, which a URL can name.</summary>
    [GeneratedRegex(@"/index\.php(?=[/?]|$)")]
    private static partial Regex IndexPhpSegmentPattern();

    [GeneratedRegex("/{2,}")]
    private static partial Regex RepeatedSlashesPattern();

    /// <summary>
    /// What WordPress adds to the URL of a text, a list or a picture: a page number, a feed, a day after the month, the
    /// name of an author, the size of a copy.
    /// </summary>
    [GeneratedRegex(
        @"(?:/(?:feed|(?<=/feed/)(?:rss2?|atom|rdf)|amp|embed|trackback|(?:comment-)?page[/-][0-9]+|[0-9]{1,3})|(?<=/author)/[^/]+|-[0-9]{1,5}x[0-9]{1,5}(\.[a-z0-9]+))$"
    )]
    private static partial Regex WordPressSuffixPattern();

    [GeneratedRegex(@"-([0-9]{1,4})x[0-9]{1,5}\.[A-Za-z0-9]+$")]
    private static partial Regex PictureSizeSuffixPattern();

    [GeneratedRegex(@"^(/pictures/[a-z0-9-]+)-[0-9]+\.jpg$")]
    private static partial Regex OwnPictureUrlWithWidthPattern();
}
