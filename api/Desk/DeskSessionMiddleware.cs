using NetworkBackend.Api.Http.Limits;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Api.Desk;

/// <summary>
/// Presents a browser session as the API key that it is, for paths of the desk only. So rate limits, revocation and the
/// audit log apply as for every key. Requests that another site makes the browser send are refused before (CSRF).
/// </summary>
/// <remarks>
/// <para>A session at the desk, the web interface for staff, is a personal API key that is stored in a cookie. The
/// cookie is <c>HttpOnly</c> and <c>SameSite=Lax</c>. Over TLS, it is also <c>Secure</c> and has the prefix
/// <c>__Host-</c>. A session lasts 180 days, or 12 hours if the person marks the machine as shared at sign-in. It ends
/// immediately when it is revoked. Sign-in links and sessions are stored as hashes. The API under <c>/v1</c> accepts no
/// cookies.</para>
/// <para>To prevent cross-site request forgery, the server refuses forms that were submitted from another site. It
/// checks the header <c>Sec-Fetch-Site</c>, or <c>Origin</c> if that header is missing. The desk's pages are never
/// cached, and cannot be shown in a frame.</para>
/// <para>If the session cookie contains an API key that is restricted to certain scopes, the desk treats the visitor as
/// not signed in.</para>
/// </remarks>
internal sealed partial class DeskSessionMiddleware(RequestDelegate next, ILogger<DeskSessionMiddleware> log)
{
    private static readonly Problem fromElsewhere = new(
        403,
        "desk.other_site",
        "The form was sent from another website. Open the page at the desk, and send it from there."
    );

    public Task InvokeAsync(HttpContext http)
    {
        if (
            http.GetEndpoint()?.Metadata is not { } metadata
            || (metadata.GetMetadata<DeskPage>() is null && metadata.GetMetadata<DeskSessionEndpointMarker>() is null)
        )
        {
            return next(http);
        }

        var request = http.Request;
        if (!RateLimits.IsReadOnlyRequest(request) && !IsSameOrigin(request))
        {
            OtherHost(request.Host.Value);
            return fromElsewhere.ExecuteAsync(http);
        }

        request.Headers.Authorization = SessionCookies.FindSessionApiKey(request, OrganisationInPath(request))
            is { } key
            ? $"Bearer {key}"
            : default;
        return next(http);
    }

    /// <summary>The organisation in the path; null if there is none.</summary>
    public static OrganisationId? OrganisationInPath(HttpRequest request) =>
        OrganisationId.TryFrom(request.RouteValues[DeskPage.OrganisationValue] as string, out var id) ? id : null;

    /// <summary>
    /// True if a form was submitted from this site. All browsers send <c>Origin</c>; over TLS, newer ones also send
    /// <c>Sec-Fetch-Site</c>. A request without both does not come from a browser.
    /// </summary>
    private static bool IsSameOrigin(HttpRequest request) =>
        request.Headers["Sec-Fetch-Site"].ToString() is { Length: > 0 } site
            ? site is "same-origin" or "none"
            : request.Headers.Origin.ToString() is not { Length: > 0 } origin
                || (Uri.TryCreate(origin, UriKind.Absolute, out var from) && from.Authority == request.Host.Value);

    /// <summary>
    /// Behind a proxy that replaces the Host header, every form looks as if it came from another site.
    /// </summary>
    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "A form was refused because it was sent from another website than {Host}. "
            + "If people use another host name than that, the reverse proxy must pass on the original Host header"
    )]
    private partial void OtherHost(string? host);
}

/// <summary>Marks an endpoint that is no page of the desk, but has its sessions.</summary>
internal sealed class DeskSessionEndpointMarker;
