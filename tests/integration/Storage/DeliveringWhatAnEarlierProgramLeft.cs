using NetworkBackend.Feeds;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Updates;
using static NetworkBackend.Tests.Storage.OpenStorage;

namespace NetworkBackend.Tests.Storage;

/// <summary>
/// A program before schema form 5 ended after it had recorded an update, and before its feeds had heard of it.
/// </summary>
public class DeliveringWhatAnEarlierProgramLeft
{
    private static readonly CancellationToken none = CancellationToken.None;
    private static readonly UpdateId update = new("upd-aaaaaaaaaaaa");

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task undelivered_feed_messages_from_an_earlier_release_update_every_feed_once(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await Open(database);
        await Left(storage, 2, """{"revision":1,"in":["all","centres/kbt","topics/hope"],"out":[]}""");
        await Left(storage, 3, """{"revision":2,"in":["all","centres/kbt","topics/meaning"],"out":["topics/hope"]}""");
        var outbox = storage.Get<LegacyFeedOutbox>();

        Assert.Equal(2, await outbox.DeliverAll(none));
        Assert.Equal(0, await outbox.DeliverAll(none));

        var entries = await storage.Rows.Query(
            $"SELECT feed, revision, source, gone FROM feed_entry ORDER BY feed",
            row => (row.Text("feed"), row.Long("revision"), row.Long("source"), row.Bool("gone")),
            none
        );
        Assert.Equal(
            [
                ("all", 2L, 3L, false),
                ("centres/kbt", 2L, 3L, false),
                ("topics/hope", 1L, 3L, true),
                ("topics/meaning", 2L, 3L, false),
            ],
            entries.AsEnumerable()
        );
        Assert.Equal(
            ["feed.entry_joined", "feed.entry_changed"],
            (await storage.Read("feed/f:all")).Select(it => it.Type)
        );
        Assert.Null((await storage.Verify()).Break);
    }

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task a_feed_already_updated_does_not_get_the_message_again(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await Open(database);
        var outbox = storage.Get<LegacyFeedOutbox>();
        Assert.IsType<AppendResult.Appended>(
            await outbox.ApplyToFeeds($"update/u:{update}", 2, new(1, [FeedId.All], []), none)
        );
        await Left(storage, 2, """{"revision":1,"in":["all","joint"],"out":[]}""");

        Assert.Equal(1, await outbox.DeliverAll(none));

        Assert.Single(await storage.Read("feed/f:all"));
        Assert.Single(await storage.Read("feed/f:joint"));
    }

    private static Task Left(OpenStorage storage, long version, string message) =>
        storage.Run(
            $"INSERT INTO untold (stream, version, message, at) VALUES ('update/u:{update}', {version}, '{message}', '2026-03-01T12:00:00Z')"
        );
}
