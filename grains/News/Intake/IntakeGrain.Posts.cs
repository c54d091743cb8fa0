using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Outcomes;
using NetworkBackend.Sources.Recognising;
using NetworkBackend.Updates;

namespace NetworkBackend.Intake;

/// <summary>
/// Knows the posts of mirrors and WordPress exports by their addresses, as it knows those of sources.
/// </summary>
internal sealed partial class IntakeGrain
{
    public async Task<Outcome<ExternalUpdate>> Mirror(
        Command command, UpdateId update, ExternalPost post, CancellationToken cancellation)
    {
        if (Update.CheckMirroring(command.By, Centre) is { } refusal)
        {
            return refusal;
        }

        var grain = GrainFactory.Update(update);
        var original = OriginalOf(update, post.Draft.Content);
        var found = await CopiesOf(original, PostOrigin.Mirror, cancellation);
        if (Suppressing(found, update, PostOrigin.Mirror) is { } other)
        {
            await grain.Suppress(Centre, post.ExternalId, other.IsListed ? other.Id : null, cancellation);
        }
        else if (command.By.MayPublishUpdates())
        {
            // Before the post can be corrected or reinstated, since staff may have acted on another copy.
            await copies.Reconcile(Centre, found, cancellation);
        }

        var outcome = await grain.Mirror(command, post, cancellation);
        if (outcome.Value is { Result: not MirrorResult.Unchanged })
        {
            // Not the caller's token: a program that leaves must not leave two copies listed.
            found = await CopiesOf(original, PostOrigin.Mirror, CancellationToken.None);
            if (command.By.MayPublishUpdates())
            {
                await copies.Reconcile(Centre, found, CancellationToken.None);
            }
        }

        return outcome;
    }

    public async Task<Outcome<UpdateView>> WithdrawAtSource(
        Command command, UpdateId update, CancellationToken cancellation)
    {
        var outcome = await GrainFactory.Update(update).WithdrawAtSource(command, cancellation);
        if (outcome.Succeeded)
        {
            var original = OriginalOf(update, outcome.Value.Content);
            var found = await CopiesOf(original, PostOrigin.Mirror, CancellationToken.None);
            await copies.Reconcile(Centre, found, CancellationToken.None);
        }

        return outcome;
    }

    public async Task<UpdateId> ReconcileExport(OriginalPost post, CancellationToken cancellation)
    {
        var found = await CopiesOf(post, PostOrigin.Export, cancellation);
        await copies.Reconcile(Centre, found, cancellation);
        if (Suppressing(found, post.Update, PostOrigin.Export) is not { } other)
        {
            return post.Update;
        }

        return (found.Find(it => it.IsListed) ?? other).Id;
    }

    private static OriginalPost OriginalOf(UpdateId update, UpdateContent content) =>
        new(update, content.OriginalUrl, content.Texts.FirstOrDefault()?.Title ?? "", content.OriginalDate);

    /// <summary>The copy because of which an update is not created; null if it exists, or may be created.</summary>
    private static PostCopy? Suppressing(List<PostCopy> found, UpdateId update, PostOrigin origin)
    {
        if (found.Exists(it => it.Id == update))
        {
            return null;
        }

        var isPostListed = found.Exists(it => it.IsListed);
        return found.Where(it => it.Suppresses(origin, isPostListed)).MaxBy(it => it.IsListed);
    }

    /// <summary>All copies of a post, also its own update. Once that exists, this records its address.</summary>
    private async Task<List<PostCopy>> CopiesOf(OriginalPost post, PostOrigin origin, CancellationToken cancellation)
    {
        var own = await copies.Read([post.Update], cancellation);
        if (ItemKeys.DigestOfAddress(post.Address) is not { } digest)
        {
            return own;
        }

        var address = KeyNames.Address + digest;
        var page = KeyNames.Page + digest;
        var ownKey = (origin == PostOrigin.Mirror ? KeyNames.Mirror : KeyNames.Export) + digest;
        ImmutableArray<string> keys = [address, page, KeyNames.Mirror + digest, KeyNames.Export + digest];
        var holders = await known.Updates(Centre, keys, cancellation);
        if (holders.ContainsKey(page))
        {
            return own;
        }

        var others = await copies.Read(holders.Values.Where(it => it != post.Update), cancellation);
        others.RemoveAll(other => own.Exists(it => it.Id == other.Id));
        var isShared = others.Exists(it => it.Origin == origin || it.IsOtherThan(post));
        ImmutableArray<string> wanted = isShared ? [page] : [address, ownKey];
        var added = wanted.RemoveAll(holders.ContainsKey);

        // A source would create the update that a key names, so the key comes after the update.
        if (own.Count > 0 && !added.IsEmpty)
        {
            await Record($"address:{post.Update}", _ => new AddressRecorded(post.Update, added), cancellation);
        }

        return isShared ? own : [.. own, .. others];
    }
}
