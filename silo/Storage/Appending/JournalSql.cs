using NetworkBackend.Silo.Storage.Chain;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Storage.Appending;

/// <summary>Statements for the event log that are the same on both databases.</summary>
internal static class JournalSql
{
    /// <summary>
    /// Takes the lock of all appends, and reads the end of the log. It is held until the commit, so positions become
    /// visible in order.
    /// </summary>
    /// <param name="knownEvent">An event that the log must contain.</param>
    public static Statement LockAndReadEnd(KnownEvent knownEvent) =>
        Statement.Of(
            $"""
            UPDATE journal_head SET holder = holder
            RETURNING NULL AS stream, position, holder, (SELECT hash FROM journal WHERE position = {knownEvent.Position}) AS known
            """
        );

    /// <summary>
    /// Takes the same lock. Affects no row unless the log ends with this event, and the database still belongs to this
    /// holder.
    /// </summary>
    public static Statement LockIfJournalEndsWith(KnownEvent last, string holder) =>
        Statement.Of(
            $"""
            UPDATE journal_head SET holder = holder
            WHERE position = {last.Position} AND holder = {holder} AND (SELECT hash FROM journal WHERE position = {last.Position}) = {last.Hash}
            """
        );

    /// <summary>Moves the end of the log; needs the lock.</summary>
    public static Statement SetEndPosition(long position) =>
        Statement.Of($"UPDATE journal_head SET position = {position}");

    /// <summary>The last event.</summary>
    public static Statement SelectNewestEvent() =>
        Statement.Of($"SELECT position, hash FROM journal ORDER BY position DESC LIMIT 1");

    public static Statement SelectEventAtVersion(string stream, long version) =>
        Statement.Of(
            $"SELECT stream, version, position, hash, command, at FROM journal WHERE stream = {stream} AND version = {version}"
        );

    public static Statement SelectLastOfStream(string stream) =>
        Statement.Of(
            $"SELECT stream, version, position, hash, command, at FROM journal WHERE stream = {stream} ORDER BY version DESC LIMIT 1"
        );

    public static Statement SelectCommandById(string id) =>
        Statement.Of($"SELECT id, stream, fingerprint, version, position FROM command WHERE id = {id}");

    /// <summary>
    /// Changes no data. PostgreSQL waits for a standby only if a commit has changed a row, so this one does.
    /// </summary>
    public static Statement TouchJournalHead() => Statement.Of($"UPDATE journal_head SET position = position");

    public static Statement DeleteOutboxMessages(string stream, long version) =>
        Statement.Of($"DELETE FROM untold WHERE stream = {stream} AND version = {version}");

    /// <summary>An event as the head of its stream.</summary>
    public static StreamHead ToHead(IRow row) =>
        new(row.Text("stream"), row.Long("version"), row.Long("position"), row.Bytes("hash"), ToPredecessor(row));

    /// <summary>
    /// Identifies the append that wrote an event. An append without a command can never be a predecessor.
    /// </summary>
    private static Predecessor ToPredecessor(IRow row) =>
        new(row.TextOrNull("command") ?? string.Empty, row.Time("at"));

    /// <summary>Distinguishes the row of LockAndReadEnd from those of events.</summary>
    public static bool IsLockRow(IRow row) => row.TextOrNull("stream") is null;

    public static JournalEnd ToJournalEnd(DatabaseRow row, KnownEvent knownEvent) =>
        JournalEnd.FromComparison(row.Long("position"), row.Text("holder"), knownEvent, row.BytesOrNull("known"));

    public static RecordedCommand ToCommand(IRow row) =>
        new(row.Text("id"), row.Text("stream"), row.Text("fingerprint"), row.Long("version"), row.Long("position"));
}
