using System.Diagnostics;
using System.Threading.Channels;
using NetworkBackend.Journals;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Silo.Storage.Chain;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Storage.Appending;

/// <summary>
/// Writes all waiting items in one transaction (group commit), so that the disk syncs once for many. One loop for each process, in the order of the
/// calls.
/// </summary>
internal sealed class CommitQueue : IAsyncDisposable
{
    private const int LargestBatch = 256;
    private const int ShareOfCommitToWait = 8;
    private const int RememberedStreams = 20_000;
    private static readonly TimeSpan mostToWait = TimeSpan.FromMicroseconds(250);

    /// <summary>One second, in ticks of the stopwatch. After a longer pause, another silo may well have appended.</summary>
    private static readonly long busyFor = Stopwatch.Frequency;

    /// <summary>
    /// More than this waits only if the database cannot keep up. Further items are refused at once, because their callers would not wait that long.
    /// </summary>
    private const int MostWaiting = 10_000;

    private readonly Channel<WriteItem> waiting = Channel.CreateUnbounded<WriteItem>();
    private readonly StreamHeads heads = new(RememberedStreams);
    private readonly IDatabase database;
    private readonly JournalKey key;
    private readonly DatabaseClaim claim;
    private readonly Diagnostics diagnostics;
    private readonly Task loop;

    /// <summary>False if the last append of this process found that another one had appended before it.</summary>
    private bool isOnlyWriter;

    /// <summary>Until this timestamp, the next batch is sent without reading its basis.</summary>
    private long assumesUntil;

    public CommitQueue(IDatabase database, JournalKey key, DatabaseClaim claim, Diagnostics diagnostics)
    {
        this.database = database;
        this.key = key;
        this.claim = claim;
        this.diagnostics = diagnostics;
        loop = Run();
    }

    public Task<AppendResult> Add(WriteItem item, CancellationToken cancellation)
    {
        cancellation.ThrowIfCancellationRequested();
        return
            !claim.Lost.IsCancellationRequested && waiting.Reader.Count < MostWaiting && waiting.Writer.TryWrite(item)
            ? item.Outcome(cancellation)
            : throw Fault.Unavailable.ToException();
    }

    public async ValueTask DisposeAsync()
    {
        waiting.Writer.TryComplete();
        await loop;
    }

    private async Task Run()
    {
        // The loop must not continue in the context of the first caller.
        await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        Activity.Current = null;
        var batch = new List<WriteItem>();
        var took = TimeSpan.Zero;
        while (await waiting.Reader.WaitToReadAsync())
        {
            await LetCallersReturn(batch.Count, took);
            var began = Stopwatch.GetTimestamp();
            batch.Clear();
            TakeWaiting(batch, _ => true);
            await WriteAll(batch);
            took = Stopwatch.GetElapsedTime(began);
        }
    }

    /// <summary>Moves waiting items to a batch, in their order, until one does not fit.</summary>
    private void TakeWaiting(List<WriteItem> batch, Func<WriteItem, bool> fits)
    {
        while (
            batch.Count < LargestBatch
            && waiting.Reader.TryPeek(out var item)
            && fits(item)
            && waiting.Reader.TryRead(out _)
        )
        {
            if (item.TryTake())
            {
                batch.Add(item);
            }
        }
    }

    /// <summary>
    /// Waits a moment for callers that just got their result, because they often have another item. Otherwise the first to return would get a commit of
    /// its own, and twice as many commits would be needed. The wait is a small part of the time of a commit, and short: callers with more to do between their
    /// items should do it during the next commit.
    /// </summary>
    private async Task LetCallersReturn(int callers, TimeSpan commit)
    {
        var began = Stopwatch.GetTimestamp();
        var wait = commit / ShareOfCommitToWait;
        wait = wait < mostToWait ? wait : mostToWait;
        while (waiting.Reader.Count < callers && Stopwatch.GetElapsedTime(began) < wait)
        {
            await Task.Yield();
        }
    }

    /// <summary>Writes items, and keeps the loop alive after an unexpected error.</summary>
    private async Task WriteAll(List<WriteItem> items)
    {
        try
        {
            await WriteTogether(items, mayGrow: true);
        }
        catch (Exception error)
        {
            items.ForEach(item => item.Fail(error));
        }
    }

    /// <summary>
    /// Writes items together. If one of them fails, writes those before it, it alone, and those after it. If the failing one is unknown, writes each half
    /// on its own.
    /// </summary>
    /// <param name="mayGrow">True if items that arrive while it waits for the lock are added. False for a part of a batch, whose rest comes first.</param>
    private async Task WriteTogether(List<WriteItem> items, bool mayGrow = false)
    {
        for (; items.Count > 0; mayGrow = false)
        {
            var failed = await Try(items, mayGrow);
            if (failed is null)
            {
                return;
            }

            if (items.Count == 1)
            {
                Complete(items[0], failed);
                return;
            }

            var before = failed.Item ?? items.Count / 2;
            await WriteTogether(items[..before]);
            if (failed.Item is not null)
            {
                await WriteTogether([items[before++]]);
            }

            items = items[before..];
        }
    }

    private async Task<BatchCommit.FailedItem?> Try(List<WriteItem> items, bool mayGrow)
    {
        using var span = diagnostics.BeginCommit(Spans(items));
        try
        {
            FailurePoint.TriggerIfSelected(
                "before-transaction",
                items.Any(it => it is AppendItem { Request.IsWithoutEvents: false })
            );
            var taken = items.Count;
            var (commit, outcome) = await CommitAssuming(items)
                ?? await database.WriteWithRetry(session => ReadAndCommit(items, mayGrow, session));
            foreach (var late in Spans(items.Skip(taken)))
            {
                span?.AddLink(new(late));
            }

            if (outcome.Failed is { } failed)
            {
                commit.Forget(heads);
                if (failed is not { MayBeRepeated: true, Item: { } repeated })
                {
                    return failed;
                }

                var result = await database.WriteWithRetry(session => commit.FirstOrStale(session, repeated));
                return failed with { Result = result };
            }

            commit.Remember(heads, claim.Known);
            isOnlyWriter = commit.Basis.End is null ? isOnlyWriter : !commit.Basis.FoundOthers;
            assumesUntil = isOnlyWriter ? BusyUntil() : 0;
            for (var i = 0; i < items.Count; i++)
            {
                items[i].Finish(outcome.Results[i]);
            }

            return null;
        }
        catch (Exception error) when (error is StorageException or IOException)
        {
            foreach (var item in items)
            {
                item.Fail(error as StorageException ?? Fault.Unavailable.ToException());
            }

            return null;
        }
        catch (Exception error)
        {
            // A bug in one of the requests; it is unknown which.
            return new(Item: null, Result: null, error);
        }
    }

    /// <summary>The timestamp until which this process counts as busy. There is no limit while writes are waiting.</summary>
    private long BusyUntil() => waiting.Reader.Count > 0 ? long.MaxValue : Stopwatch.GetTimestamp() + busyFor;

    /// <summary>Commits in one round trip, if this process is busy and nobody else has appended; otherwise null, and nothing is written.</summary>
    /// <exception cref="StorageException">The database is unavailable, or the outcome is unknown.</exception>
    private async Task<(BatchCommit Commit, BatchCommit.Outcome Outcome)?> CommitAssuming(List<WriteItem> items)
    {
        var basis = Stopwatch.GetTimestamp() < assumesUntil ? BatchBasis.Assume(items, heads, claim) : null;
        assumesUntil = 0;
        if (basis is null)
        {
            return null;
        }

        var attempts = 0;
        var (commit, outcome) = await database.WriteWithRetry(session =>
        {
            // Only one attempt can find that the log ends as assumed.
            attempts++;
            session.AllowRepeat();
            return Commit(items, basis, session);
        });

        if (outcome.Failed is not { IsOvertaken: true })
        {
            return (commit, outcome);
        }

        // A second attempt may have been overtaken by the first, so its outcome is unknown.
        return attempts == 1 ? null : throw Fault.Unavailable.ToException();
    }

    /// <summary>Begins anew each time, because another process may have taken the positions of an earlier attempt.</summary>
    private async ValueTask<(BatchCommit Commit, BatchCommit.Outcome Outcome)> ReadAndCommit(
        List<WriteItem> items,
        bool mayGrow,
        ISession session
    )
    {
        var basis = await BatchBasis.Read(session, items, heads, claim);
        if (mayGrow && basis.End is not null)
        {
            TakeWaiting(items, basis.TryAdd);
        }

        // These read nothing, so a connection that broke while it was idle shows only with their commit.
        if (items.TrueForAll(it => it is StatementItem))
        {
            session.AllowRepeat();
        }

        return await Commit(items, basis, session);
    }

    private async ValueTask<(BatchCommit Commit, BatchCommit.Outcome Outcome)> Commit(
        List<WriteItem> items,
        BatchBasis basis,
        ISession session
    )
    {
        BatchCommit commit = new(items, basis, key.Bytes, database.Inserts);
        return (commit, await commit.Run(session));
    }

    private static IEnumerable<ActivityContext> Spans(IEnumerable<WriteItem> items) =>
        items.Select(it => it.Span).OfType<ActivityContext>();

    private static void Complete(WriteItem item, BatchCommit.FailedItem failed)
    {
        if (failed.Result is { } result)
        {
            item.Finish(result);
        }
        else
        {
            item.Fail(failed.Error!);
        }
    }
}
