using NetworkBackend.Shared.Removals;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Networks;

/// <summary>A network that an item can never name again.</summary>
/// <param name="ReasonHash">The hash of the coordinator's reason; null once the owner has read it.</param>
internal sealed record RemovedNetwork(NetworkId Network, string? ReasonHash);

/// <summary>What all kinds of item have in common when a coordinator removes them.</summary>
internal static class RemovedNetworks
{
    public const string Table = "network_removal";

    /// <summary>The kind of step that a restore repeats.</summary>
    public const string Step = "removed-by-network";

    public static bool HasNetwork(this ImmutableArray<RemovedNetwork> allNetworks, NetworkId? network) =>
        allNetworks.Any(it => it.Network == network);

    public static IEnumerable<string> ReasonHashes(this IEnumerable<RemovedNetwork> allNetworks) =>
        allNetworks.Select(it => it.ReasonHash).OfType<string>();

    public static ImmutableArray<RemovedNetwork> WithReasonErasedFor(
        this ImmutableArray<RemovedNetwork> allNetworks,
        NetworkId network
    ) => [.. allNetworks.Select(it => it.Network == network ? it with { ReasonHash = null } : it)];

    /// <summary>
    /// Records that the owner has read a reason, and erases it: it may name somebody, and has done its job.
    /// </summary>
    public static Decision<TEvent> AcknowledgeAndEraseReason<TEvent>(
        this ImmutableArray<RemovedNetwork> allNetworks,
        NetworkId network,
        string stream,
        TEvent acknowledged
    )
    {
        string[] hashes = [.. allNetworks.Where(it => it.Network == network).ReasonHashes()];
        return hashes is []
            ? Decision.AlreadySo
            : Decision.Of(acknowledged).Writing(ErasedTexts.DeleteSideTextsStatements(stream, hashes));
    }

    public static IEnumerable<Removal> NewRemovals(
        ImmutableArray<RemovedNetwork> before,
        ImmutableArray<RemovedNetwork> after
    ) => after.Where(it => !before.HasNetwork(it.Network)).Select(it => new Removal(Step, it.Network.Value));

    /// <summary>The rows of the owner's tasks. They follow an item that gets another owner.</summary>
    public static IEnumerable<Statement> OwnerTaskRows(
        this ImmutableArray<RemovedNetwork> allNetworks,
        string stream,
        string item,
        OrganisationId ownerBefore,
        OrganisationId owner
    )
    {
        if (allNetworks.IsEmpty)
        {
            yield break;
        }

        yield return Statement.Of($"DELETE FROM network_removal WHERE owner = {ownerBefore.Value} AND item = {item}");
        foreach (var (network, hash) in allNetworks.Where(it => it.ReasonHash is not null))
        {
            yield return Statement.Of(
                $"""
                INSERT INTO network_removal (owner, item, network, stream, reason_hash)
                VALUES ({owner.Value}, {item}, {network.Value}, {stream}, {hash})
                """
            );
        }
    }
}
