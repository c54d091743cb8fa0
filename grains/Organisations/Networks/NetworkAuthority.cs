using NetworkBackend.DeclaredTexts;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Networks;

/// <summary>What callers may do for a network.</summary>
internal static class NetworkAuthority
{
    /// <summary>
    /// True if the caller may act for the network: a leader of one of its coordinators, or an operator.
    /// </summary>
    public static async Task<bool> MayActFor(
        this IGrainFactory grains,
        Caller by,
        NetworkId network,
        CancellationToken cancellation
    ) =>
        by.IsOperator
        || (
            by is { Organisation: { } organisation, Role: Role.Leader }
            && await grains.NetworkQueries.IsCoordinator(network, organisation, cancellation)
        );

    /// <summary>
    /// True if the caller may edit what all centres share: an editor of a coordinator of the national network, or an
    /// operator.
    /// </summary>
    public static async Task<bool> MayEditNationalContent(
        this IGrainFactory grains,
        Caller by,
        CancellationToken cancellation
    )
    {
        if (by.IsOperator || by.Organisation is not { } organisation || !by.MayEditFor(organisation))
        {
            return by.IsOperator;
        }

        var national = await grains.OpenNationalNetworks(cancellation);
        var coordinates = await Task.WhenAll(
            national.Select(it => grains.NetworkQueries.IsCoordinator(it.Id, organisation, cancellation))
        );
        return coordinates.Contains(true);
    }

    /// <summary>The open national networks. Usually there is one.</summary>
    public static async Task<ImmutableArray<NetworkView>> OpenNationalNetworks(
        this IGrainFactory grains,
        CancellationToken cancellation
    ) => [.. (await grains.NetworkQueries.ListNational(cancellation)).Where(it => !it.IsClosed)];

    /// <summary>
    /// True if an item other than news may newly name these networks. Operators may name any that exists.
    /// </summary>
    public static async Task<bool> MayAddNetworks(
        this IGrainFactory grains,
        Caller by,
        OrganisationId poster,
        ImmutableArray<NetworkId> added,
        CancellationToken cancellation
    )
    {
        if (added.IsEmpty)
        {
            return true;
        }

        if (by.IsOperator)
        {
            return added.All(it => NetworkId.TryFrom(it.Value, out _))
                && (await grains.NetworkQueries.ListUnknownIds(added, cancellation)).IsEmpty;
        }

        return !added.Except(await grains.NetworkQueries.ListOpenForNewItems(poster, cancellation)).Any();
    }

    /// <summary>
    /// Lets an item record a removal, if it has a reason and comes from somebody who acts for the network.
    /// </summary>
    public static async Task<Outcome<NetworkRemoval>> RemoveFromNetwork<TState>(
        this IGrainFactory grains,
        Caller by,
        NetworkRemoval removal,
        Func<StoredText, Task<Outcome<TState>>> record,
        CancellationToken cancellation
    )
    {
        if (!await grains.MayActFor(by, removal.Network, cancellation))
        {
            return MembershipRefusals.NotForTheNetwork;
        }

        if (string.IsNullOrWhiteSpace(removal.Reason))
        {
            return NetworkRefusals.NoReason;
        }

        if (NetworkRemovalFields.All.Check(removal) is { } tooLong)
        {
            return tooLong;
        }

        var outcome = await record(StoredTextFactory.ToSalted(removal.Reason.Trim()));
        return outcome.Select(_ => removal);
    }
}
