using NetworkBackend.Api.Http.Limits;
using NetworkBackend.Api.Http.Problems;

namespace NetworkBackend.Api.Site.Outages;

/// <summary>
/// During a known outage, serves the pages with doors without any call. It comes before admission, whose capacity other requests use up while they hang.
/// </summary>
internal sealed class OutageMiddleware(RequestDelegate next, OutageProbe probe, OutagePages pages, RateLimits limits)
{
    public Task InvokeAsync(HttpContext http)
    {
        if (!probe.IsOutage || pages.CopyFor(http.Request) is not { } copy)
        {
            return next(http);
        }

        return limits.Take(http, RateLimitKind.Read) is > 0 and var seconds
            ? GatewayProblems.TooMany(seconds).ExecuteAsync(http)
            : pages.Serve(http, copy);
    }
}
