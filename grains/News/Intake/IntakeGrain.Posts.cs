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
        Command command, UpdateId update, ExternalPost post, CancellationToken cancellation)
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
        else if (match.Copy is { } copy)
        {
            target = copy.Id;
            var isBlocked = copy.IsMirrored && !copy.IsMirroredAs(update) && copy.BlocksAddress(isPostListed: false);
            if (isBlocked && !copy.HasDateOf(original))
            {
                // It may be another post. An alias would block it at every address, and let its deletion hit this one.
                return new ExternalUpdate(copy.View, IsLocked: true, MirrorResult.Ignored);
            }

            // Before the post can be corrected or reinstated, since staff may have acted on another stored copy.
            await Remember(match, update, command.By, cancellation);
            if (!copy.IsMirroredAs(update))
            {
                if (copy.IsErased || isBlocked)
                {
                    return new ExternalUpdate(copy.View, IsLocked: true, MirrorResult.Ignored);
                }

                await GrainFactory.Update(target).AssignExternalId(command.By, post.ExternalId, update, cancellation);
            }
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
        Command command, UpdateId update, CancellationToken cancellation)
    {
        if (Update.CheckMirroring(command.By, Centre) is { } refusal)
        {
            return refusal;
        }

        if (await posts.ById(Centre, update, cancellation) is not [var copy, ..])
        {
            return UpdateRefusals.NotFound;
        }

        var isIgnored = copy.IsMirrored && copy.BlocksAddress(isPostListed: false);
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
                Command($"alias:{derived}", Caller.System), _ => new AliasRecorded(copy.Id, derived),
                AppendExtras.Silent with { Personal = [logged] }, cancellation);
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
