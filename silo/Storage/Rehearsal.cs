using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Storage;

/// <summary>
/// A restored installation that calls no other server and writes no <c>erased.log</c>, so that nothing that is done in
/// it reaches people or the real server.
/// </summary>
/// <remarks>
/// A file marks its folder, because the server chooses to be offline before it opens the database. A row marks its
/// database, which can be started from another folder.
/// </remarks>
internal static class Rehearsal
{
    private const string Row = "rehearsal";

    public static Statement MarkDatabaseStatement { get; } =
        Statement.Of($"INSERT INTO installation (name, value) VALUES ({Row}, '1') ON CONFLICT (name) DO NOTHING");

    /// <param name="folder">A data folder or a backup.</param>
    public static bool IsMarked(string folder) => File.Exists(Path.Combine(folder, DataFiles.Rehearsal));

    public static void MarkFolder(string folder) =>
        PrivateFile.Write(
            Path.Combine(folder, DataFiles.Rehearsal),
            "This is a rehearsal, so the server stays offline."
        );

    public static void UnmarkFolder(string folder) => File.Delete(Path.Combine(folder, DataFiles.Rehearsal));

    /// <exception cref="StartRefusedException">The database is a rehearsal's, and the folder is not.</exception>
    public static async Task DemandFolderIsMarkedLikeDatabase(
        StorageOptions options,
        IDatabase database,
        CancellationToken cancellation
    )
    {
        var query = Statement.Of($"SELECT name FROM installation WHERE name = {Row}");
        var marks = await database.Read(query, row => row.Text("name"), cancellation);
        if (!marks.IsEmpty && !options.IsTrialRestore && !IsMarked(options.DataFolder))
        {
            throw new StartRefusedException(
                $"This database is a rehearsal, and must stay offline: copy {DataFiles.Rehearsal} from its data folder to '{options.DataFolder}', or restore with --real-server."
            );
        }
    }
}
