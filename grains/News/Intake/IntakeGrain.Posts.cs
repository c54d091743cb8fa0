using NetworkBackend.Callers;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Removals;
using NetworkBackend.Updates;

namespace NetworkBackend.Intake;

/// <summary>Leads each post of a mirror or a WordPress export to its one update.</summary>
internal sealed partial class IntakeGrain
{
    public async Task<Outcome<ExternalUpdate>> Mirror(
        Command command,
        UpdateId update,
        ExternalPost post,
        CancellationToken cancellation
    )
    {
        if (Update.CheckMirroring(command.By, Centre) is { } refusal)
        {
            return refusal;
        }

        var original = OriginalOf(update, post.Draft.Content);
        var match = await posts.Find(Centre, original, PostWriter.Mirror, cancellation);
        var target = update;
        if (match.Copy is { Writer: PostWriter.Staff } written)
        {
            // The mirror gets a stand-in, so that neither its corrections nor its deletion reach what staff wrote.
            await GrainFactory.Update(update).Suppress(Centre, post.ExternalId, written.Id, cancellation);
        }
        else if (match.Copy is { IsLive: true } twin && twin.Id != update && twin.WasMirroredAs(update))
        {
            // Both ids are in use. This one gets its own update once their words differ.
            if (twin.History.Update.IsLocked || await posts.HasText(twin, original, cancellation))
            {
                return Ignored(twin);
            }
        }
        else if (match.Copy is { } copy)
        {
            if (!await TryClaim(command.By, match, post, original, cancellation))
            {
                return Ignored(copy);
            }

            target = copy.Id;
        }

        var outcome = await GrainFactory.Update(target).Mirror(command, post, cancellation);
        if (outcome.Value is { Result: not MirrorResult.Unchanged })
        {
            // Not the caller's token: a program that leaves must not leave an update without its address.
            match = await posts.Find(Centre, original, PostWriter.Mirror, CancellationToken.None);
            await Remember(match, update, command.By, CancellationToken.None);
        }

        return outcome;
    }

    public async Task<Outcome<ExternalUpdate>> GetExternal(Caller by, UpdateId update, CancellationToken cancellation)
    {
        if (Update.CheckMirroring(by, Centre) is { } refusal)
        {
            return refusal;
        }

        if (await posts.ById(Centre, update, cancellation) is not [var copy, ..])
        {
            return UpdateRefusals.NotFound;
        }

        return new ExternalUpdate(copy.View, copy.History.Update.IsLocked, Result: null);
    }

    public async Task<Outcome<UpdateView>> WithdrawAtSource(
        Command command,
        UpdateId update,
        CancellationToken cancellation
    )
    {
        if (Update.CheckMirroring(command.By, Centre) is { } refusal)
        {
            return refusal;
        }

        if (await posts.ById(Centre, update, cancellation) is not [var copy, ..])
        {
            return UpdateRefusals.NotFound;
        }

        var isIgnored = copy.IsMirrored && !copy.WasMirroredAs(update) && copy.BlocksAddress(isPostListed: false);
        if (!copy.IsMirroredAs(update) && !isIgnored)
        {
            // The post lives on under a new id, or was erased before the mirror came.
            return copy.View;
        }

        var outcome = await GrainFactory.Update(copy.Id).WithdrawAtSource(command, cancellation);
        if (outcome.Succeeded)
        {
            var original = OriginalOf(update, outcome.Value.Content);
            var match = await posts.Find(Centre, original, PostWriter.Mirror, CancellationToken.None);
            await Remember(match, update, command.By, CancellationToken.None);
        }

        return outcome;
    }

    public async Task<UpdateId> ReconcileExport(OriginalPost post, CancellationToken cancellation)
    {
        var match = await posts.Find(Centre, post, PostWriter.Export, cancellation);
        await Remember(match, post.Update, SystemEditor, cancellation);
        return (await posts.ById(Centre, post.Update, cancellation)).LastOrDefault()?.Id ?? post.Update;
    }

    private static OriginalPost OriginalOf(UpdateId update, UpdateContent content) =>
        new(update, content.OriginalUrl, content.Texts.FirstOrDefault()?.Title ?? "", content.OriginalDate)
        {
            Texts = content.Texts,
        };

    private static ExternalUpdate Ignored(PostCopy copy) =>
        new(copy.View, copy.History.Update.IsLocked, MirrorResult.Ignored);

    /// <summary>Gives the matched update the post's external id. False if the post must be ignored instead.</summary>
    private async Task<bool> TryClaim(
        Caller by,
        PostMatch match,
        ExternalPost post,
        OriginalPost original,
        CancellationToken cancellation
    )
    {
        var copy = match.Copy!;
        var hasOtherId = copy.IsMirrored && !copy.IsMirroredAs(original.Update);
        var isReleasedByOtherId = hasOtherId && copy.History.IsReleased && copy.Writer == PostWriter.Mirror;
        if (isReleasedByOtherId && !post.Draft.Publish)
        {
            // With the id, the next draft would count as a correction.
            return false;
        }

        var isBlocked = hasOtherId && copy.BlocksAddress(isPostListed: false);
        if (isBlocked && !copy.HasDateOf(original))
        {
            // It may be another post. An alias would block it at every address, and let its deletion hit this one.
            return false;
        }

        // Before the post can be corrected or reinstated, since staff may have acted on another stored copy.
        await Remember(match, original.Update, by, cancellation);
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
            copy.IsLive && await posts.HasNewId(copy, original, PostWriter.Mirror, cancellation);
    }

    /// <summary>Records the post's id and address for its update, and reconciles stored copies.</summary>
    private async Task Remember(PostMatch match, UpdateId derived, Caller by, CancellationToken cancellation)
    {
        // A source would create the update that a key names, so the key comes after the update.
        if (match.Copy is not { } copy)
        {
            return;
        }

        if (copy.Id != derived && await known.Aliased(Centre, derived, cancellation) is null)
        {
            var logged = RemovalRows.Log($"update/u:{copy.Id}", LostItems.KnownAs(derived.Value), clock.Now());
            await journal.Record(
                Command($"alias:{derived}", Caller.System),
                _ => new AliasRecorded(copy.Id, derived),
                AppendExtras.SkipIfNoEvents with
                {
                    ExtraStatements = [logged],
                },
                cancellation
            );
        }

        if (!match.Keys.IsEmpty)
        {
            await Record($"address:{copy.Id}", _ => new AddressRecorded(copy.Id, match.Keys), cancellation);
        }

        if (by.MayPublishUpdates())
        {
            await copies.Reconcile(Centre, match.Stored, cancellation);
        }
    }
}
