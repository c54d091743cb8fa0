using NetworkBackend.Silo.Backups;
using NetworkBackend.Silo.Backups.Choosing;
using NetworkBackend.Silo.Storage;

namespace NetworkBackend.Tests.Storage;

/// <summary>One folder has a backup of each night.</summary>
[Trait("Size", "rest")]
public sealed class KeepingBackups : IAsyncLifetime
{
    private readonly SteppingClock _clock = new(new(2026, 3, 1, 2, 15, 0, TimeSpan.Zero));
    private readonly string _folder = Databases.CreateFolder();
    private readonly List<string> _output = [];
    private FreshDatabase? _database;

    /// <summary>The size of the disk in bytes; null for a file system that does not tell it.</summary>
    private long? _diskSize;

    private long Used => new DirectoryInfo(_folder).GetFiles("*", SearchOption.AllDirectories).Sum(it => it.Length);

    /// <summary>The days of March that have a backup.</summary>
    private IEnumerable<string> Days =>
        There.Where(it => it.StartsWith("2026-03", StringComparison.Ordinal)).Select(it => it[8..10]);

    private IEnumerable<string> There =>
        Directory.GetFileSystemEntries(_folder).Select(it => Path.GetFileName(it)!).Order(StringComparer.Ordinal);

    public async Task InitializeAsync()
    {
        _database = await Databases.CreateWithSchema(DatabaseKind.Sqlite);
        await using var storage = await OpenStorage.Open(_database);
        await storage.Append(OpenStorage.Request("update/u:1", 0, "a"));
    }

    public async Task DisposeAsync() => await _database!.DisposeAsync();

    [Fact]
    public async Task pruning_keeps_the_newest_backups_and_unrelated_folders()
    {
        Directory.CreateDirectory(Path.Combine(_folder, "before-0.4.0"));
        Directory.CreateDirectory(Path.Combine(_folder, "2026-02-28T02-15-00Z.part-0a1b2c3d"));

        await Add(kept: 2);
        Assert.Equal(["2026-03-01T02-15-00Z", "before-0.4.0", "network.lock"], There);
        await NextNight(kept: 2);
        await NextNight(kept: 2);

        Assert.Equal(["2026-03-02T02-15-00Z", "2026-03-03T02-15-00Z", "before-0.4.0", "network.lock"], There);
        Assert.True(File.Exists(Path.Combine(_folder, "2026-03-03T02-15-00Z", "manifest.json")));
    }

    [Theory, InlineData(29, "2026-01-31T02-15-00Z"), InlineData(30, "2026-03-01T02-16-00Z")]
    public async Task an_extra_backup_is_deleted_before_a_night_unless_that_is_30_days_old(int age, string spared)
    {
        AddEmptyBackups(age, 0);

        await RunAgain(kept: 3);
        await RunAgain(kept: 3);

        string[] expected = [spared, "2026-03-01T02-15-00Z", "2026-03-01T02-17-00Z", "network.lock"];
        Assert.Equal(expected.Order(StringComparer.Ordinal), There);
    }

    [Fact]
    public async Task an_upgrades_backup_stays_for_seven_nights()
    {
        AddEmptyBackups(0);
        MarkAsUpgrade();
        _clock.Step(TimeSpan.FromDays(6));

        await NextNight(kept: 1);
        Assert.Equal(["01", "08"], Days);

        await NextNight(kept: 1);
        Assert.Equal(["09"], Days);
    }

    [Fact]
    public async Task a_full_disk_loses_an_upgrades_backup_too()
    {
        await Add(kept: 7);
        MarkAsUpgrade();
        _diskSize = (long)(2.5 * Used);

        await NextNight(kept: 7);
        await NextNight(kept: 7);

        Assert.Equal(["02", "03"], Days);
    }

    [Fact]
    public async Task a_backup_dated_in_the_future_by_a_wrong_clock_is_still_pruned()
    {
        Directory.CreateDirectory(Path.Combine(_folder, "2099-01-01T00-00-00Z"));
        await Add(kept: 2);
        await NextNight(kept: 2);

        Assert.Equal(["2026-03-01T02-15-00Z", "2026-03-02T02-15-00Z", "network.lock"], There);
    }

    [Fact]
    public async Task no_backup_is_deleted_when_the_new_backup_fails()
    {
        await Add(kept: 1);
        File.Delete(Path.Combine(_database!.Folder, DataFiles.Sqlite));

        await Assert.ThrowsAsync<StartRefusedException>(() => NextNight(kept: 1));

        Assert.Equal(["2026-03-01T02-15-00Z", "network.lock"], There);
    }

    [Fact]
    public async Task a_backup_is_refused_while_another_runs_in_the_same_folder()
    {
        await using var other = PrivateFile.Open(Path.Combine(_folder, DataFiles.Lock), FileMode.OpenOrCreate);

        var refused = await Assert.ThrowsAsync<StartRefusedException>(() => Add(kept: 1));

        Assert.Contains("Another backup is being made", refused.Message, StringComparison.Ordinal);
        Assert.Equal(["network.lock"], There);
    }

    [Fact]
    public async Task a_restore_chooses_the_newest_intact_backup()
    {
        await Add(kept: 3);
        await NextNight(kept: 3);
        await NextNight(kept: 3);
        await File.AppendAllTextAsync(Path.Combine(_folder, "2026-03-03T02-15-00Z", DataFiles.Sqlite), "x");
        Directory.CreateDirectory(Path.Combine(_folder, "2026-03-04T02-15-00Z.part-0a1b2c3d"));
        _clock.Step(TimeSpan.FromDays(2));

        var chosen = await ChooseForRestore();

        Assert.Equal("2026-03-02T02-15-00Z", Path.GetFileName(chosen));
        Assert.Matches("Skipped.*2026-03-03", _output[^1]);
    }

    [Fact]
    public async Task only_the_newest_damaged_backup_is_kept_beside_the_intact_ones()
    {
        await Add(kept: 1);
        await using (var storage = await OpenStorage.Open(_database!))
        {
            await storage.Run("UPDATE journal SET type = 'changed'");
        }

        await Assert.ThrowsAsync<StartRefusedException>(() => NextNight(kept: 1));
        await Assert.ThrowsAsync<StartRefusedException>(() => NextNight(kept: 1));

        Assert.Equal(["2026-03-01T02-15-00Z", "2026-03-03T02-15-00Z.damaged", "network.lock"], There);
    }

    [Fact]
    public async Task a_full_disk_loses_its_oldest_backup_and_gets_a_new_one_each_night()
    {
        await Add(kept: 30);
        _diskSize = (long)(3.5 * Used);

        for (var night = 2; night <= 5; night++)
        {
            await NextNight(kept: 30);
        }

        Assert.Equal(["03", "04", "05"], Days);
        Assert.Equal(2, _output.Count(it => it.Contains(" early,", StringComparison.Ordinal)));
        Assert.True(await Shortfall() > 0);
    }

    [Theory, InlineData(2, 3.5, true), InlineData(2, 4.5, false), InlineData(7, 8.5, true), InlineData(7, 10, false)]
    public async Task the_disk_space_warning_comes_while_the_next_backup_still_fits(
        int kept,
        double roomInBackups,
        bool warns
    )
    {
        await Add(kept);
        _diskSize = (long)(roomInBackups * Used);

        await NextNight(kept);

        Assert.Equal(["01", "02"], Days);
        Assert.Equal(warns, await Shortfall() > 0);
    }

    [Fact]
    public async Task the_only_backup_is_kept_and_a_larger_disk_ends_the_warning()
    {
        await Add(kept: 1);
        _diskSize = (long)(1.5 * Used);

        await Assert.ThrowsAsync<StartRefusedException>(() => NextNight(kept: 1));
        Assert.Equal(["01"], Days);
        Assert.True(await Shortfall() > 0);

        _diskSize *= 3;
        await NextNight(kept: 1);
        Assert.Equal(0, await Shortfall());
    }

    [Fact]
    public async Task no_backup_is_deleted_if_deleting_would_not_free_enough_space()
    {
        await Add(kept: 7);
        await NextNight(kept: 7);
        _diskSize = Used;
        await using (var storage = await OpenStorage.Open(_database!))
        {
            await storage.Run($"CREATE TABLE growth AS SELECT zeroblob({Used}) AS content");
        }

        var refused = await Assert.ThrowsAsync<StartRefusedException>(() => NextNight(kept: 7));

        Assert.Contains("all were kept", refused.Message, StringComparison.Ordinal);
        Assert.Equal(["01", "02"], Days);
    }

    [Fact]
    public async Task a_full_disk_keeps_the_newest_intact_backup_and_a_named_one_over_a_newer_damaged_one()
    {
        await Add(kept: 7);
        _diskSize = (long)(3.5 * Used);
        Directory.Move(Path.Combine(_folder, "2026-03-01T02-15-00Z"), Path.Combine(_folder, "before-0.8.0"));
        await NextNight(kept: 7);
        await NextNight(kept: 7);
        await File.AppendAllTextAsync(Path.Combine(_folder, "2026-03-03T02-15-00Z", DataFiles.Sqlite), "x");

        await NextNight(kept: 7);

        Assert.Equal(["02", "04"], Days);
        Assert.Contains("before-0.8.0", There);
    }

    [Fact]
    public async Task no_backup_is_deleted_on_a_full_disk_when_the_database_is_missing()
    {
        await Add(kept: 7);
        await NextNight(kept: 7);
        _diskSize = (long)(1.25 * Used);
        File.Delete(Path.Combine(_database!.Folder, DataFiles.Sqlite));

        await Assert.ThrowsAsync<StartRefusedException>(() => NextNight(kept: 7));

        Assert.Equal(["01", "02"], Days);
    }

    [Theory, InlineData(-1), InlineData(-25), InlineData(-24 * 400), InlineData(24 * 400)]
    public async Task a_clock_jump_does_not_delete_the_newest_backup_on_a_full_disk(int hours)
    {
        await Add(kept: 7);
        await NextNight(kept: 7);
        _diskSize = (long)(1.25 * Used);
        _clock.Step(TimeSpan.FromHours(hours));

        await Add(kept: 7);

        Assert.Contains("2026-03-02T02-15-00Z", There);
        Assert.DoesNotContain("2026-03-01T02-15-00Z", There);
    }

    [Fact]
    public async Task a_backup_from_a_slow_clock_is_still_the_newest_when_the_clock_is_right()
    {
        await Add(kept: 2);
        _clock.Step(TimeSpan.FromDays(-365));
        await NextNight(kept: 2);
        _clock.Step(TimeSpan.FromDays(365));

        var chosen = await ChooseForRestore();
        await NextNight(kept: 2);

        Assert.Equal("2025-03-02T02-15-00Z", Path.GetFileName(chosen));
        Assert.Equal(["2025-03-02T02-15-00Z", "2026-03-03T02-15-00Z", "network.lock"], There);
    }

    [Fact]
    public async Task backups_without_a_readable_order_are_ordered_by_name()
    {
        await Add(kept: 3);
        await NextNight(kept: 3);
        await NextNight(kept: 3);
        File.Delete(Path.Combine(_folder, "2026-03-02T02-15-00Z", BackupOrder.FileName));
        await File.WriteAllTextAsync(Path.Combine(_folder, "2026-03-03T02-15-00Z", BackupOrder.FileName), "?");

        await NextNight(kept: 3);

        Assert.Equal(["02", "03", "04"], Days);
    }

    [Fact]
    public async Task a_one_off_backup_to_a_large_disk_does_not_clear_the_nightly_space_warning()
    {
        await Add(kept: 7);
        _diskSize = 4 * Used;
        await NextNight(kept: 7);

        await ForecastSingle(free: 100 * Used);

        Assert.True(await Shortfall() > 0);
    }

    [Fact]
    public async Task the_space_warning_of_a_one_off_backup_is_cleared_by_any_backup_with_enough_space()
    {
        await ForecastSingle(free: 1);
        Assert.True(await Shortfall() > 0);
        await Add(kept: 7);
        Assert.Equal(0, await Shortfall());

        await ForecastSingle(free: 1);
        await ForecastSingle(free: 100 * Used);
        Assert.Equal(0, await Shortfall());
    }

    [PostgresFact]
    public async Task a_postgres_dump_of_random_bytes_fits_its_size_estimate()
    {
        await using var postgres = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        await using var storage = await OpenStorage.Open(postgres);
        await storage.Run("CREATE TABLE growth AS SELECT sha512(n::text::bytea) FROM generate_series(1, 30000) n");
        PostgresCopy copy = new(postgres.Options);

        await copy.TakeSnapshot(_folder, default);
        await copy.UseOriginalDatabase(it => BackupShortfall.WriteAfterRegularBackup(it, 5_000_000_000));

        Assert.InRange(await copy.EstimateBytes(default), Used, 3 * Used);
        Assert.Equal(5_000_000_000, await BackupShortfall.ReadMissingBytes(storage.Database, default));
    }

    private Task<string?> ChooseForRestore()
    {
        SqliteCopy copy = new(
            _database!.Options,
            new(_database.Folder, _database.Options.JournalKey, keysSecret: null)
        );
        return new BackupChooser(_database.Folder, copy, _clock, _output.Add).ChooseForRestore(_folder, default);
    }

    /// <summary>Stands in for backups that are only counted and deleted.</summary>
    private void AddEmptyBackups(params int[] daysAgo)
    {
        foreach (var days in daysAgo)
        {
            var name = BackupOrder.FormatTimeAsName(_clock.GetUtcNow().AddDays(-days));
            Directory.CreateDirectory(Path.Combine(_folder, name));
        }
    }

    private void MarkAsUpgrade()
    {
        var name = BackupOrder.FormatTimeAsName(_clock.GetUtcNow());
        File.WriteAllText(Path.Combine(_folder, name, BackupRetention.UpgradeMarker), "");
    }

    private Task RunAgain(int kept)
    {
        _clock.Step(TimeSpan.FromMinutes(1));
        return Add(kept);
    }

    private async Task<long> Shortfall()
    {
        await using var database = OpenStorage.Connect(_database!.Options);
        return await BackupShortfall.ReadMissingBytes(database, default);
    }

    private Task ForecastSingle(long free)
    {
        Secrets secrets = new(_database!.Folder, _database.Options.JournalKey, null);
        BackupDiskSpace diskSpace = new(new SqliteCopy(_database.Options, secrets), _ => new(free, free), _output.Add);
        return diskSpace.StoreShortfallAfterSingleBackup(new(_folder), default);
    }

    private Task NextNight(int kept)
    {
        _clock.Step(TimeSpan.FromDays(1));
        return Add(kept);
    }

    private Task Add(int kept)
    {
        Secrets secrets = new(_database!.Folder, _database.Options.JournalKey, null);
        SqliteCopy copy = new(_database.Options, secrets);
        Backup backup = new(_database.Options, copy, secrets, _clock);
        BackupDiskSpace diskSpace = new(copy, _ => _diskSize is { } size ? new(size - Used, size) : null, _output.Add);
        return new RegularBackups(backup, diskSpace, _clock).Add(
            _folder,
            kept,
            withSecrets: false,
            _output.Add,
            default
        );
    }
}
