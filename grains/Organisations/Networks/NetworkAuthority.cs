using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Outcomes;

namespace NetworkBackend.Networks;

/// <summary>What callers may do for a network.</summary>
internal static class NetworkAuthority
{
    private const int MostNetworks = 200;

    /// <summary>True if the caller may act for the network: a leader of one of its coordinators, or an operator.</summary>
    public static async Task<bool> MayActFor(this IGrainFactory grains, Caller by, NetworkId network, CancellationToken cancellation) =>
        by.IsOperator || (by is { Organisation: { } organisation, Role: Role.Leader }
            && await grains.NetworkQueries.Coordinates(network, organisation, cancellation));

    /// <summary>True if the caller may edit what all centres share: an editor of a coordinator of the national network, or an operator.</summary>
    public static async Task<bool> MayEditForAll(this IGrainFactory grains, Caller by, CancellationToken cancellation)
    {
        if (by.IsOperator || by.Organisation is not { } organisation || !by.MayEditFor(organisation))
        {
            return by.IsOperator;
        }

        var national = await grains.National(cancellation);
        return (await Task.WhenAll(national.Select(it => grains.NetworkQueries.Coordinates(it.Id, organisation, cancellation)))).Contains(true);
    }

    /// <summary>The open national networks. Usually there is one.</summary>
    public static async Task<ImmutableArray<NetworkView>> National(this IGrainFactory grains, CancellationToken cancellation) =>
        [.. (await grains.NetworkQueries.List(null, MostNetworks, cancellation)).Where(it => it is { Profile.Kind: NetworkKind.National, IsClosed: false })];

    /// <summary>Refuses a removal without a reason, or by somebody who does not act for the network.</summary>
    public static async Task<Refusal?> CheckRemoval(
        this IGrainFactory grains, Caller by, NetworkRemoval removal, CancellationToken cancellation)
    {
        if (!await grains.MayActFor(by, removal.Network, cancellation))
        {
            return MembershipRefusals.NotForTheNetwork;
        }

        return string.IsNullOrWhiteSpace(removal.Reason) ? NetworkRefusals.NoReason : NetworkRemovalFields.All.Check(removal);
    }
}
