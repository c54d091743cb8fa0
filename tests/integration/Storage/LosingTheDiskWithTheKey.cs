using NetworkBackend.Silo.Hosting;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Chain;

namespace NetworkBackend.Tests.Storage;

/// <summary>There is a backup without the secrets, and <c>journal.key</c> was only on the lost disk.</summary>
[Trait("Size", "rest")]
public class LosingTheDiskWithTheKey
{
    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task a_backup_can_be_restored_with_a_new_journal_key_after_losing_the_disk(DatabaseKind kind)
    {
        await using var lost = await Databases.CreateWithSchema(kind);
        await using (var before = await OpenStorage.Open(lost))
        {
            await before.Append(OpenStorage.Request("update/u:1", 0, "a", "b"));
            await before.Get<Anchors>().AddAnchor(CancellationToken.None);
        }

        var backup = Path.Combine(Databases.CreateFolder(), "backup");
        await BackupCommands.CreateBackup(
            Settings(lost) with
            {
                JournalKey = lost.Options.JournalKey,
            },
            backup,
            withSecrets: false,
            _ => { }
        );
        await using var found = await Databases.CreateEmpty(kind);
        var settings = Settings(found);

        var refused = await Assert.ThrowsAsync<StartRefusedException>(() =>
            BackupCommands.Restore(settings, new(backup, RestorePurpose.RealServer), _ => { })
        );
        Assert.Contains("add --replace-journal-key", refused.Message, StringComparison.Ordinal);
        Assert.Empty(Directory.GetFileSystemEntries(found.Folder));
        await BackupCommands.Restore(settings, new(backup, RestorePurpose.RealServer) { IsKeyLost = true }, _ => { });
        Assert.True(await NetworkSilo.ReplaceJournalKeyIfLost(settings, _ => { }, (_, _) => { }));

        await using var after = await OpenStorage.Open(settings.Storage);
        Assert.Equal(["a", "b"], (await after.Read("update/u:1")).Select(it => it.Type));
        Assert.Null((await after.Verify()).Break);
        Assert.False(File.Exists(Path.Combine(found.Folder, "restored.due")));
    }

    [Fact]
    public async Task key_reset_and_verification_leave_an_empty_data_folder_empty()
    {
        StorageOptions empty = new() { DataFolder = Databases.CreateFolder() };

        foreach (
            var command in new Func<Task>[]
            {
                () => JournalKeyReset.ReplaceKeyAndVerify(empty, _ => { }, (_, _) => { }, CancellationToken.None),
                () => JournalVerification.Run(empty, _ => { }, CancellationToken.None),
            }
        )
        {
            var refused = await Assert.ThrowsAsync<StartRefusedException>(command);
            Assert.Contains("There is no network.db", refused.Message, StringComparison.Ordinal);
        }

        Assert.Empty(Directory.GetFileSystemEntries(empty.DataFolder));
    }

    [Fact]
    public async Task a_restore_works_after_a_refused_start_but_never_overwrites_a_database()
    {
        await using var lost = await Databases.CreateWithSchema(DatabaseKind.Sqlite);
        await using (var before = await OpenStorage.Open(lost))
        {
            await before.Append(OpenStorage.Request("update/u:1", 0, "a"));
        }

        var (backup, key) = (Path.Combine(Databases.CreateFolder(), "backup"), lost.Options.JournalKey!);
        await BackupCommands.CreateBackup(Settings(lost) with { JournalKey = key }, backup, withSecrets: false, _ =>
        { });
        SiloSettings settings = new() { DataFolder = Databases.CreateFolder() };
        await File.WriteAllTextAsync(Path.Combine(settings.DataFolder, DataFiles.JournalKey), "half");
        await Assert.ThrowsAsync<StartRefusedException>(() => OpenStorage.Open(settings.Storage));
        Assert.True(File.Exists(Path.Combine(settings.DataFolder, DataFiles.Sqlite)));

        await File.WriteAllTextAsync(Path.Combine(settings.DataFolder, DataFiles.JournalKey), key);
        await BackupCommands.Restore(settings, new(backup, RestorePurpose.RealServer), _ => { });

        await using var after = await OpenStorage.Open(settings.Storage);
        Assert.Single(await after.Read("update/u:1"));
        var refused = await Assert.ThrowsAsync<StartRefusedException>(() =>
            BackupCommands.Restore(settings, new(backup, RestorePurpose.RealServer), _ => { })
        );
        Assert.Contains("contains 'network.db", refused.Message, StringComparison.Ordinal);
    }

    private static SiloSettings Settings(FreshDatabase of) =>
        new() { DataFolder = of.Folder, PostgresConnectionString = of.Options.PostgresConnectionString };
}
