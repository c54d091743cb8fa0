namespace NetworkBackend.Api.Health;

/// <summary>Refuses requests until the gateway has connected to its first silo.</summary>
internal sealed class NotConnectedMiddleware(RequestDelegate next, IHostApplicationLifetime lifetime)
{
    public Task InvokeAsync(HttpContext http) =>
        lifetime.ApplicationStarted.IsCancellationRequested || http.Request.Path == "/health/live"
            ? next(http)
            : GatewayProblems.Unavailable.ExecuteAsync(http);
}
