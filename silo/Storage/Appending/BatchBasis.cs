using NetworkBackend.Silo.Storage.Chain;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Storage.Appending;

/// <summary>
/// What a batch builds on: the end of the event log, and the events whose hashes its own include. It is read in the
/// round trip that takes the lock, or assumed from what this process wrote last.
/// </summary>
/// <remarks>
/// <para>Only one batch of writes can commit at a time, so the lock on the event log must be held briefly. Part of the
/// work under the lock has to happen in the silo: each event has a keyed hash that covers the hash of the previous
/// event in its stream, and only the silos have the key.</para>
/// <para>A batch takes two round trips to the database. The first takes the lock and reads the last event of the
/// affected streams. The second sends all statements together with <c>COMMIT</c>.</para>
/// <para>A silo can skip the first round trip if it committed within the last second, and no other silo is writing. The
/// silo assumes that the log still ends with its own last event, and the database rejects the batch if that is
/// wrong.</para>
/// <para>When the database rejects a write as a duplicate, or as based on an outdated state, the harmless error
/// <c>NB001</c> can appear in PostgreSQL's log.</para>
/// <para>Rejected alternative: Hashes computed by the database. Anybody who can change the log would then have the key,
/// and could forge matching hashes.</para>
/// </remarks>
internal sealed class BatchBasis
{
    private readonly StreamHeads _cache;
    private readonly Dictionary<(string Stream, long Version), StreamHead> _heads = [];
    private readonly HashSet<(string Stream, long Version)> _ends = [];

    /// <summary>The last event of each stream for which that matters; null for a stream without events.</summary>
    private readonly Dictionary<string, StreamHead?> _tails = new(StringComparer.Ordinal);

    private BatchBasis(StreamHeads cache) => _cache = cache;

    /// <summary>The last position in the event log; null for a batch without events, which needs no lock.</summary>
    public long? JournalEndPosition { get; private set; }

    /// <summary>
    /// The statement that takes the lock, and affects no row if the basis is wrong; null if the basis was read.
    /// </summary>
    public Statement? LockAndCheckStatement { get; private init; }

    /// <summary>True if another process has appended since this one did.</summary>
    public bool FoundOtherWriter { get; private set; }

    public IEnumerable<StreamHead> PrecedingEvents => _heads.Values;

    public IEnumerable<StreamHead> LastEventsOfStreams => _tails.Values.OfType<StreamHead>();

    /// <summary>
    /// The basis if no other process has appended since this one did; null if something has to be read.
    /// </summary>
    public static BatchBasis? AssumeFromCache(IReadOnlyList<WriteItem> items, StreamHeads cache, DatabaseClaim claim)
    {
        var newest = claim.KnownJournalState.NewestKnownEvent;
        BatchBasis basis = new(cache)
        {
            JournalEndPosition = newest.Position,
            LockAndCheckStatement = JournalSql.LockIfJournalEndsWith(newest, claim.HolderName),
        };
        return HasEvents(items) && items.All(basis.TryAddFromCache) ? basis : null;
    }

    /// <summary>Takes the lock if the items have events, and reads their basis, in one round trip.</summary>
    /// <exception cref="Journals.StorageException">This process has lost the database.</exception>
    public static async ValueTask<BatchBasis> LockAndRead(
        ISession session,
        IReadOnlyList<WriteItem> items,
        StreamHeads cache,
        DatabaseClaim claim
    )
    {
        BatchBasis basis = new(cache);
        var newest = claim.KnownJournalState.NewestKnownEvent;
        List<Statement> queries = [];
        foreach (var request in AppendRequestsOf(items))
        {
            if (!basis.TryAddPrecedingEvent(request))
            {
                queries.Add(JournalSql.SelectEventAtVersion(request.Stream, request.ExpectedVersion));
            }

            basis._ends.Add(LastEventKeyOf(request));
        }

        if (HasEvents(items))
        {
            queries.Add(JournalSql.LockAndReadEnd(newest));
        }

        // After the lock, so that they stay the last events until the commit.
        foreach (
            var stream in AppendRequestsOf(items)
                .SelectMany(StreamsNeedingTail)
                .Where(it => basis._tails.TryAdd(it, null))
        )
        {
            queries.Add(JournalSql.SelectLastOfStream(stream));
        }

        var rows = await session.Query<object>(queries, row =>
            JournalSql.IsLockRow(row) ? JournalSql.ToJournalEnd(row, newest) : JournalSql.ToHead(row)
        );
        foreach (var row in rows)
        {
            if (row is JournalEnd end)
            {
                claim.DemandValidJournalEnd(end);
                basis.JournalEndPosition = end.Position;
                basis.FoundOtherWriter = end.Position != newest.Position;
            }
            else
            {
                basis.AddFoundHead((StreamHead)row);
            }
        }

        if (basis is { FoundOtherWriter: true, JournalEndPosition: { } position })
        {
            cache.NoteOtherWriterUpTo(position);
        }

        return basis;
    }

    /// <summary>
    /// Adds what an item builds on, if that is cached. Only for a basis with an <see cref="JournalEndPosition"/>.
    /// </summary>
    /// <returns>False if it needs a query, and so another batch.</returns>
    public bool TryAddFromCache(WriteItem item)
    {
        if (item is not AppendItem { Request: var request })
        {
            return true;
        }

        if (!TryAddPrecedingEvent(request) || !StreamsNeedingTail(request).All(TryAddLastStreamEvent))
        {
            return false;
        }

        _ends.Add(LastEventKeyOf(request));
        return true;
    }

    private static IEnumerable<AppendRequest> AppendRequestsOf(IEnumerable<WriteItem> items) =>
        items.OfType<AppendItem>().Select(item => item.Request);

    private static bool HasEvents(IEnumerable<WriteItem> items) =>
        AppendRequestsOf(items).Any(request => !request.IsWithoutEvents);

    /// <summary>The last event that the request writes to its own stream; version 0 for none.</summary>
    private static (string, long) LastEventKeyOf(AppendRequest request) =>
        (request.Stream, request.Events.IsEmpty ? 0 : request.ExpectedVersion + request.Events.Length);

    /// <summary>
    /// The streams that get shared events, or a command without events. For other events, the insert itself checks the
    /// version.
    /// </summary>
    private static IEnumerable<string> StreamsNeedingTail(AppendRequest request) =>
        request.SharedEvents.Select(it => it.Stream).Concat(request.Events.IsEmpty ? [request.Stream] : []);

    /// <summary>
    /// Finds the event that the request's first one follows: earlier in the batch, or cached. True also if it follows
    /// none.
    /// </summary>
    private bool TryAddPrecedingEvent(AppendRequest request)
    {
        var head = (request.Stream, request.ExpectedVersion);
        if (request.Events.IsEmpty || request.ExpectedVersion == 0 || _ends.Contains(head) || _heads.ContainsKey(head))
        {
            return true;
        }

        return _cache.FindAtVersion(request.Stream, request.ExpectedVersion) is { } cached
            && _heads.TryAdd(head, cached);
    }

    private bool TryAddLastStreamEvent(string stream)
    {
        if (!_tails.ContainsKey(stream) && _cache.FindLastIfCurrent(stream) is { } last)
        {
            _tails[stream] = _heads[(stream, last.Version)] = last;
        }

        return _tails.ContainsKey(stream);
    }

    private void AddFoundHead(StreamHead head)
    {
        _heads[(head.Stream, head.Version)] = head;
        if (_tails.TryGetValue(head.Stream, out var last) && head.Version > (last?.Version ?? 0))
        {
            _tails[head.Stream] = head;
        }
    }
}
