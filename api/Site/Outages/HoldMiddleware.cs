using NetworkBackend.Api.Http.Auth;

namespace NetworkBackend.Api.Site.Outages;

/// <summary>
/// Answers as during an outage until the machine is compared with its copy, because a snapshot would show what people
/// have erased since. The pages with opening hours have nothing of that kind, and the operator can use the API.
/// </summary>
internal sealed class HoldMiddleware(RequestDelegate next, DataHold hold, OutagePages pages)
{
    public Task InvokeAsync(HttpContext http)
    {
        if (!hold.IsOn() || IsExempt(http))
        {
            return next(http);
        }

        return pages.FindFallbackCopyForRequest(http.Request) is { } snapshot
            ? pages.ServeFromCopy(http, snapshot)
            : GatewayProblems.Unavailable.ExecuteAsync(http);
    }

    /// <summary>The desk and the overall health check would say that everything works, so they wait too.</summary>
    private static bool IsExempt(HttpContext http)
    {
        var path = http.Request.Path;
        var isProbe = path == "/health/live" || path == "/health/ready";
        var isOperatorsProgram = path.StartsWithSegments("/v1") && http.Caller().IsOperator;
        return isProbe || isOperatorsProgram || path.StartsWithSegments("/site");
    }
}
