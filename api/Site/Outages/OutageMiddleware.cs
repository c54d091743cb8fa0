using NetworkBackend.Api.Http.Limits;

namespace NetworkBackend.Api.Site.Outages;

/// <summary>
/// During a known outage, serves the pages with opening hours without any call. It comes before admission, whose
/// capacity other requests use up while they hang.
/// </summary>
/// <remarks>
/// <para>API clients get <c>503</c> instead of data from the timetable, because existing clients would not notice that
/// the data is old.</para>
/// <para>During an outage, a gateway that has a timetable passes its readiness check, with the status <c>degraded</c>.
/// A load balancer therefore keeps using a gateway that cannot reach the silos. If the silos themselves are healthy,
/// only the alert for <c>5xx</c> responses reports the problem.</para>
/// <para>A process that is both gateway and silo returns <c>503</c> at <c>/health/ready</c> when the database is down,
/// because existing alerts rely on that.</para>
/// </remarks>
internal sealed class OutageMiddleware(RequestDelegate next, OutageProbe probe, OutagePages pages, RateLimits limits)
{
    public Task InvokeAsync(HttpContext http)
    {
        if (!probe.IsOutage || pages.FindFallbackCopyForRequest(http.Request) is not { } snapshot)
        {
            return next(http);
        }

        return limits.TakeTokensOrGetWait(http, RateLimitKind.Read) is > 0 and var seconds
            ? GatewayProblems.TooManyRequests(seconds).ExecuteAsync(http)
            : pages.ServeFromCopy(http, snapshot);
    }
}
