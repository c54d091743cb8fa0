using NetworkBackend.Formats.FeedParsing.Cleaning;
using NetworkBackend.Formats.FeedParsing.Recognising;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Sources.Recognising;
using NetworkBackend.Updates;

namespace NetworkBackend.Imports;

/// <summary>The result of looking up an item.</summary>
/// <param name="MatchedUpdateId">The update that it belongs to; null for a new item.</param>
/// <param name="NewKeys">The item's keys that are not stored yet.</param>
/// <param name="HasUniqueFirstKey">True if its first key is not used by another item.</param>
internal sealed record ItemMatch(UpdateId? MatchedUpdateId, ImmutableArray<string> NewKeys, bool HasUniqueFirstKey);

/// <summary>Finds the update that an item belongs to, by the rules of <see cref="DuplicateRules"/>.</summary>
internal sealed class ItemMatcher(KnownItems knownItems)
{
    /// <summary>The kinds of keys that identify an item on their own, most reliable first.</summary>
    private static readonly ImmutableArray<string> names =
    [
        StoredKeyPrefixes.Post,
        StoredKeyPrefixes.Id,
        StoredKeyPrefixes.Guid,
    ];

    /// <param name="at">The item's date of publication, or the current time if it has none.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    public async Task<ItemMatch> FindMatchingUpdate(
        OrganisationId centre,
        IncomingItem item,
        DateTimeOffset at,
        CancellationToken cancellation
    )
    {
        var page = item
            .Keys.Where(it => IsKeyOfKind(it, StoredKeyPrefixes.Address))
            .Select(it => StoredKeyPrefixes.Page + it[StoredKeyPrefixes.Address.Length..])
            .FirstOrDefault();
        var updates = await knownItems.UpdateIdsByKey(
            centre,
            [.. item.Keys, .. page is null ? [] : new[] { page }],
            cancellation
        );
        var isOnPage = false;
        var name = names
            .Select(kind => item.Keys.FirstOrDefault(it => IsKeyOfKind(it, kind) && updates.ContainsKey(it)))
            .FirstOrDefault(it => it is not null);
        if (
            name is not null
            && IsKeyOfKind(name, StoredKeyPrefixes.Guid)
            && await WasMergedByEarlierRelease(centre, item, updates[name], cancellation)
        )
        {
            return new(
                MatchedUpdateId: null,
                [.. item.Keys.Where(it => !updates.ContainsKey(it))],
                HasUniqueFirstKey: false
            );
        }

        var update = name is null ? (UpdateId?)null : updates[name];
        if (
            update is null
            && item.Keys.FirstOrDefault(it => IsKeyOfKind(it, StoredKeyPrefixes.Address) && updates.ContainsKey(it))
                is { } address
        )
        {
            isOnPage =
                updates.ContainsKey(page!) || !await IsSameItemAtUrl(centre, item, updates[address], cancellation);
            update = isOnPage ? null : updates[address];
        }

        update ??= await FindByTextKey(centre, item, updates, cancellation)
            ?? await FindByTextOrTime(centre, item, at, cancellation);
        update ??= await FindFromBeforeSiteMove(centre, item, at, updates, cancellation);
        return new(
            update,
            [.. item.Keys.Concat(isOnPage ? [page!] : []).Where(it => !updates.ContainsKey(it)).Distinct()],
            !updates.ContainsKey(item.Keys[0])
        );
    }

    /// <summary>
    /// True if an earlier release merged several items with equal texts into this update, and it does not show this
    /// item.
    /// </summary>
    private async Task<bool> WasMergedByEarlierRelease(
        OrganisationId centre,
        IncomingItem item,
        UpdateId update,
        CancellationToken cancellation
    ) =>
        item.Words is { } words
        && (await knownItems.KeysOf(centre, update, cancellation)).Count(it => IsKeyOfKind(it, StoredKeyPrefixes.Guid))
            > 1
        && (await knownItems.CurrentTextsOf(update, cancellation)) is { IsEmpty: false } texts
        && texts.All(it => it.ImportedFromSource == item.Source && !HasSameWords(it, words));

    /// <summary>True if the update is the item at this URL, and not an earlier one from the same page.</summary>
    private async Task<bool> IsSameItemAtUrl(
        OrganisationId centre,
        IncomingItem item,
        UpdateId update,
        CancellationToken cancellation
    )
    {
        var ever = await knownItems.AllTextsEverOf(update, cancellation);
        var keys = await knownItems.KeysOf(centre, update, cancellation);

        // An erased post of a mirror or an export has no title to compare, and no other key that would keep it away.
        var isErased = (await knownItems.CurrentTextsOf(update, cancellation)).IsEmpty;
        var isErasedPost = isErased && ever.All(it => it.IsWrittenByStaff);
        var isNextOnPage =
            !item.Keys.Any(it => IsKeyOfKind(it, StoredKeyPrefixes.Id))
            && !ever.IsEmpty
            && !isErasedPost
            && ever.All(it =>
                DuplicateRules.IsNewItemOnSamePage(
                    item.Text.Title,
                    item.Published,
                    it.ComparableText.Title,
                    it.PublishedAt
                )
            );
        if (isNextOnPage)
        {
            return false;
        }

        if (!DuplicateRules.AreDistinctByKeys(item.Source, item.Keys, ever.FirstOrDefault()?.ImportedFromSource, keys))
        {
            return true;
        }

        // A website that gives its posts new ids brings back none that is removed, and doubles none that is mirrored.
        var hasDate = ever.Any(it => DuplicateRules.MayHaveSameDate(item.Published, it.PublishedAt));
        var isRemoved = isErased || ever.Any(it => it.State is UpdateState.Withdrawn or UpdateState.Deleted);
        if (hasDate && (isRemoved || ever.Any(it => it.IsWrittenByStaff && it.HasTitle(item.Text.Title))))
        {
            return true;
        }

        // An earlier release identified items by URL, whatever their ids. That was correct for sources that create a
        // new id for the same item each time.
        return item.Words is not null
            && !keys.Any(it => IsKeyOfKind(it, StoredKeyPrefixes.Id))
            && ever.Any(it => HasSameWords(it, item.Words) && (item.Published ?? it.PublishedAt) == it.PublishedAt);
    }

    /// <summary>True if an update has the same words in the same order, whatever the formatting.</summary>
    public static bool HasSameWords(KnownItem update, string words) =>
        Fingerprint.SplitIntoWords(words).SequenceEqual(Fingerprint.SplitIntoWords(update.TitleAndText));

    /// <summary>
    /// Identifies an item without an id by its text, for as long as the source contains it, even if staff edited the
    /// update. The text of a redacted update is unknown, but its key remains, so the item is not imported again.
    /// </summary>
    private async Task<UpdateId?> FindByTextKey(
        OrganisationId centre,
        IncomingItem item,
        ImmutableDictionary<string, UpdateId> updates,
        CancellationToken cancellation
    )
    {
        var text = KnownItems.ToComparableText(item.Text.Title, item.Text.Body);
        var textKeys = item.Keys.Where(it =>
            IsKeyOfKind(it, StoredKeyPrefixes.Said) || IsKeyOfKind(it, StoredKeyPrefixes.Text)
        );
        foreach (var key in textKeys.Where(updates.ContainsKey))
        {
            var ever = await knownItems.AllTextsEverOf(updates[key], cancellation);
            var source = ever.FirstOrDefault()?.ImportedFromSource;
            var isSame =
                ever.IsEmpty
                || IsKeyOfKind(key, StoredKeyPrefixes.Said)
                || (source == item.Source && ever.Any(IsSameText));
            if (!isSame)
            {
                continue;
            }

            var keys = await knownItems.KeysOf(centre, updates[key], cancellation);
            if (!DuplicateRules.AreDistinctByKeys(item.Source, item.Keys, source, keys))
            {
                return updates[key];
            }
        }

        return null;

        bool IsSameText(KnownItem knownItem) =>
            DuplicateRules.AreCloseInTime(text, item.Published, knownItem.PublishedAt, isOfOneSource: true)
            && (knownItem.ComparableText.Text.Length == 0 || DuplicateRules.Repeats(text, knownItem.ComparableText));
    }

    /// <summary>
    /// The update with the same text that is closest in time, or the source's own from the item's time: an edited post
    /// on Facebook keeps nothing else. The centre's own drafts do not count, because nobody has read them.
    /// </summary>
    private async Task<UpdateId?> FindByTextOrTime(
        OrganisationId centre,
        IncomingItem item,
        DateTimeOffset at,
        CancellationToken cancellation
    )
    {
        var text = KnownItems.ToComparableText(item.Text.Title, item.Text.Body);
        var nearby = await knownItems.ListAroundTime(centre, at, cancellation);
        var candidates = nearby.Where(it => IsEarlierVersion(it) || IsSameText(it));
        foreach (var candidate in candidates.OrderBy(it => (it.PublishedAt - at).Duration()))
        {
            var keys = await knownItems.KeysOf(centre, candidate.Update, cancellation);
            if (!DuplicateRules.AreDistinctByKeys(item.Source, item.Keys, candidate.ImportedFromSource, keys))
            {
                return candidate.Update;
            }
        }

        return null;

        // A feed with only dates gives other posts the same time, so one with other words is kept apart.
        bool IsEarlierVersion(KnownItem other) =>
            other.ImportedFromSource == item.Source
            && HasTimeOf(item, other)
            && TextSimilarity.RareWordOverlap(other.TitleAndText, text.TitleAndText) >= TextSimilarity.Asked;

        bool IsSameText(KnownItem other) =>
            other is not { IsWrittenByStaff: true, State: UpdateState.Draft }
            && DuplicateRules.AreCloseInTime(
                text,
                item.Published,
                other.PublishedAt,
                other.ImportedFromSource == item.Source
            )
            && DuplicateRules.Repeats(text, other.ComparableText);
    }

    /// <summary>
    /// A website that moves can give its posts new ids and URLs, so these do not prove that an old post is another one.
    /// The comparison with the last poll (<see cref="PolledItemDigests.OldKeysByNewKey"/>) misses posts that arrive
    /// later, or after a wrong address.
    /// </summary>
    private async Task<UpdateId?> FindFromBeforeSiteMove(
        OrganisationId centre,
        IncomingItem item,
        DateTimeOffset at,
        ImmutableDictionary<string, UpdateId> updates,
        CancellationToken cancellation
    )
    {
        if (item.SourceMoved is not { } moved)
        {
            return null;
        }

        // Long after the move, an item without a date is more likely next week's invitation.
        var isNew = item.Published is null ? at > moved + DuplicateRules.Near : at > moved;
        if (isNew)
        {
            return null;
        }

        var hash = StoredTextFactory.Hash(item.Text.Title, item.Text.Body);
        var unmarkedHash = StoredTextFactory.Hash(item.Text.Title, ExcerptMark.RemoveFrom(item.Text.Body));
        var text = KnownItems.ToComparableText(item.Text.Title, item.Text.Body);
        var withSameWords = updates
            .Where(it => IsKeyOfKind(it.Key, StoredKeyPrefixes.Text))
            .Select(it => it.Value)
            .ToHashSet();
        var matches =
            from old in await knownItems.TextsImportedBefore(centre, moved, item.Published, cancellation)
            let hasSameWords = old.IsErased
                ? withSameWords.Contains(old.Item.Update)
                : DuplicateRules.Repeats(text, old.Item.ComparableText)
            let hasSameTitleAndTime = old.Item.HasTitle(item.Text.Title) && HasTimeOf(item, old.Item)
            let isIdentical = old.Hash == hash || old.Hash == unmarkedHash
            where isIdentical || hasSameWords || hasSameTitleAndTime
            orderby isIdentical descending, (old.Item.PublishedAt - at).Duration()
            select old.Item;
        if (matches.FirstOrDefault() is { } match)
        {
            return match.Update;
        }

        // A move can change the text too, for example the website's name in its last line.
        return item.Published is { } published
            ? await knownItems.FindRemovedByPublicationTime(centre, published, cancellation)
            : null;
    }

    /// <summary>Atom has fractions of a second, and RSS has none.</summary>
    private static bool HasTimeOf(IncomingItem item, KnownItem known) =>
        item.HasOwnTime && item.Published?.ToUnixTimeSeconds() == known.PublishedAt.ToUnixTimeSeconds();

    private static bool IsKeyOfKind(string key, string kind) => key.StartsWith(kind, StringComparison.Ordinal);
}
