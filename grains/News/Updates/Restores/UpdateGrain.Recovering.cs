using NetworkBackend.Journals;
using NetworkBackend.Shared.Removals;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Sources;

namespace NetworkBackend.Updates;

/// <summary>
/// Keeps a post away that came and was removed after a restored backup, when its website sends it again.
/// </summary>
internal sealed partial class UpdateGrain
{
    /// <summary>
    /// Records a withdrawn update without the post's text in its place, which imports and mirrors leave alone.
    /// </summary>
    private async Task BlockReimportOfRemovedPost(
        OrganisationId owner,
        ImmutableArray<UpdateText> sentTexts,
        SourceId? source,
        string? externalId,
        CancellationToken cancellation
    )
    {
        if (Exists)
        {
            return;
        }

        ResentPost post = new(source, [.. sentTexts.ToTextHashes().Select(it => it.Hash)]);
        if (await FindWithdrawalLostInRestore(post, cancellation) is not { } withdrawn)
        {
            return;
        }

        await RecordRemovedPostPlaceholder(
            Caller.System,
            owner,
            source,
            externalId,
            withdrawn,
            RemovalContext.PlaceholderReason,
            cancellation
        );
    }

    /// <returns>Null if the post may return.</returns>
    private async Task<UpdateWithdrawn?> FindWithdrawalLostInRestore(ResentPost post, CancellationToken cancellation)
    {
        UpdateWithdrawn withdrawn = new(RemovalContext.PlaceholderReason.Hash, Clock.Now());
        var removals = UpdateRemovals.WithdrawalAndDeletionSteps;
        if (await lostInRestore.WasRemovedOrErased(Journal.Stream, removals, post.IsBlockedByErasureOf, cancellation))
        {
            return withdrawn;
        }

        var staysDeleted = post.IsBlockedByDeletionAtSource && await WasDeletedAtSourceBeforeRestore(cancellation);
        return staysDeleted ? withdrawn with { AtSource = true } : null;
    }

    private Task<bool> WasDeletedAtSourceBeforeRestore(CancellationToken cancellation) =>
        lostInRestore.WasRemovedOrErased(
            Journal.Stream,
            [UpdateRemovals.WithdrawnAtSource],
            countsAsErasure: _ => false,
            cancellation
        );

    /// <summary>A mirror may send its corrected post again, with the link that was erased.</summary>
    private Task<bool> WasLinkErasedBeforeRestore(CancellationToken cancellation) =>
        lostInRestore.WasRemovedOrErased(
            Journal.Stream,
            [UpdateRemovals.LinkErased],
            countsAsErasure: _ => false,
            cancellation
        );

    private async Task RepeatLinkErasureLostInRestore(CancellationToken cancellation)
    {
        if (!Committed.IsLinkErased && await WasLinkErasedBeforeRestore(cancellation))
        {
            await Execute(CommandOfOwner("erase-link"), it => new OriginalLinkErased(it.Hashes.Attached), cancellation);
        }
    }

    private async Task RecordRemovedPostPlaceholder(
        Caller by,
        OrganisationId owner,
        SourceId? source,
        string? externalId,
        UpdateEvent ending,
        StoredText? reason,
        CancellationToken cancellation
    )
    {
        var context = await lookup.LoadPublisherContext(owner, [owner], networks: [], cancellation);
        if (context.NonCentres.Contains(owner))
        {
            return;
        }

        var identity = externalId is null ? null : StoredTextFactory.ToSalted(externalId);
        RemovedPost post = new(owner, context.IsOwnedByMember, source, identity, ending, reason);
        var command = Command.Internal(by, $"{Id}:keep-removed");
        var outcome = await Execute(
            command,
            it => post.CreatePlaceholder(it, Clock.Now()),
            cancellation,
            CommandOptions.SkipsEmptyCommand
        );
        if (!outcome.Succeeded)
        {
            // Another call is recording the same, and the post must not be published meanwhile.
            throw StorageException.Contended();
        }
    }
}
