using System.Diagnostics;
using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using NetworkBackend.Silo.Storage;

namespace NetworkBackend.Tests.Faults.Standbys;

/// <summary>A streaming standby takes over under writes, beneath two silos and a gateway.</summary>
[Trait("Size", "long")]
[Collection("cluster")]
public sealed class PromotingAStandby : IAsyncLifetime
{
    private static readonly int[] silos = [0, 1];
    private Cluster.Cluster _cluster = null!;

    private ReplicatedPostgres Postgres { get; } = new();

    public async Task InitializeAsync()
    {
        await Postgres.Start();
        _cluster = await Cluster.Cluster.Begin(silos.Length, gateways: 1, Postgres.Database);
        await _cluster.StartSilos();

        // Only its log says when the gateway has a copy of the doors.
        _cluster.Everywhere = ["--log-level", "information"];
        await _cluster.StartGateway(0);
        _cluster.Everywhere = [];
    }

    public async Task DisposeAsync()
    {
        await _cluster.DisposeAsync();
        await Postgres.DisposeAsync();
    }

    [PostgresFact]
    public Task promoting_a_synchronous_standby_after_a_primary_crash_loses_no_write() =>
        FailOverSynchronously("crashed", Postgres.Primary.Crash);

    [PostgresFact]
    public Task promoting_a_synchronous_standby_beside_a_frozen_primary_loses_no_write() =>
        FailOverSynchronously("frozen", Postgres.Freeze);

    [PostgresFact]
    public async Task promoting_a_lagging_standby_stops_all_silos_until_the_primary_returns()
    {
        await using TimedWriters writers = new(_cluster.Operator);
        await Postgres.StopReplication();
        await writers.WaitForMore(12);
        await Postgres.Primary.Crash();
        await writers.Stop();
        await PromoteAndSeeAllStop();

        await Postgres.Standby.Crash();
        await Postgres.Primary.StartAgain();
        await _cluster.StartSilos();

        Assert.Empty(writers.Acknowledged.Except(await ListedCentres()));
    }

    [PostgresFact]
    public async Task a_revoked_key_stays_revoked_after_recovery_from_a_lagging_standby()
    {
        using var issued = await _cluster.Operator.PostAsJsonAsync("/v1/keys", new { label = "A", role = "operator" });
        var key = await issued.Content.ReadFromJsonAsync<JsonElement>();
        using var revoked = _cluster.CreateClient(key.GetProperty("key").GetString());
        await Waiting.Until(() => _cluster.Gateway(0).Errors.Contains("copy of the doors", StringComparison.Ordinal));
        await using TimedWriters writers = new(_cluster.Operator);
        await writers.WaitForMore(12);
        var replicated = writers.Acknowledged;
        await Postgres.StopReplication();
        var writer = await Revoke(key.GetProperty("id").ToString());
        await writers.WaitForMore(12);

        await Postgres.Primary.Crash();
        var stopped = await PromoteAndSeeAllStop();
        await writers.Stop();
        Assert.Equal(HttpStatusCode.OK, (await _cluster.Client.GetAsync("/sentre")).StatusCode);
        await Recover(chosen: 1 - writer, other: writer);

        Assert.Equal(HttpStatusCode.Unauthorized, (await revoked.GetAsync("/v1/keys")).StatusCode);
        var lost = writers.Acknowledged.Except(await ListedCentres()).ToList();
        Assert.NotEmpty(lost);
        Assert.Empty(lost.Intersect(replicated));
        Trials.Note($"a failover to a lagging standby: all silos stopped after {stopped.TotalSeconds:f1} s");
        Trials.Note($"that standby lacked {lost.Count} of {writers.Acknowledged.Length} writes, as it was made to");
    }

    private async Task FailOverSynchronously(string state, Func<Task> fail)
    {
        await Postgres.MakeSynchronous();
        await using TimedWriters writers = new(_cluster.Operator);
        await writers.WaitForMore(24);

        await fail();
        await Postgres.Promote();
        var steady = await writers.WaitUntilSteady(TimeSpan.FromSeconds(90));
        await writers.Stop();

        Assert.Empty(writers.Acknowledged.Except(await ListedCentres()));
        Assert.All(silos, it => Assert.False(_cluster.Silo(it).HasExited, _cluster.Silo(it).Errors));
        var pause = writers.LongestPause.TotalSeconds;
        Trials.Note($"a {state} primary: longest pause {pause:f1} s, steady after {steady.TotalSeconds:f1} s");
        Trials.Note($"a {state} primary: its standby has all {writers.Acknowledged.Length} acknowledged writes");
    }

    /// <summary>Returns a silo that has logged it.</summary>
    private async Task<int> Revoke(string key)
    {
        (await _cluster.Operator.DeleteAsync($"/v1/keys/{key}")).EnsureSuccessStatusCode();
        await Waiting.Until(() => silos.Any(HasLogged));
        return silos.First(HasLogged);

        bool HasLogged(int silo) => File.ReadAllText(ErasedLog(silo)).Contains(key, StringComparison.Ordinal);
    }

    private async Task<TimeSpan> PromoteAndSeeAllStop()
    {
        await Postgres.Promote();
        var began = Stopwatch.GetTimestamp();
        foreach (var silo in silos.Select(_cluster.Silo))
        {
            Assert.Equal(1, await silo.WaitForExit());
            Assert.Contains("cluster.md#lost-commits", silo.Errors, StringComparison.Ordinal);
            await silo.DisposeAsync();
        }

        return Stopwatch.GetElapsedTime(began);
    }

    /// <summary>The steps of docs/operate/cluster.md.</summary>
    private async Task Recover(int chosen, int other)
    {
        var joined = silos.Select(ErasedLog).SelectMany(it => File.ReadLines(it)).ToHashSet();
        await File.WriteAllLinesAsync(ErasedLog(chosen), joined.Order(StringComparer.Ordinal));
        File.Delete(Path.Combine(_cluster.FolderOf(other), DataFiles.Anchors));
        File.Delete(Path.Combine(_cluster.FolderOf(other), DataFiles.Newest));
        await _cluster.StartWith(chosen, "--restored");
        await _cluster.Start(other);
    }

    private string ErasedLog(int silo) => Path.Combine(_cluster.FolderOf(silo), DataFiles.Erased);

    /// <summary>A list comes from the database, whereas a grain could remember a lost write.</summary>
    private async Task<List<string>> ListedCentres()
    {
        List<string> ids = [];
        for (var path = "/v1/centres?limit=100"; path is not null; )
        {
            var page = await _cluster.Operator.GetFromJsonAsync<JsonElement>(path);
            ids.AddRange(page.GetProperty("items").EnumerateArray().Select(it => it.GetProperty("id").ToString()));
            path = page.TryGetProperty("next", out var next) ? next.GetString() : null;
        }

        return ids;
    }
}
