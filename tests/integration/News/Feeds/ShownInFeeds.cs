using NetworkBackend.Feeds;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Appending;
using NetworkBackend.Updates;

namespace NetworkBackend.Tests.Feeds;

internal static class ShownInFeeds
{
    /// <summary>
    /// Has a feed show an update as it is at a version, or no more, whatever the journal has of the update.
    /// </summary>
    public static async Task SetFeedEntry(
        this OpenStorage storage,
        FeedId feed,
        UpdateId update,
        long version,
        bool belongs,
        TimeProvider clock
    )
    {
        LegacyFeedOutbox outbox = new(storage.Get<CommitQueue>(), storage.Rows, clock);
        while (
            await outbox.ApplyToFeeds(
                $"update/u:{update}",
                version,
                new(1, belongs ? [feed] : [], belongs ? [] : [feed]),
                CancellationToken.None
            )
                is not AppendResult.Appended
        )
        {
            // Another change of the same update came first: what this one means has to be worked out again.
        }
    }
}
