using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using NetworkBackend.Changes;
using NetworkBackend.Tests.Faults;
using Npgsql;

namespace NetworkBackend.Tests.Cluster;

[Trait("Size", "long")]
[Collection("cluster")]
public class WithoutPostgres
{
    private static readonly TimeSpan outage = TimeSpan.FromSeconds(Trials.Size(10, 20, 60));

    [PostgresFact]
    public async Task during_a_postgres_outage_cached_pages_are_served_writes_get_503_and_the_cluster_recovers()
    {
        using PostgresOfItsOwn postgres = new();
        await postgres.Start();
        await using var cluster = await Cluster.Begin(
            silos: 3,
            gateways: 2,
            new(postgres.Connection, Databases.CreateFolder(), null)
        );
        await cluster.StartAll();
        await using var load = await MixedLoad.Start(cluster);
        await load.WaitForAnswers(100);
        using var plain = cluster.Of(new SocketsHttpHandler { UseProxy = false }, null);
        using var writer = cluster.Of(new SocketsHttpHandler { UseProxy = false }, load.Rounds.Ledger.KeyOf("kbt"));

        // Every commit empties the cache, also one that leaves this feed as it is. Only a page read after the last one
        // outlasts the outage.
        await load.Rounds.Ledger.RunWhileQuiet(async () =>
        {
            await WaitForLastCommit(postgres);
            using var cached = await Page(plain);
            Assert.Equal(HttpStatusCode.OK, cached.StatusCode);
            await postgres.Stop();
        });
        var seen = await Watch(plain, writer);
        await postgres.StartAgain();
        await load.WaitForAnswers(100);

        Assert.All(seen.Pages, it => Assert.Equal(HttpStatusCode.OK, it));
        Assert.All(seen.Writes, it =>
            Assert.Equal((HttpStatusCode.ServiceUnavailable, "application/problem+json", true), it)
        );
        Assert.True(
            seen.Pages.Count > 10 && seen.Writes.Count > 2,
            $"{seen.Pages.Count} pages, {seen.Writes.Count} writes"
        );
        Assert.Empty(await load.End());
        Trials.Note(
            $"cluster: PostgreSQL stopped for {outage.TotalSeconds} s: {seen.Pages.Count} hot pages read meanwhile and {seen.Writes.Count} writes refused, {load.Rounds.Summary(Trials.Seed, 1)}; {cluster.Outages}"
        );
    }

    /// <summary>What is answered while the database is gone.</summary>
    private static async Task<(
        List<HttpStatusCode> Pages,
        List<(HttpStatusCode Status, string? Type, bool SaysWhen)> Writes
    )> Watch(HttpClient reader, HttpClient writer)
    {
        using CancellationTokenSource stopping = new(outage);
        List<HttpStatusCode> pages = [];
        List<(HttpStatusCode, string?, bool)> writes = [];
        await Task.WhenAll(Repeat(Read), Repeat(Write));
        return (pages, writes);

        async Task Read() => pages.Add((await Page(reader)).StatusCode);

        async Task Write()
        {
            using var answer = await writer.PostAsJsonAsync(
                "/v1/updates",
                ExampleItems.Update("kbt", "Nå", body: "Nå.")
            );
            writes.Add(
                (
                    answer.StatusCode,
                    answer.Content.Headers.ContentType?.MediaType,
                    answer.Headers.RetryAfter is not null
                )
            );
        }

        async Task Repeat(Func<Task> act)
        {
            while (!stopping.IsCancellationRequested)
            {
                await act();
                await Task.Delay(100, CancellationToken.None);
            }
        }
    }

    /// <summary>Waits until grains have committed what follows the last writes, and the gateways know of it.</summary>
    private static async Task WaitForLastCommit(PostgresOfItsOwn postgres)
    {
        await using var database = NpgsqlDataSource.Create(postgres.Connection);
        await using var position = database.CreateCommand("SELECT position FROM journal_head");
        object? before;
        do
        {
            before = await position.ExecuteScalarAsync();

            // Nothing signals that no commit will follow. A poll finds the last one, and a lease later every gateway
            // knows of it.
            await Task.Delay(IPublicVersionGrain.PollInterval + IPublicVersionGrain.Lease);
        } while (!Equals(before, await position.ExecuteScalarAsync()));
    }

    private static async Task<HttpResponseMessage> Page(HttpClient client)
    {
        var page = await client.GetAsync("/v1/feeds/all?limit=5");
        if (page.IsSuccessStatusCode)
        {
            using var json = JsonDocument.Parse(await page.Content.ReadAsStringAsync());
            Assert.Equal(5, json.RootElement.GetProperty("items").GetArrayLength());
        }

        return page;
    }
}
