using System.Net;
using System.Net.Sockets;

namespace NetworkBackend.Shared.Outbound;

/// <summary>
/// Connects to servers that users have named, but never to private networks. It resolves the name once and connects to
/// the checked address, so that the name cannot change its meaning in between. It uses no proxy, because a proxy would
/// resolve the name itself.
/// </summary>
internal sealed class CheckedConnections(OutboundOptions options) : ISingleton
{
    private static readonly TimeSpan timeout = TimeSpan.FromSeconds(10);

    /// <summary>Resolves names. Tests replace it.</summary>
    public Func<string, CancellationToken, Task<IPAddress[]>> ResolveHost { get; init; } =
        static (host, cancellation) => Dns.GetHostAddressesAsync(host, cancellation);

    /// <summary>Connects to one of the addresses. Tests replace it.</summary>
    public Func<Socket, IPAddress[], int, CancellationToken, ValueTask> ConnectSocket { get; init; } =
        static (socket, addresses, port, cancellation) => socket.ConnectAsync(addresses, port, cancellation);

    /// <summary>True if connections to the address are allowed.</summary>
    public bool IsAllowed(IPAddress address) =>
        PublicAddresses.IsPublic(address)
        || ((options.AllowLoopback || options.AllowsLoopbackOffline) && IPAddress.IsLoopback(address));

    public SocketsHttpHandler CreateHandler() =>
        new()
        {
            AllowAutoRedirect = false,
            AutomaticDecompression = DecompressionMethods.None,
            ConnectCallback = async (context, cancellation) =>
                await ConnectToAllowedAddress(context.DnsEndPoint, cancellation),
            ConnectTimeout = timeout,
            MaxConnectionsPerServer = 4,
            MaxResponseHeadersLength = 64,
            PooledConnectionIdleTimeout = TimeSpan.FromSeconds(15),
            PooledConnectionLifetime = TimeSpan.FromMinutes(2),
            UseCookies = false,
            UseProxy = false,
        };

    /// <summary>
    /// This machine's addresses of a name, without asking a name server; empty for other machines, or if nothing may be
    /// called.
    /// </summary>
    private IPAddress[] OfflineLoopbackAddresses(string host)
    {
        if (!options.AllowsLoopbackOffline)
        {
            return [];
        }

        if (host.Equals("localhost", StringComparison.OrdinalIgnoreCase))
        {
            return [IPAddress.Loopback];
        }

        return IPAddress.TryParse(host, out var literal) && IPAddress.IsLoopback(literal) ? [literal] : [];
    }

    private async Task<IPAddress[]> AddressesOf(string host, CancellationToken cancellation)
    {
        if (options.IsOffline)
        {
            return OfflineLoopbackAddresses(host);
        }

        return IPAddress.TryParse(host, out var literal) ? [literal] : await ResolveHost(host, cancellation);
    }

    private async Task<Stream> ConnectToAllowedAddress(DnsEndPoint to, CancellationToken cancellation)
    {
        // Work in the background waits by itself. This stops what staff start by hand.
        if (options.IsHeldBack())
        {
            throw new AddressRefusedException(isOffline: true);
        }

        var named = await AddressesOf(to.Host, cancellation);
        IPAddress[] addresses = [.. named.Where(IsAllowed)];
        if (addresses.Length == 0)
        {
            throw new AddressRefusedException(options.IsOffline);
        }

        Socket socket = new(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await ConnectSocket(socket, addresses, to.Port, cancellation);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }
}

/// <summary>A name has no public IP address, or the server calls nobody.</summary>
internal sealed class AddressRefusedException(bool isOffline)
    : IOException(isOffline ? "the server is offline" : "the address is not public")
{
    /// <summary>True if the server is offline or holds back its calls, whatever the address.</summary>
    public bool IsOffline => isOffline;
}
