using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Api.Desk;

/// <summary>
/// The desk's language in requests and responses. Visitors get no cookie, so for them it travels in the URL.
/// </summary>
internal static class LanguageCookie
{
    private const string Name = DeskLanguage.Parameter;

    /// <summary>Many Norwegians have an English browser, so English is never guessed.</summary>
    public static DeskLanguage ResolveRequestLanguage(HttpRequest request) =>
        new(
            LanguageInQuery(request),
            SupportedLanguageOrNull(request.Cookies[Name]) ?? (ErrorPage.LanguageOf(request) == "nn" ? "nn" : "nb")
        );

    /// <summary>Remembers a choice in a browser that is signed in.</summary>
    public static void RememberChoiceIfSignedIn(HttpContext http)
    {
        if (LanguageInQuery(http.Request) is { } language && SessionCookies.ReadSessions(http.Request).Count > 0)
        {
            http.Response.Cookies.Append(
                Name,
                language,
                new CookieOptions()
                {
                    HttpOnly = true,
                    Secure = http.Request.IsHttps,
                    SameSite = SameSiteMode.Lax,
                    MaxAge = TimeSpan.FromDays(400),
                }
            );
        }
    }

    /// <summary>The URL of the request, for links to its other languages.</summary>
    public static string UrlWithoutLanguage(HttpRequest request) =>
        $"{request.Path}{QueryString.Create(request.Query.Where(it => it.Key is not (Name or DeskResponse.DoneParameter)))}";

    /// <summary>Takes a choice along through redirects within the desk, until a page can store it.</summary>
    public static string AddLanguageToRedirect(HttpRequest request, string address)
    {
        string[] desk = [DeskLinks.SignIn, DeskLinks.Choice, DeskLinks.Operation];
        var parts = address.Split('#', 2);
        if (
            desk.Any(it => address.StartsWith(it, StringComparison.Ordinal))
            && !parts[0].Contains($"{Name}=", StringComparison.Ordinal)
        )
        {
            parts[0] = DeskLanguage.AddToUrl(parts[0], LanguageInQuery(request));
        }

        return string.Join('#', parts);
    }

    private static string? LanguageInQuery(HttpRequest request) =>
        SupportedLanguageOrNull(request.Query[Name].FirstOrDefault());

    private static string? SupportedLanguageOrNull(string? language) =>
        SiteWords.All.FirstOrDefault(it => it.Language == language)?.Language;
}
