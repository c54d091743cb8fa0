using NetworkBackend.Silo.Backups;
using NetworkBackend.Silo.Storage;

namespace NetworkBackend.Tests.Storage;

/// <summary>One folder has a backup of each night.</summary>
public sealed class KeepingBackups : IAsyncLifetime
{
    private readonly SteppingClock clock = new(new(2026, 3, 1, 2, 15, 0, TimeSpan.Zero));
    private readonly string folder = Databases.Folder();
    private FreshDatabase? database;

    private IEnumerable<string> There => Directory.GetFileSystemEntries(folder).Select(it => Path.GetFileName(it)!).Order(StringComparer.Ordinal);

    public async Task InitializeAsync()
    {
        database = await Databases.Fresh(DatabaseKind.Sqlite);
        await using var storage = await OpenStorage.Open(database);
        await storage.Append(OpenStorage.Request("update/u:1", 0, "a"));
    }

    public async Task DisposeAsync() => await database!.DisposeAsync();

    [Fact]
    public async Task leaves_the_newest_ones_and_what_others_put_there()
    {
        Directory.CreateDirectory(Path.Combine(folder, "before-0.4.0"));
        Directory.CreateDirectory(Path.Combine(folder, "2026-02-28T02-15-00Z.part-0a1b2c3d"));

        await Add(kept: 2);
        Assert.Equal(["2026-03-01T02-15-00Z", "before-0.4.0", "network.lock"], There);
        await NextNight(kept: 2);
        await NextNight(kept: 2);

        Assert.Equal(["2026-03-02T02-15-00Z", "2026-03-03T02-15-00Z", "before-0.4.0", "network.lock"], There);
        Assert.True(File.Exists(Path.Combine(folder, "2026-03-03T02-15-00Z", "manifest.json")));
    }

    [Fact]
    public async Task does_not_keep_what_a_wrong_clock_dated_for_ever()
    {
        Directory.CreateDirectory(Path.Combine(folder, "2099-01-01T00-00-00Z"));
        await Add(kept: 2);
        await NextNight(kept: 2);

        Assert.Equal(["2026-03-01T02-15-00Z", "2026-03-02T02-15-00Z", "network.lock"], There);
    }

    [Fact]
    public async Task deletes_none_when_the_new_one_fails()
    {
        await Add(kept: 1);
        File.Delete(Path.Combine(database!.Folder, DataFiles.Sqlite));

        await Assert.ThrowsAsync<StartRefusedException>(() => NextNight(kept: 1));

        Assert.Equal(["2026-03-01T02-15-00Z", "network.lock"], There);
    }

    [Fact]
    public async Task is_refused_while_another_is_made_there()
    {
        await using var other = PrivateFile.Open(Path.Combine(folder, DataFiles.Lock), FileMode.OpenOrCreate);

        var refused = await Assert.ThrowsAsync<StartRefusedException>(() => Add(kept: 1));

        Assert.Contains("Another backup is being made", refused.Message, StringComparison.Ordinal);
        Assert.Equal(["network.lock"], There);
    }

    [Fact]
    public async Task restores_the_newest_whole_one()
    {
        await Add(kept: 3);
        await NextNight(kept: 3);
        await NextNight(kept: 3);
        await File.AppendAllTextAsync(Path.Combine(folder, "2026-03-03T02-15-00Z", DataFiles.Sqlite), "x");
        Directory.CreateDirectory(Path.Combine(folder, "2026-03-04T02-15-00Z.part-0a1b2c3d"));
        List<string> said = [];

        var chosen = await RegularBackups.Choose(folder, clock.GetUtcNow().AddDays(2), said.Add, default);

        Assert.Equal("2026-03-02T02-15-00Z", Path.GetFileName(chosen));
        Assert.Matches("Skipped.*2026-03-03", said[0]);
    }

    [Fact]
    public async Task keeps_the_newest_damaged_copy_beside_the_whole_ones()
    {
        await Add(kept: 1);
        await using (var storage = await OpenStorage.Open(database!))
        {
            await storage.Run("UPDATE journal SET type = 'changed'");
        }

        await Assert.ThrowsAsync<StartRefusedException>(() => NextNight(kept: 1));
        await Assert.ThrowsAsync<StartRefusedException>(() => NextNight(kept: 1));

        Assert.Equal(["2026-03-01T02-15-00Z", "2026-03-03T02-15-00Z.damaged", "network.lock"], There);
    }

    private Task NextNight(int kept)
    {
        clock.Step(TimeSpan.FromDays(1));
        return Add(kept);
    }

    private Task Add(int kept)
    {
        Secrets secrets = new(database!.Folder, database.Options.JournalKey, null);
        Backup backup = new(database.Options, new SqliteCopy(database.Options, secrets), secrets, clock);
        return new RegularBackups(backup, clock).Add(folder, kept, withSecrets: false, _ => { }, CancellationToken.None);
    }
}
