namespace NetworkBackend.Api.Http.Addresses;

/// <summary>
/// Validates the <c>Host</c> header, because absolute URLs in responses begin with it. Kestrel only checks its
/// characters.
/// </summary>
internal sealed class HostHeaderMiddleware(RequestDelegate next)
{
    private string? _usual;

    public Task InvokeAsync(HttpContext http)
    {
        var request = http.Request;
        if (!request.Host.HasValue)
        {
            // HTTP/1.0 has no Host header. The server then uses its own name (RFC 9110, 7.2).
            request.Host = new HostString(
                $"{(http.Connection.LocalIpAddress is { } address ? new System.Net.IPEndPoint(address, http.Connection.LocalPort) : "localhost")}"
            );
        }

        // Nearly all requests have the same host, which has been checked before.
        var host = request.Host.Value!;
        if (host != _usual)
        {
            if (!Uri.TryCreate($"http://{host}/", UriKind.Absolute, out _))
            {
                return GatewayProblems.ForStatus(StatusCodes.Status400BadRequest).ExecuteAsync(http);
            }

            _usual = host;
        }

        return next(http);
    }
}
