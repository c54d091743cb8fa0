using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Faults;

namespace NetworkBackend.Tests.Silo;

/// <summary>
/// Fills a network through the API, reads all its lists, and counts the work of each query. A plan can use an index and
/// still read every update, which <see cref="WhatListsRead"/> does not see.
/// </summary>
[Trait("Size", "long")]
public sealed class ListingALargeNetwork
{
    private const int Centres = 20;
    private const int OthersOfEachKind = 200;

    private static readonly int updates = Trials.Size(6000, 6000, 40_000);
    private static readonly (string, string) uncached = ("If-Position", "0");
    private static readonly string[] topics = ["hope", "meaning", "identity"];
    private static readonly string[] mondays = ["mon"];
    private static readonly string[] selections =
    [
        "",
        "?centre=c1",
        "?owner=c1",
        "?tag=t1",
        "?tag=none",
        "?topic=hope&region=r1",
        "?q=kaffe",
        "?state=draft",
        "?to=2020-01-01",
    ];

    // csharpier-ignore
    private static readonly string[] files =
    [
        "/v1/feeds/all", "/v1/feeds/joint", "/v1/feeds/centres/c1", "/feeds/all.rss", "/feeds/all.atom", "/feeds/topics/hope.json",
        "/feeds/responses.rss", "/", "/nyheter", "/sentre/c1", "/tilbud", "/aktiviteter",
    ];

    [Theory, OnDatabases]
    public async Task list_queries_read_only_a_small_share_of_a_large_networks_rows(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        NotingGateway gateway = new(database);
        try
        {
            await gateway.InitializeAsync();
            await Fill(gateway.Operator);
            var storage = gateway.Services.GetRequiredService<IDatabase>();
            var queries = await QueriesOfLists(gateway);
            List<string> wrong = [];
            foreach (var (path, query) in queries)
            {
                wrong.AddRange(
                    (await TooMuch(storage, query))
                        .Take(1)
                        .Select(it => $"{path}: {it}: {query.Sql.ReplaceLineEndings(" ")}")
                );
            }

            Trials.Note($"{queries.Count} queries of lists among {updates} updates, {kind}");
            Assert.True(wrong.Count == 0, string.Join('\n', wrong));
            Assert.Contains(queries, it => it.Query.Sql.Contains("feed_entry", StringComparison.Ordinal));
            Assert.NotEmpty(
                await TooMuch(storage, new("SELECT id FROM update_row WHERE state = 'published' AND revision = 9", []))
            );
        }
        finally
        {
            await gateway.DisposeAsync();
        }
    }

    private static async Task<List<(string Path, Statement Query)>> QueriesOfLists(NotingGateway gateway)
    {
        Client[] callers = [gateway.Public, gateway.Operator, await gateway.IssueKeyFor("c1", "leader")];
        List<(string Path, Statement Query)> found = [];

        // These two read their copies into memory, whole and once.
        await gateway.Public.Get("/feeds/all.rss?tag=t1");
        await gateway.Public.Get("/v1/agenda");
        foreach (var path in Lists(gateway).SelectMany(_ => selections, string.Concat))
        {
            gateway.Queries.Clear();
            foreach (var caller in callers)
            {
                var page = await caller.Get(path, uncached);
                Assert.True(page.Status < 500, path);
                if (page.Header("Link")?.Split('<', '>') is [_, var next, "; rel=\"next\""])
                {
                    await caller.Get(next, uncached);
                }
            }

            found.AddRange(gateway.Queries.DistinctBy(it => it.Sql).Select(it => (path, it)));
        }

        return [.. found.DistinctBy(it => (it.Query.Sql, string.Join(' ', it.Query.Values)))];
    }

    /// <summary>
    /// Every read that needs no id but a centre's. Exports and verifications read everything on purpose.
    /// </summary>
    private static IEnumerable<string> Lists(RunningGateway gateway) =>
        files.Concat(
            from request in gateway.Requests
            where request.Request.StartsWith("GET ", StringComparison.Ordinal) && !request.Operation.IsProtocol
            let path = request.Request[4..].Replace("/centres/{id}", "/centres/c1", StringComparison.Ordinal)
            where
                !path.Contains('{')
                && !path.Contains("export", StringComparison.Ordinal)
                && !path.Contains("verif", StringComparison.Ordinal)
            select path
        );

    private static async Task<IEnumerable<string>> TooMuch(IDatabase database, Statement query)
    {
        if (database.Dialect != "sqlite")
        {
            return await PostgresPlan.FindCostlyStepsForReaders(database, query, enough: updates - 1);
        }

        // SQLite counts steps, not rows. Passing over a row takes at least four.
        using PreparedConnection connection = new(
            $"{database.ConnectionString};Pooling=False",
            "SELECT 1 FROM journal_head"
        );
        var steps = 0;
        SQLitePCL.raw.sqlite3_progress_handler(connection.Connection.Handle, 100, CountSteps, null);
        connection.QueryIntoBuilder(query, _ => 0, ImmutableArray.CreateBuilder<int>());
        return steps < 4 * updates ? [] : [$"{steps} steps"];

        int CountSteps(object state)
        {
            steps += 100;
            return 0;
        }
    }

    private static async Task Fill(Client described)
    {
        // Checking every response against the API's description would take most of the time.
        Client by = new(described.Http, described.Key);
        await Each(Centres, (number, owner) => by.Put(
                $"/v1/centres/{owner}",
                new
                {
                    kind = "local",
                    name = owner,
                    region = $"r{number % 4}",
                },
                ("If-None-Match", "*")
            ));
        await Each(updates, (number, owner) => by.Post(
                "/v1/updates",
                new
                {
                    owner,
                    publish = true,
                    texts = Texts(number),
                    tags = new[] { $"t{number % 7}" },
                    topics = new[] { topics[number % 3] },
                }
            ));
        await Each(OthersOfEachKind, (number, owner) => by.Post(
                "/v1/offerings",
                new
                {
                    owner,
                    kind = "drop-in",
                    access = "walk-in",
                    town = "Hamar",
                    publish = true,
                    texts = Texts(number),
                    times = new[]
                    {
                        new
                        {
                            days = mondays,
                            starts = "12:00",
                            ends = "14:00",
                        },
                    },
                }
            ));
        await Each(OthersOfEachKind, (number, owner) =>
            by.Post("/v1/consultations", ExampleItems.Consultation(owner, $"NOU {number}"))
        );
        await Each(OthersOfEachKind, async (number, owner) =>
        {
            var planned = await by.Post(
                "/v1/activities",
                ExampleItems.Activity(
                    owner,
                    "2099-03-01T12:00",
                    "2099-03-01T14:00",
                    $"Kurs {number}",
                    seats: 10,
                    place: "Hamar"
                )
            );
            return await by.Post($"/v1/activities/{planned.IsStatus(201).Text("id")}/confirm", new { }, IfMatch.Any);
        });
    }

    private static Task Each(int count, Func<int, string, Task<Reply>> write) =>
        Parallel.ForAsync(0, count, new ParallelOptions { MaxDegreeOfParallelism = 32 }, async (number, _) =>
            Assert.InRange((await write(number, $"c{number % Centres}")).Status, 200, 201)
        );

    private static object[] Texts(int number) => ExampleItems.InBokmal($"Sak {number}", "Vi har kaffe.");
}
