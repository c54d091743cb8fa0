using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.AspNetCore.Routing.Patterns;
using Microsoft.Net.Http.Headers;
using NetworkBackend.Api.Http.Auth;

namespace NetworkBackend.Api.Http.Addresses;

/// <summary>
/// Accepts only one URL for each resource. Routing would also accept a trailing slash, and caches, limits and the audit
/// log would see two resources. People and other sites add one to the URLs of pages, so these are redirected, after a
/// look at earlier sites.
/// </summary>
internal sealed class CanonicalUrlMiddleware(RequestDelegate next)
{
    public Task InvokeAsync(HttpContext http)
    {
        var request = http.Request;
        if (!IsCanonicalPath(request.Path.Value) && !ExternalIdPath.EndsInExternalId(request.Path.Value!))
        {
            if (BrowserPathWithoutTrailingSlash(request) is not { } page)
            {
                return GatewayProblems.RouteNotFound.ExecuteAsync(http);
            }

            request.Path = page;
            http.Features.Set(new TrailingSlash($"{request.Path.ToUriComponent()}{request.QueryString}"));
        }

        return next(http);
    }

    /// <summary>The path of a page without its trailing slash; null for API clients, which get a 404.</summary>
    private static string? BrowserPathWithoutTrailingSlash(HttpRequest request)
    {
        var isRead = HttpMethods.IsGet(request.Method) || HttpMethods.IsHead(request.Method);
        if (!isRead || request.Path.StartsWithSegments("/v1", StringComparison.OrdinalIgnoreCase))
        {
            return null;
        }

        var path = request.Path.Value!.TrimEnd('/');
        return path.Length > 0 && IsCanonicalPath(path) ? path : null;
    }

    internal static bool IsCanonicalPath(string? path) =>
        path is null or "" or "/"
        || (path[^1] != '/' && !path.Contains("//", StringComparison.Ordinal) && path.AsSpan().IndexOfAny(strange) < 0);

    private static readonly System.Buffers.SearchValues<char> strange = System.Buffers.SearchValues.Create("%\\\0");
}

/// <summary>
/// Marks a request for a page whose URL ends with a slash. The path of the request has none any more.
/// </summary>
/// <param name="Without">The URL without the slash, to redirect to.</param>
internal sealed record TrailingSlash(string Without);

/// <summary>
/// Accepts paths only in the case of their route. Ids are left to their own validation, which explains the error.
/// </summary>
internal sealed class PathCaseValidationMiddleware(RequestDelegate next)
{
    public Task InvokeAsync(HttpContext http) =>
        http.GetEndpoint() is RouteEndpoint endpoint
        && !MatchesRouteCase(endpoint.RoutePattern, http.Request.Path.Value!)
            ? GatewayProblems.RouteNotFound.ExecuteAsync(http)
            : next(http);

    internal static bool MatchesRouteCase(RoutePattern pattern, string path)
    {
        if (!path.Any(char.IsAsciiLetterUpper))
        {
            return true;
        }

        var given = path.Split('/', StringSplitOptions.RemoveEmptyEntries);
        return pattern
            .PathSegments.Zip(given)
            .All(it => it.First.Parts is not [RoutePatternLiteralPart { Content: var word }] || word == it.Second);
    }
}

/// <summary>Returns 406 if the client does not accept JSON and the endpoint has nothing else.</summary>
internal sealed class RequireJsonAcceptMiddleware(RequestDelegate next)
{
    public Task InvokeAsync(HttpContext http)
    {
        var isAcceptable =
            http.Request.Headers.Accept.Count == 0
            || http.GetEndpoint()?.Metadata.GetMetadata<Operation>() is null
            || AcceptsJson(http.Request)
            || IsFileEndpoint(http)
            || AcceptsProblemAsOnlyBody(http);
        return isAcceptable ? next(http) : GatewayProblems.NotAcceptable.ExecuteAsync(http);
    }

    internal static bool AcceptsJson(HttpRequest request)
    {
        var accept = request.Headers.Accept;
        if (accept.Count == 1 && accept[0] is "*/*" or "application/json")
        {
            return true;
        }

        // An invalid header is ignored.
        if (!MediaTypeHeaderValue.TryParseList(accept, out var ranges))
        {
            return true;
        }

        // The most specific media range decides (RFC 9110, 12.5.1).
        var best = ranges.Where(MatchesJson).OrderByDescending(SpecificityOf).FirstOrDefault();
        return best is not null && best.Quality != 0;
    }

    private static int SpecificityOf(MediaTypeHeaderValue range) =>
        range switch
        {
            { MatchesAllTypes: true } => 0,
            { MatchesAllSubTypes: true } => 1,
            _ => 2,
        };

    /// <summary>
    /// True for endpoints that return a file. Its path names the format, and clients request feeds, calendars and
    /// figures with many media types (<c>text/xml</c>), so <c>Accept</c> is ignored, as RFC 9110 (12.5.1) allows.
    /// </summary>
    private static bool IsFileEndpoint(HttpContext http) =>
        http.GetEndpoint()!
            .Metadata.GetOrderedMetadata<IProducesResponseTypeMetadata>()
            .Any(it => it.Type == typeof(Stream));

    /// <summary>Where success has no body, generated clients accept only the media type of errors.</summary>
    private static bool AcceptsProblemAsOnlyBody(HttpContext http) =>
        !http.GetEndpoint()!
            .Metadata.GetOrderedMetadata<IProducesResponseTypeMetadata>()
            .Any(it => it.ContentTypes.Contains("application/json"))
        && http.Request.GetTypedHeaders()
            .Accept.Any(it => it.MediaType.Equals("application/problem+json", StringComparison.OrdinalIgnoreCase));

    private static bool MatchesJson(MediaTypeHeaderValue range) =>
        range.MatchesAllTypes
        || (
            range.Type.Equals("application", StringComparison.OrdinalIgnoreCase)
            && (range.MatchesAllSubTypes || range.SubType.Equals("json", StringComparison.OrdinalIgnoreCase))
        );
}
