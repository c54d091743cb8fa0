using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Backups;

/// <summary>Copies a database while it is in use, and restores the copy.</summary>
internal interface IDatabaseCopy
{
    /// <summary><c>sqlite</c> or <c>postgres</c>.</summary>
    string DatabaseKind { get; }

    /// <summary>The most bytes that a copy is expected to take.</summary>
    /// <exception cref="StartRefusedException">The database cannot be copied.</exception>
    Task<long> EstimateBytes(CancellationToken cancellation);

    /// <summary>Copies a consistent snapshot of the database into a folder.</summary>
    /// <returns>The state of the event log in the copy.</returns>
    /// <exception cref="StartRefusedException">The database cannot be copied.</exception>
    Task<JournalState> TakeSnapshot(string folder, CancellationToken cancellation);

    /// <summary>Checks that the copy in a folder is complete and matches its anchors.</summary>
    /// <exception cref="StartRefusedException">It does not.</exception>
    Task VerifyCopy(string folder, Action<string> say, CancellationToken cancellation);

    /// <summary>Reads or records a fact in the original database, also while servers run.</summary>
    Task UseOriginalDatabase(Func<IDatabase, Task> use);

    /// <summary>
    /// Restores the copy into an empty database, verifies it, and makes the next start begin a new epoch.
    /// </summary>
    /// <exception cref="StartRefusedException">The target is not empty, or the event log is not intact.</exception>
    Task Restore(
        string backup,
        Manifest manifest,
        RestoreTarget target,
        Action<string> say,
        CancellationToken cancellation
    );
}
