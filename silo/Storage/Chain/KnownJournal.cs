using Microsoft.Extensions.Logging;
using NetworkBackend.Silo.Storage.Appending;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Storage.Chain;

/// <summary>
/// Detects a database that was replaced by an older copy, after a restore or a failover to an outdated standby. It compares the event log with what is known
/// outside of the database: the anchors, and the newest event that this process found at its start or recorded itself
/// (ADR 7).
/// </summary>
internal sealed partial class KnownJournal(StorageOptions options, IDatabase database, Anchors anchors, ILogger<KnownJournal> log)
{
    private const string Process = "the events known to this server";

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
    public void Remember(KnownEvent it) => newest = it;

    /// <summary>Why nothing may be recorded on the database any more, as a sentence; null if the event log matches.</summary>
    public async Task<string?> Contradiction(CancellationToken cancellation) => hasBegun ? await Contradiction(Process, newest, cancellation) : null;

    /// <summary>The same for the end of the log that an append has seen.</summary>
    public static string? Contradiction(JournalEnd end) => end.Doubt is { } doubt ? Sentence(Process, doubt) : null;

    /// <summary>Writes the newest event to a file for the next start, when no anchor can be written. Does nothing if it is already there.</summary>
    public void Keep()
    {
        try
        {
            lock (keeping)
            {
                if (newest is var known && known.Position > 0 && known != kept)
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

    private static string Sentence(string who, string doubt) =>
        $"The database does not match {who}: {doubt}. If an older copy was restored, start once with --restored; otherwise see docs/operate/runbook.md.";

    /// <summary>Uses a write transaction, because a standby does not accept one.</summary>
    private async Task<string?> Contradiction(string who, KnownEvent known, CancellationToken cancellation)
    {
        var end = await database.Write(async session => (await session.Query([JournalSql.Lock(known)], row => JournalSql.ToEnd(row, known)))[0]);
        return end.Doubt is { } doubt ? Sentence(who, doubt)
            : await anchors.Doubt(cancellation) is { } anchored ? Sentence($"'{Path.Combine(options.DataFolder, DataFiles.Anchors)}'", anchored)
            : null;
    }

    private async Task TakeIn(CancellationToken cancellation)
    {
        newest = (await database.Read(JournalSql.Newest(), row => new KnownEvent(row.Long("position"), row.Bytes("hash")), cancellation))
            .FirstOrDefault(KnownEvent.None);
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
            throw new StartRefusedException(Sentence($"'{file}'", "the file cannot be read"), error);
        }
    }

    [LoggerMessage(LogLevel.Error, "The newest known position, {Position}, could not be stored for the next start. Check the data folder")]
    private partial void NotKept(Exception error, long position);
}
