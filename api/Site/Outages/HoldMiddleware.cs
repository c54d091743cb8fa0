using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Silo.Hosting;

namespace NetworkBackend.Api.Site.Outages;

/// <summary>
/// Answers as during an outage until the machine is compared with its copy, because a snapshot would show what people
/// have erased since. The pages with opening hours have nothing of that kind, and the operator can still work.
/// </summary>
internal sealed class HoldMiddleware(RequestDelegate next, SiloSettings settings, OutagePages pages)
{
    public Task InvokeAsync(HttpContext http)
    {
        if (!settings.IsHeldBack || ShowsNoData(http.Request.Path) || http.Caller().IsOperator)
        {
            return next(http);
        }

        return pages.FindFallbackCopyForRequest(http.Request) is { } snapshot
            ? pages.ServeFromCopy(http, snapshot)
            : GatewayProblems.Unavailable.ExecuteAsync(http);
    }

    private static bool ShowsNoData(PathString path) =>
        path.StartsWithSegments("/health") || path.StartsWithSegments("/site");
}
