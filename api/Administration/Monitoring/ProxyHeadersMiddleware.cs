using System.Net;
using Microsoft.AspNetCore.HttpOverrides;
using Microsoft.Extensions.Options;
using NetworkBackend.Web.Desk.Operation;

namespace NetworkBackend.Api.Monitoring;

/// <summary>
/// Applies a trusted proxy's headers, and warns if the request would then give wrong links. It does both, because
/// applying the headers removes the signs that the request was forwarded.
/// </summary>
internal sealed partial class ProxyHeadersMiddleware(
    RequestDelegate next,
    Uri publicAddress,
    IOptions<ForwardedHeadersOptions> options,
    ProxyFaults faults,
    ILoggerFactory logs
)
{
    /// <summary>
    /// Loopback, private (RFC 1918, RFC 4193), and the range that many clusters give to pods (RFC 6598).
    /// </summary>
    private static readonly System.Net.IPNetwork[] privateNetworks =
    [
        .. "127.0.0.0/8 ::1/128 10.0.0.0/8 172.16.0.0/12 192.168.0.0/16 fc00::/7 100.64.0.0/10"
            .Split(' ')
            .Select(it => System.Net.IPNetwork.Parse(it)),
    ];

    private readonly ForwardedHeadersMiddleware _forwardedHeaders = new(next, logs, options);
    private readonly ILogger _log = logs.CreateLogger<ProxyHeadersMiddleware>();

    public Task InvokeAsync(HttpContext http)
    {
        if (http.Connection.RemoteIpAddress is not { } peer)
        {
            return next(http);
        }

        var isTrusted = options.Value.KnownIPNetworks.Any(it => it.Contains(peer));
        var isForwarded = SeemsForwardedByProxy(http.Request, peer, isTrusted);
        if (isTrusted)
        {
            _forwardedHeaders.ApplyForwarders(http);
        }

        if (isForwarded)
        {
            WarnIfHostIsWrong(http.Request.Host.Host);
            WarnIfSchemeIsWrong(http.Request.Scheme, peer, isTrusted);
        }

        return next(http);
    }

    /// <summary>
    /// Health checks and the operator's scripts come from the proxy's machine too, and bypass it. Anybody on the
    /// internet can send a proxy's headers.
    /// </summary>
    private static bool SeemsForwardedByProxy(HttpRequest request, IPAddress peer, bool isTrusted)
    {
        if (request.Path.StartsWithSegments("/health", StringComparison.Ordinal))
        {
            return false;
        }

        var namesClient = request.Headers.ContainsKey("X-Forwarded-For");
        if (!isTrusted)
        {
            return namesClient && privateNetworks.Any(it => it.Contains(peer));
        }

        return namesClient || request.Headers.Accept.ToString().Contains("text/html", StringComparison.Ordinal);
    }

    /// <summary>Another domain is no fault, because the site can have several.</summary>
    private void WarnIfHostIsWrong(string host)
    {
        if (publicAddress.IsLoopback || host.Equals(publicAddress.Host, StringComparison.OrdinalIgnoreCase))
        {
            return;
        }

        var isInternal = IPAddress.TryParse(host, out _) || !host.TrimEnd('.').Contains('.', StringComparison.Ordinal);
        if (isInternal && faults.RecordFault(ProxyFault.Host))
        {
            WrongHost(publicAddress);
        }
    }

    private void WarnIfSchemeIsWrong(string scheme, IPAddress peer, bool isTrusted)
    {
        if (scheme.Equals(publicAddress.Scheme, StringComparison.OrdinalIgnoreCase))
        {
            return;
        }

        if (isTrusted && faults.RecordFault(ProxyFault.Scheme))
        {
            WrongScheme(publicAddress);
        }

        if (!isTrusted && faults.RecordFault(ProxyFault.Untrusted))
        {
            Untrusted(peer, publicAddress);
        }
    }

    [LoggerMessage(
        LogLevel.Warning,
        "The reverse proxy passes an IP address or an internal name as the host, so private "
            + "links and feeds do not lead to {PublicAddress}. Let it pass the visitor's header Host"
    )]
    private partial void WrongHost(Uri publicAddress);

    [LoggerMessage(
        LogLevel.Warning,
        "The reverse proxy does not pass the scheme of {PublicAddress}, so private links "
            + "and feeds get another. Correct its header X-Forwarded-Proto, or NETWORK_PUBLIC_ADDRESS"
    )]
    private partial void WrongScheme(Uri publicAddress);

    [LoggerMessage(
        LogLevel.Warning,
        "The reverse proxy at {Peer} is not trusted, so private links and feeds do not get "
            + "the scheme of {PublicAddress}. If the proxy is yours, add it to NETWORK_TRUSTED_PROXIES"
    )]
    private partial void Untrusted(IPAddress peer, Uri publicAddress);
}
