using System.Globalization;
using NetworkBackend.Callers;
using NetworkBackend.Feeds;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Updates;

namespace NetworkBackend.Bench;

/// <summary>
/// Writes a long feed directly to a database, with the events that the server would have written: each update is
/// drafted and published, and joins only the feed <c>topics/hope</c>.
/// </summary>
internal static class Fill
{
    private const int AtOnce = 250;
    private static readonly DateTimeOffset start = new(2020, 1, 1, 0, 0, 0, TimeSpan.Zero);

    public static async Task<int> Run(string folder, string database, string updates)
    {
        await using var services = await Store.Open(folder, database);
        var (store, count) = (
            services.GetRequiredService<IEventStore>(),
            int.Parse(updates, CultureInfo.InvariantCulture)
        );
        var (updateConcept, feedConcept) = (new UpdateDefinition(), new FeedDefinition());

        // The demo network has entries in this feed.
        var earlier = await store.Read("feed/f:topics/hope", 0, int.MaxValue, CancellationToken.None);
        var feed = earlier.Aggregate(Feed.Empty, (before, it) =>
            before.With(EventJson<FeedEvent>.Read(it.Type, it.Payload))
        );
        var version = (long)earlier.Length;
        for (var at = 0; at < count; at += AtOnce)
        {
            var ids = Enumerable
                .Range(at, Math.Min(AtOnce, count - at))
                .Select(i => new UpdateId(string.Create(CultureInfo.InvariantCulture, $"upd-bench{i:000000000000000}")))
                .ToArray();
            var writing = ids.Select(
                    (id, i) => store.Append(Published(updateConcept, id, at + i), CancellationToken.None)
                )
                .ToArray();
            foreach (var result in await Task.WhenAll(writing))
            {
                Store.EnsureAppended(result);
            }

            var events = new List<NewEvent>();
            foreach (var id in ids)
            {
                EntryJoined joined = new(id, 2, 1, start.AddMinutes(version));
                var next = feed.With(joined);
                events.Add(
                    new(
                        EventJson<FeedEvent>.NameOf(joined),
                        EventJson<FeedEvent>.Write(joined),
                        feedConcept.ReadModelRows(new("topics/hope", joined, feed, next, ++version, start))
                    )
                );
                feed = next;
            }

            Store.EnsureAppended(
                await store.Append(
                    new(
                        "feed/f:topics/hope",
                        version - events.Count,
                        [.. events],
                        [],
                        [],
                        null,
                        null,
                        Caller.System,
                        start
                    ),
                    CancellationToken.None
                )
            );
        }

        return 0;
    }

    private static AppendRequest Published(UpdateDefinition concept, UpdateId id, int number)
    {
        UpdateContent content = new(
            [
                new(
                    "nb",
                    $"Nytt fra senteret, nummer {number}",
                    $"Vi møttes til **felles kaffe** og samtale for {number}. gang. Alle er velkomne neste torsdag."
                ),
            ],
            ["hope"],
            [],
            []
        );
        var (hashes, storedTexts) = UpdateTexts.ToHashesAndTexts(content);
        var at = start.AddMinutes(number);
        UpdateDrafted drafted = new(new("kbt"), hashes, null, at);
        UpdatePublished published = new(at);
        var first = Update.None.With(drafted);
        var second = first.With(published);
        return new(
            $"update/u:{id}",
            0,
            [
                new(
                    EventJson<UpdateEvent>.NameOf(drafted),
                    EventJson<UpdateEvent>.Write(drafted),
                    concept.ReadModelRows(new(id.Value, drafted, Update.None, first, 1, at))
                ),
                new(
                    EventJson<UpdateEvent>.NameOf(published),
                    EventJson<UpdateEvent>.Write(published),
                    concept.ReadModelRows(new(id.Value, published, first, second, 2, at))
                ),
            ],
            storedTexts,
            [],
            null,
            null,
            Caller.System,
            at
        );
    }
}
