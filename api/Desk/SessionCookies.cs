using NetworkBackend.Keys;
using NetworkBackend.Members;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Api.Desk;

/// <summary>
/// The sessions of a browser: one cookie for each organisation, and one for the operator. Each contains the session's API key. Scripts cannot read the
/// cookies, and browsers do not send them with forms of other sites.
/// </summary>
internal static class SessionCookies
{
    private const string Stem = "desk";

    /// <summary>The prefix of cookies that browsers accept only over TLS and from this host.</summary>
    private const string OverTls = "__Host-";

    /// <summary>The session's key for an organisation. An operator's session is valid for all of them.</summary>
    public static string? Find(HttpRequest request, OrganisationId? organisation) =>
        (organisation is null ? null : request.Cookies[NameOf(request, organisation)])
        ?? request.Cookies[NameOf(request, null)];

    /// <summary>All sessions of the browser, the operator's last.</summary>
    public static IReadOnlyList<BrowserSession> All(HttpRequest request)
    {
        var own = NameOf(request, null);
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
    public static void Begin(HttpContext http, KeyView session, bool isShared)
    {
        // A lifetime and not a date, because the browser's clock may be wrong.
        var lifetime = isShared
            ? null
            : session.Request.Expires - http.RequestServices.GetRequiredService<TimeProvider>().GetUtcNow();
        http.Response.Cookies.Append(
            NameOf(http.Request, session.Request.Organisation),
            session.Secret!,
            Options(http.Request, lifetime)
        );
    }

    public static void End(HttpContext http, OrganisationId? organisation) =>
        http.Response.Cookies.Delete(NameOf(http.Request, organisation), Options(http.Request, null));

    private static string NameOf(HttpRequest request, OrganisationId? organisation) =>
        $"{(request.IsHttps ? OverTls : "")}{Stem}{(organisation is { } id ? $"-{id}" : "")}";

    private static CookieOptions Options(HttpRequest request, TimeSpan? lifetime) =>
        new()
        {
            HttpOnly = true,
            Secure = request.IsHttps,
            SameSite = SameSiteMode.Lax,
            Path = "/",
            MaxAge = lifetime,
        };
}
