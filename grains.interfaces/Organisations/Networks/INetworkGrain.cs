using NetworkBackend.Journals;

namespace NetworkBackend.Networks;

/// <summary>A network. Keyed by <see cref="NetworkId"/>.</summary>
[Alias("network"), GrainKey<NetworkId>('n')]
public interface INetworkGrain : IOutboxOwner
{
    /// <summary>
    /// Creates the network or replaces its profile. A leader who creates it makes their organisation its coordinator.
    /// Leaders of coordinators, and operators, change it. Idempotent.
    /// </summary>
    [Alias("put")]
    Task<Outcome<NetworkView>> SaveProfile(Command command, NetworkProfile profile, CancellationToken cancellation);

    /// <summary>Returns the network, or <c>network.not_found</c>.</summary>
    [Alias("get")]
    Task<Outcome<NetworkView>> Get(CancellationToken cancellation);
}
