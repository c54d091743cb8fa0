using NetworkBackend.Formats.FeedParsing.Cleaning;
using NetworkBackend.Formats.FeedParsing.Reading;
using NetworkBackend.Formats.FeedParsing.Recognising;
using NetworkBackend.Imports;
using NetworkBackend.Sources.Following;
using NetworkBackend.Sources.WordPress;

namespace NetworkBackend.Sources;

/// <summary>
/// The result of the last poll, with everything that the next one needs. Written after each poll, outside of the event
/// log.
/// </summary>
internal sealed record PollRecord
{
    public static PollRecord None { get; } = new();

    public DateTimeOffset? Next { get; init; }
    public DateTimeOffset? Attempted { get; init; }
    public DateTimeOffset? Succeeded { get; init; }
    public SourceError? Error { get; init; }
    public int Failures { get; init; }
    public string? ETag { get; init; }
    public string? LastModified { get; init; }

    /// <summary>
    /// The digest of the last complete content. The same digest means that nothing has changed, whatever the validators
    /// say.
    /// </summary>
    public string? Digest { get; init; }

    /// <summary>The URL that was polled. Validators and digest are valid for that one only.</summary>
    public string? Address { get; init; }

    /// <summary>When that URL was first read, if the source was read at another one before.</summary>
    public DateTimeOffset? Moved { get; init; }

    public string? Format { get; init; }
    public FeedPollingLimits Rhythm { get; init; } = FeedPollingLimits.None;
    public long ItemsSeen { get; init; }
    public int ItemsNew { get; init; }

    /// <summary>
    /// The publication times of the newest items, or when they were first seen. The usual interval is computed from
    /// them.
    /// </summary>
    public ImmutableArray<DateTimeOffset> Times { get; init; } = [];

    /// <summary>The subscription at its hub; null if it has none.</summary>
    public HubSubscriptionRecord? Push { get; init; }

    /// <summary>
    /// Digests of the items at the last poll, by first key (<see cref="PolledItemDigests"/>); null if none
    /// were stored yet.
    /// </summary>
    public ImmutableDictionary<string, string>? Items { get; init; }

    /// <summary>The pictures of those items, by first key; null if none were recorded yet.</summary>
    public ImmutableDictionary<string, PolledPictures>? Pictures { get; init; }

    /// <summary>False until a whole feed has shown that it has no comments, and whether it is WordPress's.</summary>
    public bool IsClassified { get; init; }

    /// <summary>False until a whole feed has been searched for parts that its website hides.</summary>
    public bool IsScreened { get; init; }

    /// <summary>True if the feed had no items at all.</summary>
    public bool IsEmpty { get; init; }

    /// <summary>The polls in a row that waited for a picture, and downloaded no other.</summary>
    public int PollsWithoutPictures { get; init; }

    /// <summary>Null unless its website is WordPress.</summary>
    public WordPressRecord? WordPress { get; init; }

    /// <summary>True if the feed has only the summaries of its posts.</summary>
    public bool GivesSummaries { get; init; }

    /// <summary>The language that the feed names; null for none.</summary>
    public string? Language { get; init; }

    public ImmutableArray<SourceFlaw> Flaws { get; init; } = [];
    public ImmutableArray<DroppedItem> Dropped { get; init; } = [];

    /// <summary>The record for a poll that reads the feed, also if that has not changed.</summary>
    public PollRecord WithoutValidators() => this with { ETag = null, LastModified = null, Digest = null };

    /// <summary>The record for a poll that lists the posts of a WordPress site, although that is not due.</summary>
    public PollRecord WithListingDue() =>
        WordPress is null ? this : this with { WordPress = WordPress with { Checked = null } };

    /// <summary>
    /// Adds the results of the import. Duplicates and protected posts are listed, and compared again at the next poll,
    /// because that may change.
    /// </summary>
    public PollRecord WithImportResults(IEnumerable<(IncomingItem Item, TakenAs As)> outcomes)
    {
        var notTaken = outcomes.Where(it => it.As is TakenAs.Twin or TakenAs.Elsewhere or TakenAs.Protected).ToList();
        var dropped = notTaken.Select(it => new DroppedItem(it.Item.Link, CodeOf(it.As)));
        return this with
        {
            Items = Items?.RemoveRange(notTaken.Select(it => it.Item.Keys[0])),
            Dropped = [.. Dropped.Concat(dropped).Take(SourceReader.MaxListed)],
        };

        static string CodeOf(TakenAs outcome) =>
            outcome switch
            {
                TakenAs.Twin => DropCodes.SaidHere,
                TakenAs.Protected => DropCodes.Placeholder,
                _ => DropCodes.FromAnotherSource,
            };
    }
}

/// <summary>
/// Stores the results of polls. They are not part of the read model: what follows from them is in the event log.
/// </summary>
internal sealed class PollRecords(IEventStore store, IReadModel readModel) : ISingleton
{
    public async Task<PollRecord> Read(SourceId source, CancellationToken cancellation)
    {
        var records = await readModel.Query(
            $"SELECT data FROM source_poll WHERE source = {source.Value}",
            row => JournalJson.Read<PollRecord>(row.Text("data")),
            cancellation
        );
        return records.FirstOrDefault() ?? PollRecord.None;
    }

    /// <summary>
    /// Replaces the record; returns false if the source was changed in the meantime, because the record is based on its
    /// old settings.
    /// </summary>
    public async Task<bool> TryWrite<T>(
        SourceId source,
        IJournal<Source, T> journal,
        long version,
        PollRecord record,
        DateTimeOffset at,
        CancellationToken cancellation
    ) =>
        await store.Append(
            new AppendRequest(
                Stream: journal.Stream,
                ExpectedVersion: version,
                Events: [],
                Texts: [],
                ExtraStatements: [SaveStatement(source, record)],
                OutboxJson: null,
                CommandToRemember: null,
                By: Caller.System,
                At: at
            ),
            cancellation
        ) is AppendResult.Appended;

    /// <summary>The statement to write a record in the transaction of an event.</summary>
    public static Statement SaveStatement(SourceId source, PollRecord record)
    {
        var data = JournalJson.Write(record);
        return Statement.Of(
            $"""
            INSERT INTO source_poll (source, next, data) VALUES ({source.Value}, {record.Next}, {data})
            ON CONFLICT (source) DO UPDATE SET next = excluded.next, data = excluded.data
            """
        );
    }

    /// <summary>The statement to delete a record in the transaction that removes the source.</summary>
    public static Statement DeleteStatement(SourceId source) =>
        Statement.Of($"DELETE FROM source_poll WHERE source = {source.Value}");
}
