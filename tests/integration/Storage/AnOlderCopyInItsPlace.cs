using NetworkBackend.Journals;
using NetworkBackend.Silo.Storage;
using static NetworkBackend.Tests.Storage.OpenStorage;

namespace NetworkBackend.Tests.Storage;

/// <summary>The database beneath a running process is suddenly one that lacks what the process knows.</summary>
[Trait("Size", "rest")]
public class AnOlderCopyInItsPlace
{
    private static readonly TimeSpan timeout = TimeSpan.FromSeconds(30);

    public static TheoryData<DatabaseKind> Kinds => Databases.All;

    [Theory, MemberData(nameof(Kinds))]
    public async Task a_running_server_refuses_appends_to_a_database_replaced_by_an_older_copy(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var one = await Open(database);
        await one.Append(Request("update/u:1", 0, "a", "b"));
        await GoBack(one, 1);

        await Assert.ThrowsAsync<StorageException>(() => one.Append(Request("update/u:2", 0, "c")));

        Assert.Contains(
            "the event log ends at position 1, but had events up to 2. If an older copy was restored, start once with --restored",
            one.Get<DatabaseClaim>().LossReason,
            StringComparison.Ordinal
        );
        Assert.Empty(await one.Read("update/u:2"));
    }

    [Theory, MemberData(nameof(Kinds))]
    public async Task an_older_copy_is_detected_even_after_other_servers_appended_events(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var one = await Open(database);
        await one.Append(Request("update/u:1", 0, "a", "b"));
        await GoBack(one, 1);
        await using (var other = await Open(database))
        {
            await other.Append(Request("update/u:2", 0, "c", "d"));
        }

        await Assert.ThrowsAsync<StorageException>(() => one.Append(Request("update/u:1", 2, "e")));

        Assert.Contains(
            "the event at position 2 is not the one that was written",
            one.Get<DatabaseClaim>().LossReason,
            StringComparison.Ordinal
        );
    }

    [Theory, MemberData(nameof(Kinds))]
    public async Task an_older_copy_is_detected_by_a_server_without_appends_of_its_own(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using (var before = await Open(database))
        {
            await before.Append(Request("update/u:1", 0, "a", "b"));
        }

        await using var one = await Open(database);
        await GoBack(one, 1);

        await Assert.ThrowsAsync<StorageException>(() => one.Append(Request("update/u:2", 0, "c")));
        Assert.NotNull(one.Get<DatabaseClaim>().LossReason);
    }

    [PostgresFact]
    public async Task an_older_copy_is_detected_when_the_database_lock_is_reacquired()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        await using var one = await Open(database);
        await one.Append(Request("update/u:1", 0, "a", "b"));
        await GoBack(one, 1);

        Assert.Contains("start once with --restored", await Lost(one), StringComparison.Ordinal);
    }

    [PostgresFact]
    public async Task a_server_gives_up_a_database_without_the_expected_schema_on_reconnecting()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        await using var one = await Open(database);
        await one.Run("ALTER TABLE journal_head RENAME TO nothing");

        Assert.Contains("could not be acquired again", await Lost(one), StringComparison.Ordinal);
    }

    [Theory, MemberData(nameof(Kinds))]
    public async Task a_start_on_an_older_copy_is_refused_until_the_restored_option_is_given(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using (var one = await Open(database))
        {
            await one.Append(Request("update/u:1", 0, "a", "b"));
            await GoBack(one, 1);
            await Assert.ThrowsAsync<StorageException>(() => one.Append(Request("update/u:2", 0, "c")));
        }

        var refused = await Assert.ThrowsAsync<StartRefusedException>(() => Open(database));
        await (await Open(database.Options with { WasRestored = true })).DisposeAsync();

        Assert.Contains(
            "anchors.newest': the event log ends at position 1, but had events up to 2. If",
            refused.Message,
            StringComparison.Ordinal
        );
        await using var next = await Open(database);
        Assert.IsType<AppendResult.Appended>(await next.Append(Request("update/u:2", 0, "c")));
    }

    [Theory, MemberData(nameof(Kinds))]
    public async Task a_start_succeeds_and_clears_the_newest_anchor_once_the_right_database_is_back(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using (var one = await Open(database))
        {
            await one.Append(Request("update/u:1", 0, "a", "b"));
            await one.Run("UPDATE journal_head SET position = 1");
            await Assert.ThrowsAsync<StorageException>(() => one.Append(Request("update/u:2", 0, "c")));

            // The right one has no mark of a loss either.
            await one.Run("UPDATE journal_head SET position = 2, holder = 'shared'");
        }

        Assert.True(File.Exists(Path.Combine(database.Folder, "anchors.newest")));
        await using var next = await Open(database);
        Assert.False(File.Exists(Path.Combine(database.Folder, "anchors.newest")));
    }

    [Theory, MemberData(nameof(Kinds))]
    public async Task a_start_is_refused_when_the_newest_anchor_file_is_unreadable(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await File.WriteAllTextAsync(Path.Combine(database.Folder, "anchors.newest"), "2 xyz");

        var refused = await Assert.ThrowsAsync<StartRefusedException>(() => Open(database));

        Assert.Contains("anchors.newest': the file cannot be read", refused.Message, StringComparison.Ordinal);
    }

    private static Task GoBack(OpenStorage storage, long position) =>
        storage.Run($"DELETE FROM journal WHERE position > {position}; UPDATE journal_head SET position = {position}");

    /// <summary>Why it is lost once its connection broke.</summary>
    private static async Task<string?> Lost(OpenStorage storage)
    {
        TaskCompletionSource lost = new();
        await using var told = storage.Get<DatabaseClaim>().ClaimLostToken.Register(lost.SetResult);
        await storage.BreakLocks();
        await lost.Task.WaitAsync(timeout);
        return storage.Get<DatabaseClaim>().LossReason;
    }
}
