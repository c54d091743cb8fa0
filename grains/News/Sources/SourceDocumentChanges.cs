using NetworkBackend.Formats.FeedParsing.Cleaning;
using NetworkBackend.Formats.FeedParsing.Recognising;
using NetworkBackend.Imports;
using NetworkBackend.Sources.Recognising;
using NetworkBackend.Updates;

namespace NetworkBackend.Sources;

/// <summary>Compares a source's current document with the previous one. Pure.</summary>
/// <param name="NewOrChangedItems">New and changed items, oldest first.</param>
/// <param name="DigestsByKey">
/// Digests of all items for the next comparison, by first key (<see cref="PolledItemDigests"/>); null until a complete
/// document was read.
/// </param>
/// <param name="RepeatedItems">Items that the document contains more than once.</param>
/// <param name="PictureUrlsByKey">The URLs from which a picture must be downloaded, by first key.</param>
/// <param name="PicturesByKey">The pictures of all items before those downloads; null like the digests.</param>
internal sealed record SourceDocumentChanges(
    ImmutableArray<IncomingItem> NewOrChangedItems,
    ImmutableDictionary<string, string>? DigestsByKey,
    ImmutableArray<DroppedFeedItem> RepeatedItems,
    ImmutableDictionary<string, ImmutableArray<string>> PictureUrlsByKey,
    ImmutableDictionary<string, PolledPictures>? PicturesByKey
)
{
    /// <summary>What the new and changed items were made from, by first key.</summary>
    public ImmutableDictionary<string, CleanItem> CleanItemsByKey { get; init; } = [];

    /// <param name="items">The items, in the order of the document.</param>
    /// <param name="before">The result of the previous poll.</param>
    /// <param name="isWhole">False for deliveries of a hub, which may contain only the new items (WebSub, 7).</param>
    /// <param name="now">The publication time of items without a date.</param>
    public static SourceDocumentChanges Compare(
        SourceId source,
        SourceSettings settings,
        ImmutableArray<CleanItem> items,
        PollRecord before,
        bool isWhole,
        DateTimeOffset now
    )
    {
        var keys = ItemKeys.Compute(items, source.Value);
        var pages = ItemKeys.SharedPageDigests(items);
        Dictionary<string, (CleanItem Item, ImmutableArray<string> Keys)> found = new(StringComparer.Ordinal);
        var repeated = ImmutableArray.CreateBuilder<DroppedFeedItem>();
        RepeatedItemDetector repetitions = new();
        for (var i = 0; i < items.Length; i++)
        {
            var names = StoredKeyPrefixes.ToStoredKeys(source, keys[i], pages[i]);
            if (repetitions.TrackAndDetectRepeat(items[i], keys[i]) || !found.TryAdd(names[0], (items[i], names)))
            {
                repeated.Add(new DroppedFeedItem(items[i].Url, DropCodes.Repeated));
            }
        }

        var last = before.Items ?? ImmutableDictionary<string, string>.Empty;
        var renamed = isWhole
            ? PolledItemDigests.OldKeysByNewKey(last, found.ToDictionary(it => it.Key, it => it.Value.Item))
            : ImmutableDictionary<string, string>.Empty;
        var known = found.ToImmutableDictionary(
            it => it.Key,
            it => PolledItemDigests.CombinedDigestsOf(it.Value.Item, settings.Language)
        );
        var isFirst = before is { Items: null, Succeeded: not null };
        var itemsByTime = found.Values.ToLookup(it => it.Item.Published);
        List<IncomingItem> changed = [];
        var pictures = ImmutableDictionary.CreateBuilder<string, PolledPictures>();
        var downloads = ImmutableDictionary.CreateBuilder<string, ImmutableArray<string>>();
        foreach (var (key, (item, allKeys)) in found)
        {
            var lastKey = renamed.GetValueOrDefault(key, key);
            var lastPictures = before.Pictures?.GetValueOrDefault(lastKey);
            var isFromEarlierRelease = isFirst || (before.Pictures is null && last.ContainsKey(lastKey));
            var currentPictures = PicturesOf(item, lastPictures, isFromEarlierRelease);
            var hasOtherPictures = !ReferenceEquals(currentPictures, lastPictures);
            pictures[key] = currentPictures;
            if (hasOtherPictures && currentPictures is { IsCopyUnknown: false, UrlDigests.IsEmpty: false })
            {
                downloads[key] = item.PictureUrls;
            }

            var hasSameText = PolledItemDigests.IsUnchanged(last.GetValueOrDefault(key), known[key]);
            if (!hasSameText || (hasOtherPictures && !currentPictures.IsCopyUnknown))
            {
                var incoming = ToIncomingItem(source, settings, item, WithFormerKey(key, allKeys), isFirst);
                ItemReading reading = new(item.IsSummary, WasSummary: before.GivesSummaries, IsRepeated: isFirst);
                var hasOwnTime = itemsByTime[item.Published].Count() == 1;
                changed.Add(incoming with { HasSameText = hasSameText, Reading = reading, HasOwnTime = hasOwnTime });
            }
        }

        return new(
            NewOrChangedItems: [.. changed.OrderBy(it => it.Published ?? now)],
            DigestsByKey: isWhole ? known : before.Items?.SetItems(known),
            RepeatedItems: repeated.ToImmutable(),
            PictureUrlsByKey: downloads.ToImmutable(),
            PicturesByKey: isWhole ? pictures.ToImmutable() : before.Pictures?.SetItems(pictures)
        )
        {
            CleanItemsByKey = changed.ToImmutableDictionary(it => it.Keys[0], it => found[it.Keys[0]].Item),
        };

        ImmutableArray<string> WithFormerKey(string key, ImmutableArray<string> all) =>
            renamed.TryGetValue(key, out var former) ? all.Add(former) : all;
    }

    private static PolledPictures PicturesOf(CleanItem item, PolledPictures? last, bool isFromEarlierRelease)
    {
        if (item.IsProtected)
        {
            // The notice says nothing about the pictures behind it.
            return last ?? PolledPictures.Of([]);
        }

        if (last is not null)
        {
            return last.Follow(item.PictureUrls);
        }

        var first = PolledPictures.Of(item.PictureUrls);
        return first with { IsCopyUnknown = isFromEarlierRelease && !item.PictureUrls.IsEmpty };
    }

    private static IncomingItem ToIncomingItem(
        SourceId source,
        SourceSettings settings,
        CleanItem item,
        ImmutableArray<string> keys,
        bool isFirst
    ) =>
        new(
            source,
            keys,
            new UpdateText(settings.LanguageFor(item.Language), item.Title, item.MarkdownBody),
            item.Url,
            item.Published,
            settings.IsHeld,
            isFirst ? TitleAndTextOf(item) : null
        )
        {
            Media = item.MediaLinks,
            IsProtected = item.IsProtected,
        };

    private static string TitleAndTextOf(CleanItem item) =>
        item.PlainBody.Length == 0 || item.PlainBody == item.KeyTitle
            ? item.KeyTitle
            : $"{item.KeyTitle}\n{item.PlainBody}";

    /// <summary>
    /// Finds repeated items without a permanent id, such as a post that a program has found under two URLs.
    /// </summary>
    private sealed class RepeatedItemDetector
    {
        private readonly Dictionary<string, List<DateTimeOffset?>> _datesByText = new(StringComparer.Ordinal);

        public bool TrackAndDetectRepeat(CleanItem item, ImmutableArray<ItemKey> keys)
        {
            if (keys.Any(it => it.Kind is KeyKind.Post or KeyKind.Id or KeyKind.Address))
            {
                return false;
            }

            NewsText newsText = new(item.Title, item.PlainBody);
            var text =
                $"{Fingerprint.Normalise(item.Title)}\n{Fingerprint.Normalise(item.PlainBody)}\n{(item.PlainBody.Length == 0 ? string.Join('\n', item.PictureUrls) : "")}";
            var times = _datesByText.TryGetValue(text, out var known) ? known : _datesByText[text] = [];
            var isOne = times.Exists(it =>
                it is not { } other
                || DuplicateRules.AreCloseInTime(newsText, item.Published, other, isOfOneSource: true)
            );
            times.Add(item.Published);
            return isOne;
        }
    }
}
