using System.Globalization;
using NetworkBackend.Api.Http.Addresses;

namespace NetworkBackend.Api.Site;

/// <summary>
/// Finds where the content of an earlier website is now, given a URL that others still link to. Thread-safe.
/// </summary>
internal sealed class OldSites(IGrainFactory grains) : ISingleton
{
    private const int MaxSearchLength = 500;

    /// <summary>The program of WordPress, which a URL can name.</summary>
    private const string Program = "/index.php";

    /// <summary>Queries with an id, which WordPress accepts for every text, file and category.</summary>
    private static readonly string[] ids = ["p", "page_id", "attachment_id", "cat"];

    /// <summary>The path on this site; null if no earlier site had the URL.</summary>
    /// <param name="isOnlyOfHost">
    /// True if this site has a page there, too, so that only what the same host had before counts.
    /// </param>
    public async Task<string?> FindNewPath(HttpContext http, bool isOnlyOfHost)
    {
        var request = http.Request;
        if (request.Path.Value is "/" or Program && request.Query["s"] is [{ Length: > 0 and < MaxSearchLength } words])
        {
            return $"/sok?q={Uri.EscapeDataString(words)}";
        }

        // A site can have been in a folder, such as /kurs/?p=12.
        var folder = request.Path.Value!.TrimEnd('/');
        foreach (
            var address in new[]
            {
                OldAddressFromWordPressQuery(request.Query) is { } query ? $"{folder}{query}" : null,
                folder,
            }
        )
        {
            if (
                address is { Length: > 0 and < MaxSearchLength }
                && await grains.PageQueries.GetRedirectTarget(
                    address,
                    request.Host.Host,
                    isOnlyOfHost,
                    http.RequestAborted
                )
                    is { } there
            )
            {
                return there;
            }
        }

        return request.Path == Program ? "/" : null;
    }

    /// <summary>The page of the centre whose earlier site had this host; null if the host had none.</summary>
    public Task<string?> FindCentrePageByHost(string host, CancellationToken cancellation) =>
        grains.PageQueries.GetRedirectTarget("?", host, isOnlyOfHost: true, cancellation);

    /// <summary>The path or query under which the content is known; null for the front page.</summary>
    internal static string? OldAddressFromWordPressQuery(IQueryCollection query)
    {
        if (ids.FirstOrDefault(query.ContainsKey) is { } id)
        {
            return $"?{id}={query[id]}";
        }

        if (query["tag"] is [{ Length: > 0 } tag])
        {
            return $"/tag/{tag}";
        }

        if (
            query["m"] is [{ Length: >= 6 } month]
            && int.TryParse(month[..6], NumberStyles.None, CultureInfo.InvariantCulture, out _)
        )
        {
            return $"/{month[..4]}/{month[4..6]}";
        }

        if (query.ContainsKey("author") || query.ContainsKey("author_name"))
        {
            return "/author";
        }

        return query.ContainsKey("feed") ? "/feed" : null;
    }
}

/// <summary>
/// Redirects URLs of earlier websites. WordPress ends its URLs with a slash and this site does not, so with a slash the
/// page of the host's own earlier site comes first; without one, the page of this site.
/// </summary>
internal sealed class OldSiteMiddleware(RequestDelegate next, OldSites old)
{
    public async Task InvokeAsync(HttpContext http)
    {
        var request = http.Request;
        var hasPage = http.GetEndpoint() is not null;
        var slash = http.Features.Get<TrailingSlash>();
        var isRead = HttpMethods.IsGet(request.Method) || HttpMethods.IsHead(request.Method);
        var isSiteRead = isRead && !request.Path.StartsWithSegments("/v1");
        var mayBeOld =
            isSiteRead && (slash is not null || !hasPage || (request.Path == "/" && request.QueryString.HasValue));
        if (mayBeOld && await old.FindNewPath(http, isOnlyOfHost: hasPage && request.Path != "/") is { } target)
        {
            await new RedirectResult(target, IsPermanent: true).ExecuteAsync(http);
        }
        else if (slash is not null)
        {
            await new RedirectResult(slash.Without, IsPermanent: true).ExecuteAsync(http);
        }
        else
        {
            await next(http);
        }
    }
}
