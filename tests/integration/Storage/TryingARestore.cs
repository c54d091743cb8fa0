using NetworkBackend.Silo.Backups;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Silo.Storage;
using Npgsql;

namespace NetworkBackend.Tests.Storage;

[Trait("Size", "rest")]
public sealed class TryingARestore : IAsyncLifetime
{
    private const string Objects = "SELECT (SELECT count(*) FROM pg_class) + (SELECT count(*) FROM pg_proc) AS number";

    private readonly string backups = Databases.Folder();
    private readonly List<string> said = [];
    private FreshDatabase database = null!;
    private FreshDatabase scratch = null!;
    private OpenStorage storage = null!;
    private SiloSettings settings = null!;

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        // A test that was skipped for lack of PostgreSQL has opened nothing.
        if (storage is not null)
        {
            await storage.DisposeAsync();
            await database.DisposeAsync();
            await scratch.DisposeAsync();
        }

        Directory.Delete(backups, recursive: true);
    }

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task a_trial_restore_always_removes_its_copy_and_records_only_a_success(DatabaseKind kind)
    {
        await Begin(kind);
        await Refuses("There is no backup in", Try);
        Directory.CreateDirectory(Path.Combine(backups, "2020-01-01T00-00-00Z"));
        await BackUp("2020-01-02T00-00-00Z");
        var before = await Contents();

        await Refuses("keys.secret", () => Try(settings with { KeysSecret = new('b', 64) }, NameOf(scratch)));
        Assert.Equal(before, await Contents());
        Assert.Null(await BackupTimestamp.LastTrialRestore.ReadTime(storage.Database, default));

        await Try();
        Assert.Contains("can be restored: 1 events", said[^1], StringComparison.Ordinal);
        Assert.Equal(before, await Contents());
        Assert.NotNull(await BackupTimestamp.LastTrialRestore.ReadTime(storage.Database, default));

        await File.AppendAllTextAsync(
            Directory.GetFiles(Path.Combine(backups, "2020-01-02T00-00-00Z"), "*.d*")[0],
            "x"
        );
        await Refuses("changed or damaged", Try);
        Assert.Equal(before, await Contents());
    }

    [Fact]
    public async Task an_interrupted_trial_restore_removes_its_copy_and_a_concurrent_trial_is_refused()
    {
        await Begin(DatabaseKind.Sqlite);
        await BackUp();
        var folder = Path.Combine(database.Folder, BackupFiles.Trial);
        await using (PrivateFile.Open(Path.Combine(PrivateFolder.Create(folder), DataFiles.Lock), FileMode.CreateNew))
        {
            await Refuses("Another trial restore", Try);
            Assert.True(Directory.Exists(folder));
        }

        using CancellationTokenSource stop = new();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() =>
            BackupCommands.RunTrialRestore(settings, backups, scratchDatabase: null, _ => stop.Cancel(), stop.Token)
        );
        Assert.False(Directory.Exists(folder));
    }

    [PostgresFact]
    public async Task a_trial_restore_detects_a_tampered_log_and_refuses_a_scratch_database_with_tables()
    {
        await Begin(DatabaseKind.Postgres);
        await storage.Run("ALTER TABLE journal DISABLE TRIGGER USER; UPDATE journal SET type = 'forged'");
        await BackUp();
        var before = await Contents();

        await Refuses("--scratch-database", () => Try(settings, scratchDatabase: null));
        await Refuses("has tables", () => Try(settings, NameOf(database)));
        await Refuses("not intact", () => Try(settings, scratch.Options.PostgresConnectionString));

        Assert.Single(await storage.Read("update/u:1"));
        Assert.Equal(before, await Contents());
    }

    [PostgresFact]
    public async Task a_trial_restore_works_with_extensions_and_tables_added_by_a_hosting_provider()
    {
        await Begin(DatabaseKind.Postgres);
        await Databases.Administer(
            await Databases.AsSuperuser(settings.PostgresConnectionString!),
            """
            CREATE EXTENSION pg_stat_statements; CREATE VIEW slow AS SELECT query FROM pg_stat_statements;
            CREATE EXTENSION pg_trgm; CREATE INDEX ON person USING gin (name gin_trgm_ops);
            CREATE SCHEMA provider; CREATE TABLE provider.heartbeat (id serial); CREATE TABLE "Their Report" (one integer)
            """
        );
        await Databases.Administer(
            scratch.Options.PostgresConnectionString!,
            "CREATE FUNCTION mine() RETURNS integer RETURN 1"
        );
        var before = await Contents();

        await BackUp();
        await Try();

        Assert.Contains(said, it => it.Contains("provider.heartbeat", StringComparison.Ordinal));
        Assert.Equal(before, await Contents());
    }

    private static string? NameOf(FreshDatabase named) =>
        new NpgsqlConnectionStringBuilder(named.Options.PostgresConnectionString).Database;

    private static async Task Refuses(string sentence, Func<Task> trial) =>
        Assert.Contains(
            sentence,
            (await Assert.ThrowsAnyAsync<SiloRefusedException>(trial)).Message,
            StringComparison.Ordinal
        );

    private async Task Begin(DatabaseKind kind)
    {
        (database, scratch) = (await Databases.Fresh(kind), await Databases.Empty(kind));
        settings = new()
        {
            DataFolder = database.Folder,
            PostgresConnectionString = database.Options.PostgresConnectionString,
            JournalKey = database.Options.JournalKey,
        };
        storage = await OpenStorage.Open(database);
        await new KeySecrets(settings, storage.Database).LoadOrCreate();
        await storage.Append(OpenStorage.Request("update/u:1", 0, "a"));
    }

    private Task BackUp(string name = "2020-01-01T00-00-00Z") =>
        BackupCommands.CreateBackup(settings, Path.Combine(backups, name), withSecrets: false, said.Add);

    private Task Try() => Try(settings, NameOf(scratch));

    private Task Try(SiloSettings installation, string? scratchDatabase) =>
        BackupCommands.RunTrialRestore(installation, backups, scratchDatabase, said.Add, default);

    private async Task<(int Folders, long Objects)> Contents()
    {
        await using var there = OpenStorage.Reach(scratch.Options);
        var objects =
            scratch.Kind == DatabaseKind.Postgres
                ? (await there.Read(new(Objects, []), row => row.Long("number"), default))[0]
                : 0;
        return (Directory.GetDirectories(database.Folder).Length, objects);
    }
}
