namespace NetworkBackend.Silo.Storage.Databases;

/// <summary>
/// Sessions of servers that hung, or lost their machine, while they sent statements or read results. PostgreSQL has no
/// time limit for them: they are not idle, and no statement runs. They would keep their locks, and so stop every write,
/// until the connection breaks: for hours, or forever.
/// </summary>
internal static class StalledSessions
{
    /// <summary>
    /// A script that keeps <see cref="TerminateStatement"/> from ending the current transaction. No query: after one, a
    /// backup could not set its isolation.
    /// </summary>
    public const string Exempt = "SET LOCAL application_name = 'network-backend maintenance'";

    /// <summary>
    /// Ends those that have written something, and gives the <c>place</c> of each. None of them has begun its commit,
    /// and a commit that waits for a standby is not among them.
    /// </summary>
    /// <param name="timeout">How long ago their last statement began, at least.</param>
    public static Statement TerminateStatement(TimeSpan timeout) =>
        Statement.Of(
            $"""
            SELECT coalesce(host(client_addr), 'the machine of the database') AS place, pg_terminate_backend(pid) AS ended FROM pg_stat_activity
            WHERE datname = current_database() AND usename = current_user AND application_name = current_setting('application_name')
              AND backend_xid IS NOT NULL AND state = 'active' AND wait_event IN ('ClientRead', 'ClientWrite')
              AND query_start < now() - {(long)timeout.TotalMilliseconds} * interval '1 millisecond'
            """
        );
}
