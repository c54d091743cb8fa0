using NetworkBackend.Html;
using NetworkBackend.Html.Converting;
using NetworkBackend.Shared.Removals;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Sources.Recognising;
using NetworkBackend.Updates;

namespace NetworkBackend.Imports;

/// <summary>The result of looking up a post of a mirror or an export.</summary>
/// <param name="MatchedCopy">The update that stands for it; null for a new post.</param>
/// <param name="StoredCopies">All updates that are stored for it.</param>
/// <param name="NewKeys">The keys of its address that are not stored yet.</param>
internal sealed record PostMatch(PostCopy? MatchedCopy, List<PostCopy> StoredCopies, ImmutableArray<string> NewKeys);

/// <summary>Finds a post's update: by its id, by its address, then among what staff removed or wrote.</summary>
internal sealed class PostMatcher(KnownItems knownItems, PostCopies copies, LostItems lost, TimeProvider clock)
    : ISingleton
{
    /// <summary>The update with a derived id or alias, if any, and then those that it was merged into.</summary>
    public async Task<List<PostCopy>> CopiesByDerivedId(
        OrganisationId owner,
        UpdateId derived,
        CancellationToken cancellation
    )
    {
        var foundCopies = await copies.ReadWithMergeTargets([derived], cancellation);
        if (foundCopies.Count == 0 && await knownItems.FindUpdateIdByAlias(owner, derived, cancellation) is { } aliased)
        {
            return await copies.ReadWithMergeTargets([aliased], cancellation);
        }

        return foundCopies;
    }

    public async Task<PostMatch> FindMatchingUpdate(
        OrganisationId owner,
        OriginalPost post,
        PostWriter writer,
        CancellationToken cancellation
    )
    {
        var ownCopies = await CopiesByDerivedId(owner, post.Update, cancellation);
        var match = await MatchByAddress(owner, post, writer, ownCopies, cancellation);
        if (ownCopies.Count > 0 || match.MatchedCopy is { IsRemovedByStaff: true })
        {
            return match;
        }

        if (
            writer == PostWriter.Mirror
            && await WasRemovalLostInRestore(post, UpdateRemovals.WithdrawalAndDeletionSteps, cancellation)
        )
        {
            // Its own grain records that removal, which then reaches what a source has brought since the restore.
            return match with { MatchedCopy = null };
        }

        var copy = match.MatchedCopy
            ?? await FindRemovedCopyByDateAndText(owner, post, cancellation)
            ?? await FindCopyWrittenByStaff(owner, post, cancellation);
        return match with { MatchedCopy = copy };
    }

    /// <summary>True if a restore has lost the post's update, after one of these steps or an erasure.</summary>
    public Task<bool> WasRemovalLostInRestore(
        OriginalPost post,
        ImmutableArray<string> steps,
        CancellationToken cancellation
    ) =>
        lost.WasRemovedOrErased(
            $"update/u:{post.Update}",
            steps,
            hash => TextHashesOf(post).Contains(hash),
            cancellation
        );

    /// <summary>True if a second id at an address is the same post, as after a move to another system.</summary>
    public async Task<bool> IsSamePostWithNewId(
        PostCopy holder,
        OriginalPost post,
        PostWriter writer,
        CancellationToken cancellation
    )
    {
        if (!holder.MayHaveSameDateAs(post))
        {
            return false;
        }

        if (await HasTextOfPost(holder, post, cancellation))
        {
            return true;
        }

        // A post that is still there must not be overwritten by its namesake.
        var isReplaced = !holder.IsDraftInvitingOrPublished && post.Published is not null;
        var isWrittenByOthers = holder.History.IsEditedByStaff || holder.TextWrittenBy != writer;
        var versions = await knownItems.AllTextsEverOf(holder.Id, cancellation);
        return (isReplaced || isWrittenByOthers) && versions.Any(it => it.HasTitle(post.Title));
    }

    /// <summary>True if an update has the post's text now, or if the post's text was erased from it.</summary>
    public async Task<bool> HasTextOfPost(PostCopy copy, OriginalPost post, CancellationToken cancellation)
    {
        var current = await knownItems.CurrentTextsOf(copy.Id, cancellation);
        return current.Any(it => SentAndStoredTextsOf(post).Any(it.HasWordsOf))
            || TextHashesOf(post).Any(copy.History.Update.IsRedacted);
    }

    private static IEnumerable<string> TextHashesOf(OriginalPost post) =>
        SentAndStoredTextsOf(post).ToTextHashes().Select(it => it.Hash).Distinct();

    /// <summary>The texts as they were sent, and as they would be stored.</summary>
    private static ImmutableArray<UpdateText> SentAndStoredTextsOf(OriginalPost post)
    {
        var cleaned = post.Texts.Select(it =>
            it with
            {
                Title = TypedLinks.RemoveReaders(it.Title),
                Body = TypedLinks.RemoveReaders(it.Body),
            }
        );
        var candidates = post.Texts.Union(cleaned).ToImmutableArray();
        var storedTexts = candidates.Select(it => it with { Body = RelativeLinks.MakeAbsolute(it.Body, post.Address) });
        return candidates.AddRange(storedTexts);
    }

    private async Task<PostMatch> MatchByAddress(
        OrganisationId owner,
        OriginalPost post,
        PostWriter writer,
        List<PostCopy> ownCopies,
        CancellationToken cancellation
    )
    {
        PostMatch alone = new(ownCopies.FirstOrDefault(), ownCopies, NewKeys: []);
        if (ItemKeys.DigestOfAddress(post.Address) is not { } digest)
        {
            return alone;
        }

        var address = StoredKeyPrefixes.Address + digest;
        var page = StoredKeyPrefixes.Page + digest;
        var ownKey = (writer == PostWriter.Mirror ? StoredKeyPrefixes.Mirror : StoredKeyPrefixes.Export) + digest;
        var holders = await knownItems.UpdateIdsByKey(
            owner,
            [address, page, StoredKeyPrefixes.Mirror + digest, StoredKeyPrefixes.Export + digest],
            cancellation
        );
        if (holders.ContainsKey(page))
        {
            return alone;
        }

        var others = await copies.ReadWithMergeTargets(
            holders.Values.Except(ownCopies.Select(it => it.Id)),
            cancellation
        );
        others.RemoveAll(other => ownCopies.Exists(it => it.Id == other.Id));
        var standing = others.FindAll(it => it.View.MergedInto is null);
        var keys = ImmutableArray.Create(address, ownKey).RemoveAll(holders.ContainsKey);
        var isPostListed = standing.Exists(it => it.IsPubliclyListed);
        if (ownCopies.Count == 0 && standing.Find(it => it.BlocksNewPostAtAddress(isPostListed)) is { } blocking)
        {
            return new(blocking, others, keys);
        }

        var holder = standing.MaxBy(it => (it.IsPubliclyListed, it.IsEditedByStaff, it.TextWrittenBy));
        var hasOtherId = holder is not null && others.Exists(IsOfThisWriter);
        var hasMoved =
            hasOtherId && ownCopies.Count == 0 && await IsSamePostWithNewId(holder!, post, writer, cancellation);
        if ((hasOtherId && !hasMoved) || standing.Exists(it => it.IsDifferentPostFrom(post)))
        {
            return alone with { NewKeys = [page] };
        }

        return new(alone.MatchedCopy ?? holder, [.. ownCopies, .. others], keys);

        bool IsOfThisWriter(PostCopy copy) =>
            copy.TextWrittenBy == writer || holders.GetValueOrDefault(ownKey) == copy.Id;
    }

    /// <summary>
    /// Where the address identifies nothing, a removed post is known by its date and its text or hash.
    /// </summary>
    private async Task<PostCopy?> FindRemovedCopyByDateAndText(
        OrganisationId owner,
        OriginalPost post,
        CancellationToken cancellation
    )
    {
        if (post.Published is null)
        {
            return null;
        }

        var namesakes = await knownItems.LockedItemsWithTitle(owner, post.Title, cancellation);
        var locked = namesakes
            .Where(it => SentAndStoredTextsOf(post).Any(it.HasWordsOf))
            .Select(it => it.Update)
            .ToList();
        foreach (var hash in TextHashesOf(post))
        {
            locked.AddRange(await knownItems.LockedUpdatesWithTextHash(owner, hash, cancellation));
        }

        var candidates = await copies.ReadWithMergeTargets(locked, cancellation);
        return candidates.Find(it => it.BlocksNewPostAtAddress(isPostListed: false) && it.MayHaveSameDateAs(post));
    }

    private async Task<PostCopy?> FindCopyWrittenByStaff(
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
        var holders = await knownItems.UpdateIdsByKey(
            owner,
            [StoredKeyPrefixes.Address + address, StoredKeyPrefixes.Page + address],
            cancellation
        );
        var isOwnAddress = address is not null && holders.IsEmpty;
        var written = await knownItems.WrittenByStaffAround(owner, at, cancellation);
        var sayings = post.Texts.Select(it => KnownItems.ToComparableText(it.Title, it.Body)).ToList();
        var twins = written
            .Where(it => (isOwnAddress && ItemKeys.DigestOfAddress(it.OriginalUrl) == address) || IsRepeated(it.Item))
            .OrderBy(it => (it.Item.PublishedAt - at).Duration());
        var candidates = await copies.ReadWithMergeTargets(twins.Select(it => it.Item.Update), cancellation);
        return candidates.Find(it =>
            it.TextWrittenBy == PostWriter.Staff && it.View.Content.Audience == Audience.Public
        );

        bool IsRepeated(KnownItem item) =>
            sayings.Exists(text =>
                DuplicateRules.AreCloseInTime(text, at, item.PublishedAt, isOfOneSource: false)
                && DuplicateRules.Repeats(text, item.ComparableText)
            );
    }
}
