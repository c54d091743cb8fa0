using NetworkBackend.Shared.Removals;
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
        var target = update;
        if (match.MatchedCopy is { TextWrittenBy: PostWriter.Staff } writtenCopy)
        {
            // The mirror gets a stand-in, so that neither its corrections nor its deletion reach what staff wrote.
            await GrainFactory
                .Update(update)
                .SuppressMirroredPost(Centre, post.ExternalId, writtenCopy.Id, cancellation);
        }
        else if (
            match.MatchedCopy is { IsDraftInvitingOrPublished: true } twin
            && twin.Id != update
            && twin.WasFormerlyMirroredAs(update)
        )
        {
            // Both ids are in use. This one gets its own update once their words differ.
            if (twin.History.Update.IsLockedAgainstMirroring || await posts.HasTextOfPost(twin, original, cancellation))
            {
                return IgnoredResult(twin);
            }
        }
        else if (match.MatchedCopy is { } copy)
        {
            if (!await TryAssignExternalId(command.By, match, post, original, cancellation))
            {
                return IgnoredResult(copy);
            }

            target = copy.Id;
        }

        var outcome = await GrainFactory.Update(target).MirrorExternalPost(command, post, cancellation);
        if (outcome.Value is { Result: not MirrorResult.Unchanged })
        {
            // Not the caller's token: a program that leaves must not leave an update without its address.
            match = await posts.FindMatchingUpdate(Centre, original, PostWriter.Mirror, CancellationToken.None);
            await RecordAliasAndReconcileCopies(match, update, command.By, CancellationToken.None);
        }

        return outcome;
    }

    public async Task<Outcome<ExternalUpdate>> GetMirroredPost(Caller by, UpdateId update, CancellationToken cancellation)
    {
        if (Update.CheckCanMirror(by, Centre) is { } refusal)
        {
            return refusal;
        }

        if (await posts.CopiesByDerivedId(Centre, update, cancellation) is not [var copy, ..])
        {
            return UpdateRefusals.NotFound;
        }

        return new ExternalUpdate(copy.View, copy.History.Update.IsLockedAgainstMirroring, Result: null);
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

        var isIgnored =
            copy.IsMirrored && !copy.WasFormerlyMirroredAs(update) && copy.BlocksNewPostAtAddress(isPostListed: false);
        if (!copy.IsMirroredAs(update) && !isIgnored)
        {
            // The post lives on under a new id, or was erased before the mirror came.
            return copy.View;
        }

        var outcome = await GrainFactory.Update(copy.Id).WithdrawMirroredPost(command, cancellation);
        if (outcome.Succeeded)
        {
            var original = OriginalPostOf(update, outcome.Value.Content);
            var match = await posts.FindMatchingUpdate(Centre, original, PostWriter.Mirror, CancellationToken.None);
            await RecordAliasAndReconcileCopies(match, update, command.By, CancellationToken.None);
        }

        return outcome;
    }

    public async Task<UpdateId> ReconcileExportedPost(OriginalPost post, CancellationToken cancellation)
    {
        var match = await posts.FindMatchingUpdate(Centre, post, PostWriter.Export, cancellation);
        await RecordAliasAndReconcileCopies(match, post.Update, SystemEditor, cancellation);
        return (await posts.CopiesByDerivedId(Centre, post.Update, cancellation)).LastOrDefault()?.Id ?? post.Update;
    }

    private static OriginalPost OriginalPostOf(UpdateId update, UpdateContent content) =>
        new(update, content.OriginalUrl, content.Texts.FirstOrDefault()?.Title ?? "", content.OriginalDate)
        {
            Texts = content.Texts,
        };

    private static ExternalUpdate IgnoredResult(PostCopy copy) =>
        new(copy.View, copy.History.Update.IsLockedAgainstMirroring, MirrorResult.Ignored);

    /// <summary>Gives the matched update the post's external id. False if the post must be ignored instead.</summary>
    private async Task<bool> TryAssignExternalId(
        Caller by,
        PostMatch match,
        ExternalPost post,
        OriginalPost original,
        CancellationToken cancellation
    )
    {
        var copy = match.MatchedCopy!;
        var hasOtherId = copy.IsMirrored && !copy.IsMirroredAs(original.Update);
        var isReleasedByOtherId =
            hasOtherId && copy.History.IsPublishedOrScheduled && copy.TextWrittenBy == PostWriter.Mirror;
        if (isReleasedByOtherId && !post.Draft.Publish)
        {
            // With the id, the next draft would count as a correction.
            return false;
        }

        var isBlocked = hasOtherId && copy.BlocksNewPostAtAddress(isPostListed: false);
        if (isBlocked && !copy.MayHaveSameDateAs(original))
        {
            // It may be another post. An alias would block it at every address, and let its deletion hit this one.
            return false;
        }

        // Before the post can be corrected or reinstated, since staff may have acted on another stored copy.
        await RecordAliasAndReconcileCopies(match, original.Update, by, cancellation);
        if (copy.IsMirroredAs(original.Update))
        {
            return true;
        }

        if (copy.IsErased || (isBlocked && !await HasMoved()))
        {
            return false;
        }

        await GrainFactory.Update(copy.Id).AssignExternalId(by, post.ExternalId, original.Update, cancellation);
        return true;

        // What staff have edited follows the new id too, so that deleting the old one does not withdraw it.
        async Task<bool> HasMoved() =>
            copy.IsDraftInvitingOrPublished
            && await posts.IsSamePostWithNewId(copy, original, PostWriter.Mirror, cancellation);
    }

    /// <summary>Records the post's id and address for its update, and reconciles stored copies.</summary>
    private async Task RecordAliasAndReconcileCopies(
        PostMatch match,
        UpdateId derived,
        Caller by,
        CancellationToken cancellation
    )
    {
        // A source would create the update that a key names, so the key comes after the update.
        if (match.MatchedCopy is not { } copy)
        {
            return;
        }

        if (copy.Id != derived && await knownItems.FindUpdateIdByAlias(Centre, derived, cancellation) is null)
        {
            var logged = RemovalRows.LogRemovalStatement(
                $"update/u:{copy.Id}",
                LostItems.AliasLogEntry(derived.Value),
                clock.Now()
            );
            await journal.Record(
                CommandWithNewId($"alias:{derived}", Caller.System),
                _ => Decision.Of<NewsImportEvent>(new AliasRecorded(copy.Id, derived)).Writing(logged),
                CommandOptions.SkipsEmptyCommand,
                cancellation
            );
        }

        if (!match.NewKeys.IsEmpty)
        {
            await RecordAsSystem($"address:{copy.Id}", _ => new AddressRecorded(copy.Id, match.NewKeys), cancellation);
        }

        if (by.MayPublishUpdates())
        {
            await copies.MergeOrWithdrawDuplicateCopies(Centre, match.StoredCopies, cancellation);
        }
    }
}
