using System.Collections.Immutable;
using NetworkBackend.Intake;
using NetworkBackend.Sources.Cleaning;
using NetworkBackend.Sources.Recognising;

namespace NetworkBackend.Sources;

/// <summary>Compares a source's current document with the previous one. Pure.</summary>
/// <param name="Changed">New and changed items, oldest first.</param>
/// <param name="Known">Digests of all items for the next comparison, by first key (<see cref="ReadItems"/>); null until a complete document was read.</param>
/// <param name="Repeated">Items that the document contains more than once.</param>
/// <param name="Pictures">The picture URLs of new items, by first key.</param>
internal sealed record DocumentItems(
    ImmutableArray<IncomingItem> Changed,
    ImmutableDictionary<string, string>? Known,
    ImmutableArray<Dropped> Repeated,
    ImmutableDictionary<string, ImmutableArray<string>> Pictures
)
{
    /// <param name="settings">The settings of the source.</param>
    /// <param name="items">The items, in the order of the document.</param>
    /// <param name="before">The result of the previous poll.</param>
    /// <param name="isWhole">False for deliveries of a hub, which may contain only the new items (WebSub, 7).</param>
    /// <param name="now">The publication time of items without a date.</param>
    public static DocumentItems Of(
        SourceId source,
        SourceSettings settings,
        ImmutableArray<CleanItem> items,
        PollRecord before,
        bool isWhole,
        DateTimeOffset now
    )
    {
        var keys = ItemKeys.Of(items, source.Value);
        var pages = ItemKeys.Pages(items);
        Dictionary<string, (CleanItem Item, ImmutableArray<string> Keys)> found = new(StringComparer.Ordinal);
        var repeated = ImmutableArray.CreateBuilder<Dropped>();
        Repetitions repetitions = new();
        for (var i = 0; i < items.Length; i++)
        {
            var names = KeyNames.Of(source, keys[i], pages[i]);
            if (repetitions.IsRepeated(items[i], keys[i]) || !found.TryAdd(names[0], (items[i], names)))
            {
                repeated.Add(new(items[i].Link, DropCodes.Repeated));
            }
        }

        var last = before.Items ?? ImmutableDictionary<string, string>.Empty;
        var renamed = isWhole
            ? ReadItems.Renamed(last, found.ToDictionary(it => it.Key, it => it.Value.Item))
            : ImmutableDictionary<string, string>.Empty;
        var known = found.ToImmutableDictionary(it => it.Key, it => ReadItems.Of(it.Value.Item, settings.Language));
        var isFirst = before is { Items: null, Succeeded: not null };
        var changed = found
            .Where(it => !ReadItems.IsAsBefore(last.GetValueOrDefault(it.Key), known[it.Key]))
            .Select(it => Incoming(source, settings, it.Value.Item, WithFormerKey(it.Key, it.Value.Keys), isFirst))
            .OrderBy(it => it.Published ?? now)
            .ToImmutableArray();
        var pictures = found
            .Where(it => !isFirst && !last.ContainsKey(it.Key) && !it.Value.Item.Pictures.IsEmpty)
            .ToImmutableDictionary(it => it.Key, it => it.Value.Item.Pictures);
        return new(changed, isWhole ? known : before.Items?.SetItems(known), repeated.ToImmutable(), pictures);

        ImmutableArray<string> WithFormerKey(string key, ImmutableArray<string> all) =>
            renamed.TryGetValue(key, out var former) ? all.Add(former) : all;
    }

    private static IncomingItem Incoming(
        SourceId source,
        SourceSettings settings,
        CleanItem item,
        ImmutableArray<string> keys,
        bool isFirst
    ) =>
        new(
            source,
            keys,
            new(
                item.Language is { } language && Source.Languages.Contains(language) ? language : settings.Language,
                item.Title,
                item.Body
            ),
            item.Link,
            item.Published,
            settings.IsHeld,
            isFirst ? WordsOf(item) : null
        )
        {
            Media = item.Media,
        };

    private static string WordsOf(CleanItem item) =>
        item.Plain.Length == 0 || item.Plain == item.Title ? item.Title : $"{item.Title}\n{item.Plain}";

    /// <summary>Finds repeated items without a permanent id, such as a post that a program has found under two URLs.</summary>
    private sealed class Repetitions
    {
        private readonly Dictionary<string, List<DateTimeOffset?>> _datesByText = new(StringComparer.Ordinal);

        public bool IsRepeated(CleanItem item, ImmutableArray<ItemKey> keys)
        {
            if (keys.Any(it => it.Kind is KeyKind.Post or KeyKind.Id or KeyKind.Address))
            {
                return false;
            }

            NewsText saying = new(item.Title, item.Plain);
            var text =
                $"{Fingerprint.Normal(item.Title)}\n{Fingerprint.Normal(item.Plain)}\n{(item.Plain.Length == 0 ? string.Join('\n', item.Pictures) : "")}";
            var times = _datesByText.TryGetValue(text, out var known) ? known : _datesByText[text] = [];
            var isOne = times.Exists(it =>
                it is not { } other || DuplicateRules.AreNear(saying, item.Published, other, isOfOneSource: true)
            );
            times.Add(item.Published);
            return isOne;
        }
    }
}
