using NetworkBackend.Updates;

namespace NetworkBackend.Feeds.Syndication;

/// <summary>The last change of an update within a part of a feed's event log.</summary>
/// <param name="UpdateVersion">The version of the update that the feed recorded.</param>
/// <param name="HasLeftFeed">True if the update left the feed.</param>
/// <param name="At">The time of the change.</param>
internal sealed record EntryChange(UpdateId Update, long UpdateVersion, bool HasLeftFeed, DateTimeOffset At)
{
    /// <inheritdoc cref="SyndicatedEntry.Changed"/>
    public DateTimeOffset? ChangedWithinRevision { get; init; }
}

/// <summary>A part of a feed's event log.</summary>
/// <param name="Changes">The last change of each update in it, newest first.</param>
/// <param name="WithChangedPicture">The updates of which a picture was described anew, or deleted.</param>
/// <param name="At">The time of its last event.</param>
internal sealed record ArchivePart(
    ImmutableArray<EntryChange> Changes,
    ImmutableArray<UpdateId> WithChangedPicture,
    DateTimeOffset At
);

/// <summary>
/// Reads the event log of a feed in parts of <see cref="ISyndicationQueries.ArchiveSize"/> changes. A complete part
/// never changes.
/// </summary>
internal sealed class FeedHistory(IEventStore store, IReadModel readModel) : ISingleton
{
    private const long ConcurrentChanges = 64;

    /// <summary>The number of complete parts at a version.</summary>
    public static long CountCompleteArchiveParts(long version) => version / ISyndicationQueries.ArchiveSize;

    /// <summary>The part after the given number of parts; null if it has no events.</summary>
    public async Task<ArchivePart?> ReadNextArchivePart(FeedId feed, long parts, CancellationToken cancellation)
    {
        var events = await store.Read(
            FeedEntries.StreamNameOf(feed),
            parts * ISyndicationQueries.ArchiveSize,
            ISyndicationQueries.ArchiveSize,
            cancellation
        );
        var pictured = events
            .Select(it => EventJson<FeedEvent>.Read(it.Type, it.Payload))
            .OfType<EntryPictureChanged>()
            .Select(it => it.Update);
        return events.IsEmpty ? null : new(LastChangePerUpdate(events), [.. pictured], events[^1].At);
    }

    /// <summary>The version of the feed.</summary>
    public async Task<long> ReadVersion(FeedId feed, CancellationToken cancellation)
    {
        var versions = await readModel.Query(
            $"SELECT version FROM feed_row WHERE id = {feed.Value}",
            row => row.Long("version"),
            cancellation
        );
        return versions.FirstOrDefault();
    }

    /// <summary>
    /// The version at which an entry of the first parts left the feed after these were complete; 0 for never. These
    /// parts no longer show that entry, so their URLs contain this version.
    /// </summary>
    public async Task<long> LastRemovalVersion(FeedId feed, long parts, CancellationToken cancellation)
    {
        var end = parts * ISyndicationQueries.ArchiveSize;
        var versions = await readModel.Query(
            $"SELECT seq FROM feed_entry WHERE feed = {feed.Value} AND gone AND seq > {end} AND place <= {end} ORDER BY seq DESC LIMIT 1",
            row => row.Long("seq"),
            cancellation
        );
        return versions.FirstOrDefault();
    }

    /// <summary>The time of the last change in a feed; null if there was none.</summary>
    public async Task<DateTimeOffset?> LastEventTime(FeedId feed, CancellationToken cancellation)
    {
        var times = await readModel.Query(
            $"SELECT at FROM journal WHERE stream = {FeedEntries.StreamNameOf(feed)} ORDER BY version DESC LIMIT 1",
            row => row.TimeOrNull("at"),
            cancellation
        );
        return times.FirstOrDefault();
    }

    /// <inheritdoc cref="ISyndicationQueries.GetLastModified"/>
    public async Task<DateTimeOffset?> LastModified(FeedId feed, CancellationToken cancellation)
    {
        var stream = FeedEntries.StreamNameOf(feed);

        // Concurrent changes get their times before they commit, so the last one need not have the latest time.
        var times = await readModel.Query(
            $"""
            SELECT at FROM (SELECT at FROM journal WHERE stream = {stream} ORDER BY version DESC LIMIT 1) own
            UNION ALL SELECT MAX(at) FROM (SELECT at FROM change ORDER BY seq DESC LIMIT {ConcurrentChanges}) latest
            """,
            row => row.TimeOrNull("at"),
            cancellation
        );
        return times.Max();
    }

    private static ImmutableArray<EntryChange> LastChangePerUpdate(ImmutableArray<RecordedEvent> events)
    {
        HashSet<UpdateId> seenUpdates = [];
        return
        [
            .. events
                .Reverse()
                .Select(recorded => ChangeOf(EventJson<FeedEvent>.Read(recorded.Type, recorded.Payload), recorded.At))
                .OfType<EntryChange>()
                .Where(change => seenUpdates.Add(change.Update)),
        ];
    }

    /// <summary>The change of an entry; null for pins, which feed documents do not show.</summary>
    private static EntryChange? ChangeOf(FeedEvent change, DateTimeOffset at) =>
        change switch
        {
            EntryJoined joined => new(joined.Update, joined.Source, false, at),
            EntryChanged changed => new(changed.Update, changed.Source, false, at)
            {
                ChangedWithinRevision = changed.At,
            },
            EntryLeft left => new(left.Update, left.Source, true, at),
            _ => null,
        };
}
