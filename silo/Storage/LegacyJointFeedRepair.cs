using NetworkBackend.Callers;
using NetworkBackend.Feeds;
using NetworkBackend.Silo.Storage.Appending;
using NetworkBackend.Updates;

namespace NetworkBackend.Silo.Storage;

/// <summary>
/// Servers before 0.4.0 put an update into the joint feed as soon as another centre was invited. This takes out those
/// that no other centre publishes, before anything else is recorded. Newer servers never leave any.
/// </summary>
internal sealed class LegacyJointFeedRepair(CommitQueue queue, IReadModel readModel, TimeProvider clock)
{
    /// <summary>
    /// Takes them out one by one. If another process does the same, the database refuses the second change.
    /// </summary>
    /// <returns>The number of updates that were taken out.</returns>
    public async Task<int> RemoveUnsharedUpdates(CancellationToken cancellation)
    {
        var alone = await readModel.Query(
            $"""
            SELECT e.update_id AS update_id, u.version AS version FROM feed_entry e JOIN update_row u ON u.id = e.update_id
            WHERE e.feed = {FeedId.Joint.Value} AND NOT e.gone AND u.others NOT LIKE '%"consent":"accepted"%' ORDER BY e.place
            """,
            row => new EntryLeft(new UpdateId(row.Text("update_id")), row.Long("version")),
            cancellation
        );
        foreach (var change in alone)
        {
            await queue.Add(new AppendItem(ToAppendRequest(change, clock.Now())), cancellation);
        }

        return alone.Length;
    }

    private static AppendRequest ToAppendRequest(EntryLeft change, DateTimeOffset at) =>
        new(
            Stream: FeedEntries.StreamNameOf(FeedId.Joint),
            ExpectedVersion: AppendRequest.AnyVersion,
            Events: [],
            Texts: [],
            ExtraStatements: [],
            OutboxJson: null,
            CommandToRemember: null,
            By: Caller.System,
            At: at
        )
        {
            SharedEvents = [FeedChanges.ToSharedEvent(FeedId.Joint, change, Caller.System, at)],
        };
}
