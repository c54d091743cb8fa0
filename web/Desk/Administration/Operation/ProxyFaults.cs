using System.Collections.Concurrent;
using NetworkBackend.Monitoring;

namespace NetworkBackend.Web.Desk.Operation;

/// <summary>Why a request through a reverse proxy gets links that do not lead to the site.</summary>
public enum ProxyFault
{
    /// <summary>The host is an IP address, or a name without a dot.</summary>
    Host,

    /// <summary>The scheme differs from that of the public address.</summary>
    Scheme,

    /// <summary>The scheme differs, and the proxy's headers are ignored because it is not trusted.</summary>
    Untrusted,
}

/// <summary>The faults that this gateway has lately seen in forwarded requests. Thread-safe.</summary>
internal sealed class ProxyFaults(TimeProvider clock) : ISingleton
{
    /// <summary>The warning ends by itself after the proxy is corrected.</summary>
    private static readonly TimeSpan retention = TimeSpan.FromMinutes(15);

    private readonly ConcurrentDictionary<ProxyFault, DateTimeOffset> _noted = [];

    public ImmutableArray<ProxyFault> RecentFaults => [.. _noted.Keys.Where(IsRecent).Order()];

    /// <summary>Completes a silo's list of troubles with what only this gateway knows.</summary>
    public ImmutableArray<TroubleKind> WithProxyTroubleIfAny(ImmutableArray<TroubleKind> troubles) =>
        RecentFaults.IsEmpty ? troubles : troubles.Add(TroubleKind.ProxyMisconfigured);

    /// <summary>Returns true if the fault is new.</summary>
    public bool RecordFault(ProxyFault fault)
    {
        var isNew = !IsRecent(fault);
        _noted[fault] = clock.GetUtcNow();
        return isNew;
    }

    private bool IsRecent(ProxyFault fault) =>
        _noted.TryGetValue(fault, out var at) && (clock.GetUtcNow() - at).Duration() < retention;
}
