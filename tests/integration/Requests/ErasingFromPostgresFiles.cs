using System.Text;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Silo;
using NetworkBackend.Tests.Storage;
using Npgsql;
using static NetworkBackend.Tests.Requests.ErasedStory;

namespace NetworkBackend.Tests.Requests;

/// <summary>What was erased is in no file of the database any more. The write-ahead log keeps it for its own time, as docs/operations.md says.</summary>
public class ErasingFromPostgresFiles
{
    [PostgresFact]
    public async Task leaves_no_word_in_them_after_the_night()
    {
        await using var database = await DemoDatabase.Fresh(DatabaseKind.Postgres);
        await using var silo = await SiloHost.Start(database);
        var registration = await Write(silo.Grains);
        await Databases.Administer(database.Options.Database!, "ANALYZE; CHECKPOINT");
        if (!CanRead(await Folder(silo)))
        {
            return; // a server of somebody else's, on another machine or of another user
        }

        Assert.Equal(Names, await Found(silo));
        await Erase(silo.Grains, registration);

        // Without the tables of participants and of the search index, which an earlier release forgot.
        await Databases.Administer(database.Options.Database!, "VACUUM (FULL) person, command, content");
        await Databases.Administer(database.Options.Database!, "CHECKPOINT");
        Assert.NotEmpty(await Found(silo));

        Assert.True(await silo.Get<ErasedTables>().Rewrite(default));

        await Databases.Administer(database.Options.Database!, "ANALYZE; CHECKPOINT");
        Assert.Empty(await Found(silo));
    }

    [PostgresFact]
    public async Task stays_due_until_an_older_transaction_of_another_role_has_ended()
    {
        DateTimeOffset night = new(2026, 1, 15, 3, 30, 0, TimeSpan.FromHours(1));
        await using var database = await Databases.Empty(DatabaseKind.Postgres);
        await using var storage = await OpenStorage.Open(database.Options with { Database = await OrdinaryRole.Own(database.Options.Database!) });
        var tables = storage.Get<ErasedTables>();
        await storage.Run("INSERT INTO person (id, name) VALUES ('per-1', 'Navn')");
        await using (NpgsqlConnection report = new(new NpgsqlConnectionStringBuilder(database.Options.Database) { Pooling = false }.ToString()))
        {
            await report.OpenAsync();
            await using NpgsqlCommand begin = new("BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1", report);
            await begin.ExecuteNonQueryAsync();
            await storage.Run("UPDATE person SET name = NULL");
            tables.Due();

            Assert.False(await tables.RunIfDue(night, default));
        }

        Assert.False(await tables.RunIfDue(night.AddHours(12), default));
        await Waiting.Until(() => tables.RunIfDue(night.AddDays(1), default));
        Assert.True(await tables.RunIfDue(night.AddHours(36), default));
    }

    /// <summary>The names that stand in the files of the database, also as the words of the search index.</summary>
    private static async Task<string[]> Found(SiloHost silo)
    {
        HashSet<string> found = [];
        foreach (var file in Directory.GetFiles(await Folder(silo)))
        {
            var text = Encoding.Latin1.GetString(await File.ReadAllBytesAsync(file));
            found.UnionWith(Names.Where(it => text.Contains(it, StringComparison.OrdinalIgnoreCase)));
        }

        return [.. Names.Where(found.Contains)];
    }

    private static async Task<string> Folder(SiloHost silo) => (await silo.Get<IDatabase>().Read(
        Statement.Of($"SELECT current_setting('data_directory') || '/base/' || oid AS folder FROM pg_database WHERE datname = current_database()"),
        row => row.Text("folder"), default))[0];

    private static bool CanRead(string folder)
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
