using NetworkBackend.Api.Health;
using NetworkBackend.Api.Http.Browsers;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Api.Site;

/// <summary>
/// While the demo network is being loaded, every page of the site and the desk says so instead of showing half of the
/// data. That page reloads itself, and no cache keeps it. The API and the feeds answer as usual.
/// </summary>
internal sealed class DemoLoadingMiddleware(RequestDelegate next, Readiness readiness)
{
    private const string SecondsUntilReload = "3";

    public Task InvokeAsync(HttpContext http) =>
        readiness.IsLoadingDemo && IsPage(http.GetEndpoint()) ? WriteLoadingPage(http) : next(http);

    private static bool IsPage(Endpoint? endpoint) =>
        endpoint is not null && endpoint.Metadata.Any(it => it is SitePageMarker or BrowserEndpoint);

    private static Task WriteLoadingPage(HttpContext http)
    {
        var response = http.Response;
        response.StatusCode = StatusCodes.Status503ServiceUnavailable;
        response.ContentType = "text/html; charset=utf-8";
        response.Headers.CacheControl = "no-store";
        response.Headers.RetryAfter = SecondsUntilReload;
        response.Headers["Refresh"] = SecondsUntilReload;
        SecurityHeaders.WriteForSite(http);

        var words = SiteWords.ForLanguage(ErrorPage.LanguageOf(http.Request));
        return response.WriteAsync(Render(words), http.RequestAborted);
    }

    private static string Render(SiteWords words)
    {
        var header = PageFrame.HeaderHtml(words, words.SiteName, here: "", FrontPageUrlIn);
        return $"""
            <!doctype html>
            <html lang="{words.Language}">
            <head>
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <title>{words.DemoIsLoading}</title>
            <link rel="icon" href="/site/icon.svg" type="image/svg+xml">
            <link rel="stylesheet" href="{SiteFiles.StyleSheetUrl}">
            </head>
            <body>
            {header}<main id="innhold">
            <div class="night street"><div class="wrap">
            <h1>{words.DemoIsLoading}</h1>
            <p class="lead">{words.PageOpensWhenReady}</p>
            </div></div>
            </main>
            {PageFrame.FooterHtml(words, FrontPageUrlIn)}</body>
            </html>

            """;
    }

    private static string FrontPageUrlIn(SiteWords words) => new SiteLinks(words.Prefix).FrontPagePath;
}
