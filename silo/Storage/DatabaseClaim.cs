using Microsoft.Extensions.Logging;
using NetworkBackend.Journals;
using NetworkBackend.Silo.Storage.Chain;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Storage;

/// <summary>
/// The right of this process to use the database, alone or as part of a cluster
/// (docs/design/storage.md#the-lock-on-the-database). A lock that ends with the process prevents other starts. Every
/// append checks the owner in <c>journal_head</c>, so a process that has lost the lock cannot record anything. It also
/// compares the newest known event, so nothing is recorded on an older copy.
/// </summary>
/// <remarks>
/// <para>Rejected alternative: Only the advisory lock. If a process lost the lock and another took it, both would write
/// until the first noticed the loss.</para>
/// <para>Rejected alternative: Only the record of the owner. A second server that was started by mistake would take
/// over the database and stop the first, instead of being refused.</para>
/// <para>Rejected alternative: A lease in a table. The servers' clocks would have to agree, and a restart after a crash
/// would have to wait until the lease expired.</para>
/// </remarks>
internal sealed partial class DatabaseClaim(
    StorageOptions options,
    IDatabase database,
    KnownJournal knownJournal,
    TimeProvider clock,
    ILogger<DatabaseClaim> log
) : IAsyncDisposable
{
    private const string Sharing = "shared";
    private const string Taken = "Another server has taken over the database, so this one has stopped.";

    private static readonly TimeSpan between = TimeSpan.FromMilliseconds(100);

    private readonly CancellationTokenSource _lost = new();
    private readonly CancellationTokenSource _ending = new();
    private readonly string _name = options.IsSingleProcess ? Guid.NewGuid().ToString("N") : Sharing;
    private Task? _keeping;
    private Task? _stoppingOthers;
    private string? _whyLost;

    /// <summary>
    /// Cancelled when another process has taken the database, or it was replaced by an older copy. This process must
    /// then exit.
    /// </summary>
    public CancellationToken ClaimLostToken => _lost.Token;

    /// <summary>Why the database was lost, as a sentence; null while it is not.</summary>
    public string? LossReason => _whyLost;

    /// <summary>The owner in <c>journal_head</c> for as long as this process may write.</summary>
    public string HolderName => _name;

    /// <summary>What this process knows about the event log.</summary>
    public KnownJournal KnownJournalState => knownJournal;

    /// <summary>
    /// Opens the database, takes the lock and keeps it, and checks that no restore or migration is in progress. Does
    /// nothing if the lock is already held.
    /// </summary>
    /// <exception cref="StartRefusedException">The database cannot be used, or another process runs on it.</exception>
    public async Task Acquire(CancellationToken cancellation)
    {
        await database.Open(cancellation);
        if (_keeping is null)
        {
            var heldLock = await TryLockWithRetry(cancellation)
                ?? throw new StartRefusedException(
                    options.IsSingleProcess
                        ? "Another server uses this PostgreSQL database, and a server without --advertise must be the only one: stop the other server first."
                        : "A server without --advertise uses this PostgreSQL database and must be the only one: stop it first."
                );
            _keeping = KeepLockHeld(heldLock);
        }

        StartRefusedException.ThrowIfReasonGiven(
            await StartObstacle.FindReasonToRefuseStart(database, cancellation, options.IsTrialRestore)
        );
    }

    /// <summary>
    /// Replaces the owner in <c>journal_head</c>, which stops appends of an earlier process. Must precede everything
    /// that is read and cached.
    /// </summary>
    public Task TakeOverAsJournalWriter() =>
        database.RunInTransaction(async session =>
        {
            await session.Execute(
                $"UPDATE journal_head SET holder = {_name} WHERE holder <> {LostCommitsMarker.Holder}"
            );
            await session.Commit();
            return true;
        });

    /// <summary>Checks the end of the event log that an append has seen under its lock.</summary>
    /// <exception cref="StorageException">This process has lost the database.</exception>
    public void DemandValidJournalEnd(JournalEnd end)
    {
        var sentence = knownJournal.FindContradiction(end) ?? DescribeHolderConflict(end.HolderName);
        if (sentence is not null)
        {
            if (end.MismatchDescription is not null && !options.IsSingleProcess)
            {
                // Not awaited: it needs the lock that this append holds.
                _stoppingOthers ??= Task.Run(StopOtherSilos);
            }

            MarkLostAndSignalShutdown(sentence);
            throw DatabaseFault.Unavailable.ToException();
        }
    }

    public async ValueTask DisposeAsync()
    {
        await (_stoppingOthers ?? Task.CompletedTask);
        await _ending.CancelAsync();
        await (_keeping ?? Task.CompletedTask);
        _ending.Dispose();
    }

    /// <summary>Another silo can mark lost commits just after this one has compared its events.</summary>
    private string? DescribeHolderConflict(string? holder) =>
        holder switch
        {
            LostCommitsMarker.Holder => LostCommitsMarker.Sentence,
            _ when holder == _name => null,
            _ => Taken,
        };

    private async Task StopOtherSilos()
    {
        try
        {
            await knownJournal.FindContradiction(CancellationToken.None);
        }
        catch (StorageException error)
        {
            OthersNotStopped(error);
        }
    }

    private async Task KeepLockHeld(IProcessLock heldLock)
    {
        try
        {
            for (IProcessLock? current = heldLock; current is not null; current = await ReacquireLock())
            {
                await using (current)
                {
                    await current.WaitUntilBroken(_ending.Token);
                }

                Broken();

                // Immediately: the process may be killed before the database responds again, and the next start must
                // still notice an older copy.
                knownJournal.SaveNewestToFile();
            }
        }
        catch (OperationCanceledException) when (_ending.IsCancellationRequested)
        {
            // Disposed.
        }
        catch (Exception error)
        {
            // Without the lock, the process must not continue.
            NotTaken(error);
            MarkLostAndSignalShutdown(
                $"The lock on the database was lost and could not be acquired again, so this server has stopped: {error.Message}"
            );
        }
    }

    /// <summary>Takes the lock again, however long the database is unreachable; null if the database is lost.</summary>
    private async Task<IProcessLock?> ReacquireLock()
    {
        while (true)
        {
            try
            {
                var again = await TryLockWithRetry(_ending.Token);
                if (await FindLossAndReleaseLock(again) is not { } sentence)
                {
                    return again;
                }

                MarkLostAndSignalShutdown(sentence);
                return null;
            }
            catch (StorageException)
            {
                // Nothing signals when the database is reachable again.
                await Task.Delay(between, clock, _ending.Token);
            }
        }
    }

    /// <summary>
    /// Why the database is lost although the lock may be free; null if it is not. Releases the lock if it is lost or
    /// cannot be checked.
    /// </summary>
    private async Task<string?> FindLossAndReleaseLock(IProcessLock? again)
    {
        var sentence = Taken;
        try
        {
            if (again is not null)
            {
                sentence = await knownJournal.FindContradiction(_ending.Token)
                    ?? DescribeHolderConflict(await ReadHolderName());
            }

            return sentence;
        }
        finally
        {
            if (sentence is not null && again is not null)
            {
                await again.DisposeAsync();
            }
        }
    }

    private async Task<string?> ReadHolderName()
    {
        var query = Statement.Of($"SELECT holder FROM journal_head");
        var holders = await database.Read(query, row => row.Text("holder"), _ending.Token);
        return holders.SingleOrDefault();
    }

    /// <summary>Retries for a while, because PostgreSQL needs a moment to notice that a process has ended.</summary>
    private async Task<IProcessLock?> TryLockWithRetry(CancellationToken cancellation)
    {
        for (var began = clock.GetTimestamp(); ; )
        {
            if (await database.TryTakeProcessLock(options.IsSingleProcess, cancellation) is { } heldLock)
            {
                return heldLock;
            }

            if (clock.GetElapsedTime(began) > options.ProcessLockTimeout)
            {
                return null;
            }

            // Nothing signals when the database notices that the other process has ended.
            await Task.Delay(between, clock, cancellation);
        }
    }

    private void MarkLostAndSignalShutdown(string sentence)
    {
        if (Interlocked.CompareExchange(ref _whyLost, sentence, null) is null)
        {
            Ends(sentence);
            knownJournal.SaveNewestToFile();

            // Not awaited: the callbacks must not run under the lock of an append.
            _ = _lost.CancelAsync();
        }
    }

    [LoggerMessage(LogLevel.Warning, "The connection with the lock on the database was lost; acquiring the lock again")]
    private partial void Broken();

    [LoggerMessage(LogLevel.Error, "The lock on the database could not be acquired again")]
    private partial void NotTaken(Exception error);

    [LoggerMessage(LogLevel.Error, "The other silos could not be told of the lost events. The next start tells them")]
    private partial void OthersNotStopped(Exception error);

    [LoggerMessage(LogLevel.Critical, "This server stops, and writes nothing more. {Sentence}")]
    private partial void Ends(string sentence);
}
