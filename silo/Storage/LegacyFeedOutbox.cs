using NetworkBackend.Callers;
using NetworkBackend.Feeds;
using NetworkBackend.Silo.Storage.Appending;
using NetworkBackend.Updates;

namespace NetworkBackend.Silo.Storage;

/// <summary>
/// Servers before schema compatibility level 5 recorded an update first, and changed its feeds later through the
/// outbox. This delivers what such a server has left in the outbox, before anything else is recorded. Newer servers
/// never leave any.
/// </summary>
internal sealed class LegacyFeedOutbox(CommitQueue queue, IReadModel readModel, TimeProvider clock)
{
    private const int Attempts = 10;

    private readonly FeedEntries _entries = new(readModel);

    /// <summary>The outbox message of an update to its feeds. Its field names are stored in the database.</summary>
    internal sealed record LegacyFeedMessage(int Revision, ImmutableArray<FeedId> In, ImmutableArray<FeedId> Out);

    /// <summary>
    /// Delivers all messages, the oldest of each update first. Another process may do the same: the database refuses
    /// repeated changes of a feed.
    /// </summary>
    /// <returns>The number of delivered messages.</returns>
    public async Task<int> DeliverAll(CancellationToken cancellation)
    {
        var delivered = 0;
        var attempts = 0;
        while (true)
        {
            var next = await readModel.Query(
                $"SELECT stream, version, message FROM untold WHERE stream LIKE 'update/%' ORDER BY stream, version LIMIT 1",
                row => (Stream: row.Text("stream"), Version: row.Long("version"), Message: row.Text("message")),
                cancellation
            );
            if (next.IsEmpty)
            {
                return delivered;
            }

            var (stream, version, message) = next[0];
            var result = await ApplyToFeeds(
                stream,
                version,
                JournalJson.Read<LegacyFeedMessage>(message),
                cancellation
            );
            if (result is AppendResult.Appended)
            {
                delivered++;
                attempts = 0;
            }
            else if (++attempts == Attempts)
            {
                throw new StartRefusedException(
                    $"The feeds could not be updated to version {version} of {stream}, which an earlier version left in the outbox."
                );
            }
        }
    }

    /// <summary>Changes the feeds to a version of an update, unless they have that or a newer one.</summary>
    public async Task<AppendResult> ApplyToFeeds(
        string stream,
        long version,
        LegacyFeedMessage message,
        CancellationToken cancellation
    )
    {
        UpdateId update = new(GrainAccess.IdOfStream(stream));
        var at = clock.Now();
        var shared = ImmutableArray.CreateBuilder<SharedEvent>();
        foreach (
            var (feed, belongs) in (message.In.IsDefault ? [] : message.In)
                .Select(it => (it, true))
                .Concat((message.Out.IsDefault ? [] : message.Out).Select(it => (it, false)))
        )
        {
            if (
                await RequiredFeedEvent(feed, update, version, belongs ? message.Revision : null, at, cancellation) is
                { } change
            )
            {
                shared.Add(FeedChanges.ToSharedEvent(feed, change, Caller.System, at));
            }
        }

        Statement removeFromOutbox = Statement.Of(
            $"DELETE FROM untold WHERE stream = {stream} AND version = {version}"
        );
        AppendRequest request = new(
            Stream: stream,
            ExpectedVersion: AppendRequest.AnyVersion,
            Events: [],
            Texts: [],
            ExtraStatements: [removeFromOutbox],
            OutboxJson: null,
            CommandToRemember: null,
            By: Caller.System,
            At: at
        )
        {
            SharedEvents = shared.ToImmutable(),
        };
        return await queue.Add(new AppendItem(request), cancellation);
    }

    /// <summary>The event that a feed needs; null if it is up to date.</summary>
    private async Task<FeedEvent?> RequiredFeedEvent(
        FeedId feed,
        UpdateId update,
        long version,
        int? revision,
        DateTimeOffset at,
        CancellationToken cancellation
    ) =>
        (await _entries.FindEntryPresence(feed, update, cancellation), revision) switch
        {
            ({ } presence, _) when presence.UpdateVersion >= version => null,
            ({ IsPresent: true }, { } shown) => new EntryChanged(update, version, shown),
            ({ IsPresent: true }, null) => new EntryLeft(update, version),
            (_, { } shown) => new EntryJoined(
                update,
                version,
                shown,
                at,
                await BackdatedSortKey(feed, update, cancellation)
            ),
            _ => null,
        };

    private async Task<long?> BackdatedSortKey(FeedId feed, UpdateId update, CancellationToken cancellation)
    {
        var times = await readModel.Query(
            $"SELECT published, created FROM update_row WHERE id = {update.Value}",
            row => (Published: row.TimeOrNull("published"), Created: row.Time("created")),
            cancellation
        );
        return times is [{ Published: { } published, Created: var created }] && created - published > FeedSortKey.Late
            ? await _entries.SortKeyForOldImport(feed, published, cancellation)
            : null;
    }
}
