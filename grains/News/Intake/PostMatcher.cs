using System.Collections.Immutable;
using NetworkBackend.Html;
using NetworkBackend.Members;
using NetworkBackend.Shared.Removals;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Sources.Recognising;
using NetworkBackend.Updates;

namespace NetworkBackend.Intake;

/// <summary>The result of looking up a post of a mirror or an export.</summary>
/// <param name="Copy">The update that stands for it; null for a new post.</param>
/// <param name="Stored">All updates that are stored for it.</param>
/// <param name="Keys">The keys of its address that are not stored yet.</param>
internal sealed record PostMatch(PostCopy? Copy, List<PostCopy> Stored, ImmutableArray<string> Keys);

/// <summary>Finds a post's update: by its id, by its address, then among what staff removed or wrote.</summary>
internal sealed class PostMatcher(KnownItems known, PostCopies copies, LostItems lost, TimeProvider clock) : ISingleton
{
    /// <summary>The update with a derived id or alias, if any, and then those that it was merged into.</summary>
    public async Task<List<PostCopy>> ById(OrganisationId owner, UpdateId derived, CancellationToken cancellation)
    {
        var found = await copies.Read([derived], cancellation);
        if (found.Count == 0 && await known.Aliased(owner, derived, cancellation) is { } aliased)
        {
            return await copies.Read([aliased], cancellation);
        }

        return found;
    }

    public async Task<PostMatch> Find(
        OrganisationId owner,
        OriginalPost post,
        PostWriter by,
        CancellationToken cancellation
    )
    {
        var own = await ById(owner, post.Update, cancellation);
        var match = await ByAddress(owner, post, by, own, cancellation);
        if (own.Count > 0 || match.Copy is { IsRemovedByStaff: true })
        {
            return match;
        }

        if (by == PostWriter.Mirror && await IsLostAndRemoved(post, UpdateRemovals.Endings, cancellation))
        {
            // Its own grain records that removal, which then reaches what a source has brought since the restore.
            return match with { Copy = null };
        }

        var found = match.Copy
            ?? await RemovedWithItsText(owner, post, cancellation)
            ?? await WrittenByStaff(owner, post, cancellation);
        return match with { Copy = found };
    }

    /// <summary>True if a restore has lost the post's update, after one of these steps or an erasure.</summary>
    public Task<bool> IsLostAndRemoved(
        OriginalPost post,
        ImmutableArray<string> steps,
        CancellationToken cancellation
    ) => lost.IsRemoved($"update/u:{post.Update}", steps, HashesOf(post), cancellation);

    /// <summary>True if a second id at an address is the same post, as after a move to another system.</summary>
    public async Task<bool> HasNewId(PostCopy holder, OriginalPost post, PostWriter by, CancellationToken cancellation)
    {
        if (!holder.HasDateOf(post))
        {
            return false;
        }

        if (await HasText(holder, post, cancellation))
        {
            return true;
        }

        // A post that is still there must not be overwritten by its namesake.
        var isReplaced = !holder.IsLive && post.Published is not null;
        var isWrittenByOthers = holder.History.IsEdited || holder.Writer != by;
        var versions = await known.Ever(holder.Id, cancellation);
        return (isReplaced || isWrittenByOthers) && versions.Any(it => it.HasTitle(post.Title));
    }

    /// <summary>True if an update has the post's words now, or if the post's text was erased from it.</summary>
    public async Task<bool> HasText(PostCopy copy, OriginalPost post, CancellationToken cancellation)
    {
        var current = await known.Of(copy.Id, cancellation);
        return current.Any(it => TextsOf(post).Any(it.HasWordsOf))
            || HashesOf(post).Any(copy.History.Update.IsRedacted);
    }

    private static IEnumerable<string> HashesOf(OriginalPost post) =>
        TextsOf(post).Hashes().Select(it => it.Hash).Distinct();

    /// <summary>The texts as they were sent, and as they would be stored.</summary>
    private static ImmutableArray<UpdateText> TextsOf(OriginalPost post)
    {
        var stored = post.Texts.Select(it => it with { Body = RelativeLinks.Resolve(it.Body, post.Address) });
        return post.Texts.AddRange(stored);
    }

    private async Task<PostMatch> ByAddress(
        OrganisationId owner,
        OriginalPost post,
        PostWriter by,
        List<PostCopy> own,
        CancellationToken cancellation
    )
    {
        PostMatch alone = new(own.FirstOrDefault(), own, Keys: []);
        if (ItemKeys.DigestOfAddress(post.Address) is not { } digest)
        {
            return alone;
        }

        var address = KeyNames.Address + digest;
        var page = KeyNames.Page + digest;
        var ownKey = (by == PostWriter.Mirror ? KeyNames.Mirror : KeyNames.Export) + digest;
        var holders = await known.Updates(
            owner,
            [address, page, KeyNames.Mirror + digest, KeyNames.Export + digest],
            cancellation
        );
        if (holders.ContainsKey(page))
        {
            return alone;
        }

        var others = await copies.Read(holders.Values.Except(own.Select(it => it.Id)), cancellation);
        others.RemoveAll(other => own.Exists(it => it.Id == other.Id));
        var standing = others.FindAll(it => it.View.MergedInto is null);
        var keys = ImmutableArray.Create(address, ownKey).RemoveAll(holders.ContainsKey);
        var isPostListed = standing.Exists(it => it.IsListed);
        if (own.Count == 0 && standing.Find(it => it.BlocksAddress(isPostListed)) is { } blocking)
        {
            return new(blocking, others, keys);
        }

        var holder = standing.MaxBy(it => (it.IsListed, it.IsEdited, it.Writer));
        var hasOtherId = holder is not null && others.Exists(IsOfThisWriter);
        var hasMoved = hasOtherId && own.Count == 0 && await HasNewId(holder!, post, by, cancellation);
        if ((hasOtherId && !hasMoved) || standing.Exists(it => it.IsOtherThan(post)))
        {
            return alone with { Keys = [page] };
        }

        return new(alone.Copy ?? holder, [.. own, .. others], keys);

        bool IsOfThisWriter(PostCopy copy) => copy.Writer == by || holders.GetValueOrDefault(ownKey) == copy.Id;
    }

    /// <summary>Where the address says nothing, a removed post is known by its date and its words or hash.</summary>
    private async Task<PostCopy?> RemovedWithItsText(
        OrganisationId owner,
        OriginalPost post,
        CancellationToken cancellation
    )
    {
        if (post.Published is null)
        {
            return null;
        }

        var namesakes = await known.LockedWithTitle(owner, post.Title, cancellation);
        var locked = namesakes.Where(it => TextsOf(post).Any(it.HasWordsOf)).Select(it => it.Update).ToList();
        foreach (var hash in HashesOf(post))
        {
            locked.AddRange(await known.LockedWith(owner, hash, cancellation));
        }

        var candidates = await copies.Read(locked, cancellation);
        return candidates.Find(it => it.BlocksAddress(isPostListed: false) && it.HasDateOf(post));
    }

    private async Task<PostCopy?> WrittenByStaff(
        OrganisationId owner,
        OriginalPost post,
        CancellationToken cancellation
    )
    {
        var at = post.Published ?? clock.GetUtcNow();
        if (at.Year is < 1990 or > 9000)
        {
            // Such a date is refused later, and the days around it may not exist.
            return null;
        }

        var address = ItemKeys.DigestOfAddress(post.Address);
        var holders = await known.Updates(owner, [KeyNames.Address + address, KeyNames.Page + address], cancellation);
        var isOwnAddress = address is not null && holders.IsEmpty;
        var written = await known.WrittenAround(owner, at, cancellation);
        var sayings = post.Texts.Select(it => KnownItems.Saying(it.Title, it.Body)).ToList();
        var twins = written
            .Where(it => (isOwnAddress && ItemKeys.DigestOfAddress(it.OriginalUrl) == address) || IsAlike(it.Item))
            .OrderBy(it => (it.Item.Dated - at).Duration());
        var candidates = await copies.Read(twins.Select(it => it.Item.Update), cancellation);
        return candidates.Find(it => it.Writer == PostWriter.Staff && it.View.Content.Audience == Audience.Public);

        bool IsAlike(KnownItem item) =>
            sayings.Exists(text =>
                DuplicateRules.AreNear(text, at, item.Dated, isOfOneSource: false)
                && DuplicateRules.SayTheSame(text, item.Saying)
            );
    }
}
