using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;
using NetworkBackend.Silo.Engine;

namespace NetworkBackend.Silo.Hosting;

/// <summary>Configures a host without a silo, which calls the grains of a cluster.</summary>
/// <remarks>
/// <para>A large installation runs silos and gateways as separate processes. Only the gateways face the internet, and
/// they have neither database access nor secrets.</para>
/// <para>Rejected alternative: Gateways that read the list of silos from the database. They would need access to the
/// database, and its password.</para>
/// </remarks>
public static class NetworkClient
{
    /// <summary>Adds an Orleans client, which connects and reconnects in the background.</summary>
    /// <param name="silos">
    /// Names or IP addresses of silos with their gateway ports. A name can stand for several silos.
    /// </param>
    public static void AddNetworkClient(this IHostApplicationBuilder builder, ImmutableArray<SiloHostAndPort> silos)
    {
        builder.Services.TryAddSingleton(ProcessClock.Current);
        OrleansHosting.UseClusterClient(builder, silos);
    }
}

/// <summary>The host name and port of one or several silos.</summary>
/// <param name="Host">A name or an IP address.</param>
public readonly record struct SiloHostAndPort(string Host, int GatewayPort)
{
    /// <summary>Parses a comma-separated list of names with ports; null if it is invalid.</summary>
    public static ImmutableArray<SiloHostAndPort>? ParseList(string text)
    {
        var names = ImmutableArray.CreateBuilder<SiloHostAndPort>();
        foreach (var one in text.Split(',', StringSplitOptions.TrimEntries))
        {
            var colon = one.LastIndexOf(':');
            if (colon < 1 || !ushort.TryParse(one.AsSpan(colon + 1), out var port) || port == 0)
            {
                return null;
            }

            names.Add(new SiloHostAndPort(one[..colon].Trim('[', ']'), port));
        }

        return names.ToImmutable();
    }
}
