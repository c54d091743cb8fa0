using System.Net;
using System.Net.Sockets;

namespace NetworkBackend.Api.Http.Limits;

/// <summary>The kinds of rate limits.</summary>
internal enum RateLimitKind
{
    Read,

    Write,

    /// <summary>Invalid credentials.</summary>
    Rejection,

    /// <summary>Registrations for activities by people without a key.</summary>
    SignUp,
}

/// <summary>The client that a limit applies to: a key, or an IP address (for IPv6 its /64 network).</summary>
/// <param name="Key">The key's id.</param>
/// <param name="High">The address, or its first half.</param>
/// <param name="Low">The rest of an IPv4-mapped address.</param>
internal readonly record struct ClientKey(string? Key, ulong High, ulong Low);

/// <summary>Rate limits for each client, by kind of request.</summary>
internal sealed class RateLimits : IDisposable, ISingleton
{
    private readonly TokenBuckets?[] _buckets;

    public RateLimits(GatewayOptions options, TimeProvider clock) =>
        _buckets = [
            TokenBuckets.CreateIfLimited("read", options.ReadsPerMinute, clock),
            TokenBuckets.CreateIfLimited("write", options.WritesPerMinute, clock),
            TokenBuckets.CreateIfLimited("rejection", options.RejectionsPerMinute, clock),
            TokenBuckets.CreateIfLimited("signup", options.SignUpsPerMinute, clock),
        ];

    /// <summary>Takes the cost of a request and writes the headers; returns 0, or the seconds to wait.</summary>
    public int TakeTokensOrGetWait(HttpContext http, RateLimitKind limitKind, Caller? caller = null, int price = 1) =>
        _buckets[(int)limitKind]?.TakeTokensOrGetWait(http, ClientKeyOf(http, caller), price) ?? 0;

    /// <summary>The same when the headers have been sent already.</summary>
    public int TakeTokensOrGetWait(ClientKey client, RateLimitKind limitKind, int price) =>
        _buckets[(int)limitKind]?.TakeTokensOrGetWait(client, price, out _) ?? 0;

    /// <summary>True when an address has no tokens left. Takes none.</summary>
    public bool IsExhausted(HttpContext http, RateLimitKind limitKind) =>
        _buckets[(int)limitKind]?.IsExhausted(ClientKeyOf(http, null)) == true;

    public void Dispose()
    {
        foreach (var bucket in _buckets)
        {
            bucket?.Dispose();
        }
    }

    /// <summary>True for methods that change nothing.</summary>
    internal static bool IsReadOnlyRequest(HttpRequest request) =>
        HttpMethods.IsGet(request.Method)
        || HttpMethods.IsHead(request.Method)
        || HttpMethods.IsOptions(request.Method);

    internal static ClientKey ClientKeyOf(HttpContext http, Caller? caller) =>
        caller?.Key is { } key ? new(key.Value, 0, 0) : ClientKeyOf(http.Connection.RemoteIpAddress);

    internal static ClientKey ClientKeyOf(IPAddress? address)
    {
        if (address is null)
        {
            return default;
        }

        Span<byte> bytes = stackalloc byte[16];
        address.TryWriteBytes(bytes, out var length);
        if (length == 4)
        {
            return new(null, 0xFFFF, BitConverter.ToUInt32(bytes));
        }

        var high = BitConverter.ToUInt64(bytes);
        return address is { AddressFamily: AddressFamily.InterNetworkV6, IsIPv4MappedToIPv6: true }
            ? new(null, 0xFFFF, BitConverter.ToUInt32(bytes[12..]))
            : new(null, high, 0);
    }
}
