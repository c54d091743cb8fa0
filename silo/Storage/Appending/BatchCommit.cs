using NetworkBackend.Silo.Storage.Chain;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Storage.Appending;

/// <summary>Writes items in one transaction, and in one round trip: all of them, or none if one fails.</summary>
/// <remarks>
/// Rejected alternative: Writing the search index once for the whole batch. It saves little time, and two texts in one
/// batch could be given the same row number in the index.
/// </remarks>
internal sealed class BatchCommit(
    IReadOnlyList<WriteItem> items,
    BatchBasis basis,
    byte[] key,
    IBatchInsertBuilder inserts
)
{
    private readonly AppendResult[] _results = new AppendResult[items.Count];
    private readonly Dictionary<(string Stream, long Version), StreamHead> _known = basis.PrecedingEvents.ToDictionary(
        it => (it.Stream, it.Version)
    );
    private readonly Dictionary<string, StreamHead> _tails = basis.LastEventsOfStreams.ToDictionary(
        it => it.Stream,
        StringComparer.Ordinal
    );
    private readonly HashSet<(string Stream, long Version)> _written = [];
    private readonly WriteBatch _batch = new();

    public BatchBasis Basis => basis;

    private IEnumerable<AppendRequest> Requests => items.OfType<AppendItem>().Select(item => item.Request);

    /// <summary>The result of each item, or the one that failed.</summary>
    internal sealed record BatchOutcome(IReadOnlyList<AppendResult> Results, FailedItem? Failed);

    /// <summary>An item that cannot be written, with its result or error.</summary>
    /// <param name="ItemIndex">Its index; null if it is unknown, and then there is neither result nor error.</param>
    /// <param name="Result">Its result, unless it is an error.</param>
    internal sealed record FailedItem(int? ItemIndex, AppendResult? Result, Exception? Error)
    {
        /// <summary>
        /// True if its command may have been recorded before. ReadDuplicateResultOrStale has its result.
        /// </summary>
        public bool MayBeDuplicate { get; init; }

        /// <summary>True if no item is the reason: the assumed basis may be outdated, and has to be read.</summary>
        public bool IsBasisOutdated { get; init; }

        public static FailedItem OutdatedBasis { get; } =
            new(ItemIndex: null, Result: null, Error: null) { IsBasisOutdated = true };
    }

    public async ValueTask<BatchOutcome> Run(ISession session)
    {
        var position = basis.JournalEndPosition ?? 0;
        for (var i = 0; i < items.Count; i++)
        {
            if (items[i] is AppendItem { Request: var request } && !IsDecidedOnCurrentState(request))
            {
                return new(
                    [],
                    basis.LockAndCheckStatement is null
                        ? new(i, Result: null, Error: null) { MayBeDuplicate = true }
                        : FailedItem.OutdatedBasis
                );
            }

            position = Add(i, position);
        }

        List<BatchStatement> steps =
        [
            .. basis.LockAndCheckStatement is { } check
                ? [new(null, Expectation.AssumedBasis, check)]
                : Array.Empty<BatchStatement>(),
            .. position > basis.JournalEndPosition
                ? [new(null, Expectation.Nothing, JournalSql.SetEndPosition(position))]
                : Array.Empty<BatchStatement>(),
            .. _batch.ToStatements(inserts),
        ];
        return await Commit(session, steps) is { } failed ? new([], failed) : new(_results, null);
    }

    /// <summary>Forgets the cached heads of the streams, because they may be the reason for the failure.</summary>
    public void EvictHeads(StreamHeads heads)
    {
        foreach (var stream in Requests.Select(request => request.Stream).Concat(_tails.Keys))
        {
            heads.Evict(stream);
        }
    }

    /// <summary>Caches the new heads of the streams and of the event log; call it only after the commit.</summary>
    public void CacheNewHeads(StreamHeads heads, KnownJournal journal)
    {
        foreach (var last in _tails.Values)
        {
            heads.Set(last);
        }

        if (_batch.Events is [.., var newest])
        {
            journal.RememberNewest(new KnownEvent(newest.Position, newest.Hash));
        }
    }

    /// <summary>
    /// True when the request was decided on the current state: without events, at the expected version; after another
    /// append, exactly after that one. The insert itself checks the version of requests with events.
    /// </summary>
    private bool IsDecidedOnCurrentState(AppendRequest request)
    {
        var needsVersionCheck = request.Events.IsEmpty && request.ExpectedVersion != AppendRequest.AnyVersion;
        if (needsVersionCheck && (_tails.GetValueOrDefault(request.Stream)?.Version ?? 0) != request.ExpectedVersion)
        {
            return false;
        }

        return request.PrecedingAppend is not { } predecessor
            || (
                _known.TryGetValue((request.Stream, request.ExpectedVersion), out var head)
                && head.WrittenByAppend == predecessor
            );
    }

    private long Add(int item, long position)
    {
        if (items[item] is StatementItem alone)
        {
            _batch.OtherStatements.Add(new BatchStatement(item, Expectation.Nothing, alone.Statement));
            _results[item] = new AppendResult.Appended(0);
            return position;
        }

        var request = ((AppendItem)items[item]).Request;
        var at = new DateTimeOffset(
            request.At.UtcTicks - (request.At.UtcTicks % TimeSpan.TicksPerMicrosecond),
            TimeSpan.Zero
        );
        position = AddEvents(item, request, position, at);
        position = AddSharedEvents(item, request, position, at);
        var (version, last) = _tails.TryGetValue(request.Stream, out var tail) ? (tail.Version, tail.Position) : (0, 0);
        if (request.CommandToRemember is { } command)
        {
            _batch.Commands.Add(new CommandRow(item, request.Stream, command, version, last, at));
        }

        _batch.Texts.AddRange(request.Texts.Select(text => new TextRow(item, request.Stream, text)));
        _batch.OtherStatements.AddRange(
            request.ExtraStatements.Select(statement => BatchStatement.ForEventRow(item, statement, last))
        );
        if (request.OutboxJson is { } tell)
        {
            _batch.OutboxMessages.Add(new OutboxRow(item, request.Stream, version, tell, at));
        }

        _results[item] = new AppendResult.Appended(last);
        return position;
    }

    private long AddEvents(int item, AppendRequest request, long position, DateTimeOffset at)
    {
        var version = request.ExpectedVersion;
        foreach (var change in request.Events)
        {
            Add(
                item,
                new HashedEvent(
                    Stream: request.Stream,
                    Version: ++version,
                    Type: change.Type,
                    Payload: change.Payload,
                    PersonId: request.By.Person?.Value,
                    OrganisationId: request.By.Organisation?.Value,
                    Role: Roles.ToText(request.By.Role),
                    CommandId: request.CommandToRemember?.Id,
                    At: at
                ),
                ++position,
                change.ReadModelRows
            );
        }

        return position;
    }

    /// <summary>
    /// Appends each shared event after the last event of its stream, in the database or in this batch.
    /// </summary>
    private long AddSharedEvents(int item, AppendRequest request, long position, DateTimeOffset at)
    {
        foreach (var change in request.SharedEvents)
        {
            var version = (_tails.GetValueOrDefault(change.Stream)?.Version ?? 0) + 1;
            Add(
                item,
                new HashedEvent(
                    Stream: change.Stream,
                    Version: version,
                    Type: change.Type,
                    Payload: change.Payload,
                    PersonId: change.By.Person?.Value,
                    OrganisationId: change.By.Organisation?.Value,
                    Role: Roles.ToText(change.By.Role),
                    CommandId: request.CommandToRemember?.Id,
                    At: at
                ),
                ++position,
                change.RowsForVersion(version)
            );
        }

        return position;
    }

    private void Add(int item, HashedEvent hashed, long position, IEnumerable<Statement> rows)
    {
        var previous = _known.TryGetValue((hashed.Stream, hashed.Version - 1), out var head)
            ? head.Hash
            : HashedEvent.Beginning;
        var hash = hashed.ComputeHash(key, previous);
        _batch.Events.Add(
            new EventRow(
                item,
                position,
                hashed,
                hash,
                previous,
                FollowsEventInBatch: _written.Contains((hashed.Stream, hashed.Version - 1))
            )
        );
        _batch.OtherStatements.AddRange(
            rows.Select(statement => BatchStatement.ForEventRow(item, statement, position))
        );
        _written.Add((hashed.Stream, hashed.Version));
        _tails[hashed.Stream] = _known[(hashed.Stream, hashed.Version)] = new(
            hashed.Stream,
            hashed.Version,
            position,
            hash,
            new Predecessor(hashed.CommandId ?? string.Empty, hashed.At)
        );
    }

    private async ValueTask<FailedItem?> Commit(ISession session, List<BatchStatement> steps)
    {
        var isRecorded = _batch.Events.Count > 0;
        FailurePoint.TriggerIfSelected("in-transaction", isRecorded);
        try
        {
            if (
                await session.ExecuteAndCommitIfExpected(steps, () =>
                    FailurePoint.TriggerIfSelected("before-commit", isRecorded)
                ) is
                { } unmet
            )
            {
                return FailureForUnmetExpectation(steps[unmet]);
            }
        }
        catch (StatementFailedException error)
        {
            var failed = steps[error.StatementIndex];
            return error.IsConstraintViolation && failed.Statement.ConstraintName is { } rule
                ? new(failed.ItemIndex, new AppendResult.ConstraintViolated(rule), null)
                : new(failed.ItemIndex, null, error.InnerException);
        }

        FailurePoint.TriggerIfSelected("after-commit", isRecorded);
        return null;
    }

    /// <summary>What it means that a statement affected too few rows.</summary>
    private static FailedItem FailureForUnmetExpectation(BatchStatement statement) =>
        statement switch
        {
            { Expectation: Expectation.AssumedBasis } => FailedItem.OutdatedBasis,
            { ItemIndex: null } => new(ItemIndex: null, Result: null, Error: null),
            { ItemIndex: var item, Expectation: Expectation.NewCommand } => new(item, Result: null, Error: null)
            {
                MayBeDuplicate = true,
            },
            { ItemIndex: var item, Expectation: Expectation.CurrentVersion } => new(
                item,
                new AppendResult.VersionConflict(),
                null
            ),
            { ItemIndex: var item, Statement.ConstraintName: var rule } => new(
                item,
                new AppendResult.ConstraintViolated(rule!),
                null
            ),
        };

    /// <summary>
    /// The result of the first time that an item's command was carried out; stale if this is the first time. In a
    /// transaction of its own, without the lock.
    /// </summary>
    public async ValueTask<AppendResult> ReadDuplicateResultOrStale(ISession session, int item) =>
        ((AppendItem)items[item]).Request.CommandToRemember is { } command
        && await session.Query([JournalSql.SelectCommandById(command.Id)], JournalSql.ToCommand) is [var first]
            ? new AppendResult.DuplicateCommand(first)
            : new AppendResult.VersionConflict();
}
