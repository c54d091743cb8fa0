using Microsoft.Extensions.Logging;
using NetworkBackend.Silo.Storage.Appending;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Storage.Chain;

/// <summary>
/// Detects a database that was replaced by an older copy, after a restore or a failover to an outdated standby. It
/// compares the event log with what is known outside of the database: the anchors, and the newest event that this
/// process found at its start or recorded itself (docs/design/storage.md#restores).
/// </summary>
internal sealed partial class KnownJournal(
    StorageOptions options,
    IDatabase database,
    Anchors anchors,
    SiloEpoch siloEpoch,
    ILogger<KnownJournal> log
)
{
    private const string Process = "the events known to this server";

    private const string AfterRestore =
        "If an older copy was restored, start once with --restored; otherwise see docs/operate/runbook.md.";

    private const string AfterRestoreElsewhere =
        "If another silo was started with --restored, move anchors.log and anchors.newest out of this data folder "
        + "and keep erased.log; otherwise see docs/operate/runbook.md.";

    private const string InCluster =
        "In a cluster, first join the erased.log files of all silos: see docs/operate/cluster.md#lost-commits.";

    private readonly string _file = Path.Combine(options.DataFolder, DataFiles.Newest);
    private readonly Lock _keeping = new();
    private volatile KnownEvent _newest = KnownEvent.None;
    private KnownEvent _keptEvent = KnownEvent.None;
    private bool _hasBegun;

    /// <summary>The newest event that this process knows.</summary>
    public KnownEvent NewestKnownEvent => _newest;

    /// <summary>Compares the event log with the anchors and with what an earlier process knew.</summary>
    /// <exception cref="StartRefusedException">It is an older copy, or was changed.</exception>
    public async Task VerifyAtStart(CancellationToken cancellation)
    {
        StartRefusedException.ThrowIfReasonGiven(await FindContradiction($"'{_file}'", ReadSavedEvent(), cancellation));

        await AdoptCurrentJournal(cancellation);
    }

    /// <summary>Accepts the event log as it is, after a restore.</summary>
    public async Task AcceptAfterRestore(long epoch, CancellationToken cancellation)
    {
        await anchors.BeginNewChain(epoch, cancellation);
        await AdoptCurrentJournal(cancellation);
    }

    /// <summary>Called after the commit of an event.</summary>
    public void RememberNewest(KnownEvent knownEvent) => _newest = knownEvent;

    /// <summary>
    /// Why nothing may be recorded on the database any more, as a sentence; null if the event log matches.
    /// </summary>
    public async Task<string?> FindContradiction(CancellationToken cancellation) =>
        _hasBegun ? await FindContradiction(Process, _newest, cancellation) : null;

    /// <summary>The same for the end of the log that an append has seen.</summary>
    public string? FindContradiction(JournalEnd end) =>
        end switch
        {
            { MismatchDescription: { } doubt } => FormatMismatch(Process, doubt, RemedyAdvice()),
            { HolderName: LostCommitsMarker.Holder } => LostCommitsMarker.Sentence,
            _ => null,
        };

    /// <summary>
    /// Writes the newest event to a file for the next start, when no anchor can be written. Does nothing if it is
    /// already there.
    /// </summary>
    public void SaveNewestToFile()
    {
        try
        {
            lock (_keeping)
            {
                var knownEvent = _newest;
                if (knownEvent.Position > 0 && knownEvent != _keptEvent)
                {
                    PrivateFile.Write(_file, knownEvent.ToString());
                    _keptEvent = knownEvent;
                }
            }
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            NotKept(error, _newest.Position);
        }
    }

    private static string FormatMismatch(string who, string doubt, string remedy) =>
        $"The database does not match {who}: {doubt}. {remedy}";

    private string RemedyAdvice() =>
        siloEpoch.ReadEpochFromFile() is null ? AfterRestore : $"{AfterRestore} {InCluster}";

    /// <summary>Also stops the other silos if events are missing.</summary>
    private async Task<string?> FindContradiction(string who, KnownEvent knownEvent, CancellationToken cancellation)
    {
        var remedy = await siloEpoch.IsOutdated(cancellation) ? AfterRestoreElsewhere : RemedyAdvice();
        var end = await CompareAndMarkLoss(knownEvent, lacksAnchor: false);
        if (end.MismatchDescription is { } doubt)
        {
            return FormatMismatch(who, doubt, remedy);
        }

        if (await anchors.DescribeMismatch(cancellation) is { } anchored)
        {
            await CompareAndMarkLoss(knownEvent, lacksAnchor: anchored != Anchors.Unreadable);
            return FormatMismatch($"'{Path.Combine(options.DataFolder, DataFiles.Anchors)}'", anchored, remedy);
        }

        return FindContradiction(end);
    }

    /// <summary>Uses a write transaction in any case, because a standby does not accept one.</summary>
    private Task<JournalEnd> CompareAndMarkLoss(KnownEvent knownEvent, bool lacksAnchor) =>
        database.RunInTransaction(async session =>
        {
            var end = (
                await session.Query([JournalSql.LockAndReadEnd(knownEvent)], row =>
                    JournalSql.ToJournalEnd(row, knownEvent)
                )
            )[0];
            var lacksEvents = lacksAnchor || end.MismatchDescription is not null;
            if (lacksEvents && siloEpoch.ReadEpochFromFile() is { } epoch)
            {
                await LostCommitsMarker.MarkAndCommit(session, epoch);
            }

            return end;
        });

    private async Task AdoptCurrentJournal(CancellationToken cancellation)
    {
        var events = await database.Read(
            JournalSql.SelectNewestEvent(),
            row => new KnownEvent(row.Long("position"), row.Bytes("hash")),
            cancellation
        );
        _newest = events.FirstOrDefault(KnownEvent.None);
        await siloEpoch.SaveCurrentEpochToFile(cancellation);
        File.Delete(_file);
        _keptEvent = KnownEvent.None;
        _hasBegun = true;
    }

    /// <summary>The newest event that an earlier process left in the file.</summary>
    private KnownEvent ReadSavedEvent()
    {
        try
        {
            return File.Exists(_file) ? KnownEvent.Parse(File.ReadAllText(_file)) : KnownEvent.None;
        }
        catch (FormatException error)
        {
            throw new StartRefusedException(
                FormatMismatch($"'{_file}'", "the file cannot be read", AfterRestore),
                error
            );
        }
    }

    [LoggerMessage(
        LogLevel.Error,
        "The newest known position, {Position}, could not be stored for the next start. Check the data folder"
    )]
    private partial void NotKept(Exception error, long position);
}
