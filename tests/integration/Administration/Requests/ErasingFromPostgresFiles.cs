using System.Text;
using NetworkBackend.Monitoring;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Tests.Silo;
using NetworkBackend.Tests.Storage;
using Npgsql;
using static NetworkBackend.Tests.Requests.ErasedStory;

namespace NetworkBackend.Tests.Requests;

/// <summary>What was erased is in no file of the database any more. The write-ahead log keeps it for its own time, as docs/privacy/erasure.md says.</summary>
[Trait("Size", "rest")]
public class ErasingFromPostgresFiles
{
    private static readonly DateTimeOffset night = new(2026, 1, 15, 3, 30, 0, TimeSpan.FromHours(1));

    [PostgresFact]
    public async Task leaves_no_word_in_them_after_the_night()
    {
        await using var database = await DemoDatabase.Fresh(DatabaseKind.Postgres);
        await using var silo = await SiloHost.Start(database);
        var superuser = await Databases.AsSuperuser(database.Options.Database!);
        var folder = await Folder(superuser);
        var registration = await Write(silo.Grains);
        await Databases.Administer(superuser, "ANALYZE; CHECKPOINT");
        if (!CanRead(folder))
        {
            return; // a server of somebody else's, on another machine or of another user
        }

        Assert.Equal(Names, await Found(folder));
        var tables = silo.Get<ErasedTables>();

        // While an older transaction writes, even in another database, PostgreSQL copies erased rows to the new files.
        NpgsqlConnectionStringBuilder otherDatabase = new(await Databases.Server()) { Pooling = false };
        await using (NpgsqlConnection writer = new(otherDatabase.ToString()))
        {
            await writer.OpenAsync();
            await using NpgsqlCommand begin = new("BEGIN; SELECT pg_current_xact_id()", writer);
            await begin.ExecuteNonQueryAsync();
            await Erase(silo.Grains, registration);

            Assert.True(await tables.Rewrite(default));
            await Databases.Administer(superuser, "CHECKPOINT");
            Assert.NotEmpty(await Found(folder));
            Assert.False(await tables.RunIfDue(night, default));
        }

        await Waiting.Until(() => tables.RunIfDue(night, default));

        await Databases.Administer(superuser, "ANALYZE; CHECKPOINT");
        Assert.Empty(await Found(folder));
    }

    [PostgresFact]
    public async Task stays_due_until_an_older_transaction_of_another_role_has_ended()
    {
        await using var database = await Databases.Fresh(DatabaseKind.Postgres);
        await using var storage = await OpenStorage.Open(database.Options with { Database = $"{database.Options.Database};Maximum Pool Size=1" });
        var superuser = await Databases.AsSuperuser(database.Options.Database!);
        var tables = storage.Get<ErasedTables>();
        await storage.Run("INSERT INTO person (id, name) VALUES ('per-1', 'Navn')");
        await using (NpgsqlConnection report = new(new NpgsqlConnectionStringBuilder(superuser) { Pooling = false }.ToString()))
        {
            await report.OpenAsync();
            await using NpgsqlCommand begin = new("BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1", report);
            await begin.ExecuteNonQueryAsync();
            await storage.Run("UPDATE person SET name = NULL");
            tables.Due();

            Assert.False(await tables.RunIfDue(night, default));
            Assert.True(await Backlog(storage) is { Waiting: 1, Oldest: not null, IsOverdue: false });
        }

        Assert.False(await tables.RunIfDue(night.AddHours(12), default));
        await Waiting.Until(() => tables.RunIfDue(night.AddDays(1), default));
        Assert.True(await tables.RunIfDue(night.AddHours(36), default));
        Assert.Equal(new(Waiting: 0, Oldest: null, IsOverdue: false), await Backlog(storage));
        Assert.Equal([120_000], await storage.Numbers("SELECT setting::bigint AS number FROM pg_settings WHERE name = 'statement_timeout'"));

        // As another silo does it, which never says so.
        await storage.Run("INSERT INTO person (id, name) VALUES ('per-2', 'Navn'); UPDATE person SET name = NULL WHERE id = 'per-2'");
        await Waiting.Until(() => tables.RunIfDue(night.AddDays(2), default));
        Assert.Equal(0, (await Backlog(storage))!.Waiting);
    }

    [PostgresFact]
    public async Task is_not_done_while_a_table_belongs_to_another_role()
    {
        await using var database = await Databases.Fresh(DatabaseKind.Postgres);
        await using var storage = await OpenStorage.Open(database);
        await Databases.Administer(
            await Databases.AsSuperuser(database.Options.Database!),
            $"""
            ALTER TABLE person OWNER TO CURRENT_USER;
            ALTER DATABASE {new NpgsqlConnectionStringBuilder(database.Options.Database).Database} OWNER TO CURRENT_USER
            """);

        Assert.False(await storage.Get<ErasedTables>().Rewrite(default));
    }

    [PostgresFact]
    public async Task stays_due_and_stops_nothing_where_the_role_may_not_see_transactions()
    {
        await using var database = await Databases.Fresh(DatabaseKind.Postgres);
        await Databases.Administer(await Databases.AsSuperuser(database.Options.Database!), "REVOKE SELECT ON pg_stat_activity FROM PUBLIC");
        await using var storage = await OpenStorage.Open(database);

        Assert.False(await storage.Get<ErasedTables>().RunIfDue(night, default));
    }

    [Fact]
    public async Task has_nothing_to_do_on_SQLite()
    {
        await using var database = await Databases.Fresh(DatabaseKind.Sqlite);
        await using var storage = await OpenStorage.Open(database);

        Assert.True(await storage.Get<ErasedTables>().RunIfDue(TestClock.Now, default));
        Assert.Null(await Backlog(storage));
    }

    private static async Task<ErasureBacklog?> Backlog(OpenStorage storage) => (await storage.Get<IDatabaseProbe>().Read(default)).Erasures;

    /// <summary>The names that stand in the files of the database, also as the words of the search index.</summary>
    private static async Task<string[]> Found(string folder)
    {
        HashSet<string> found = [];
        foreach (var file in Directory.GetFiles(folder))
        {
            var text = Encoding.Latin1.GetString(await File.ReadAllBytesAsync(file));
            found.UnionWith(Names.Where(it => text.Contains(it, StringComparison.OrdinalIgnoreCase)));
        }

        return [.. Names.Where(found.Contains)];
    }

    internal static async Task<string> Folder(string superuser)
    {
        await using var source = NpgsqlDataSource.Create(superuser);
        await using var command = source.CreateCommand(
            "SELECT current_setting('data_directory') || '/base/' || oid FROM pg_database WHERE datname = current_database()");
        return (string)(await command.ExecuteScalarAsync())!;
    }

    internal static bool CanRead(string folder)
    {
        try
        {
            return Directory.Exists(folder) && Directory.GetFiles(folder).Length > 0;
        }
        catch (UnauthorizedAccessException)
        {
            return false;
        }
    }
}
