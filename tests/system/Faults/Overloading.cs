using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using NetworkBackend.Tests.Faults.Kills;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Faults;

/// <summary>
/// Up to ten times as many writes come as can be done, without waiting for the answers to earlier ones.
/// </summary>
[Trait("Size", "long")]
[Collection("cluster")]
public class Overloading
{
    private const int Never = 60;

    /// <summary>
    /// About twice as many requests as the server lets run and wait. Each holds a socket, and a test host that runs out
    /// of file descriptors crashes with "Out of memory".
    /// </summary>
    private const int MaxUnanswered = 1500;

    private static readonly TimeSpan storm = TimeSpan.FromSeconds(Trials.Size(4, 10, 30));
    private static readonly TimeSpan calm = TimeSpan.FromSeconds(Trials.Size(2, 3, 5));

    [Theory, OnDatabases]
    public async Task tenfold_overload_gets_503_responses_and_the_server_recovers_afterwards(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        // Each request that waits has a connection of its own here, and what is told of is how requests are refused.
        await using var server = await Server.StartOn(database, [.. Rounds.Switches, "--connections", "0"]);
        Assert.Equal(HttpStatusCode.Created, (await Story.PutCentre(server.Operator, "kbt")).StatusCode);
        var issued = await server.Operator.PostAsJsonAsync(
            "/v1/keys",
            new
            {
                label = "writer",
                organisation = "kbt",
                role = "editor",
            }
        );
        using var client = server.CreateClient(
            (await issued.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("key").GetString()
        );
        var sustainable = await Sustainable(client);
        var usual = await Come(client, sustainable / 4, calm);

        var stormy = await Come(client, sustainable * 10, storm);
        var after = await SecondsUntilUsual(client, sustainable / 4, usual);

        Assert.All(usual.Concat(stormy), answer =>
            Assert.True(
                answer.Status
                    is HttpStatusCode.Created
                        or HttpStatusCode.ServiceUnavailable
                        or HttpStatusCode.TooManyRequests,
                $"{answer.Status}"
            )
        );
        Assert.Contains(stormy, it => it.Status == HttpStatusCode.ServiceUnavailable);
        Assert.NotEqual(Never, after);
        var sentPerSecond = stormy.Count / storm.TotalSeconds;
        var donePerSecond = Done(stormy) / storm.TotalSeconds;
        var stormP99 = Percentile(stormy, HttpStatusCode.Created, 0.99);
        var usualP99 = Percentile(usual, HttpStatusCode.Created, 0.99);
        var refusalP99 = Percentile(stormy, HttpStatusCode.ServiceUnavailable, 0.99);
        Trials.Note(
            string.Create(
                CultureInfo.InvariantCulture,
                $"""
                overload on {kind}: {sustainable} writes a second were sustainable; for {storm.TotalSeconds} s {sentPerSecond:f0} came each second, {donePerSecond:f0} were done, 99 % of these in {stormP99:f0} ms (usually {usualP99:f0}), and of the refusals in {refusalP99:f0} ms; as usual again after {after} s
                """
            )
        );
    }

    private static int Done(IEnumerable<Answer> answers) => answers.Count(it => it.Status == HttpStatusCode.Created);

    private static double Percentile(IEnumerable<Answer> answers, HttpStatusCode status, double part)
    {
        var sorted = answers.Where(it => it.Status == status).Select(it => it.Took.TotalMilliseconds).Order().ToList();
        return sorted.Count == 0 ? 0 : sorted[(int)(part * (sorted.Count - 1))];
    }

    /// <summary>Writes a second, by as many callers as keep it busy.</summary>
    private static async Task<int> Sustainable(HttpClient client)
    {
        using CancellationTokenSource enough = new(calm);
        var done = 0;
        await Task.WhenAll(
            Enumerable
                .Range(0, 32)
                .Select(async _ =>
                {
                    while (!enough.IsCancellationRequested)
                    {
                        Assert.Equal(HttpStatusCode.Created, (await Write(client)).Status);
                        Interlocked.Increment(ref done);
                    }
                })
        );
        return Math.Max(40, (int)(done / calm.TotalSeconds));
    }

    /// <summary>
    /// So many come each second, in fifty waves. Those beyond <see cref="MaxUnanswered"/> stay away.
    /// </summary>
    private static async Task<IReadOnlyCollection<Answer>> Come(HttpClient client, int aSecond, TimeSpan length)
    {
        ConcurrentQueue<Answer> answers = [];
        List<Task> coming = [];
        var began = Stopwatch.GetTimestamp();
        for (var come = 0; Stopwatch.GetElapsedTime(began) < length; )
        {
            for (var due = (int)(Stopwatch.GetElapsedTime(began).TotalSeconds * aSecond); come < due; come++)
            {
                var unanswered = coming.Count - answers.Count;
                if (unanswered < MaxUnanswered)
                {
                    coming.Add(Task.Run(async () => answers.Enqueue(await Write(client))));
                }
            }

            await Task.Delay(20);
        }

        await Task.WhenAll(coming);
        return answers;
    }

    /// <summary>The first second in which everything is done, and half of it as fast as before or nearly.</summary>
    private static async Task<int> SecondsUntilUsual(HttpClient client, int aSecond, IReadOnlyCollection<Answer> usual)
    {
        var limit = Math.Max(20, 3 * Percentile(usual, HttpStatusCode.Created, 0.5));
        for (var second = 0; ; second++)
        {
            var answers = await Come(client, aSecond, TimeSpan.FromSeconds(1));
            if (
                (Done(answers) == answers.Count && Percentile(answers, HttpStatusCode.Created, 0.5) <= limit)
                || second == Never
            )
            {
                return second;
            }
        }
    }

    private static async Task<Answer> Write(HttpClient client)
    {
        var began = Stopwatch.GetTimestamp();
        using var answer = await client.PostAsJsonAsync("/v1/updates", ExampleItems.Update("kbt", "Nå", body: "Nå."));
        return new(answer.StatusCode, Stopwatch.GetElapsedTime(began));
    }

    private readonly record struct Answer(HttpStatusCode Status, TimeSpan Took);
}
