using NetworkBackend.Feeds;
using NetworkBackend.Updates;

namespace NetworkBackend.Tests.Feeds;

/// <summary>
/// What comes, changes, goes, is pinned, is taken off and ends, at random but from a seed, several at once, held
/// against a small model: what is read is what was recorded, and nothing is recorded that may not be.
/// </summary>
[Trait("Size", "long")]
public sealed class RandomPins
{
    private const int Updates = 170;
    private const int Steps = 400;
    private static readonly FeedId feed = FeedId.All;
    private static readonly CancellationToken none = CancellationToken.None;
    private static readonly DateTimeOffset noon = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);

    [Theory, OnDatabases]
    public async Task random_concurrent_pins_and_feed_changes_match_the_reference_model(DatabaseKind kind)
    {
        foreach (var seed in new[] { 1, 2 })
        {
            await using var database = await Databases.CreateWithSchema(kind);
            await using var storage = await OpenStorage.Open(database);
            await Fill(storage);

            // One thread at a time, as in a grain; but whoever waits lets others go on.
            var turns = new ConcurrentExclusiveSchedulerPair().ExclusiveScheduler;
            await Task
                .Factory.StartNew(() => Go(storage, new Random(seed)), none, TaskCreationOptions.None, turns)
                .Unwrap();
        }
    }

    private static async Task Go(OpenStorage storage, Random random)
    {
        HandClock clock = new(noon);
        FeedEntries entries = new(storage.Rows);
        Story story = new(storage, new(entries, storage.Events, clock), clock, random);
        Model model = new();
        for (var step = 0; step < Steps; step++)
        {
            await Task.WhenAll(Enumerable.Range(0, 1 + random.Next(4)).Select(_ => story.Do(step)));
            foreach (
                var recorded in await storage.Events.Read(FeedEntries.StreamNameOf(feed), model.Version, 1000, none)
            )
            {
                model.AssertAndApply(
                    EventJson<FeedEvent>.Read(recorded.Type, recorded.Payload),
                    recorded.Version,
                    recorded.At
                );
            }

            Assert.Equal(
                model.Pinned.Select(it => (it.Update, (DateTimeOffset?)it.Until)).Order(),
                (await entries.ReadState(feed, none))
                    .Pins.Select(it => (it.Update.Value, (DateTimeOffset?)it.Until))
                    .Order()
            );
            var shown = await entries.ReadNewestAndPinnedEntries(feed, IFeedGrain.WindowSize, none);
            Assert.Equal(model.Version, shown.Version);
            model.AssertShownAs(shown.Entries, shown.Pinned);
        }

        Assert.True(model.EverOldPinned, "a pin outside the window is what this is for");
        Assert.True(model.EverFull, "as many pins as there may be are what this is for");
        Assert.True(story.Refused > 0 && story.ExpiredPinCount > 0);
        Assert.All(await storage.Rows.Query($"SELECT at FROM due", row => row.Time("at"), none), it =>
            Assert.Equal(model.Pinned.Min(pin => pin.Until), it)
        );
    }

    private static async Task Fill(OpenStorage storage) =>
        await storage.Database.RunInTransaction(async session =>
        {
            await session.Execute([
                .. from i in Enumerable.Range(0, Updates)
                let id = IdOf(i)
                let published = i % 3 == 0 ? noon.AddDays(-8 - (i % 7)) : noon
                from row in new[]
                {
                    Statement.Of(
                        $"""
                        INSERT INTO update_row (id, version, state, owner, revision, created, dated, published, others, topics, tags, networks)
                        VALUES ({id}, 1, 'published', 'kbt', 1, {noon}, {noon}, {published}, '[]', '[]', '[]', '[]')
                        """
                    ),
                    Statement.Of(
                        $"INSERT INTO update_variant (update_id, revision, place, language, hash) VALUES ({id}, 1, 0, 'nb', {id})"
                    ),
                    Statement.Of(
                        $"INSERT INTO content (hash, stream, title, summary, body, redacted) VALUES ({id}, {$"update/u:{id}"}, {id}, '', '', {false})"
                    ),
                }
                select row,
            ]);
            await session.Commit();
            return true;
        });

    private static string IdOf(int i) => $"upd-pins{i:0000}";

    /// <summary>What happens.</summary>
    private sealed class Story(OpenStorage storage, FeedPinning pinning, HandClock clock, Random random)
    {
        private readonly Dictionary<UpdateId, long> _versionByUpdate = [];
        private readonly PinContext _operator = new(Caller.System, feed, true, false, false);
        private int _commands;

        public int Refused { get; private set; }

        public int ExpiredPinCount { get; private set; }

        public async Task Do(int step)
        {
            // Some updates are favourites, so that what is done at once is often done to the same.
            UpdateId update = new(IdOf(random.Next(2) == 0 ? random.Next(12) : random.Next(Updates)));
            switch (random.Next(step < 120 ? 6 : 12))
            {
                case 6 or 7 or 8:
                    var until = clock.GetUtcNow().AddMinutes(1 + random.Next(200));
                    var pinned = await pinning.Pin(_operator, Next(), update, new(until, null), none);
                    Refused += pinned.Succeeded ? 0 : 1;
                    Assert.Contains(
                        pinned.Refusal?.Code,
                        new[] { null, "feed.no_entry", "feed.too_many_pins", "feed.pin_past" }
                    );
                    break;
                case 9:
                    await pinning.Unpin(_operator, Next(), update, none).Succeeds();
                    break;
                case 10:
                    clock.Now = clock.Now.AddMinutes(random.Next(20));
                    await pinning.RemoveExpiredPins(feed, none);
                    ExpiredPinCount = (int)
                        (
                            await storage.Rows.Query(
                                $"SELECT count(*) AS number FROM journal WHERE type = 'feed.entry_unpinned' AND command LIKE {$"{feed}:pins@%"}",
                                row => row.Long("number"),
                                none
                            )
                        )[0];
                    break;
                default:
                    var source = _versionByUpdate[update] = _versionByUpdate.GetValueOrDefault(update) + 1;
                    await storage.SetFeedEntry(feed, update, source, random.Next(5) > 0, clock);
                    break;
            }
        }

        private Command Next() => new(Caller.System, $"pins-{_commands++}", "");
    }

    /// <summary>The feed as its events make it, and what may not be among them.</summary>
    private sealed class Model
    {
        private readonly Dictionary<string, ((long Stands, long Version) Place, DateTimeOffset? Until)> _present = [];

        public long Version { get; private set; }

        public bool EverOldPinned { get; private set; }

        public bool EverFull { get; private set; }

        public IEnumerable<(string Update, (long Stands, long Version) Place, DateTimeOffset Until)> Pinned =>
            from entry in _present
            where entry.Value.Until is not null
            orderby entry.Value.Place descending
            select (entry.Key, entry.Value.Place, entry.Value.Until!.Value);

        public void AssertAndApply(FeedEvent change, long version, DateTimeOffset at)
        {
            Assert.Equal(Version + 1, version);
            Version = version;
            switch (change)
            {
                case EntryJoined joined:
                    Assert.Equal(
                        int.Parse(joined.Update.Value[^4..], System.Globalization.CultureInfo.InvariantCulture) % 3
                            == 0,
                        joined.Stands < FeedSortKey.Compute(1)
                    );
                    _present.Add(joined.Update.Value, ((joined.Stands ?? FeedSortKey.Compute(version), version), null));
                    break;
                case EntryChanged changed:
                    Assert.Contains(changed.Update.Value, _present.Keys);
                    break;
                case EntryLeft left:
                    Assert.True(_present.Remove(left.Update.Value));
                    break;
                case EntryPinned pinned:
                    Assert.NotEqual(pinned.Until, _present[pinned.Update.Value].Until);
                    Assert.True(pinned.Until > at);
                    _present[pinned.Update.Value] = (_present[pinned.Update.Value].Place, pinned.Until);
                    break;
                case EntryUnpinned unpinned:
                    Assert.NotNull(_present[unpinned.Update.Value].Until);
                    _present[unpinned.Update.Value] = (_present[unpinned.Update.Value].Place, null);
                    break;
                default:
                    throw new InvalidOperationException($"{change.GetType().Name} is new here");
            }

            Assert.InRange(Pinned.Count(), 0, IFeedGrain.MostPins);
            EverFull |= Pinned.Count() == IFeedGrain.MostPins;
        }

        public void AssertShownAs(ImmutableArray<FeedEntry> entries, ImmutableArray<FeedEntry> pinned)
        {
            var places = _present
                .OrderByDescending(it => it.Value.Place)
                .Select(it => (it.Key, it.Value.Place, it.Value.Until))
                .ToArray();
            Assert.Equal(
                places.Take(entries.Length),
                entries.Select(it => (it.Update.Value, (it.Stands, it.Place), it.PinnedUntil))
            );
            Assert.True(entries.Length >= Math.Min(places.Length, IFeedGrain.WindowSize));
            Assert.Equal(Pinned, pinned.Select(it => (it.Update.Value, (it.Stands, it.Place), it.PinnedUntil!.Value)));
            Assert.All(pinned, it => Assert.Equal(it.Update.Value, it.Texts.Single().Title));
            EverOldPinned |= pinned.Any(it => it.Stands < entries[^1].Stands);
        }
    }

    private sealed class HandClock(DateTimeOffset now) : TimeProvider
    {
        public DateTimeOffset Now { get; set; } = now;

        public override DateTimeOffset GetUtcNow() => Now;
    }
}
