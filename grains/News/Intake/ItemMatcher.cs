using System.Collections.Immutable;
using NetworkBackend.Members;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Sources.Recognising;
using NetworkBackend.Updates;

namespace NetworkBackend.Intake;

/// <summary>The result of looking up an item.</summary>
/// <param name="Update">The update that it belongs to; null for a new item.</param>
/// <param name="Keys">The item's keys that are not stored yet.</param>
/// <param name="IsNamed">True if its first key is not used by another item.</param>
internal sealed record ItemMatch(UpdateId? Update, ImmutableArray<string> Keys, bool IsNamed);

/// <summary>Finds the update that an item belongs to, by the rules of <see cref="DuplicateRules"/>.</summary>
internal sealed class ItemMatcher(KnownItems known)
{
    /// <summary>The kinds of keys that identify an item on their own, most reliable first.</summary>
    private static readonly ImmutableArray<string> names = [KeyNames.Post, KeyNames.Id, KeyNames.Guid];

    /// <param name="at">The item's date of publication, or the current time if it has none.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    public async Task<ItemMatch> Find(
        OrganisationId centre,
        IncomingItem item,
        DateTimeOffset at,
        CancellationToken cancellation
    )
    {
        var page = item
            .Keys.Where(it => Is(it, KeyNames.Address))
            .Select(it => KeyNames.Page + it[KeyNames.Address.Length..])
            .FirstOrDefault();
        var updates = await known.Updates(centre, [.. item.Keys, .. page is null ? [] : new[] { page }], cancellation);
        var isOnPage = false;
        var name = names
            .Select(kind => item.Keys.FirstOrDefault(it => Is(it, kind) && updates.ContainsKey(it)))
            .FirstOrDefault(it => it is not null);
        if (name is not null && Is(name, KeyNames.Guid) && await WasMerged(centre, item, updates[name], cancellation))
        {
            return new(Update: null, [.. item.Keys.Where(it => !updates.ContainsKey(it))], IsNamed: false);
        }

        var found = name is null ? (UpdateId?)null : updates[name];
        if (
            found is null
            && item.Keys.FirstOrDefault(it => Is(it, KeyNames.Address) && updates.ContainsKey(it)) is { } address
        )
        {
            isOnPage = updates.ContainsKey(page!) || !await IsAt(centre, item, updates[address], cancellation);
            found = isOnPage ? null : updates[address];
        }

        found ??= await ByWords(centre, item, updates, cancellation) ?? await Alike(centre, item, at, cancellation);
        found ??= await BeforeMove(centre, item, at, updates, cancellation);
        return new(
            found,
            [.. item.Keys.Concat(isOnPage ? [page!] : []).Where(it => !updates.ContainsKey(it)).Distinct()],
            !updates.ContainsKey(item.Keys[0])
        );
    }

    /// <summary>True if an earlier release merged several items with equal texts into this update, and it does not show this item.</summary>
    private async Task<bool> WasMerged(
        OrganisationId centre,
        IncomingItem item,
        UpdateId update,
        CancellationToken cancellation
    ) =>
        item.Words is { } words
        && (await known.Keys(centre, update, cancellation)).Count(it => Is(it, KeyNames.Guid)) > 1
        && (await known.Of(update, cancellation)) is { IsEmpty: false } texts
        && texts.All(it => it.Source == item.Source && !Says(it, words));

    /// <summary>True if the update is the item at this URL, and not an earlier one from the same page.</summary>
    private async Task<bool> IsAt(
        OrganisationId centre,
        IncomingItem item,
        UpdateId update,
        CancellationToken cancellation
    )
    {
        var ever = await known.Ever(update, cancellation);
        var keys = await known.Keys(centre, update, cancellation);

        // An erased post of a mirror or an export has no title to compare, and no other key that would keep it away.
        var isErased = (await known.Of(update, cancellation)).IsEmpty;
        var isErasedPost = isErased && ever.All(it => it.IsOwn);
        var isNextOnPage =
            !item.Keys.Any(it => Is(it, KeyNames.Id))
            && !ever.IsEmpty
            && !isErasedPost
            && ever.All(it => DuplicateRules.IsNextOnPage(item.Text.Title, item.Published, it.Saying.Title, it.Dated));
        if (isNextOnPage)
        {
            return false;
        }

        if (!DuplicateRules.AreTwo(item.Source, item.Keys, ever.FirstOrDefault()?.Source, keys))
        {
            return true;
        }

        // A website that gives its posts new ids brings back none that is removed, and doubles none that is mirrored.
        var hasDate = ever.Any(it => DuplicateRules.HaveOneDate(item.Published, it.Dated));
        var isRemoved = isErased || ever.Any(it => it.State is UpdateState.Withdrawn or UpdateState.Deleted);
        if (hasDate && (isRemoved || ever.Any(it => it.IsOwn && it.HasTitle(item.Text.Title))))
        {
            return true;
        }

        // An earlier release identified items by URL, whatever their ids. That was correct for sources that create a new id for the same item each time.
        return item.Words is not null
            && !keys.Any(it => Is(it, KeyNames.Id))
            && ever.Any(it => Says(it, item.Words) && (item.Published ?? it.Dated) == it.Dated);
    }

    /// <summary>True if an update has the same words in the same order, whatever the formatting.</summary>
    public static bool Says(KnownItem update, string words) =>
        Fingerprint.Words(words).SequenceEqual(Fingerprint.Words(update.Whole));

    /// <summary>
    /// Identifies an item without an id by its text, for as long as the source contains it, even if staff edited the update. The text of a redacted update is
    /// unknown, but its key remains, so the item is not imported again.
    /// </summary>
    private async Task<UpdateId?> ByWords(
        OrganisationId centre,
        IncomingItem item,
        ImmutableDictionary<string, UpdateId> updates,
        CancellationToken cancellation
    )
    {
        var saying = KnownItems.Saying(item.Text.Title, item.Text.Body);
        var textKeys = item.Keys.Where(it => Is(it, KeyNames.Said) || Is(it, KeyNames.Text));
        foreach (var key in textKeys.Where(updates.ContainsKey))
        {
            var ever = await known.Ever(updates[key], cancellation);
            var source = ever.FirstOrDefault()?.Source;
            var isSame = ever.IsEmpty || Is(key, KeyNames.Said) || (source == item.Source && ever.Any(IsSameText));
            if (!isSame)
            {
                continue;
            }

            var keys = await known.Keys(centre, updates[key], cancellation);
            if (!DuplicateRules.AreTwo(item.Source, item.Keys, source, keys))
            {
                return updates[key];
            }
        }

        return null;

        bool IsSameText(KnownItem knownItem) =>
            DuplicateRules.AreNear(saying, item.Published, knownItem.Dated, isOfOneSource: true)
            && (knownItem.Saying.Text.Length == 0 || DuplicateRules.SayTheSame(saying, knownItem.Saying));
    }

    /// <summary>The update with the same text that is closest in time. The centre's own drafts do not count, because nobody has read them.</summary>
    private async Task<UpdateId?> Alike(
        OrganisationId centre,
        IncomingItem item,
        DateTimeOffset at,
        CancellationToken cancellation
    )
    {
        var saying = KnownItems.Saying(item.Text.Title, item.Text.Body);
        var nearby = await known.Around(centre, at, cancellation);
        foreach (var candidate in nearby.Where(IsSameText).OrderBy(it => (it.Dated - at).Duration()))
        {
            var keys = await known.Keys(centre, candidate.Update, cancellation);
            if (!DuplicateRules.AreTwo(item.Source, item.Keys, candidate.Source, keys))
            {
                return candidate.Update;
            }
        }

        return null;

        bool IsSameText(KnownItem other) =>
            other is not { IsOwn: true, State: UpdateState.Draft }
            && DuplicateRules.AreNear(saying, item.Published, other.Dated, other.Source == item.Source)
            && DuplicateRules.SayTheSame(saying, other.Saying);
    }

    /// <summary>
    /// A website that moves can give its posts new ids and URLs, so these do not prove that an old post is another one. The comparison with the last poll
    /// (<see cref="ReadItems.Renamed"/>) misses posts that arrive later, or after a wrong address.
    /// </summary>
    private async Task<UpdateId?> BeforeMove(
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

        var hash = WrittenText.Hash(item.Text.Title, item.Text.Body);
        var text = KnownItems.Saying(item.Text.Title, item.Text.Body);
        var withSameWords = updates.Where(it => Is(it.Key, KeyNames.Text)).Select(it => it.Value).ToHashSet();
        var matches =
            from old in await known.ImportedBefore(centre, moved, item.Published, cancellation)
            let isAlike = old.IsErased
                ? withSameWords.Contains(old.Item.Update)
                : DuplicateRules.SayTheSame(text, old.Item.Saying)
            where old.Hash == hash || isAlike
            orderby old.Hash == hash descending, (old.Item.Dated - at).Duration()
            select old.Item;
        if (matches.FirstOrDefault() is { } match)
        {
            return match.Update;
        }

        // A move can change the text too, for example the website's name in its last line.
        return item.Published is { } published ? await known.RemovedWithDate(centre, published, cancellation) : null;
    }

    private static bool Is(string key, string kind) => key.StartsWith(kind, StringComparison.Ordinal);
}
