using Microsoft.AspNetCore.Connections.Features;

namespace NetworkBackend.Api.Health;

/// <summary>
/// Closes connections while the process drains, so that clients open the next one to another instance.
/// </summary>
internal sealed class ConnectionDrainMiddleware(RequestDelegate next, Readiness readiness)
{
    public Task InvokeAsync(HttpContext http)
    {
        if (readiness.IsShuttingDown)
        {
            if (HttpProtocol.IsHttp11(http.Request.Protocol) || HttpProtocol.IsHttp10(http.Request.Protocol))
            {
                http.Response.Headers.Connection = "close";
            }
            else
            {
                // HTTP/2 has no such header. The server sends GOAWAY, and running requests on the connection complete.
                http.Features.Get<IConnectionLifetimeNotificationFeature>()?.RequestClose();
            }
        }

        return next(http);
    }
}
