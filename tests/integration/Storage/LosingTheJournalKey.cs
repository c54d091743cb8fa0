using NetworkBackend.Silo.Hosting;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Chain;
using NetworkBackend.Silo.Storage.Secrets;
using static NetworkBackend.Tests.Storage.OpenStorage;

namespace NetworkBackend.Tests.Storage;

[Trait("Size", "rest")]
public class LosingTheJournalKey
{
    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task a_running_server_rewrites_a_deleted_journal_key_file_but_not_a_changed_one(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        var (options, file) = (
            database.Options with
            {
                JournalKey = null,
            },
            Path.Combine(database.Folder, "journal.key")
        );
        await using var storage = await Open(options);
        var (key, secret) = (storage.Get<JournalKey>(), await File.ReadAllTextAsync(file));
        Assert.Equal(SecretFileState.There, key.EnsureKeyFile());

        File.Delete(file);
        Assert.Equal(SecretFileState.WrittenAgain, key.EnsureKeyFile());
        Assert.Equal(secret.Trim(), (await File.ReadAllTextAsync(file)).Trim());

        await File.WriteAllTextAsync(file, new string('a', 64));
        Assert.Equal(SecretFileState.Another, key.EnsureKeyFile());
        Assert.Equal(new string('a', 64), await File.ReadAllTextAsync(file));
    }

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task replacing_a_lost_journal_key_keeps_the_events_and_the_log_verifies(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        var (options, file) = (
            database.Options with
            {
                JournalKey = null,
            },
            Path.Combine(database.Folder, "journal.key")
        );
        await using (var before = await Open(options))
        {
            await before.Append(Request("update/u:1", 0, "a", "b"));
            await before.Append(Request("update/u:2", 0, "c"));
            await before.Append(Request("update/u:1", 2, "d"));
            await before.Get<Anchors>().AddAnchor(CancellationToken.None);
        }

        var lost = await File.ReadAllTextAsync(file);
        var needless = await Assert.ThrowsAsync<StartRefusedException>(() => Replace(options));
        Assert.Contains("there is nothing to replace", needless.Message, StringComparison.Ordinal);
        File.Delete(file);
        await Assert.ThrowsAsync<StartRefusedException>(() => Open(options));

        Assert.True(await Replace(options));

        Assert.NotEqual(lost, await File.ReadAllTextAsync(file));
        await using var after = await Open(options);
        Assert.Null((await after.Verify()).Break);
        Assert.Equal(["a", "b", "d"], (await after.Read("update/u:1")).Select(it => it.Type));
        Assert.IsType<NetworkBackend.Shared.Journals.AppendResult.Appended>(
            await after.Append(Request("update/u:1", 3, "e"))
        );
        Assert.Null((await after.Verify()).Break);
        Assert.False(File.Exists(Path.Combine(database.Folder, "restored.due")));
    }

    [PostgresFact]
    public async Task replacing_the_journal_key_is_refused_while_a_server_runs()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        var options = database.Options with { JournalKey = null, ProcessLockTimeout = TimeSpan.Zero };
        await using var running = await Open(options);
        File.Delete(Path.Combine(database.Folder, "journal.key"));

        var refused = await Assert.ThrowsAsync<StartRefusedException>(() => Replace(options));

        Assert.Contains("Another server uses", refused.Message, StringComparison.Ordinal);
    }

    private static Task<bool> Replace(StorageOptions options) =>
        JournalKeyReset.ReplaceKeyAndVerify(options, _ => { }, (_, _) => { }, CancellationToken.None);
}
