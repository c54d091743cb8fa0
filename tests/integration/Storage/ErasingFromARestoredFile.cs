using System.Text;
using Microsoft.Data.Sqlite;
using NetworkBackend.Silo.Backups;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Silo.Storage;

namespace NetworkBackend.Tests.Storage;

/// <summary>
/// A table that outgrows its first page while it is copied leaves its first rows behind in that page.
/// </summary>
public class ErasingFromARestoredFile
{
    private const string Name = "Vikesland";

    [Theory, InlineData(false), InlineData(true)]
    public async Task a_text_erased_after_a_restore_is_not_in_the_file(bool isBackupOfEarlierRelease)
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Sqlite);
        await using (var storage = await OpenStorage.Open(database))
        {
            await storage.Append(OpenStorage.Request("update/u:1", 0, "a"));
        }

        Execute(
            database.Folder,
            $"""
            WITH RECURSIVE numbers(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < 500)
            INSERT INTO person (id, name) SELECT 'per-' || n, 'Torunn {Name}' FROM numbers
            """
        );
        var backup = await BackUp(database);
        if (isBackupOfEarlierRelease)
        {
            await CopyAsEarlierReleasesDid(database, backup);
        }

        var filesOfBackup = Directory.GetFiles(backup).Order().ToList();
        var restored = database.Options with { DataFolder = Databases.CreateFolder() };
        Secrets secrets = new(restored.DataFolder, restored.JournalKey, keysSecret: null);
        Restoration restoration = new(restored, new SqliteCopy(restored, secrets), secrets);

        await restoration.Run(new(backup, RestorePurpose.RealServer), say: _ => { }, default);
        Assert.Contains(Name, ContentOf(restored.DataFolder), StringComparison.Ordinal);
        Execute(
            restored.DataFolder,
            "PRAGMA secure_delete = ON; DELETE FROM person WHERE id LIKE 'per-%'; PRAGMA wal_checkpoint(TRUNCATE)"
        );

        Assert.False(ContentOf(restored.DataFolder).Contains(Name, StringComparison.Ordinal));
        Assert.Equal(filesOfBackup, Directory.GetFiles(backup).Order());
    }

    private static async Task<string> BackUp(FreshDatabase database)
    {
        var folder = Path.Combine(Databases.CreateFolder(), "backup");
        Secrets secrets = new(database.Folder, database.Options.JournalKey, keysSecret: null);
        Backup backup = new(database.Options, new SqliteCopy(database.Options, secrets), secrets, TestClock.Provider);
        await backup.Create(folder, withSecrets: false, say: _ => { }, default);
        return folder;
    }

    private static async Task CopyAsEarlierReleasesDid(FreshDatabase database, string backup)
    {
        var manifest = Manifest.Read(backup);
        File.Delete(FileIn(backup));
        File.Delete(Path.Combine(backup, Manifest.Name));
        Execute(database.Folder, $"PRAGMA secure_delete = OFF; VACUUM INTO '{FileIn(backup)}'");
        await Manifest.WriteForFolder(backup, manifest.Began, manifest.Database, manifest.Journal, default);
    }

    private static string ContentOf(string folder) => File.ReadAllText(FileIn(folder), Encoding.Latin1);

    private static string FileIn(string folder) => Path.Combine(folder, DataFiles.Sqlite);

    private static void Execute(string folder, string sql)
    {
        using SqliteConnection connection = new($"Data Source={FileIn(folder)};Pooling=False");
        connection.Open();
        using var command = connection.CreateCommand();
        command.CommandText = sql;
        command.ExecuteNonQuery();
    }
}
