using System.Net;
using System.Net.Sockets;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Shared.Outbound;

namespace NetworkBackend.Tests.Sources;

/// <summary>
/// Connections that never leave this machine, even if the check of addresses were broken: a test that tries gets an
/// error instead.
/// </summary>
internal static class OnThisMachine
{
    public static IServiceCollection Stay(IServiceCollection services) =>
        services.AddSingleton(provider => new CheckedConnections(provider.GetRequiredService<OutboundOptions>())
        {
            ResolveHost = Resolve,
            ConnectSocket = Open,
        });

    public static ValueTask Open(Socket socket, IPAddress[] addresses, int port, CancellationToken cancellation) =>
        addresses.All(IPAddress.IsLoopback)
            ? socket.ConnectAsync(addresses, port, cancellation)
            : throw new InvalidOperationException($"A test would connect to {addresses[0]}.");

    /// <summary>Knows the names of this machine only, and asks no name server.</summary>
    public static Task<IPAddress[]> Resolve(string host, CancellationToken cancellation) =>
        host == "localhost"
            ? Task.FromResult<IPAddress[]>([IPAddress.Loopback])
            : throw new SocketException((int)SocketError.HostNotFound);
}
