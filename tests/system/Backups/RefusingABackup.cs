using System.Net;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Backups;

/// <summary>Each with one sentence, and with nothing changed.</summary>
[Trait("Size", "long")]
public class RefusingABackup
{
    public static TheoryData<DatabaseKind> Kinds => Databases.All;

    [Theory, MemberData(nameof(Kinds))]
    public async Task backup_and_restore_refuse_to_overwrite_existing_data(DatabaseKind kind)
    {
        await using var home = await Installation.CreateEmpty(kind);
        var backup = await Backup(home);
        var manifest = await File.ReadAllTextAsync(Path.Combine(backup, "manifest.json"));

        await AssertRefused(home, "already exists, and a backup overwrites nothing", "--backup-to", backup);
        Assert.Equal(manifest, await File.ReadAllTextAsync(Path.Combine(backup, "manifest.json")));
        Assert.Equal([backup], Directory.GetFileSystemEntries(Path.GetDirectoryName(backup)!));
        await AssertRefused(
            home,
            kind == DatabaseKind.Sqlite ? "contains 'network.db" : "This database has tables",
            "--real-server",
            "--restore-from",
            backup
        );
        await using var same = await home.Start();
        Assert.Equal(HttpStatusCode.OK, (await same.Client.GetAsync("/v1/centres/kbt")).StatusCode);
    }

    [Theory, MemberData(nameof(Kinds))]
    public async Task a_backup_with_a_changed_or_missing_file_is_not_restored(DatabaseKind kind)
    {
        await using var home = await Installation.CreateEmpty(kind);
        var backup = await Backup(home, "--with-secrets");
        await using var other = await Installation.Nonexistent(kind);
        foreach (var file in Directory.GetFiles(backup).Where(it => Path.GetFileName(it) != "manifest.json"))
        {
            var bytes = await File.ReadAllBytesAsync(file);
            byte[] damaged = bytes.Length == 0 ? [1] : [.. bytes];
            damaged[damaged.Length / 2] ^= 1;
            await File.WriteAllBytesAsync(file, damaged);
            await AssertRefused(
                other,
                $"The file {Path.GetFileName(file)} in the backup '{backup}' was changed or damaged",
                "--real-server",
                "--restore-from",
                backup
            );
            await File.WriteAllBytesAsync(file, bytes);
        }

        File.Delete(Path.Combine(backup, "keys.secret"));
        await AssertRefused(other, "The file keys.secret is missing", "--real-server", "--restore-from", backup);
        File.Delete(Path.Combine(backup, "manifest.json"));
        await AssertRefused(other, "is not a complete backup", "--real-server", "--restore-from", backup);
    }

    [Theory, MemberData(nameof(Kinds))]
    public async Task a_tampered_event_log_fails_the_backup_or_the_restore(DatabaseKind kind)
    {
        await using var home = await Installation.CreateEmpty(kind);
        await using (var server = await home.Start())
        {
            Assert.Equal(HttpStatusCode.Created, (await Story.PutCentre(server.Operator, "kbt")).StatusCode);
        }

        await using (
            var database = OpenStorage.Connect(
                new() { DataFolder = home.Folder, PostgresConnectionString = home.Connection }
            )
        )
        {
            await database.RunInTransaction(async session =>
            {
                await session.RunScript("UPDATE journal SET payload = '{}' WHERE stream = 'centre/o:kbt'");
                await session.Commit();
                return true;
            });
        }

        var backup = Path.Combine(Databases.CreateFolder(), "backup");
        var (made, said) = await home.RunCommand("--backup-to", backup, "--with-secrets");
        if (kind == DatabaseKind.Sqlite)
        {
            Assert.Equal(1, made);
            Assert.Contains("The event log in the copy is not intact", said, StringComparison.Ordinal);
            Assert.Equal([$"{backup}.damaged"], Directory.GetFileSystemEntries(Path.GetDirectoryName(backup)!));
            return;
        }

        await using var other = await Installation.Nonexistent(kind);
        var (restored, told) = await other.RunCommand("--real-server", "--restore-from", backup);
        Assert.Equal(1, restored);
        Assert.Contains("The event log is not intact in centre/o:kbt at version 1", told, StringComparison.Ordinal);
        Assert.Contains("drop the database", told, StringComparison.Ordinal);
        await AssertRefused(other, "This database contains an incomplete restore", "--port", "0");
    }

    [Theory, MemberData(nameof(Kinds))]
    public async Task a_restore_is_refused_without_the_secrets_or_into_another_kind_of_database(DatabaseKind kind)
    {
        await using var home = await Installation.CreateEmpty(kind);
        var backup = await Backup(home);
        await using var other = await Installation.Nonexistent(kind);
        await AssertRefused(
            other,
            "The backup does not contain the secrets: put journal.key and keys.secret into",
            "--real-server",
            "--restore-from",
            backup
        );
        Assert.All(Directory.GetFiles(other.Folder), it => Assert.Equal("network.lock", Path.GetFileName(it)));

        if (Databases.HasPostgres)
        {
            await using var strange = await Installation.Nonexistent(
                kind == DatabaseKind.Sqlite ? DatabaseKind.Postgres : DatabaseKind.Sqlite
            );
            await AssertRefused(
                strange,
                kind == DatabaseKind.Sqlite
                    ? "This is a backup of an SQLite file"
                    : "This is a backup of a PostgreSQL database",
                "--real-server",
                "--restore-from",
                backup
            );
        }
    }

    [PostgresFact]
    public async Task a_restore_into_a_postgres_database_with_tables_is_refused()
    {
        await using var home = await Installation.CreateEmpty(DatabaseKind.Postgres);
        var backup = await Backup(home, "--with-secrets");
        await using var other = await Installation.CreateEmpty(DatabaseKind.Postgres);
        await Databases.Administer(other.Connection!, "CREATE TABLE mine (one integer)");
        await AssertRefused(
            other,
            "This database has tables, and a restore overwrites nothing",
            "--real-server",
            "--restore-from",
            backup
        );

        await Databases.Administer(other.Connection!, "DROP TABLE mine");
        var (code, said) = await other.RunCommand("--real-server", "--restore-from", backup);
        Assert.True(code == 0, said);
    }

    /// <summary>
    /// The word of a restore would stand beside the process that serves, and keep its next start away.
    /// </summary>
    [PostgresFact]
    public async Task a_restore_is_refused_while_a_server_uses_the_data_folder()
    {
        await using var home = await Installation.CreateEmpty(DatabaseKind.Postgres);
        var backup = await Backup(home);
        await using var drill = await Installation.Nonexistent(DatabaseKind.Postgres);
        Installation beside = new(DatabaseKind.Postgres, home.Folder, drill.Connection);
        await using (var server = await home.Start())
        {
            await AssertRefused(
                beside,
                "Another server uses the data folder",
                "--real-server",
                "--restore-from",
                backup
            );
            Assert.Equal(0, await server.Stop());
        }

        Assert.False(File.Exists(Path.Combine(home.Folder, "restored.due")));
        await using var again = await home.Start();
    }

    private static async Task<string> Backup(Installation home, params string[] more)
    {
        await using (var server = await home.Start())
        {
            Assert.Equal(HttpStatusCode.Created, (await Story.PutCentre(server.Operator, "kbt")).StatusCode);
            Assert.Equal(0, await server.Stop());
        }

        var backup = Path.Combine(Databases.CreateFolder(), "backup");
        var (code, said) = await home.RunCommand(["--backup-to", backup, .. more]);
        Assert.True(code == 0, said);
        return backup;
    }

    private static async Task AssertRefused(Installation target, string sentence, params string[] switches)
    {
        var (code, said) = await target.RunCommand(switches);
        Assert.Equal(1, code);
        Assert.Contains(sentence, Assert.Single(said.Split('\n')), StringComparison.Ordinal);
    }
}
