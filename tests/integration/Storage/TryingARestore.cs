using NetworkBackend.Monitoring;
using NetworkBackend.Silo.Backups;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Silo.Storage;
using Npgsql;

namespace NetworkBackend.Tests.Storage;

[Trait("Size", "rest")]
public sealed class TryingARestore : IAsyncLifetime
{
    private const string Objects = "SELECT (SELECT count(*) FROM pg_class) + (SELECT count(*) FROM pg_proc) AS number";

    private readonly string _backups = Databases.CreateFolder();
    private readonly List<string> _said = [];
    private FreshDatabase _database = null!;
    private FreshDatabase _scratch = null!;
    private OpenStorage _storage = null!;
    private SiloSettings _settings = null!;

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        // A test that was skipped for lack of PostgreSQL has opened nothing.
        if (_storage is not null)
        {
            await _storage.DisposeAsync();
            await _database.DisposeAsync();
            await _scratch.DisposeAsync();
        }

        Directory.Delete(_backups, recursive: true);
    }

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task a_trial_restore_always_removes_its_copy_and_records_its_outcome(DatabaseKind kind)
    {
        await Begin(kind);
        await AssertRefused("There is no backup in", Try);
        Assert.Equal(TrialOutcome.None, await ReadLastOutcome());
        Directory.CreateDirectory(Path.Combine(_backups, "2020-01-01T00-00-00Z"));
        await BackUp("2020-01-02T00-00-00Z");
        var before = await Contents();

        await AssertRefused("keys.secret", () => Try(_settings with { KeysSecret = new('b', 64) }, NameOf(_scratch)));
        Assert.Equal(before, await Contents());
        Assert.Null(await BackupTimestamp.LastTrialRestore.ReadTime(_storage.Database, default));
        Assert.Equal(TrialOutcome.Failed, await ReadLastOutcome());

        await Try();
        Assert.Contains("can be restored: 1 events", _said[^1], StringComparison.Ordinal);
        Assert.Equal(before, await Contents());
        Assert.NotNull(await BackupTimestamp.LastTrialRestore.ReadTime(_storage.Database, default));
        Assert.Equal(TrialOutcome.None, await ReadLastOutcome());

        await File.AppendAllTextAsync(
            Directory.GetFiles(Path.Combine(_backups, "2020-01-02T00-00-00Z"), "*.d*")[0],
            "x"
        );
        await AssertRefused("changed or damaged", () => TryNamed("2020-01-02T00-00-00Z"));
        Assert.Equal(TrialOutcome.None, await ReadLastOutcome());

        await AssertRefused("changed or damaged", TryAsWeeklyJob);
        Assert.Equal(before, await Contents());
        Assert.Equal(TrialOutcome.Failed, await ReadLastOutcome());
    }

    [PostgresFact]
    public async Task the_weekly_job_records_why_it_skips_a_trial()
    {
        await Begin(DatabaseKind.Postgres);
        TrialRequest withoutScratch = new(_backups, ScratchDatabase: null) { MaySkip = true };

        await BackupCommands.RunTrialRestore(_settings, withoutScratch, _said.Add, default);
        Assert.Equal(TrialOutcome.NoBackup, await ReadLastOutcome());

        await BackUp();
        await BackupCommands.RunTrialRestore(_settings, withoutScratch, _said.Add, default);
        Assert.Equal(TrialOutcome.NoScratchDatabase, await ReadLastOutcome());
    }

    [Fact]
    public async Task a_backup_whose_copy_left_out_the_secrets_can_be_restored()
    {
        await Begin(DatabaseKind.Sqlite);
        var backup = Path.Combine(_backups, "named");
        await BackupCommands.CreateBackup(_settings, backup, withSecrets: true, _said.Add);
        File.Delete(Path.Combine(backup, DataFiles.JournalKey));
        File.Delete(Path.Combine(backup, DataFiles.KeysSecret));

        await Try();

        Assert.Contains("can be restored", _said[^1], StringComparison.Ordinal);
    }

    [Fact]
    public async Task an_interrupted_trial_restore_removes_its_copy_and_a_concurrent_trial_is_refused()
    {
        await Begin(DatabaseKind.Sqlite);
        await BackUp();
        var folder = Path.Combine(_database.Folder, BackupFiles.Trial);
        await using (PrivateFile.Open(Path.Combine(PrivateFolder.Create(folder), DataFiles.Lock), FileMode.CreateNew))
        {
            await AssertRefused("Another trial restore", Try);
            Assert.True(Directory.Exists(folder));
        }

        using CancellationTokenSource stop = new();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() =>
            BackupCommands.RunTrialRestore(
                _settings,
                new(_backups, ScratchDatabase: null),
                _ => stop.Cancel(),
                stop.Token
            )
        );
        Assert.False(Directory.Exists(folder));
        Assert.Equal(TrialOutcome.None, await ReadLastOutcome());
    }

    [PostgresFact]
    public async Task a_trial_restore_detects_a_tampered_log_and_refuses_a_scratch_database_with_tables()
    {
        await Begin(DatabaseKind.Postgres);
        await _storage.Run("ALTER TABLE journal DISABLE TRIGGER USER; UPDATE journal SET type = 'forged'");
        await BackUp();
        var before = await Contents();

        await AssertRefused("--scratch-database", () => Try(_settings, scratchDatabase: null));
        await AssertRefused("has tables", () => Try(_settings, NameOf(_database)));
        await AssertRefused("not intact", () => Try(_settings, _scratch.Options.PostgresConnectionString));

        Assert.Single(await _storage.Read("update/u:1"));
        Assert.Equal(before, await Contents());
    }

    [PostgresFact]
    public async Task a_trial_restore_works_with_extensions_and_tables_added_by_a_hosting_provider()
    {
        await Begin(DatabaseKind.Postgres);
        await Databases.Administer(
            await Databases.AsSuperuser(_settings.PostgresConnectionString!),
            """
            CREATE EXTENSION pg_stat_statements; CREATE VIEW slow AS SELECT query FROM pg_stat_statements;
            CREATE EXTENSION pg_trgm; CREATE INDEX ON person USING gin (name gin_trgm_ops);
            CREATE SCHEMA provider; CREATE TABLE provider.heartbeat (id serial); CREATE TABLE "Their Report" (one integer)
            """
        );
        await Databases.Administer(
            _scratch.Options.PostgresConnectionString!,
            "CREATE FUNCTION mine() RETURNS integer RETURN 1"
        );
        var before = await Contents();

        await BackUp();
        await Try();

        Assert.Contains(_said, it => it.Contains("provider.heartbeat", StringComparison.Ordinal));
        Assert.Equal(before, await Contents());
    }

    private static string? NameOf(FreshDatabase named) =>
        new NpgsqlConnectionStringBuilder(named.Options.PostgresConnectionString).Database;

    private static async Task AssertRefused(string sentence, Func<Task> trial) =>
        Assert.Contains(
            sentence,
            (await Assert.ThrowsAnyAsync<SiloRefusedException>(trial)).Message,
            StringComparison.Ordinal
        );

    private async Task Begin(DatabaseKind kind)
    {
        (_database, _scratch) = (await Databases.CreateWithSchema(kind), await Databases.CreateEmpty(kind));
        _settings = new()
        {
            DataFolder = _database.Folder,
            PostgresConnectionString = _database.Options.PostgresConnectionString,
            JournalKey = _database.Options.JournalKey,
        };
        _storage = await OpenStorage.Open(_database);
        await new KeySecrets(_settings, _storage.Database).LoadOrCreate();
        await _storage.Append(OpenStorage.Request("update/u:1", 0, "a"));
    }

    private Task BackUp(string name = "2020-01-01T00-00-00Z") =>
        BackupCommands.CreateBackup(_settings, Path.Combine(_backups, name), withSecrets: false, _said.Add);

    private Task Try() => Try(_settings, NameOf(_scratch));

    private Task Try(SiloSettings installation, string? scratchDatabase) =>
        BackupCommands.RunTrialRestore(installation, new(_backups, scratchDatabase), _said.Add, default);

    private Task TryNamed(string name)
    {
        TrialRequest request = new(Path.Combine(_backups, name), NameOf(_scratch));
        return BackupCommands.RunTrialRestore(_settings, request, _said.Add, default);
    }

    private Task TryAsWeeklyJob()
    {
        TrialRequest request = new(_backups, NameOf(_scratch)) { MaySkip = true };
        return BackupCommands.RunTrialRestore(_settings, request, _said.Add, default);
    }

    private async Task<TrialOutcome> ReadLastOutcome()
    {
        var facts = await _storage.Get<IDatabaseProbe>().ReadDatabaseFacts(default);
        return facts.Duties!.LastTrial;
    }

    private async Task<(int Folders, long Objects)> Contents()
    {
        await using var there = OpenStorage.Connect(_scratch.Options);
        var objects =
            _scratch.Kind == DatabaseKind.Postgres
                ? (await there.Read(new(Objects, []), row => row.Long("number"), default))[0]
                : 0;
        return (Directory.GetDirectories(_database.Folder).Length, objects);
    }
}
