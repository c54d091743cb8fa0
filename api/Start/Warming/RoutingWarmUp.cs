namespace NetworkBackend.Api.Start.Warming;

/// <summary>Makes ASP.NET build its table of routes, which it does only for the first request.</summary>
internal sealed class RoutingWarmUp(IServiceScopeFactory scopes) : IStartupFilter
{
    /// <summary>It is exempt from limits, is never cached, and calls no grain.</summary>
    private const string HarmlessPath = "/health/live";

    private RequestDelegate? _pipeline;

    public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) =>
        app =>
        {
            app.Use(RememberPipeline);
            next(app);
        };

    /// <summary>Passes a request to the middleware, without the web server that counts requests.</summary>
    public async Task BuildRoutes()
    {
        await using var scope = scopes.CreateAsyncScope();
        DefaultHttpContext http = new() { RequestServices = scope.ServiceProvider };
        http.Request.Method = HttpMethods.Get;
        http.Request.Scheme = Uri.UriSchemeHttp;
        http.Request.Path = HarmlessPath;
        await _pipeline!(http);
    }

    private RequestDelegate RememberPipeline(RequestDelegate pipeline)
    {
        _pipeline = pipeline;
        return pipeline;
    }
}
