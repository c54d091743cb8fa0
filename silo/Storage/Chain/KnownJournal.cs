using Microsoft.Extensions.Logging;
using NetworkBackend.Silo.Storage.Appending;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Storage.Chain;

/// <summary>
/// Detects a database that was replaced by an older copy, after a restore or a failover to an outdated standby. It compares the event log with what is known
/// outside of the database: the anchors, and the newest event that this process found at its start or recorded itself
/// (docs/design/storage.md#restores).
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
        "In a cluster, first join the erased.log files of all silos: see docs/operate/postgresql.md#lost-commits.";

    private readonly string file = Path.Combine(options.DataFolder, DataFiles.Newest);
    private readonly Lock keeping = new();
    private volatile KnownEvent newest = KnownEvent.None;
    private KnownEvent kept = KnownEvent.None;
    private bool hasBegun;

    /// <summary>The newest event that this process knows.</summary>
    public KnownEvent Newest => newest;

    /// <summary>Compares the event log with the anchors and with what an earlier process knew.</summary>
    /// <exception cref="StartRefusedException">It is an older copy, or was changed.</exception>
    public async Task Begin(CancellationToken cancellation)
    {
        StartRefusedException.ThrowIf(await Contradiction($"'{file}'", Kept(), cancellation));

        await TakeIn(cancellation);
    }

    /// <summary>Accepts the event log as it is, after a restore.</summary>
    public async Task BeginAnew(long epoch, CancellationToken cancellation)
    {
        await anchors.BeginAnew(epoch, cancellation);
        await TakeIn(cancellation);
    }

    /// <summary>Called after the commit of an event.</summary>
    public void Remember(KnownEvent known) => newest = known;

    /// <summary>Why nothing may be recorded on the database any more, as a sentence; null if the event log matches.</summary>
    public async Task<string?> Contradiction(CancellationToken cancellation) =>
        hasBegun ? await Contradiction(Process, newest, cancellation) : null;

    /// <summary>The same for the end of the log that an append has seen.</summary>
    public string? Contradiction(JournalEnd end) =>
        end switch
        {
            { Doubt: { } doubt } => Sentence(Process, doubt, Remedy()),
            { Holder: CommitLoss.Holder } => CommitLoss.Sentence,
            _ => null,
        };

    /// <summary>Writes the newest event to a file for the next start, when no anchor can be written. Does nothing if it is already there.</summary>
    public void Keep()
    {
        try
        {
            lock (keeping)
            {
                var known = newest;
                if (known.Position > 0 && known != kept)
                {
                    PrivateFile.Write(file, known.ToString());
                    kept = known;
                }
            }
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            NotKept(error, newest.Position);
        }
    }

    private static string Sentence(string who, string doubt, string remedy) =>
        $"The database does not match {who}: {doubt}. {remedy}";

    private string Remedy() => siloEpoch.Last() is null ? AfterRestore : $"{AfterRestore} {InCluster}";

    /// <summary>Also stops the other silos if events are missing.</summary>
    private async Task<string?> Contradiction(string who, KnownEvent known, CancellationToken cancellation)
    {
        var remedy = await siloEpoch.IsOutdated(cancellation) ? AfterRestoreElsewhere : Remedy();
        var end = await CompareAndMark(known, lacksAnchor: false);
        if (end.Doubt is { } doubt)
        {
            return Sentence(who, doubt, remedy);
        }

        if (await anchors.Doubt(cancellation) is { } anchored)
        {
            await CompareAndMark(known, lacksAnchor: anchored != Anchors.Unreadable);
            return Sentence($"'{Path.Combine(options.DataFolder, DataFiles.Anchors)}'", anchored, remedy);
        }

        return Contradiction(end);
    }

    /// <summary>Uses a write transaction in any case, because a standby does not accept one.</summary>
    private Task<JournalEnd> CompareAndMark(KnownEvent known, bool lacksAnchor) =>
        database.Write(async session =>
        {
            var end = (await session.Query([JournalSql.Lock(known)], row => JournalSql.ToEnd(row, known)))[0];
            var lacksEvents = lacksAnchor || end.Doubt is not null;
            if (lacksEvents && siloEpoch.Last() is { } epoch)
            {
                await CommitLoss.Mark(session, epoch);
            }

            return end;
        });

    private async Task TakeIn(CancellationToken cancellation)
    {
        var events = await database.Read(
            JournalSql.Newest(),
            row => new KnownEvent(row.Long("position"), row.Bytes("hash")),
            cancellation
        );
        newest = events.FirstOrDefault(KnownEvent.None);
        await siloEpoch.Store(cancellation);
        File.Delete(file);
        kept = KnownEvent.None;
        hasBegun = true;
    }

    /// <summary>The newest event that an earlier process left in the file.</summary>
    private KnownEvent Kept()
    {
        try
        {
            return File.Exists(file) ? KnownEvent.Read(File.ReadAllText(file)) : KnownEvent.None;
        }
        catch (FormatException error)
        {
            throw new StartRefusedException(Sentence($"'{file}'", "the file cannot be read", AfterRestore), error);
        }
    }

    [LoggerMessage(
        LogLevel.Error,
        "The newest known position, {Position}, could not be stored for the next start. Check the data folder"
    )]
    private partial void NotKept(Exception error, long position);
}
