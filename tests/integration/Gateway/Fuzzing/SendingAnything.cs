using System.Collections.Concurrent;
using System.Diagnostics;
using NetworkBackend.Tests.Faults;
using NetworkBackend.Tests.Gateway.Walking;

namespace NetworkBackend.Tests.Gateway.Fuzzing;

/// <summary>
/// Requests of every operation that there is, right ones and ones that are not: other types, sizes, texts, depths,
/// fields, methods, codings and frames. Whatever comes, the answer comes soon, is a problem when it says no, is no
/// failure, and tells nothing of what is behind it; and others are answered meanwhile.
/// </summary>
[Trait("Size", "long")]
public class SendingAnything
{
    private const int Senders = 8;

    /// <summary>As many different failures as somebody wants to read at once.</summary>
    private const int Enough = 40;

    /// <summary>Finds hangs. Beside other tests, generating the OpenAPI document can take half a minute.</summary>
    private static readonly TimeSpan timeout = TimeSpan.FromSeconds(90);

    private static int Number => Trials.Size(600, 10_000, 100_000);

    [Theory, OnDatabases]
    public async Task fuzzed_requests_get_timely_responses_without_server_errors_or_leaked_internals(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        FuzzedGateway gateway = new(database);
        await gateway.InitializeAsync();
        try
        {
            await Try(gateway, kind);
        }
        finally
        {
            await gateway.DisposeAsync();
        }
    }

    private static async Task Try(FuzzedGateway gateway, DatabaseKind kind)
    {
        // A little of everything, so that there is something to ask about.
        await new Story(
            gateway,
            new Walker(gateway, new(Role.Operator, false), await gateway.CreateCentre()),
            await Common.CreateIn(gateway)
        ).Walk();
        Corpus corpus = new(gateway.Description);
        var keys = await Keys(gateway);
        ConcurrentDictionary<string, int> statuses = new(StringComparer.Ordinal);
        var (right, taken) = (0, 0);
        ConcurrentDictionary<string, string> failures = new(StringComparer.Ordinal);
        var next = -1;
        using CancellationTokenSource done = new();
        var others = Others(gateway, done.Token);
        var began = Stopwatch.GetTimestamp();
        await Task.WhenAll(
            Enumerable
                .Range(0, Senders)
                .Select(_ =>
                    Task.Run(async () =>
                    {
                        using Wire wire = new(gateway.Public.Http.BaseAddress!);
                        while (Interlocked.Increment(ref next) is var i && i < Number && failures.Count < Enough)
                        {
                            Random random = new(unchecked((Trials.Seed * 1_000_003) + i));
                            var attempt = corpus.Any(random);
                            attempt.Set("Host", "127.0.0.1");
                            if (keys[random.Next(keys.Length)] is { } key)
                            {
                                attempt.Set("Authorization", $"Bearer {key}");
                            }

                            var isRight = Mutations.Apply(attempt, random) == 0;
                            using CancellationTokenSource soon = new(timeout);
                            try
                            {
                                var replies = await wire.Exchange(attempt, attempt.Bytes(random), soon.Token);
                                foreach (var reply in replies)
                                {
                                    var status = reply is { Status: 503, Body.Length: > 0 }
                                        ? $"503 {reply.Code}"
                                        : $"{reply.Status}";
                                    statuses.AddOrUpdate(status, 1, (_, number) => number + 1);
                                    Learn(corpus, reply);
                                }

                                if (isRight && replies.Count > 0)
                                {
                                    Interlocked.Increment(ref right);
                                    Interlocked.Add(ref taken, replies[0].Status < 400 ? 1 : 0);
                                }

                                if (Verdict.Of(attempt, replies, gateway.Description) is { } fault)
                                {
                                    failures.TryAdd($"{attempt.Operation}: {fault}", $"{i} {attempt}");
                                }
                            }
                            catch (OperationCanceledException)
                            {
                                failures.TryAdd($"{attempt.Operation}: no answer in {timeout}", $"{i} {attempt}");
                                wire.Close(); // the late answer would count as that of the next request
                            }
                        }
                    })
                )
        );
        var took = Stopwatch.GetElapsedTime(began);
        await done.CancelAsync();
        var answered = await others;

        Trials.Note(
            $"anything sent to the API on {kind}, seed {Trials.Seed}: {next - Senders + 1} requests in {took.TotalSeconds:F0} s, {string.Join(", ", statuses.OrderBy(it => it.Key, StringComparer.Ordinal).Select(it => $"{it.Key}: {it.Value}"))}; of {right} that were left as they were {taken} were carried out; {answered} others answered meanwhile"
        );
        var logged = gateway.Errors.Lines;
        Assert.True(
            failures.IsEmpty && logged.Count == 0,
            $"seed {Trials.Seed}\n{string.Join('\n', failures.Select(it => $"{it.Key}\n  {it.Value}"))}\n{string.Join('\n', logged.Distinct().Take(10))}"
        );
        Assert.True(taken > 0, "nothing was carried out, not even what was right: so nothing was tried");
        await gateway.Operator.Get("/v1/audit/verify").IsStatus(200);
    }

    private static void Learn(Corpus corpus, Reply reply)
    {
        if (reply.Status == 201 && reply.Header("Location") is { } made)
        {
            corpus.Learn(made);
        }
        else if (reply.Header("Link") is { } link && link.Split('<', '>') is [_, var address, "; rel=\"next\""])
        {
            corpus.Learn(address);
        }
    }

    /// <summary>Somebody who asks as people do, and wants to be answered soon all the while.</summary>
    private static async Task<int> Others(RunningGateway gateway, CancellationToken done)
    {
        for (var number = 0; ; number++)
        {
            if (done.IsCancellationRequested)
            {
                return number;
            }

            await gateway.Public.Get("/v1/feeds/joint").WaitAsync(timeout, CancellationToken.None).IsStatus(200);
            await gateway
                .Operator.Post("/v1/persons", new { name = "Kari" })
                .WaitAsync(timeout, CancellationToken.None)
                .IsStatus(201);
            await Task.Delay(50, CancellationToken.None);
        }
    }

    /// <summary>A key of each role, and none.</summary>
    private static async Task<string?[]> Keys(RunningGateway gateway)
    {
        var centre = gateway.Description.Done["putCentre"].Address.Split('/')[^1];
        var leader = await gateway.CreatePersonFor(centre, "leader");
        return
        [
            gateway.Operator.Key,
            gateway.Operator.Key,
            gateway.Operator.Key,
            gateway.Operator.Key,
            leader.Key,
            leader.Key,
            (await gateway.CreatePersonFor(centre, "editor")).Key,
            (await gateway.IssueKeyFor(centre, "reader")).Key,
            (await gateway.IssueKeyFor("kbt", "leader")).Key,
            (await gateway.IssueKeyFor(centre, "editor", "updates.write")).Key,
            null,
        ];
    }
}
