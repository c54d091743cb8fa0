using System.Net;
using System.Net.Sockets;

namespace NetworkBackend.Shared.Outbound;

/// <summary>
/// Distinguishes public IP addresses from those of private and special networks (IANA's special-purpose registries, RFC
/// 6890).
/// </summary>
internal static class PublicAddresses
{
    // csharpier-ignore
    private static readonly ImmutableArray<IPNetwork> inside =
    [
        .. new[]
        {
            "0.0.0.0/8", "10.0.0.0/8", "100.64.0.0/10", "127.0.0.0/8", "169.254.0.0/16", "172.16.0.0/12", "192.0.0.0/24", "192.0.2.0/24", "192.31.196.0/24",
            "192.52.193.0/24",
            "192.88.99.0/24", "192.168.0.0/16", "192.175.48.0/24", "198.18.0.0/15", "198.51.100.0/24", "203.0.113.0/24", "224.0.0.0/4", "240.0.0.0/4",
            "::/96", "::ffff:0:0:0/96", "100::/64", "2001::/23", "2001:db8::/32", "2620:4f:8000::/48", "3fff::/20", "5f00::/16", "fc00::/7", "fe80::/10",
            "fec0::/10", "ff00::/8", "64:ff9b:1::/48",
        }.Select(IPNetwork.Parse),
    ];

    /// <summary>
    /// True for http and https on a usual port of web servers, so that users cannot make this server connect to other
    /// services.
    /// </summary>
    public static bool HasWebSchemeAndPort(Uri address) =>
        address is { IsAbsoluteUri: true, Scheme: "http" or "https", Port: 80 or 443 or >= 1024 };

    private static readonly IPNetwork translated = IPNetwork.Parse("64:ff9b::/96");
    private static readonly IPNetwork sixToFour = IPNetwork.Parse("2002::/16");

    /// <summary>True for a public address. An IPv6 address that contains an IPv4 address is judged by that.</summary>
    public static bool IsPublic(IPAddress address)
    {
        if (address.AddressFamily != AddressFamily.InterNetwork && EmbeddedIPv4(address) is { } embedded)
        {
            return IsPublic(embedded);
        }

        return !inside.Any(it => it.BaseAddress.AddressFamily == address.AddressFamily && it.Contains(address));
    }

    private static IPAddress? EmbeddedIPv4(IPAddress address)
    {
        var bytes = address.GetAddressBytes();
        if (address.IsIPv4MappedToIPv6 || translated.Contains(address))
        {
            return new(bytes.AsSpan(12, 4));
        }

        return sixToFour.Contains(address) ? new(bytes.AsSpan(2, 4)) : null;
    }
}
