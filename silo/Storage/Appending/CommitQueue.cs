using System.Diagnostics;
using System.Threading.Channels;
using NetworkBackend.Journals;
using NetworkBackend.Silo.Storage.Chain;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Storage.Appending;

/// <summary>
/// Writes all waiting items in one transaction (group commit), so that the disk syncs once for many. One loop for each
/// process, in the order of the calls.
/// </summary>
internal sealed class CommitQueue : IAsyncDisposable
{
    private const int MaxBatchSize = 256;
    private const int ShareOfCommitToWait = 8;
    private const int RememberedStreams = 20_000;
    private static readonly TimeSpan maxWait = TimeSpan.FromMicroseconds(250);

    /// <summary>
    /// One second, in ticks of the stopwatch. After a longer pause, another silo may well have appended.
    /// </summary>
    private static readonly long busyFor = Stopwatch.Frequency;

    /// <summary>
    /// More than this waits only if the database cannot keep up. Further items are refused at once, because their
    /// callers would not wait that long.
    /// </summary>
    private const int MaxWaiting = 10_000;

    private readonly Channel<WriteItem> _waiting = Channel.CreateUnbounded<WriteItem>();
    private readonly StreamHeads _heads = new(RememberedStreams);
    private readonly IDatabase _database;
    private readonly JournalKey _key;
    private readonly DatabaseClaim _claim;
    private readonly Diagnostics _diagnostics;
    private readonly Task _loop;

    /// <summary>False if the last append of this process found that another one had appended before it.</summary>
    private bool _isOnlyWriter;

    /// <summary>Until this timestamp, the next batch is sent without reading its basis.</summary>
    private long _assumesUntil;

    public CommitQueue(IDatabase database, JournalKey key, DatabaseClaim claim, Diagnostics diagnostics)
    {
        _database = database;
        _key = key;
        _claim = claim;
        _diagnostics = diagnostics;
        _loop = RunLoop();
    }

    public Task<AppendResult> Add(WriteItem item, CancellationToken cancellation)
    {
        cancellation.ThrowIfCancellationRequested();
        return
            !_claim.ClaimLostToken.IsCancellationRequested
            && _waiting.Reader.Count < MaxWaiting
            && _waiting.Writer.TryWrite(item)
            ? item.WaitForResult(cancellation)
            : throw DatabaseFault.Unavailable.ToException();
    }

    public async ValueTask DisposeAsync()
    {
        _waiting.Writer.TryComplete();
        await _loop;
    }

    private async Task RunLoop()
    {
        // The loop must not continue in the context of the first caller.
        await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        Activity.Current = null;
        var batch = new List<WriteItem>();
        var took = TimeSpan.Zero;
        while (await _waiting.Reader.WaitToReadAsync())
        {
            await WaitForReturningCallers(batch.Count, took);
            var began = Stopwatch.GetTimestamp();
            batch.Clear();
            MoveWaitingToBatch(batch, _ => true);
            await WriteAllCatchingErrors(batch);
            took = Stopwatch.GetElapsedTime(began);
        }
    }

    /// <summary>Moves waiting items to a batch, in their order, until one does not fit.</summary>
    private void MoveWaitingToBatch(List<WriteItem> batch, Func<WriteItem, bool> fits)
    {
        while (
            batch.Count < MaxBatchSize
            && _waiting.Reader.TryPeek(out var item)
            && fits(item)
            && _waiting.Reader.TryRead(out _)
        )
        {
            if (item.TryTakeForBatch())
            {
                batch.Add(item);
            }
        }
    }

    /// <summary>
    /// Waits a moment for callers that just got their result, because they often have another item. Otherwise the first
    /// to return would get a commit of its own, and twice as many commits would be needed. The wait is a small part of
    /// the time of a commit, and short: callers with more to do between their items should do it during the next
    /// commit.
    /// </summary>
    private async Task WaitForReturningCallers(int callers, TimeSpan commit)
    {
        var began = Stopwatch.GetTimestamp();
        var wait = commit / ShareOfCommitToWait;
        wait = wait < maxWait ? wait : maxWait;
        while (_waiting.Reader.Count < callers && Stopwatch.GetElapsedTime(began) < wait)
        {
            await Task.Yield();
        }
    }

    /// <summary>Writes items, and keeps the loop alive after an unexpected error.</summary>
    private async Task WriteAllCatchingErrors(List<WriteItem> items)
    {
        try
        {
            await WriteBatchSplittingOnFailure(items, mayGrow: true);
        }
        catch (Exception error)
        {
            items.ForEach(item => item.Fail(error));
        }
    }

    /// <summary>
    /// Writes items together. If one of them fails, writes those before it, it alone, and those after it. If the
    /// failing one is unknown, writes each half on its own.
    /// </summary>
    /// <param name="mayGrow">
    /// True if items that arrive while it waits for the lock are added. False for a part of a batch, whose rest comes
    /// first.
    /// </param>
    private async Task WriteBatchSplittingOnFailure(List<WriteItem> items, bool mayGrow = false)
    {
        for (; items.Count > 0; mayGrow = false)
        {
            var failed = await TryCommit(items, mayGrow);
            if (failed is null)
            {
                return;
            }

            if (items.Count == 1)
            {
                CompleteFailedItem(items[0], failed);
                return;
            }

            var before = failed.ItemIndex ?? items.Count / 2;
            await WriteBatchSplittingOnFailure(items[..before]);
            if (failed.ItemIndex is not null)
            {
                await WriteBatchSplittingOnFailure([items[before++]]);
            }

            items = items[before..];
        }
    }

    private async Task<BatchCommit.FailedItem?> TryCommit(List<WriteItem> items, bool mayGrow)
    {
        using var span = _diagnostics.BeginCommit(CallerTraceContexts(items));
        try
        {
            FailurePoint.TriggerIfSelected(
                "before-transaction",
                items.Any(it => it is AppendItem { Request.IsWithoutEvents: false })
            );
            var taken = items.Count;
            var (commit, outcome) = await CommitOnAssumedBasis(items)
                ?? await _database.WriteWithRetry(session => ReadBasisAndCommit(items, mayGrow, session));
            foreach (var late in CallerTraceContexts(items.Skip(taken)))
            {
                span?.AddLink(new(late));
            }

            if (outcome.Failed is { } failed)
            {
                commit.EvictHeads(_heads);
                if (failed is not { MayBeDuplicate: true, ItemIndex: { } repeated })
                {
                    return failed;
                }

                var result = await _database.WriteWithRetry(session =>
                    commit.ReadDuplicateResultOrStale(session, repeated)
                );
                return failed with { Result = result };
            }

            commit.CacheNewHeads(_heads, _claim.KnownJournalState);
            _isOnlyWriter = commit.Basis.JournalEndPosition is null ? _isOnlyWriter : !commit.Basis.FoundOtherWriter;
            _assumesUntil = _isOnlyWriter ? BusyUntilTimestamp() : 0;
            for (var i = 0; i < items.Count; i++)
            {
                items[i].Complete(outcome.Results[i]);
            }

            return null;
        }
        catch (Exception error) when (error is StorageException or IOException)
        {
            foreach (var item in items)
            {
                item.Fail(error as StorageException ?? DatabaseFault.Unavailable.ToException());
            }

            return null;
        }
        catch (Exception error)
        {
            // A bug in one of the requests; it is unknown which.
            return new(ItemIndex: null, Result: null, error);
        }
    }

    /// <summary>
    /// The timestamp until which this process counts as busy. There is no limit while writes are waiting.
    /// </summary>
    private long BusyUntilTimestamp() => _waiting.Reader.Count > 0 ? long.MaxValue : Stopwatch.GetTimestamp() + busyFor;

    /// <summary>
    /// Commits in one round trip, if this process is busy and nobody else has appended; otherwise null, and nothing is
    /// written.
    /// </summary>
    /// <exception cref="StorageException">The database is unavailable, or the outcome is unknown.</exception>
    private async Task<(BatchCommit Commit, BatchCommit.BatchOutcome Outcome)?> CommitOnAssumedBasis(
        List<WriteItem> items
    )
    {
        var basis = Stopwatch.GetTimestamp() < _assumesUntil ? BatchBasis.AssumeFromCache(items, _heads, _claim) : null;
        _assumesUntil = 0;
        if (basis is null)
        {
            return null;
        }

        var attempts = 0;
        var (commit, outcome) = await _database.WriteWithRetry(session =>
        {
            // Only one attempt can find that the log ends as assumed.
            attempts++;
            session.AllowRetryAfterCommitSent();
            return Commit(items, basis, session);
        });

        if (outcome.Failed is not { IsBasisOutdated: true })
        {
            return (commit, outcome);
        }

        // A second attempt may have been overtaken by the first, so its outcome is unknown.
        return attempts == 1 ? null : throw DatabaseFault.Unavailable.ToException();
    }

    /// <summary>
    /// Begins anew each time, because another process may have taken the positions of an earlier attempt.
    /// </summary>
    private async ValueTask<(BatchCommit Commit, BatchCommit.BatchOutcome Outcome)> ReadBasisAndCommit(
        List<WriteItem> items,
        bool mayGrow,
        ISession session
    )
    {
        var basis = await BatchBasis.LockAndRead(session, items, _heads, _claim);
        if (mayGrow && basis.JournalEndPosition is not null)
        {
            MoveWaitingToBatch(items, basis.TryAddFromCache);
        }

        // These read nothing, so a connection that broke while it was idle shows only with their commit.
        if (items.TrueForAll(it => it is StatementItem))
        {
            session.AllowRetryAfterCommitSent();
        }

        return await Commit(items, basis, session);
    }

    private async ValueTask<(BatchCommit Commit, BatchCommit.BatchOutcome Outcome)> Commit(
        List<WriteItem> items,
        BatchBasis basis,
        ISession session
    )
    {
        BatchCommit commit = new(items, basis, _key.Bytes, _database.BatchInsertBuilder);
        return (commit, await commit.Run(session));
    }

    private static IEnumerable<ActivityContext> CallerTraceContexts(IEnumerable<WriteItem> items) =>
        items.Select(it => it.CallerTraceContext).OfType<ActivityContext>();

    private static void CompleteFailedItem(WriteItem item, BatchCommit.FailedItem failed)
    {
        if (failed.Result is { } result)
        {
            item.Complete(result);
        }
        else
        {
            item.Fail(failed.Error!);
        }
    }
}
