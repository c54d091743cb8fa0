using Microsoft.AspNetCore.HttpOverrides;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.DependencyInjection.Extensions;
using NetworkBackend.Api.Agendas;
using NetworkBackend.Api.Caching;
using NetworkBackend.Api.Desk;
using NetworkBackend.Api.Files.Reading;
using NetworkBackend.Api.Health;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Addresses;
using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Auth.Tokens;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Documents.Pages;
using NetworkBackend.Api.Http.Limits;
using NetworkBackend.Api.Http.Positions;
using NetworkBackend.Api.Monitoring;
using NetworkBackend.Api.Pictures;
using NetworkBackend.Api.Site;
using NetworkBackend.Api.Site.Outages;
using NetworkBackend.Api.Start.Options;
using NetworkBackend.Api.Webhooks;
using NetworkBackend.Api.WebSub;
using NetworkBackend.Changes;
using NetworkBackend.Files;
using NetworkBackend.Pictures;
using NetworkBackend.Web;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Api;

/// <summary>
/// The gateway: a REST API in front of grain calls. The host provides the <see cref="IGrainFactory"/>.
/// </summary>
internal static class Gateway
{
    /// <param name="services">The container.</param>
    /// <param name="whole">False for a process that only serves health checks.</param>
    public static IServiceCollection AddGateway(
        this IServiceCollection services,
        GatewayOptions options,
        bool whole = true
    )
    {
        if (whole)
        {
            services.AddHostedService<FeedDistributor>().AddHostedService<OpeningHoursCopyService>();
            services.AddHostedService(it => it.GetRequiredService<CacheLease>());
        }

        services.AddSingleton<IOutgoingGrainCallFilter, DependentItemsFilter>();
        services.TryAddEnumerable(ServiceDescriptor.Singleton<IOutgoingGrainCallFilter, VersionCheckFilter>());
        services.AddSingleton<IPageCache>(it => it.GetRequiredService<ResponseCache>());
        services.AddSingleton(options).AddOrRemoveOrleansDashboard(options.Dashboard);
        services.AddSingleton(provider => new TokenReader(
            options.KnownIssuers,
            CreateIssuerHttpClient(),
            provider.GetRequiredService<TimeProvider>(),
            provider.GetRequiredService<ILoggerFactory>()
        ));
        services
            .AddSingleton<PictureEncoding>(
                async (picture, cancellation) => (await PictureEncoder.EncodeOneAtATime(picture, cancellation)).Files
            )
            .AddSiteAndDesk();
        services
            .AddSingleton<FileTextReading>(it => it.GetRequiredService<FileTextReader>().ExtractTextOneAtATime)
            .AddSingleton<AuthorRemoval>(it => it.GetRequiredService<FileTextReader>().RemoveAuthorsOneAtATime)
            .AddSingleton<FileIntake>();
        services
            .AddScoped<CallerOfRequest>()
            .AddScoped(request => request.GetRequiredService<CallerOfRequest>().Caller);
        services.Configure<KestrelServerOptions>(kestrel => ConfigureKestrelLimits(kestrel, options));

        // Limits the memory for data that a connection has received and nobody has read yet. Kestrel's limit of that
        // name has no effect with sockets.
        services.Configure<SocketTransportOptions>(sockets => sockets.MaxReadBufferSize = 64 * 1024);

        // This category makes the framework create an activity and a logging scope for each request. Neither adds
        // information, and tracing creates activities without it, too.
        services.Configure<LoggerFilterOptions>(logging =>
            logging.Rules.Add(
                new(providerName: null, "Microsoft.AspNetCore.Hosting.Diagnostics", LogLevel.None, filter: null)
            )
        );
        services.Configure<RouteHandlerOptions>(routes => routes.ThrowOnBadRequest = false);
        services.ConfigureHttpJsonOptions(json => Json.ApplyTo(json.SerializerOptions));
        services.Configure<ForwardedHeadersOptions>(forwarded => TrustProxies(forwarded, options.TrustedProxies));
        ApiDocumentTransformer.Add(services, WebhookRequests.AddToOpenApiDocument);
        return services.AddConceptServices();
    }

    /// <param name="app">The application.</param>
    /// <param name="whole">False for a process that only serves health checks.</param>
    /// <param name="connects">True if the grains run in other processes.</param>
    public static void MapGateway(this WebApplication app, bool whole = true, bool connects = false)
    {
        if (app.Services.GetService<StartOptions>()?.PublicAddress is { } publicAddress)
        {
            app.UseMiddleware<ProxyHeadersMiddleware>(publicAddress);
        }
        else if (app.Services.GetRequiredService<GatewayOptions>().TrustedProxies.Count > 0)
        {
            app.UseForwardedHeaders();
        }

        app.UseMiddleware<ConnectionDrainMiddleware>();
        if (app.Services.GetRequiredService<SiteMode>().IsSandbox)
        {
            app.Use(
                static (http, next) =>
                {
                    http.Response.Headers["X-Robots-Tag"] = "noindex";
                    return next(http);
                }
            );
        }

        app.UseMiddleware<HeadersAndPageCacheMiddleware>();
        app.UseMiddleware<ExceptionMiddleware>();
        if (connects)
        {
            app.UseMiddleware<NotConnectedMiddleware>();
        }

        app.UseMiddleware<HostHeaderMiddleware>();
        app.UseMiddleware<CanonicalUrlMiddleware>();
        app.UseRouting();
        app.UseMiddleware<PathCaseValidationMiddleware>();
        app.UseMiddleware<DemoLoadingMiddleware>();
        app.UseMiddleware<OutageMiddleware>();
        app.UseMiddleware<DeskSessionMiddleware>();
        app.UseMiddleware<AdmissionMiddleware>();
        if (app.Services.GetService<DataHold>() is not null)
        {
            app.UseMiddleware<HoldMiddleware>();
        }

        app.UseMiddleware<OldSiteMiddleware>();
        app.UseMiddleware<RequireJsonAcceptMiddleware>();
        app.UseMiddleware<ReadYourWritesMiddleware>();

        app.MapHealth(connects);
        app.Lifetime.ApplicationStarted.Register(() =>
            app.Services.GetRequiredService<TroubleWatch>().PublishTroubleGauge(app.Lifetime.ApplicationStopping)
        );
        if (!whole)
        {
            return;
        }

        ApiConcepts.MapAllEndpoints(
            new ApiRoutes(
                AddBindingAndCacheFilters(MapGroupRequiringOperations(app, "/v1")),
                AddBindingAndCacheFilters(MapGroupRequiringOperations(app, "")),
                MapGroupRequiringOperations(app, "")
            )
        );
        app.MapProblemPages();
        app.MapSite();
        app.MapDesk();
        if (app.Services.GetRequiredService<GatewayOptions>().Dashboard)
        {
            app.MapDashboard();
        }

        app.MapDocs();
        app.MapMethods("/openapi/v1.json", ["GET", "HEAD"], (DocumentEndpoint document, HttpContext http) =>
                document.ServeOpenApiDocument(http)
            )
            .ExcludeFromDescription();
    }

    /// <summary>
    /// The client for the metadata and keys of token issuers. Responses are small, and redirects are not followed.
    /// </summary>
    private static HttpClient CreateIssuerHttpClient() =>
        new(
            new SocketsHttpHandler
            {
                AllowAutoRedirect = false,
                UseCookies = false,
                PooledConnectionLifetime = TimeSpan.FromMinutes(10),
            }
        )
        {
            MaxResponseContentBufferSize = 1024 * 1024,
        };

    private static void ConfigureKestrelLimits(KestrelServerOptions kestrel, GatewayOptions options)
    {
        kestrel.AddServerHeader = false;
        kestrel.Limits.MaxRequestBodySize = BodyReader.MaxBytes;

        // --body-seconds limits the time for a whole body. Kestrel's own limit would abort it after a pause of five
        // seconds.
        kestrel.Limits.MinRequestBodyDataRate = null;
        kestrel.Limits.MaxConcurrentConnections = options.Connections == 0 ? null : options.Connections;

        // No protocol other than HTTP is supported.
        kestrel.Limits.MaxConcurrentUpgradedConnections = 0;

        // Disconnects clients that read more slowly. Kestrel allows more time after a fast start, on streams for hours;
        // ClientTimeouts does not.
        kestrel.Limits.MinResponseDataRate = new(
            ClientTimeouts.Piece / options.Timeouts.ForAPiece.TotalSeconds,
            options.Timeouts.ForAPiece
        );
    }

    private static RouteGroupBuilder AddBindingAndCacheFilters(RouteGroupBuilder group) =>
        group.AddEndpointFilter<BindingErrorFilter>().AddEndpointFilter(ResponseCacheExtensions.CacheIfMarked);

    private static RouteGroupBuilder MapGroupRequiringOperations(WebApplication app, string prefix)
    {
        var group = app.MapGroup(prefix);
        ((IEndpointConventionBuilder)group).Finally(EnsureHasOperation);
        return group;
    }

    /// <summary>Fails at the first request if an endpoint has no operation.</summary>
    private static void EnsureHasOperation(EndpointBuilder endpoint)
    {
        if (!endpoint.Metadata.OfType<Operation>().Any())
        {
            throw new InvalidOperationException($"{endpoint.DisplayName} has no operation");
        }
    }

    internal static void TrustProxies(ForwardedHeadersOptions forwarded, IReadOnlyList<string> proxies)
    {
        forwarded.ForwardedHeaders = ForwardedHeaders.XForwardedFor | ForwardedHeaders.XForwardedProto;
        forwarded.KnownProxies.Clear();
        forwarded.KnownIPNetworks.Clear();

        // No limit for the number of proxies in a row: the client's address is the last one that is not a trusted
        // proxy.
        forwarded.ForwardLimit = null;
        foreach (var proxy in proxies)
        {
            forwarded.KnownIPNetworks.Add(System.Net.IPNetwork.Parse(proxy));
        }
    }
}
