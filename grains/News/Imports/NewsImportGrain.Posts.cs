using NetworkBackend.Sources;
using NetworkBackend.Updates;

namespace NetworkBackend.Imports;

/// <summary>Leads each post of a mirror or a WordPress export to its one update.</summary>
internal sealed partial class NewsImportGrain
{
    public async Task<Outcome<ExternalUpdate>> MirrorPost(
        Command command,
        UpdateId update,
        ExternalPost post,
        CancellationToken cancellation
    )
    {
        if (Update.CheckCanMirror(command.By, Centre) is { } refusal)
        {
            return refusal;
        }

        var original = OriginalPostOf(update, post.Draft.Content);
        var match = await posts.FindMatchingUpdate(Centre, original, PostWriter.Mirror, cancellation);
        if (await PrepareTarget(command.By, match, post, original, cancellation) is not { } target)
        {
            return IgnoredResult(match.MatchedCopy!);
        }

        var outcome = await GrainFactory.Update(target).MirrorExternalPost(command, post, cancellation);
        if (outcome.Value is { Result: MirrorResult.Created })
        {
            var content = post.Draft.Content;
            var at = content.OriginalDate ?? clock.Now();
            await AskIfLikeRemovedPost(target, content.Texts[0], at, CancellationToken.None);
        }

        if (outcome.Value is { Result: not MirrorResult.Unchanged })
        {
            await ReconcileMirroredPost(original, command.By);
        }

        return outcome;
    }

    public async Task<Outcome<ExternalUpdate>> GetMirroredPost(
        Caller by,
        UpdateId update,
        CancellationToken cancellation
    )
    {
        if (Update.CheckCanMirror(by, Centre) is { } refusal)
        {
            return refusal;
        }

        if (await posts.CopiesByDerivedId(Centre, update, cancellation) is not [var copy, ..])
        {
            return UpdateRefusals.NotFound;
        }

        return new ExternalUpdate(copy.View, copy.IsLockedAgainstMirroring, Result: null);
    }

    public async Task<UpdateId?> GetDerivedId(UpdateId update, CancellationToken cancellation)
    {
        var found = await posts.CopiesByDerivedId(Centre, update, cancellation);
        var copy = found.Find(it => it.Id == update && it.View.Owner == Centre);
        if (copy?.History.Update.Mirror is not { } mirror)
        {
            return null;
        }

        return mirror.Alias ?? update;
    }

    public async Task<Outcome<UpdateView>> WithdrawMirroredPost(
        Command command,
        UpdateId update,
        CancellationToken cancellation
    )
    {
        if (Update.CheckCanMirror(command.By, Centre) is { } refusal)
        {
            return refusal;
        }

        if (await posts.CopiesByDerivedId(Centre, update, cancellation) is not [var copy, ..])
        {
            return UpdateRefusals.NotFound;
        }

        if (!copy.IsDeletedWith(update))
        {
            // The post lives on under a new id, or was erased before the mirror came.
            return copy.View;
        }

        var outcome = await GrainFactory
            .Update(copy.Id)
            .WithdrawRemovedPost(command, PostRemoval.DeletedByMirror, cancellation);
        if (outcome.Succeeded)
        {
            await ReconcileMirroredPost(OriginalPostOf(update, outcome.Value.Content), command.By);
        }

        return outcome;
    }

    public async Task<UpdateId> ReconcileExportedPost(OriginalPost post, CancellationToken cancellation)
    {
        var match = await posts.FindMatchingUpdate(Centre, post, PostWriter.Export, cancellation);
        await ReconcileCopies(match, post.Update, SystemEditor, cancellation);
        return (await posts.CopiesByDerivedId(Centre, post.Update, cancellation)).LastOrDefault()?.Id ?? post.Update;
    }

    public Task<bool> WithdrawExportedPost(UpdateId update, CancellationToken cancellation) =>
        GrainFactory.Update(update).WithdrawPrivatePost(cancellation);

    public async Task AttachSource(
        UpdateId update,
        SourceId source,
        string key,
        string link,
        CancellationToken cancellation
    )
    {
        var holders = await knownItems.UpdateIdsByKey(Centre, [key], cancellation);
        if (holders.IsEmpty)
        {
            await Execute($"know:{update}", _ => new ItemRecognised(update, source, [key]), cancellation);
        }

        if (holders.GetValueOrDefault(key, update) == update)
        {
            await GrainFactory.Update(update).AttachSource(source, link, cancellation);
        }
    }

    /// <summary>Another website can have the same news in other words, so only the exported one counts.</summary>
    private async Task<bool> AttachSourceIfExported(
        UpdateId update,
        IncomingItem item,
        CancellationToken cancellation
    ) =>
        await knownItems.WasExportedFromSiteOf(update, item.Link, cancellation)
        && await GrainFactory.Update(update).AttachSource(item.Source, item.Link, cancellation);

    private static OriginalPost OriginalPostOf(UpdateId update, UpdateContent content) =>
        new(update, content.OriginalUrl, content.Texts.FirstOrDefault()?.Title ?? "", content.OriginalDate)
        {
            Texts = content.Texts,
        };

    private static ExternalUpdate IgnoredResult(PostCopy copy) =>
        new(copy.View, copy.IsLockedAgainstMirroring, MirrorResult.Ignored);

    /// <summary>Chooses the update that a post is mirrored into, and prepares it. Null if the post is ignored.</summary>
    private async Task<UpdateId?> PrepareTarget(
        Caller by,
        PostMatch match,
        ExternalPost post,
        OriginalPost original,
        CancellationToken cancellation
    )
    {
        var derived = original.Update;
        if (match.MatchedCopy is not { } copy)
        {
            return derived;
        }

        if (copy.TextWrittenBy == PostWriter.Staff)
        {
            // The mirror gets a stand-in, so that neither its corrections nor its deletion reach what staff wrote.
            await GrainFactory.Update(derived).SuppressMirroredPost(Centre, post.ExternalId, copy.Id, cancellation);
            return derived;
        }

        if (copy.LivesOnAfterAlias(derived))
        {
            // Both ids are in use. This one gets its own update once their words differ.
            var isIgnored = copy.IsLockedAgainstMirroring || await posts.HasTextOfPost(copy, original, cancellation);
            return isIgnored ? null : derived;
        }

        if (copy.RejectsAliasOf(original, isPublished: post.Draft.Publish))
        {
            return null;
        }

        // Before the post can be corrected or reinstated, since staff may have acted on another stored copy.
        await ReconcileCopies(match, derived, by, cancellation);
        return await TryAssignExternalId(by, copy, post.ExternalId, original, cancellation) ? copy.Id : null;
    }

    /// <summary>Gives the matched update the post's external id. False if the post must be ignored instead.</summary>
    private async Task<bool> TryAssignExternalId(
        Caller by,
        PostCopy copy,
        string externalId,
        OriginalPost original,
        CancellationToken cancellation
    )
    {
        if (copy.IsMirroredAs(original.Update))
        {
            return true;
        }

        if (copy.IsErased)
        {
            return false;
        }

        // What staff have edited follows the new id too, so that deleting the old one does not withdraw it.
        if (copy.BlocksMirroredPost(original.Update) && !await HasMovedToNewId(copy, original, cancellation))
        {
            return false;
        }

        await GrainFactory.Update(copy.Id).AssignExternalId(by, externalId, original.Update, cancellation);
        return true;
    }

    private async Task<bool> HasMovedToNewId(PostCopy copy, OriginalPost original, CancellationToken cancellation) =>
        copy.IsDraftInvitingOrPublished
        && await posts.IsSamePostWithNewId(copy, original, PostWriter.Mirror, cancellation);

    /// <summary>Cannot be cancelled: a program that leaves must not leave an update without its address.</summary>
    private async Task ReconcileMirroredPost(OriginalPost original, Caller by)
    {
        var match = await posts.FindMatchingUpdate(Centre, original, PostWriter.Mirror, CancellationToken.None);
        await ReconcileCopies(match, original.Update, by, CancellationToken.None);
    }

    /// <summary>Records the post's id and address for its update, and reconciles stored copies.</summary>
    private async Task ReconcileCopies(PostMatch match, UpdateId derived, Caller by, CancellationToken cancellation)
    {
        // A source would create the update that a key names, so the key comes after the update.
        if (match.MatchedCopy is not { } copy)
        {
            return;
        }

        if (copy.Id != derived && await knownItems.FindUpdateIdByAlias(Centre, derived, cancellation) is null)
        {
            await Execute(
                $"alias:{derived}",
                _ => CentreNewsImports.RecordAlias(copy.Id, derived, clock.Now()),
                cancellation
            );
        }

        if (!match.NewKeys.IsEmpty)
        {
            await Execute($"address:{copy.Id}", _ => new AddressRecorded(copy.Id, match.NewKeys), cancellation);
        }

        if (by.MayPublishUpdates())
        {
            await copies.MergeOrWithdrawDuplicateCopies(Centre, match.StoredCopies, cancellation);
        }
    }
}
