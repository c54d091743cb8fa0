using System.Runtime.Versioning;
using Microsoft.Data.Sqlite;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Running;
using Npgsql;

namespace NetworkBackend.Tests.Storage;

[Trait("Size", "rest")]
public class Starting
{
    [PostgresFact]
    public async Task a_start_is_refused_with_an_unsafe_synchronous_commit_setting()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        var name = new NpgsqlConnectionStringBuilder(database.Options.PostgresConnectionString).Database;
        foreach (var setting in (string[])["off", "local", "remote_write"])
        {
            await Databases.Administer(
                await Databases.SuperuserConnection(),
                $"ALTER DATABASE {name} SET synchronous_commit = {setting}"
            );

            var refused = await Assert.ThrowsAsync<StartRefusedException>(() => OpenStorage.Open(database));

            Assert.Contains($"synchronous_commit is {setting}", refused.Message, StringComparison.Ordinal);
        }
    }

    [PostgresFact]
    public async Task a_start_is_refused_on_a_latin1_database()
    {
        var name = $"test_latin_{Environment.ProcessId}";
        await Databases.Administer(
            await Databases.SuperuserConnection(),
            $"CREATE DATABASE {name} TEMPLATE template0 ENCODING 'LATIN1' LOCALE 'C'"
        );
        var folder = Databases.CreateFolder();
        var connection = new NpgsqlConnectionStringBuilder(await Databases.SuperuserConnection())
        {
            Database = name,
            Pooling = false,
        }.ToString();

        var refused = await Assert.ThrowsAsync<StartRefusedException>(() =>
            OpenStorage.Open(new StorageOptions { PostgresConnectionString = connection, DataFolder = folder })
        );

        Assert.Contains("has the encoding LATIN1", refused.Message, StringComparison.Ordinal);
        await Databases.Administer(await Databases.SuperuserConnection(), $"DROP DATABASE {name} WITH (FORCE)");
        Directory.Delete(folder, recursive: true);
    }

    [PostgresFact]
    public async Task a_start_is_refused_when_fsync_or_full_page_writes_is_off()
    {
        Skipping.Unless(PostgresServer.Binaries is not null, PostgresServer.Missing);

        foreach (var setting in new[] { "fsync", "full_page_writes" })
        {
            var server = await PostgresServer.Start(Databases.CreateFolder(), $"-c {setting}=off");
            var folder = Databases.CreateFolder();
            var refused = await Assert.ThrowsAsync<StartRefusedException>(() =>
                OpenStorage.Open(new StorageOptions { PostgresConnectionString = server, DataFolder = folder })
            );
            Assert.Contains($"{setting} is off", refused.Message, StringComparison.Ordinal);
            Directory.Delete(folder, recursive: true);
        }
    }

    [Theory, InlineData("DELETE", "FULL"), InlineData("WAL", "NORMAL"), InlineData("WAL", "OFF")]
    public void sqlite_journal_and_sync_modes_without_durability_are_reported_as_unsafe(
        string journal,
        string synchronous
    )
    {
        var folder = Databases.CreateFolder();
        using (var connection = new SqliteConnection($"Data Source={folder}/a.db;Pooling=false"))
        {
            connection.Open();
            using var command = connection.CreateCommand();
            command.CommandText = $"PRAGMA journal_mode = {journal}; PRAGMA synchronous = {synchronous}";
            command.ExecuteNonQuery();

            Assert.NotNull(SqliteDialect.DescribeUnsafeSettings(connection));
        }

        Directory.Delete(folder, recursive: true);
    }

    [Fact]
    public async Task a_start_is_refused_when_a_locked_sqlite_file_cannot_switch_to_wal_mode()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Sqlite);
        await using var other = new SqliteConnection($"Data Source={database.Folder}/network.db;Pooling=false");
        await other.OpenAsync();
        await using var command = other.CreateCommand();
        command.CommandText = "CREATE TABLE x (y); BEGIN EXCLUSIVE";
        await command.ExecuteNonQueryAsync();

        await Assert.ThrowsAsync<StartRefusedException>(() =>
            OpenStorage.Open(
                database.Options with
                {
                    LockTimeout = TimeSpan.FromMilliseconds(100),
                    StatementTimeout = TimeSpan.FromSeconds(1),
                }
            )
        );
    }

    [Fact]
    public async Task a_start_is_refused_when_postgres_is_unreachable()
    {
        var folder = Databases.CreateFolder();
        var refused = await Assert.ThrowsAsync<StartRefusedException>(() =>
            OpenStorage.Open(
                new StorageOptions
                {
                    PostgresConnectionString = $"Host=127.0.0.1;Port={Ports.Take()};Username=nobody",
                    DataFolder = folder,
                }
            )
        );

        Assert.StartsWith("The PostgreSQL database cannot be reached", refused.Message, StringComparison.Ordinal);
        Directory.Delete(folder, recursive: true);
    }

    [Fact]
    public async Task a_start_is_refused_when_the_data_folder_is_not_writable()
    {
        var refused = await Assert.ThrowsAsync<StartRefusedException>(() =>
            OpenStorage.Open(new StorageOptions { DataFolder = "/proc/network" })
        );

        Assert.StartsWith("The data folder '/proc/network' is not writable", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task a_start_is_refused_when_the_sqlite_file_is_not_a_database()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Sqlite);
        await File.WriteAllTextAsync(
            Path.Combine(database.Folder, "network.db"),
            string.Concat(Enumerable.Repeat("this is not a database. ", 500))
        );

        await Assert.ThrowsAsync<StartRefusedException>(() => OpenStorage.Open(database));
    }

    [Theory, InlineData(false), InlineData(true), UnsupportedOSPlatform("windows")]
    public async Task the_sqlite_files_are_accessible_only_to_their_owner(bool isThere)
    {
        await using var database = await Databases.CreateEmpty(DatabaseKind.Sqlite);
        File.SetUnixFileMode(database.Folder, (UnixFileMode)0b111_101_101);
        var file = Path.Combine(database.Folder, "network.db");
        if (isThere)
        {
            await (await OpenStorage.Open(database)).DisposeAsync();
            File.SetUnixFileMode(file, (UnixFileMode)0b110_100_100);
            await File.WriteAllTextAsync(file + "-wal", "");
        }

        await using var storage = await OpenStorage.Open(database);
        await storage.Append(OpenStorage.Request("update/u:1", 0, "a"));

        Assert.All(Directory.GetFiles(database.Folder, "network.db*"), it =>
            Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(it))
        );
        Assert.Equal(3, Directory.GetFiles(database.Folder, "network.db*").Length);
    }

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task the_generated_journal_key_is_readable_only_by_its_owner(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        var options = database.Options with { JournalKey = null };
        await using (await OpenStorage.Open(options)) { }

        var file = Path.Combine(database.Folder, "journal.key");
        var key = await File.ReadAllTextAsync(file);
        Assert.Matches("^[0-9a-f]{64}$", key);
        Assert.True(
            OperatingSystem.IsWindows()
                || File.GetUnixFileMode(file) == (UnixFileMode.UserRead | UnixFileMode.UserWrite)
        );
        if (!OperatingSystem.IsWindows())
        {
            File.SetUnixFileMode(file, (UnixFileMode)0b110_100_100); // as a copy from elsewhere can have
        }

        await using var again = await OpenStorage.Open(options);
        Assert.True(
            OperatingSystem.IsWindows()
                || File.GetUnixFileMode(file) == (UnixFileMode.UserRead | UnixFileMode.UserWrite)
        );
        await using var given = await OpenStorage.Open(options with { JournalKey = key });
    }

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task a_start_is_refused_with_a_wrong_missing_or_malformed_journal_key(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using (await OpenStorage.Open(database)) { }

        var other = await Assert.ThrowsAsync<StartRefusedException>(() =>
            OpenStorage.Open(database.Options with { JournalKey = new string('a', 64) })
        );
        var none = await Assert.ThrowsAsync<StartRefusedException>(() =>
            OpenStorage.Open(database.Options with { JournalKey = null })
        );
        var bad = await Assert.ThrowsAsync<StartRefusedException>(() =>
            OpenStorage.Open(database.Options with { JournalKey = "secret" })
        );

        Assert.Contains("not the one", other.Message, StringComparison.Ordinal);
        Assert.Contains("missing", none.Message, StringComparison.Ordinal);
        Assert.Contains("64 hex digits", bad.Message, StringComparison.Ordinal);
        Assert.False(File.Exists(Path.Combine(database.Folder, "journal.key")));
    }

    [Fact]
    public void connection_string_settings_override_the_defaults()
    {
        var given = PostgresDialect.ReaderConnectionSettings(
            new()
            {
                PostgresConnectionString = "Host=h;Maximum Pool Size=7;Timeout=9;Options=-c search_path=a",
                DataFolder = "x",
            }
        );
        var plain = PostgresDialect.ReaderConnectionSettings(
            new() { PostgresConnectionString = "Host=h", DataFolder = "x" }
        );

        Assert.Equal((7, 9), (given.MaxPoolSize, given.Timeout));
        Assert.Equal(("-c search_path=a", null), (given.Options, plain.Options));
        Assert.Equal((32, 30, "network-backend"), (plain.MaxPoolSize, plain.KeepAlive, plain.ApplicationName));
    }
}
