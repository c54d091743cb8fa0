using NetworkBackend.Keys;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Api.Desk;

/// <summary>
/// The sessions of a browser: one cookie for each organisation, and one for the operator. Each contains the session's
/// API key. Scripts cannot read the cookies, and browsers do not send them with forms of other sites.
/// </summary>
internal static class SessionCookies
{
    private const string Stem = "desk";

    /// <summary>The prefix of cookies that browsers accept only over TLS and from this host.</summary>
    private const string OverTls = "__Host-";

    /// <summary>The session's key for an organisation. An operator's session is valid for all of them.</summary>
    public static string? FindSessionApiKey(HttpRequest request, OrganisationId? organisation) =>
        (organisation is null ? null : request.Cookies[CookieNameOf(request, organisation)])
        ?? request.Cookies[CookieNameOf(request, null)];

    /// <summary>All sessions of the browser, the operator's last.</summary>
    public static IReadOnlyList<BrowserSession> ReadSessions(HttpRequest request)
    {
        var own = CookieNameOf(request, null);
        return
        [
            .. from cookie in request.Cookies
            where
                cookie.Key.StartsWith($"{own}-", StringComparison.Ordinal)
                && OrganisationId.TryFrom(cookie.Key[(own.Length + 1)..], out _)
            orderby cookie.Key
            select new BrowserSession(new OrganisationId(cookie.Key[(own.Length + 1)..]), cookie.Value),
            .. request.Cookies[own] is { } key ? new[] { new BrowserSession(null, key) } : [],
        ];
    }

    /// <param name="session">The key that was issued for the session.</param>
    /// <param name="isShared">True on a shared computer: the cookie is deleted when the browser closes.</param>
    public static void SetSessionCookie(HttpContext http, KeyView session, bool isShared)
    {
        // A lifetime and not a date, because the browser's clock may be wrong.
        var lifetime = isShared
            ? null
            : session.Request.Expires - http.RequestServices.GetRequiredService<TimeProvider>().GetUtcNow();
        http.Response.Cookies.Append(
            CookieNameOf(http.Request, session.Request.Organisation),
            session.Secret!,
            CreateCookieOptions(http.Request, lifetime)
        );
    }

    public static void DeleteSessionCookie(HttpContext http, OrganisationId? organisation) =>
        http.Response.Cookies.Delete(CookieNameOf(http.Request, organisation), CreateCookieOptions(http.Request, null));

    private static string CookieNameOf(HttpRequest request, OrganisationId? organisation) =>
        $"{(request.IsHttps ? OverTls : "")}{Stem}{(organisation is { } id ? $"-{id}" : "")}";

    private static CookieOptions CreateCookieOptions(HttpRequest request, TimeSpan? lifetime) =>
        new()
        {
            HttpOnly = true,
            Secure = request.IsHttps,
            SameSite = SameSiteMode.Lax,
            Path = "/",
            MaxAge = lifetime,
        };
}
