using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using NetworkBackend.Silo.Hosting;

namespace NetworkBackend.Silo.Engine.Probes;

/// <summary>
/// Finds silos by DNS, because gateways cannot read the membership table in the database. A name server that fails or
/// hangs takes no silo away. For one caller at a time.
/// </summary>
internal sealed class SiloDnsResolver(ImmutableArray<SiloHostAndPort> names, Func<string, Task<IPAddress[]>> resolve)
{
    private readonly ConcurrentDictionary<string, IPAddress[]> _addresses = new(StringComparer.Ordinal);
    private readonly Dictionary<string, Task> _lookups = new(StringComparer.Ordinal);

    /// <summary>
    /// Resolves the names again, and returns what is known so far. Waits for the name server only if no silo is known.
    /// </summary>
    public async Task<ImmutableArray<IPEndPoint>> ResolveEndpoints()
    {
        foreach (var host in names.Select(it => it.Host).Distinct())
        {
            if (_lookups.GetValueOrDefault(host) is not { IsCompleted: false })
            {
                _lookups[host] = ResolveHost(host);
            }
        }

        if (_addresses.IsEmpty)
        {
            await Task.WhenAll(_lookups.Values);
        }

        return
        [
            .. names
                .SelectMany(name =>
                    _addresses.GetValueOrDefault(name.Host, []).Select(it => new IPEndPoint(it, name.GatewayPort))
                )
                .Distinct(),
        ];
    }

    private async Task ResolveHost(string host)
    {
        try
        {
            _addresses[host] = await resolve(host);
        }
        catch (SocketException error) when (error.SocketErrorCode is SocketError.HostNotFound or SocketError.NoData)
        {
            _addresses.TryRemove(host, out _);
        }
        catch (SocketException)
        {
            // The name server has failed, which says nothing about the silos.
        }
    }
}
