using Microsoft.Extensions.Primitives;

namespace NetworkBackend.Api.Http.Browsers;

/// <summary>
/// Security headers for browsers: no content sniffing, no scripts or other resources, and public data may be read by
/// any site. Every response has them, so that shared caches never store one without, and new endpoints are strict by
/// default.
/// </summary>
internal static class SecurityHeaders
{
    private static readonly StringValues noSniff = "nosniff";
    private static readonly StringValues noReferrer = "no-referrer";
    private static readonly StringValues nothing = "default-src 'none'; frame-ancestors 'none'";
    private static readonly StringValues styles =
        "default-src 'none'; style-src 'unsafe-inline'; sandbox; frame-ancestors 'none'";
    private static readonly StringValues anyone = "*";
    private static readonly StringValues site =
        "default-src 'none'; style-src 'self'; img-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'";
    private static readonly StringValues siteWithScript = $"{site}; script-src 'self'";
    private static readonly StringValues desk =
        "default-src 'none'; style-src 'self'; script-src 'self'; connect-src 'self'; img-src 'self' blob:; form-action 'self'; base-uri 'none'; frame-ancestors 'none'";

    private static readonly StringValues anySite = "cross-origin";
    private static readonly StringValues ownSite = "same-origin";
    private static readonly StringValues withoutPath = "strict-origin";
    private static readonly StringValues exposed =
        "Content-Disposition, ETag, Idempotency-Replayed, Link, Location, RateLimit, RateLimit-Policy, Retry-After, X-Position, X-Trace-Id";

    /// <summary>A year, without subdomains, which may belong to others.</summary>
    private static readonly StringValues onlyTls = "max-age=31536000";

    /// <summary>Headers for every response.</summary>
    public static void WriteDefaults(HttpContext http)
    {
        var headers = http.Response.Headers;
        headers.XContentTypeOptions = noSniff;
        headers.ContentSecurityPolicy = nothing;
        headers["Referrer-Policy"] = noReferrer;
        if (http.Request.IsHttps)
        {
            headers.StrictTransportSecurity = onlyTls;
        }

        if (HttpMethods.IsGet(http.Request.Method) || HttpMethods.IsHead(http.Request.Method))
        {
            headers["Cross-Origin-Resource-Policy"] = anySite;
            headers.AccessControlAllowOrigin = anyone;
            headers.AccessControlExposeHeaders = exposed;
        }
        else
        {
            headers["Cross-Origin-Resource-Policy"] = ownSite;
        }
    }

    /// <summary>
    /// Headers for a page of the documentation: own styles and pictures, no scripts, and forms only to this server.
    /// </summary>
    public static void WriteForDocsPage(HttpContext http) => http.Response.Headers.ContentSecurityPolicy = site;

    /// <summary>
    /// Headers for a page of the site: own styles and pictures, no scripts, and forms only to this server.
    /// </summary>
    public static void WriteForSite(HttpContext http) => http.Response.Headers.ContentSecurityPolicy = site;

    /// <summary>The same for a page that runs one of the site's own scripts, which can connect to nothing.</summary>
    public static void WriteForSiteWithScript(HttpContext http) =>
        http.Response.Headers.ContentSecurityPolicy = siteWithScript;

    /// <summary>
    /// Headers for a page of the desk: never cached or framed, not readable by other sites, and its forms send their
    /// origin.
    /// </summary>
    /// <param name="isPrivateLink">
    /// True if the path has a secret code, which not even this site's next page receives.
    /// </param>
    public static void WriteForDesk(HttpContext http, bool isPrivateLink)
    {
        var headers = http.Response.Headers;
        headers.ContentSecurityPolicy = desk;
        headers["Referrer-Policy"] = isPrivateLink ? withoutPath : ownSite;
        headers["Cross-Origin-Resource-Policy"] = ownSite;
        headers.CacheControl = "no-store";
        headers.Remove("Access-Control-Allow-Origin");
        headers.Remove("Access-Control-Expose-Headers");
    }

    /// <summary>
    /// Headers for a document with other people's text: inline styles only, no scripts, in a sandbox.
    /// </summary>
    public static void WriteForUntrustedDocument(HttpContext http) =>
        http.Response.Headers.ContentSecurityPolicy = styles;

    /// <summary>
    /// True for a CORS preflight request. Reads are allowed; for writes the response lacks the permission.
    /// </summary>
    public static bool IsPreflight(HttpRequest request) =>
        HttpMethods.IsOptions(request.Method)
        && request.Headers.Origin.Count > 0
        && request.Headers.AccessControlRequestMethod.Count > 0;

    public static Task AnswerPreflight(HttpContext http)
    {
        var method = http.Request.Headers.AccessControlRequestMethod.ToString();
        http.Response.StatusCode = StatusCodes.Status204NoContent;
        http.Response.Headers.Vary = "Origin, Access-Control-Request-Method, Access-Control-Request-Headers";
        if (method is "GET" or "HEAD")
        {
            http.Response.Headers.AccessControlAllowOrigin = anyone;
            http.Response.Headers.AccessControlAllowMethods = "GET, HEAD";
            http.Response.Headers.AccessControlAllowHeaders =
                "Authorization, Acting-For, If-None-Match, If-Position, Last-Event-ID, Traceparent";
            http.Response.Headers.AccessControlMaxAge = "7200";
        }

        return Task.CompletedTask;
    }
}
