using System.Runtime.CompilerServices;
using NetworkBackend.Journals;
using NetworkBackend.Shared.Audit;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Shared.Journals;

/// <summary>
/// The journal of one activation. It decides each command on the latest decided state, which may not be durable yet,
/// and sends the append to the store at once, so that the commands of a busy grain share commits. Nobody gets a
/// response before everything that it rests on is durable. If an append fails, all decisions that were based on it are
/// made again on the state in the database.
/// </summary>
internal class Journal<TState, TEvent> : IJournal<TState, TEvent>
    where TEvent : class
{
    private const int Attempts = 5;
    private const int PageSize = 500;

    /// <summary>
    /// Shorter streams have no snapshot, see <see cref="IAggregateDefinition{TState, TEvent}.EventsBetweenSnapshots"/>.
    /// </summary>
    private const int MinEventsForSnapshot = 100;

    private readonly IEventStore _store;
    private readonly IAggregateDefinition<TState, TEvent> _definition;
    private readonly TimeProvider _clock;
    private readonly Diagnostics _diagnostics;
    private readonly JournalSnapshots<TState, TEvent> _snapshots;
    private readonly string _id;
    private readonly HashSet<string> _running = new(StringComparer.Ordinal);
    private Versioned<TState> _decided;
    private Task<bool> _lastAppend = Task.FromResult(true);
    private Predecessor? _last;
    private Task? _loading;
    private int _epoch;

    public Journal(
        string stream,
        IEventStore store,
        IAggregateDefinition<TState, TEvent> definition,
        ISnapshots snapshots,
        JournalServices services
    )
    {
        _store = store;
        _definition = definition;
        _clock = services.Clock;
        _diagnostics = services.Diagnostics;
        _snapshots = new(stream, snapshots, definition, services.Log);
        _id = GrainAccess.IdOfStream(stream);
        Stream = stream;
        LastCommit = _decided = new(definition.InitialState, 0);
    }

    public string Stream { get; }

    public Versioned<TState> LastCommit { get; private set; }

    public ImmutableSortedDictionary<long, string> UndeliveredMessages { get; private set; } =
        ImmutableSortedDictionary<long, string>.Empty;

    /// <summary>True until the stream is first read or written.</summary>
    private bool IsUntouched => _loading is null && _epoch == 0 && _decided.Version == 0;

    public virtual async Task<Outcome<Versioned<TState>>> Record(
        Command command,
        Func<TState, Decision<TEvent>> decide,
        CommandOptions options,
        CancellationToken cancellation
    )
    {
        if (!_running.Add(command.Id))
        {
            return CommonRefusals.InProgress;
        }

        var isSnapshotRemoved = false;
        try
        {
            var attempt = 0;
            while (attempt < Attempts)
            {
                var isAssumedEmpty = attempt == 0 && IsUntouched && options.HasFlag(CommandOptions.IsLikelyFirstAppend);
                while (!isAssumedEmpty && StartOrJoinLoad() is { IsCompletedSuccessfully: false } loading)
                {
                    await loading.WaitAsync(cancellation);
                }

                if (attempt == 0 && command.Expected > _decided.Version)
                {
                    // The caller knows a newer version, which another activation has recorded.
                    InvalidateLoadedState(_epoch);
                    attempt++;
                    continue;
                }

                var decision = Decide();
                if (decision.Preparation is { } prepare)
                {
                    await prepare();
                    continue;
                }

                if (await TryAppend(command, decision, options, cancellation) is { } outcome)
                {
                    _diagnostics.CountDecision(_definition.GrainTypeName, outcome);
                    return outcome;
                }

                attempt++;
            }

            // Another writer keeps winning. Let another activation, or the next call, start from the database.
            throw StorageException.Contended();
        }
        finally
        {
            if (isSnapshotRemoved)
            {
                _snapshots.ResumeSaving();
            }

            _running.Remove(command.Id);
        }

        Decision<TEvent> Decide()
        {
            var decision = decide(_decided.State);
            return decision.RemovesSnapshot && !isSnapshotRemoved ? Decision<TEvent>.After(RemoveSnapshot) : decision;
        }

        Task RemoveSnapshot()
        {
            isSnapshotRemoved = true;
            return _snapshots.RemoveAndSuspend();
        }
    }

    public async Task<TState> ReadStateAtVersion(long version, CancellationToken cancellation)
    {
        if (version == LastCommit.Version)
        {
            return LastCommit.State;
        }

        var state = _definition.InitialState;
        await foreach (var (recorded, after) in ReadHistory(cancellation))
        {
            if (recorded.Version > version)
            {
                break;
            }

            state = after;
        }

        return state;
    }

    public async IAsyncEnumerable<(RecordedEvent Event, TState After)> ReadHistory(
        [EnumeratorCancellation] CancellationToken cancellation
    )
    {
        var state = _definition.InitialState;
        var version = 0L;
        while (true)
        {
            var page = await _store.Read(Stream, version, PageSize, cancellation);
            foreach (var recorded in page)
            {
                state = _definition.With(state, EventJson<TEvent>.Read(recorded.Type, recorded.Payload));
                version = recorded.Version;
                yield return (recorded, state);
            }

            if (page.Length < PageSize)
            {
                yield break;
            }
        }
    }

    public async Task<ImmutableArray<TEvent>> RepeatedErasureEvents(
        ImmutableArray<string> hashes,
        StoredText reason,
        CancellationToken cancellation
    )
    {
        var history = ImmutableArray.CreateBuilder<(TEvent Change, TState After)>();
        await foreach (var (recorded, after) in ReadHistory(cancellation))
        {
            history.Add((EventJson<TEvent>.Read(recorded.Type, recorded.Payload), after));
            hashes = hashes.RemoveAll(ErasedTexts.HashesErasedBy(recorded).Contains);
        }

        return hashes.IsEmpty || history.Count == 0
            ? []
            :
            [
                .. _definition.RepeatedErasureEvents(
                    new RepeatedErasure<TState, TEvent>(_id, history.ToImmutable(), hashes, reason, _clock.Now())
                ),
            ];
    }

    public Task MarkDelivered(long version, CancellationToken cancellation)
    {
        UndeliveredMessages = UndeliveredMessages.Remove(version);
        return _store.MarkDelivered(Stream, version, cancellation);
    }

    public async Task WaitForCommitsInFlight(CancellationToken cancellation)
    {
        await _lastAppend.WaitAsync(cancellation);
        await WaitUntilUpToDate(cancellation);
    }

    public Task ReadNewEvents(CancellationToken cancellation)
    {
        InvalidateLoadedState(_epoch);
        return WaitUntilUpToDate(cancellation);
    }

    /// <summary>One attempt; null if the state has changed and it must be repeated.</summary>
    private async Task<Outcome<Versioned<TState>>?> TryAppend(
        Command command,
        Decision<TEvent> decision,
        CommandOptions options,
        CancellationToken cancellation
    )
    {
        var before = _decided;
        var previousAppend = _lastAppend;
        var refusal = decision.Refusal ?? CommonRefusals.CheckExpectedVersion(command, before.Version);
        var hasNoEvents = decision.Events.IsDefaultOrEmpty;
        if (_loading is null && (refusal is not null || hasNoEvents))
        {
            return null; // the stream was only assumed to be empty, and no event would check that
        }

        if (refusal is not null || (hasNoEvents && options.HasFlag(CommandOptions.SkipsEmptyCommand)))
        {
            if (await _store.FindCommand(command.Id, cancellation) is { } first)
            {
                return await OutcomeOfRepeatedCommand(command, first, options, cancellation);
            }

            // Return a refusal or a no-op only after the state that it was based on is durable.
            if (!await previousAppend)
            {
                return null;
            }

            return refusal is not null
                ? refusal
                : new Outcome<Versioned<TState>>(before, Refusal: null, 0, Replayed: false);
        }

        var after = hasNoEvents
            ? before
            : new(decision.Events.Aggregate(before.State, _definition.With), before.Version + decision.Events.Length);
        var request = BuildAppendRequest(command, before, decision);
        var appending = AppendAndUpdateDurableState(request, after, previousAppend);
        if (!hasNoEvents)
        {
            _decided = after;
            _lastAppend = IsAppended(appending);
            _last = new(command.Id, request.At);
        }

        return await appending switch
        {
            AppendResult.Appended appended => await SuccessWhenUpToDate(after, appended.Position, cancellation),
            AppendResult.DuplicateCommand repeated => await OutcomeOfRepeatedCommand(
                command,
                repeated.OriginalCommand,
                options,
                cancellation
            ),
            AppendResult.ConstraintViolated violation => request.RefusalFor(violation.ConstraintName),
            _ => null,
        };
    }

    private async Task<Outcome<Versioned<TState>>> SuccessWhenUpToDate(
        Versioned<TState> after,
        long position,
        CancellationToken cancellation
    )
    {
        // Afterwards the outbox messages up to this event are known, too.
        await WaitUntilUpToDate(cancellation);
        return new(after, Refusal: null, position, Replayed: false);
    }

    private async Task<AppendResult> AppendAndUpdateDurableState(
        AppendRequest request,
        Versioned<TState> after,
        Task<bool> previousAppend
    )
    {
        var epoch = _epoch;
        using var append = _diagnostics.BeginAppend(request);
        try
        {
            // Not the caller's token: other decisions may already build on this append.
            var result = await _store.Append(request, CancellationToken.None);
            append.Complete(result);
            await previousAppend; // process results in the order of the appends
            if (result is not AppendResult.Appended)
            {
                InvalidateLoadedState(epoch);
            }
            else if (epoch == _epoch && after.Version > LastCommit.Version)
            {
                LastCommit = after;
                _loading ??= Task.CompletedTask; // the append has shown that the stream was as assumed
                if (request.OutboxJson is not null)
                {
                    UndeliveredMessages = UndeliveredMessages.Add(after.Version, request.OutboxJson);
                }

                _snapshots.BeginSaveIfDue(LastCommit);
            }

            return result;
        }
        catch
        {
            InvalidateLoadedState(epoch);
            throw;
        }
    }

    private static async Task<bool> IsAppended(Task<AppendResult> appending)
    {
        try
        {
            return await appending is AppendResult.Appended;
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            return false; // the caller gets the exception; here it only means that later decisions must be made again
        }
    }

    /// <summary>Waits until the state in memory matches the database.</summary>
    private async Task WaitUntilUpToDate(CancellationToken cancellation)
    {
        while (StartOrJoinLoad() is { IsCompletedSuccessfully: false } loading)
        {
            await loading.WaitAsync(cancellation);
        }
    }

    /// <summary>Loads once for all callers. After a failure, the next caller tries again.</summary>
    private Task StartOrJoinLoad()
    {
        if (_loading is null or { IsFaulted: true } or { IsCanceled: true })
        {
            _loading = LoadFromStore();
        }

        return _loading;
    }

    private void InvalidateLoadedState(int epoch)
    {
        if (epoch == _epoch)
        {
            _epoch++;
            _loading = null;
        }
    }

    private AppendRequest BuildAppendRequest(Command command, Versioned<TState> before, Decision<TEvent> decision)
    {
        var state = before.State;
        var version = before.Version;
        var at = _clock.Now();
        var changes = decision.Events;
        var events = ImmutableArray.CreateBuilder<NewEvent>(changes.Length);

        var texts = decision.Texts;
        foreach (var change in changes)
        {
            var next = _definition.With(state, change);
            AppliedEvent<TState, TEvent> applied = new(_id, change, state, next, ++version, at)
            {
                ServerCommandId = command.By.Organisation is null ? command.Id : null,
            };
            var audit = AuditRows.InsertStatements(
                _definition.AffectedOrganisations(applied),
                command.By.Organisation?.Value
            );
            var (payload, taken) = _definition.TextLocations.ExtractTexts(EventJson<TEvent>.Write(change));
            texts = taken is null ? texts : texts.Add(taken);
            events.Add(
                new(EventJson<TEvent>.NameOf(change), payload, [.. _definition.ReadModelRows(applied), .. audit])
            );
            state = next;
        }

        for (var i = 0; i < events.Count - 1; i++)
        {
            var later = events.Skip(i + 1).SelectMany(it => it.ReadModelRows).Where(row => row.OverwritesWholeRow);
            var rows = events[i]
                .ReadModelRows.RemoveAll(row =>
                    row.OverwritesWholeRow && later.Any(it => it.Sql == row.Sql && Equals(it.Values[0], row.Values[0]))
                );
            events[i] = events[i] with { ReadModelRows = rows };
        }

        // A text that no event names would stay forever: nobody could see or redact it.
        texts = texts.RemoveAll(text => !events.Any(it => it.Payload.Contains(text.Hash, StringComparison.Ordinal)));
        var message = changes.IsDefaultOrEmpty ? null : _definition.OutboxMessageFor(before.State, state);
        var predecessor = before.Version > LastCommit.Version ? _last : null;
        return new(
            Stream: Stream,
            ExpectedVersion: before.Version,
            Events: events.MoveToImmutable(),
            Texts: texts,
            ExtraStatements: decision.WithErasuresAsStatements(Stream).Statements,
            OutboxJson: message,
            CommandToRemember: new(command.Id, command.Fingerprint),
            By: command.By,
            At: at,
            PrecedingAppend: predecessor
        )
        {
            SharedEvents = decision.SharedEvents?.Invoke(version, at) ?? [],
        };
    }

    private async Task<Outcome<Versioned<TState>>> OutcomeOfRepeatedCommand(
        Command command,
        RecordedCommand first,
        CommandOptions options,
        CancellationToken cancellation
    )
    {
        if (first.Stream != Stream || first.Fingerprint != command.Fingerprint)
        {
            return CommonRefusals.Mismatch;
        }

        if (first.Version > LastCommit.Version)
        {
            InvalidateLoadedState(_epoch); // another activation carried it out
        }

        await WaitUntilUpToDate(cancellation);

        // Without a remembered result the current state is returned, and a long stream is not replayed.
        var state =
            options.HasFlag(CommandOptions.SkipsEmptyCommand)
            || options.HasFlag(CommandOptions.RepeatMayReturnCurrentState)
                ? LastCommit
                : new(await ReadStateAtVersion(first.Version, cancellation), first.Version);
        return new Outcome<Versioned<TState>>(state, Refusal: null, first.Position, Replayed: true);
    }

    public Task Load(CancellationToken cancellation) => WaitUntilUpToDate(cancellation);

    private async Task LoadFromStore()
    {
        var epoch = _epoch;
        await _lastAppend; // and every append before it
        var state = LastCommit;
        var limit = state.Version == 0 ? MinEventsForSnapshot : PageSize;
        for (var isMore = true; isMore; limit = PageSize)
        {
            var page = await _store.Read(Stream, state.Version, limit, CancellationToken.None);
            isMore = page.Length == limit;
            var snapshot = isMore && limit == MinEventsForSnapshot ? await _snapshots.Read() : null;
            state = snapshot ?? page.Aggregate(state, ApplyRecordedEvent);
        }

        // A message belongs to an event, so that a new stream has none.
        var undelivered =
            _definition.HasOutbox && state.Version > 0 ? await _store.ReadOutbox(Stream, CancellationToken.None) : [];
        if (epoch == _epoch)
        {
            LastCommit = _decided = state;
            UndeliveredMessages = undelivered.ToImmutableSortedDictionary(it => it.Version, it => it.Json);
            _lastAppend = Task.FromResult(true);
        }
    }

    private Versioned<TState> ApplyRecordedEvent(Versioned<TState> current, RecordedEvent recorded)
    {
        var change = EventJson<TEvent>.Read(recorded.Type, recorded.Payload);
        return new(_definition.With(current.State, change), recorded.Version);
    }
}
