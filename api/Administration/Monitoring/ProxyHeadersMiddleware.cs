using System.Net;
using NetworkBackend.Web.Desk.Operation;

namespace NetworkBackend.Api.Monitoring;

/// <summary>
/// Warns of a trusted proxy that hides the public host or scheme, because links are built from the request.
/// It has to run before the forwarded headers are applied.
/// </summary>
internal sealed partial class ProxyHeadersMiddleware(
    RequestDelegate next, Uri publicAddress, GatewayOptions options, MissingProxyHeaders missing,
    ILogger<ProxyHeadersMiddleware> log)
{
    private const string SchemeHeader = "X-Forwarded-Proto";

    private readonly IPNetwork[] _proxies = [.. options.TrustedProxies.Select(it => IPNetwork.Parse(it))];

    public Task InvokeAsync(HttpContext http)
    {
        var request = http.Request;
        if (!publicAddress.IsLoopback && IsLoopback(request.Host.Host))
        {
            Report(http, "Host");
        }

        var hasScheme = request.IsHttps || request.Headers[SchemeHeader].ToString().Length > 0;
        if (!hasScheme && publicAddress.Scheme == Uri.UriSchemeHttps)
        {
            Report(http, SchemeHeader);
        }

        return next(http);
    }

    private static bool IsLoopback(string host) => host.Equals("localhost", StringComparison.OrdinalIgnoreCase)
        || (IPAddress.TryParse(host, out var address) && IPAddress.IsLoopback(address));

    /// <summary>Health checks and the operator's scripts come from the proxy's machine too, and bypass it.</summary>
    private static bool IsForwarded(HttpRequest request)
    {
        var isFromBrowser = request.Headers.Accept.ToString().Contains("text/html", StringComparison.Ordinal);
        var isHealthCheck = request.Path.StartsWithSegments("/health", StringComparison.Ordinal);
        return !isHealthCheck && (isFromBrowser || request.Headers.ContainsKey("X-Forwarded-For"));
    }

    private void Report(HttpContext http, string header)
    {
        var isTrusted = http.Connection.RemoteIpAddress is { } peer && _proxies.Any(it => it.Contains(peer));
        if (isTrusted && IsForwarded(http.Request) && missing.Note(header))
        {
            NotPassed(header, publicAddress);
        }
    }

    [LoggerMessage(LogLevel.Warning, "The reverse proxy does not pass the header {Header}, so private links and feeds "
        + "do not lead to {PublicAddress}. Set that header in the proxy's configuration")]
    private partial void NotPassed(string header, Uri publicAddress);
}
