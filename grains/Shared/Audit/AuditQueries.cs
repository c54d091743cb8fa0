using System.Collections.Frozen;
using NetworkBackend.Audit;
using NetworkBackend.Persons;
using Orleans.Concurrency;

namespace NetworkBackend.Shared.Audit;

/// <summary>Lists the audit log and verifies the event log.</summary>
/// <remarks>Not reentrant, so that a silo verifies four slices of the event log at most. It only reads.</remarks>
[GrainType("audit-queries"), StatelessWorker(4)]
internal sealed class AuditQueries(
    IReadModel readModel,
    IEventLogVerifier verification,
    IEnumerable<IConcept> concepts,
    IEnumerable<IErasableDetails> allDetails
) : Grain, IAuditQueries
{
    private readonly FrozenDictionary<string, IConcept> _concepts = concepts.ToFrozenDictionary(
        it => it.ResourceType,
        StringComparer.Ordinal
    );

    public async Task<Outcome<AuditPage>> List(
        Caller by,
        AuditFilter filter,
        long before,
        int limit,
        CancellationToken cancellation
    )
    {
        if (!by.IsOperator && (!IsLeader(by) || (filter.Organisation ?? by.Organisation) != by.Organisation))
        {
            return AuditRefusals.NotALeader;
        }

        var stream = filter.Stream is { } name ? StreamOf(name) : null;
        if (filter.Stream is not null && stream is null)
        {
            return new AuditPage(Entries: [], Next: null);
        }

        var (after, until) = await PositionRangeFor(filter, cancellation);
        var query = new AuditListQuery(
            filter with
            {
                Stream = stream,
                Organisation = by.IsOperator ? filter.Organisation : by.Organisation,
            },
            after,
            until,
            before,
            limit + 1
        );
        var entries = await readModel.Query(query.EventPageQuery, ReadAuditEntry, cancellation);
        foreach (var details in allDetails)
        {
            entries = await details.AddDetailsTo(entries, cancellation);
        }

        entries = await AuditVisibility.HideOthersUnpublishedTexts(GrainFactory, by, entries, cancellation);
        return entries.Length > limit
            ? new AuditPage(entries[..limit], entries[limit - 1].Position)
            : new AuditPage(
                entries,
                query.FilterMatchesAllScannedEvents ? null : await ContinuationPosition(query, cancellation)
            );
    }

    public async Task<Outcome<VerifiedSlice>> VerifyJournal(
        Caller by,
        string? stream,
        string? place,
        CancellationToken cancellation
    )
    {
        if (!by.IsOperator && (stream is null || !IsLeader(by)))
        {
            return IsLeader(by) ? AuditRefusals.NotTheOperator : AuditRefusals.NotALeader;
        }

        var name = stream is null ? null : StreamOf(stream);
        if (stream is not null && (name is null || !await MaySeeStream(by, name, cancellation)))
        {
            return AuditRefusals.NoStream;
        }

        var slice = await verification.Verify(name, place, cancellation);
        if (slice.Broken is { Stream: { } broken })
        {
            slice = slice with { Broken = slice.Broken with { Stream = ResourceOfStream(broken) } };
        }

        return slice with
        {
            From = slice.From is { } from ? ResourceOfStream(from) : null,
        };
    }

    private static bool IsLeader(Caller by) => by is { Role: Role.Leader, Organisation: not null };

    /// <summary>True if the stream exists and the caller may see it.</summary>
    private async Task<bool> MaySeeStream(Caller by, string stream, CancellationToken cancellation)
    {
        AuditListQuery query = new(
            new AuditFilter(
                stream,
                by.IsOperator ? null : by.Organisation,
                Person: null,
                Type: null,
                From: null,
                To: null
            ),
            0,
            long.MaxValue,
            long.MaxValue,
            1
        );
        return await readModel.Query(query.ScannedCountAndOldestQuery, row => row.LongOrNull("oldest"), cancellation)
            is [not null];
    }

    /// <summary>
    /// The position from which to continue after an incomplete page; null at the end. Never reveals an event that the
    /// caller may not see.
    /// </summary>
    private async Task<long?> ContinuationPosition(AuditListQuery query, CancellationToken cancellation)
    {
        var seen = await readModel.Query(
            query.ScannedCountAndOldestQuery,
            row => (Number: row.Long("number"), Oldest: row.LongOrNull("oldest")),
            cancellation
        );
        return seen is [{ Number: AuditListQuery.Window, Oldest: { } oldest }] ? oldest : null;
    }

    /// <summary>The positions around the events of a period, both exclusive.</summary>
    private async Task<(long After, long Until)> PositionRangeFor(AuditFilter filter, CancellationToken cancellation)
    {
        if (filter.From is null && filter.To is null)
        {
            return (0, long.MaxValue);
        }

        JournalPositionFinder positionFinder = new(readModel);
        return (
            filter.From is { } from ? await positionFinder.PositionBefore(from, cancellation) : 0,
            filter.To is { } to ? await positionFinder.PositionAfter(to, cancellation) : long.MaxValue
        );
    }

    /// <summary>The stream of a resource; null if there is no such type of resource.</summary>
    private string? StreamOf(string resource) =>
        resource.Split('/', 2) is [var kind, { Length: > 0 } id] && _concepts.TryGetValue(kind, out var concept)
            ? concept.StreamOf(id)
            : null;

    /// <summary>A stream's name without the prefix letter of the grain's key.</summary>
    private static string ResourceOfStream(string stream) =>
        stream.Split('/', 2) is [var kind, [_, ':', .. var id]] ? $"{kind}/{id}" : stream;

    private AuditEntry ReadAuditEntry(IRow row)
    {
        var stream = row.Text("stream");
        var recorded = new RecordedEvent(
            row.Long("position"),
            row.Long("version"),
            row.Text("type"),
            EventTexts.PayloadWithTextsInserted(row.Text("payload"), row.TextOrNull("texts")),
            row.TextOrNull("person"),
            row.TextOrNull("organisation"),
            row.Text("role"),
            row.Time("at")
        );
        var slash = stream.IndexOf('/', StringComparison.Ordinal);
        var name = stream[..slash];
        var id = GrainAccess.IdOf(stream[(slash + 1)..]);

        // During a rolling upgrade, old instances can read events of the new version.
        var (sentence, data) = _concepts.GetValueOrDefault(name)?.DescribeEvent(id, recorded)
            ?? ($"{AuditActorText.Describe(recorded)} did what this version has no words for.", "{}");
        return new(
            Position: recorded.Position,
            At: recorded.At,
            Type: recorded.Type,
            Stream: ResourceOfStream(stream),
            Person: row.IdOrNull<PersonId>("person"),
            Organisation: row.IdOrNull<OrganisationId>("organisation"),
            Role: recorded.Role,
            Sentence: sentence,
            Data: data
        );
    }
}

/// <summary>
/// Finds the journal positions of a point in time by binary search, without an index on time. Times increase with
/// positions, except for the difference between the clocks of two processes, which is assumed to be less than a minute.
/// </summary>
internal sealed class JournalPositionFinder(IReadModel readModel)
{
    private static readonly TimeSpan difference = TimeSpan.FromMinutes(1);

    /// <summary>A position before all events at or after a time.</summary>
    public async Task<long> PositionBefore(DateTimeOffset time, CancellationToken cancellation) =>
        await FirstPositionAt(SubtractClockSkew(time), cancellation) - 1;

    /// <summary>A position after all events before a time.</summary>
    public Task<long> PositionAfter(DateTimeOffset time, CancellationToken cancellation) =>
        FirstPositionAt(AddClockSkew(time), cancellation);

    private async Task<long> FirstPositionAt(DateTimeOffset time, CancellationToken cancellation)
    {
        var head = await readModel.Query(
            $"SELECT position FROM journal_head WHERE one = 1",
            row => row.Long("position"),
            cancellation
        );
        var low = 1L;
        var high = head.FirstOrDefault() + 1;
        while (low < high)
        {
            var middle = low + ((high - low) / 2);
            var at = await readModel.Query(
                $"SELECT at FROM journal WHERE position = {middle}",
                row => row.Time("at"),
                cancellation
            );
            (low, high) = at is [var there] && there >= time ? (low, middle) : (middle + 1, high);
        }

        return low;
    }

    private static DateTimeOffset SubtractClockSkew(DateTimeOffset time) =>
        time - DateTimeOffset.MinValue > difference ? time - difference : DateTimeOffset.MinValue;

    private static DateTimeOffset AddClockSkew(DateTimeOffset time) =>
        DateTimeOffset.MaxValue - time > difference ? time + difference : DateTimeOffset.MaxValue;
}
