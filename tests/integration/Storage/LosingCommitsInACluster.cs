using NetworkBackend.Journals;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Chain;
using static NetworkBackend.Tests.Storage.OpenStorage;

namespace NetworkBackend.Tests.Storage;

/// <summary>Of two silos, only the writer knows the event that the database loses.</summary>
[Trait("Size", "rest")]
public sealed class LosingCommitsInACluster : IAsyncLifetime
{
    private const string LoseEvents = "DELETE FROM journal; UPDATE journal_head SET position = 0";
    private static readonly AppendRequest lost = Request("update/u:1", 0, "a");
    private static readonly AppendRequest later = Request("update/u:2", 0, "b");
    private FreshDatabase _database = null!;

    private StorageOptions Writer => _database.Options;

    private StorageOptions Other => Writer with { DataFolder = Path.Combine(_database.Folder, "other") };

    public async Task InitializeAsync() => _database = await Databases.CreateWithSchema(DatabaseKind.Postgres);

    public async Task DisposeAsync() => await _database.DisposeAsync();

    [PostgresTheory, InlineData(true), InlineData(false)]
    public async Task an_idle_silo_stops_when_the_writer_detects_lost_commits_on_append_or_reconnect(bool appends)
    {
        await using var other = await Open(Other);
        await using var writer = await Open(Writer);
        await writer.Append(lost);
        await writer.Run(LoseEvents);

        if (appends)
        {
            await Assert.ThrowsAsync<StorageException>(() => writer.Append(later));
        }
        else
        {
            await writer.BreakLocks();
        }

        await AssertStops(other);
    }

    [PostgresFact]
    public async Task an_idle_silo_stops_when_the_restarted_writer_detects_lost_commits()
    {
        await using var other = await Open(Other);
        await LoseAnchoredEvent();

        Assert.Contains("join the erased.log files", await Refusal(Writer), StringComparison.Ordinal);

        await AssertStops(other);
    }

    [PostgresFact]
    public async Task after_lost_commits_every_start_is_refused_until_one_uses_the_restored_option()
    {
        await LoseAnchoredEvent();
        await Refusal(Writer);

        Assert.Equal(LostCommitsMarker.Sentence, await Refusal(Other));
        Assert.Equal(LostCommitsMarker.Sentence, await Refusal(Other with { IsSingleProcess = true }));

        await using var restored = await Open(Other with { WasRestored = true });
        Assert.IsType<AppendResult.Appended>(await restored.Append(later));
    }

    [PostgresFact]
    public async Task a_silo_with_old_anchors_is_refused_without_stopping_the_recovered_cluster()
    {
        await LoseAnchoredEvent();
        await using var restored = await Open(Other with { WasRestored = true });

        Assert.Contains("move anchors.log and anchors.newest", await Refusal(Writer), StringComparison.Ordinal);

        Assert.IsType<AppendResult.Appended>(await restored.Append(later));
    }

    [PostgresTheory, InlineData(DataFiles.Anchors), InlineData(DataFiles.Newest)]
    public async Task an_unreadable_anchor_file_on_one_silo_does_not_stop_the_cluster(string file)
    {
        await using var other = await Open(Other);
        await StartAndStop(Writer);
        await File.WriteAllTextAsync(Path.Combine(Writer.DataFolder, file), "nonsense\n");

        await Refusal(Writer);

        Assert.IsType<AppendResult.Appended>(await other.Append(later));
    }

    [PostgresTheory, InlineData("7 person - p1"), InlineData("7 removal key/k1 revoked taken")]
    public async Task a_silo_is_refused_until_the_restore_has_applied_the_silos_erasure_log(string line)
    {
        await StartAndStop(Writer);
        await File.WriteAllLinesAsync(Path.Combine(Writer.DataFolder, DataFiles.Erased), [line]);
        await StartAndStop(Other with { WasRestored = true });

        Assert.StartsWith("The restore has missed", await Refusal(Writer), StringComparison.Ordinal);
        Assert.StartsWith("The restore has missed", await Refusal(Writer), StringComparison.Ordinal);

        await File.WriteAllLinesAsync(Path.Combine(Other.DataFolder, DataFiles.Erased), [line]);
        await StartAndStop(Other with { WasRestored = true });
        await StartAndStop(Writer);
    }

    private static async Task StartAndStop(StorageOptions silo) => await (await Open(silo)).DisposeAsync();

    private static async Task<string> Refusal(StorageOptions silo) =>
        (await Assert.ThrowsAsync<StartRefusedException>(() => StartAndStop(silo))).Message;

    private static async Task AssertStops(OpenStorage silo)
    {
        var claim = silo.Get<DatabaseClaim>();
        await Waiting.Until(() => claim.ClaimLostToken.IsCancellationRequested);
        Assert.Equal(LostCommitsMarker.Sentence, claim.LossReason);
    }

    private async Task LoseAnchoredEvent()
    {
        await using var writer = await Open(Writer);
        await writer.Append(lost);
        await writer.Get<Anchors>().AddAnchor(default);
        await writer.Run(LoseEvents);
    }
}
