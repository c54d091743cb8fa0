using NetworkBackend.Feeds;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Updates;
using static NetworkBackend.Tests.Storage.OpenStorage;

namespace NetworkBackend.Tests.Storage;

/// <summary>A server before 0.4.0 put updates into the joint feed whose invitations nobody had answered.</summary>
public class CorrectingTheEarlierJointFeed
{
    private static readonly CancellationToken none = CancellationToken.None;

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task updates_without_an_accepting_co_publisher_are_removed_from_the_joint_feed(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await Open(database);
        await Left(storage, "upd-aaaaaaaaaaaa", ConsentState.Invited);
        await Left(storage, "upd-bbbbbbbbbbbb", ConsentState.Accepted);
        await Left(storage, "upd-cccccccccccc", ConsentState.Declined);
        var joint = storage.Get<LegacyJointFeedRepair>();

        Assert.Equal(2, await joint.RemoveUnsharedUpdates(none));
        Assert.Equal(0, await joint.RemoveUnsharedUpdates(none));

        var left = await storage.Rows.Query(
            $"SELECT update_id FROM feed_entry WHERE feed = 'joint' AND NOT gone",
            row => row.Text("update_id"),
            none
        );
        Assert.Equal("upd-bbbbbbbbbbbb", Assert.Single(left));
        Assert.Equal(
            ["feed.entry_joined", "feed.entry_joined", "feed.entry_joined", "feed.entry_left", "feed.entry_left"],
            (await storage.Read("feed/f:joint")).Select(it => it.Type)
        );
        Assert.Equal([1L], await storage.ReadNumbers("SELECT count AS number FROM feed_row WHERE id = 'joint'"));
        Assert.Null((await storage.Verify()).Break);
    }

    private static async Task Left(OpenStorage storage, string update, ConsentState consent)
    {
        var joined = FeedChanges.ToSharedEvent(
            FeedId.Joint,
            new EntryJoined(new UpdateId(update), 2, 1, TestClock.Now),
            Caller.System,
            default
        );
        Assert.IsType<AppendResult.Appended>(
            await storage.Append(Request("feed/f:joint", AppendRequest.AnyVersion) with { SharedEvents = [joined] })
        );
        var others = JournalJson.Write(new[] { new CentreConsent(new("varres"), consent) });
        await storage.Run(
            $"""
            INSERT INTO update_row (id, version, state, owner, revision, created, dated, others, topics, tags, networks, audience, redactions)
            VALUES ('{update}', 2, 'published', 'kbt', 1, '2026-03-01T12:00:00Z', '2026-03-01T12:00:00Z',
              '{others}', '[]', '[]', '[]', 'public', '[]')
            """
        );
    }
}
