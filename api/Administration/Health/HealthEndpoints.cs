using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Site.Outages;
using NetworkBackend.Monitoring;

namespace NetworkBackend.Api.Health;

internal static class HealthEndpoints
{
    private const string Allow = "allow";
    private const string Degraded = "degraded";

    public static ApiChapter Chapter { get; } = new("Health", "Health checks, for monitoring and load balancers.");

    /// <param name="connects">True if the grains run in other processes.</param>
    public static void MapHealth(this IEndpointRouteBuilder routes, bool connects)
    {
        var group = routes.MapGroup("/health").WithMetadata(new ExemptFromLimitsMarker()).InChapter(Chapter);
        AddOpenApiMetadata(
            group.MapMethods("/live", Endpoints.GetAndHeadMethods, () => ToHealthJsonResult("live")),
            "getLive",
            "Checks that the process is running."
        );

        var ready = connects
            ? group.MapMethods("/ready", Endpoints.GetAndHeadMethods, GetGatewayReadiness)
            : group.MapMethods("/ready", Endpoints.GetAndHeadMethods, GetSiloReadiness);
        ready.Add(builder =>
            builder.DocumentChoiceQueryParameter(
                Allow,
                "For load balancers: a process with its own silo also stays ready without the database, if it can show the doors.",
                [Degraded]
            )
        );
        AddOpenApiMetadata(
            ready,
            "getReady",
            "Checks that the instance can serve requests. Returns 503 if not, or if it is shutting down."
        );
        AddOpenApiMetadata(
            group.MapMethods("/overall", Endpoints.GetAndHeadMethods, GetOverallHealth),
            "getOverallHealth",
            "Returns 503 for trouble with the database, disk, clock, backups, erasures or e-mail. Cached for a minute."
        );
    }

    /// <summary>For uptime services. It needs no key, so it never says what is wrong.</summary>
    private static async Task<IResult> GetOverallHealth(
        TroubleWatch watch,
        HttpContext http,
        CancellationToken cancellation
    )
    {
        var troubles = await watch.GetCachedTroubles().WaitAsync(cancellation);

        // An operator who opens the address in her browser has no uptime service yet.
        var isVisit = http.Request.Headers["Sec-Fetch-Mode"] == "navigate";
        var canWrite = !troubles.Contains(TroubleKind.DatabaseUnavailable) && !troubles.Contains(TroubleKind.DiskFull);
        if (!isVisit && canWrite)
        {
            await watch.RecordPoll();
        }

        return troubles.Any(it => it.IsUrgent()) ? GatewayProblems.Unavailable : ToHealthJsonResult("healthy");
    }

    /// <summary>
    /// A gateway is ready when a silo responds, even without a database, or when it has a copy of the doors. Otherwise
    /// all gateways would be taken out of service at once, although they can say where to go.
    /// </summary>
    private static Task<IResult> GetGatewayReadiness(
        IGrainFactory grains,
        Readiness readiness,
        OpeningHoursCopyKeeper doors,
        OutageProbe probe,
        HttpContext http
    ) =>
        ProbeReadiness(readiness, http, grains.Installation.Ping, doors.CurrentOpeningHoursCopy is null ? null : probe);

    /// <summary>
    /// With a silo, a failed check is how monitoring learns that the database is away. So only those who ask for it are
    /// told "degraded".
    /// </summary>
    private static Task<IResult> GetSiloReadiness(
        IGrainFactory grains,
        Readiness readiness,
        OpeningHoursCopyKeeper doors,
        OutageProbe probe,
        HttpContext http
    ) =>
        ProbeReadiness(
            readiness,
            http,
            grains.Installation.GetEpoch,
            doors.CurrentOpeningHoursCopy is null || http.Request.Query[Allow] != Degraded ? null : probe
        );

    /// <summary>Ready means that a grain responds, and that the process is not about to stop.</summary>
    /// <param name="readiness">The state of the process.</param>
    /// <param name="http">The request.</param>
    /// <param name="ask">Calls the grain.</param>
    /// <param name="probe">
    /// Says whether the site shows its copy of the doors; null if that does not count as ready.
    /// </param>
    private static async Task<IResult> ProbeReadiness(
        Readiness readiness,
        HttpContext http,
        Func<CancellationToken, Task> ask,
        OutageProbe? probe
    )
    {
        if (readiness.IsShuttingDown || readiness.IsLoadingDemo)
        {
            return GatewayProblems.Unavailable;
        }

        if (probe is { IsOutage: true })
        {
            return ToHealthJsonResult(Degraded);
        }

        try
        {
            await readiness.RunOrReuseProbe(ask).WaitAsync(http.RequestAborted);
            return ToHealthJsonResult("ready");
        }
        catch (Exception failure)
            when (ExceptionMiddleware.ProblemFor(failure).Status == StatusCodes.Status503ServiceUnavailable)
        {
            return probe is null ? GatewayProblems.Unavailable : ToHealthJsonResult(Degraded);
        }
    }

    private static void AddOpenApiMetadata(RouteHandlerBuilder endpoint, string name, string summary) =>
        endpoint
            .WithName(name)
            .WithSummary(summary)
            .WithMetadata(
                new ProducesResponseTypeMetadata(StatusCodes.Status200OK, typeof(HealthResponse), ["application/json"])
            );

    private static IResult ToHealthJsonResult(string status) =>
        Results.Json(new HealthResponse(status), contentType: "application/json");
}

/// <summary>The state of an instance.</summary>
/// <param name="Status">
/// <c>live</c>; <c>ready</c>; <c>healthy</c>; or <c>degraded</c> while it reaches no data, and shows the doors from its
/// copy.
/// </param>
internal sealed record HealthResponse(string Status);
