using Orleans.Dashboard;

namespace NetworkBackend.Api.Monitoring;

/// <summary>
/// The routes of Orleans' dashboard. The package maps them here, where no request arrives, and only those in
/// <see cref="AllowedRoutes"/> leave.
/// </summary>
internal sealed class DashboardRoutes(IServiceProvider services) : IEndpointRouteBuilder
{
    /// <summary>
    /// Files, and figures by silo, grain type and method. None has a grain's key or state, an argument, an exception's
    /// text or a line of the log. Read what a route returns before you add it.
    /// </summary>
    public static ImmutableArray<string> AllowedRoutes { get; } =
    [
        "/favicon.ico",
        "/index.min.js",
        "/index.css",
        "/fonts/{**path}",
        "/img/{**path}",
        "/version",
        "/DashboardCounters",
        "/ClusterStats",
        "/TopGrainMethods",
        "/GrainStats/{*grainName}",
        "/LifecycleStages",
        .. PerSiloRoutes,
    ];

    /// <summary>The routes whose parameter is the address of a silo.</summary>
    public static ImmutableArray<string> PerSiloRoutes =>
        [
            "/HistoricalStats/{*path}",
            "/SiloProperties/{*address}",
            "/SiloMetadata/{*address}",
            "/SiloStats/{*address}",
            "/SiloCounters/{*address}",
        ];

    public IServiceProvider ServiceProvider => services;

    public ICollection<EndpointDataSource> DataSources { get; } = [];

    /// <summary>The handlers of all routes of the package, by their patterns.</summary>
    public static ImmutableDictionary<string, RequestDelegate> HandlersByPattern(IServiceProvider services)
    {
        DashboardRoutes routes = new(services);
        routes.MapOrleansDashboard();
        return routes
            .DataSources.SelectMany(it => it.Endpoints)
            .Cast<RouteEndpoint>()
            .ToImmutableDictionary(it => it.RoutePattern.RawText!, it => it.RequestDelegate!, StringComparer.Ordinal);
    }

    public IApplicationBuilder CreateApplicationBuilder() => new ApplicationBuilder(services);
}
