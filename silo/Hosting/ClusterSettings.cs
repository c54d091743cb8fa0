using System.Net;

namespace NetworkBackend.Silo.Hosting;

/// <summary>The address and ports of a silo in a cluster.</summary>
/// <param name="AdvertisedAddress">The IP address at which the other silos and the gateways reach it.</param>
/// <param name="SiloPort">The port for the other silos.</param>
/// <param name="GatewayPort">The port for gateways.</param>
/// <remarks>
/// These ports have no authentication: anybody who reaches them controls everything. Keep them in a private network.
/// </remarks>
public sealed record ClusterSettings(IPAddress AdvertisedAddress, int SiloPort, int GatewayPort);
