using NetworkBackend.Silo.Backups;
using NetworkBackend.Silo.Backups.Choosing;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Chain;

namespace NetworkBackend.Tests.Storage;

/// <summary>An event log on SQLite that is written, backed up into a folder and restored, without a silo.</summary>
internal sealed class BackedUpInstallation(FreshDatabase database, string folder, TimeProvider clock) : IAsyncDisposable
{
    public List<string> Output { get; } = [];

    private Secrets Secrets => new(database.Folder, database.Options.JournalKey, keysSecret: null);

    private SqliteCopy Copy => new(database.Options, Secrets);

    private Backup Backup => new(database.Options, Copy, Secrets, clock);

    private BackupChooser Chooser => new(database.Folder, Copy, clock, Output.Add);

    public static async Task<BackedUpInstallation> Create(string folder, TimeProvider clock) =>
        new(await Databases.CreateWithSchema(DatabaseKind.Sqlite), folder, clock);

    public async Task WriteEvent()
    {
        await using var storage = await OpenStorage.Open(database);
        await storage.Append(OpenStorage.Request($"update/u:{Guid.NewGuid():N}", 0, "a"));
        await storage.Get<Anchors>().AddAnchor(default);
    }

    /// <summary>Runs the nightly job, and returns the name of its backup.</summary>
    public async Task<string> RunNightlyJob(int kept = 7)
    {
        BackupDiskSpace diskSpace = new(Copy, _ => null, _ => { });
        await new RegularBackups(Backup, diskSpace, clock).Add(folder, kept, withSecrets: false, _ => { }, default);
        return BackupOrder.FormatTimeAsName(clock.GetUtcNow());
    }

    public async Task FailNightlyJob(int kept)
    {
        var file = Path.Combine(database.Folder, DataFiles.Sqlite);
        File.Move(file, $"{file}.away");
        await Assert.ThrowsAsync<StartRefusedException>(() => RunNightlyJob(kept));
        File.Move($"{file}.away", file);
    }

    public Task BackUpAs(string name) =>
        Backup.Create(Path.Combine(folder, name), withSecrets: false, _ => { }, default);

    /// <summary>Keeps the logs in the data folder, as the manual does, and starts once.</summary>
    public async Task Restore(string name)
    {
        foreach (var file in Directory.GetFiles(database.Folder, $"{DataFiles.Sqlite}*"))
        {
            File.Delete(file);
        }

        Restoration restoration = new(database.Options, Copy, Secrets);
        await restoration.Run(new(Path.Combine(folder, name), RestorePurpose.RealServer), _ => { }, default);
        await using var started = await OpenStorage.Open(database);
    }

    public async Task<string?> ChooseForRestore() => Path.GetFileName(await Chooser.ChooseForRestore(folder, default));

    public async Task<string?> ChooseForTrial() => Path.GetFileName(await Chooser.ChooseForTrial(folder, default));

    public ValueTask DisposeAsync() => database.DisposeAsync();
}
