using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using System.Net;
using NetworkBackend.Callers;
using NetworkBackend.Centres;
using NetworkBackend.Outcomes;
using NetworkBackend.Webhooks;

namespace NetworkBackend.Bench;

/// <summary>
/// Measures deliveries to many webhooks, and whether unresponsive ones delay the others. Each has its own address on
/// this machine. The same changes are delivered while all respond, and while one of a hundred accepts connections but
/// never responds.
/// </summary>
internal static class Webhooks
{
    private const int Changes = 5;
    private const int OneOf = 100;
    private static readonly CancellationToken none = CancellationToken.None;

    public static async Task<int> Run(string folder, string database, string webhooks)
    {
        var kind = database is "sqlite" ? "sqlite" : "postgres";
        var count = int.Parse(webhooks, CultureInfo.InvariantCulture);
        await using var elsewhere = await Elsewhere.Start();
        using var silo = await RunningSilo.Start(folder, database, allowLoopback: true);
        await Parallel.ForAsync(0, count, new ParallelOptions { MaxDegreeOfParallelism = 16 }, async (i, _) =>
            Must(
                (
                    await silo
                        .Grains.Webhook(Webhook(i))
                        .Register(
                            new(Caller.System, $"bench:webhook:{i}", ""),
                            new(null, elsewhere.Address(i), [], "https://example.org/v1/changes"),
                            none
                        )
                )
            )
        );
        await Told(silo, elsewhere, "warm", count, _ => true); // warm-up of the just-in-time compiler
        var sound = await Told(silo, elsewhere, "sound", count, _ => true);
        elsewhere.AreDead = true;
        var beside = await Told(silo, elsewhere, "dead", count, i => i % OneOf != 0);
        Row($"{Changes} changes delivered to {count} webhooks, {kind}", sound, sound);
        Row($"the same to the others while one of {OneOf} never responds, {kind}", beside, sound);
        return 0;
    }

    /// <summary>Makes changes, and waits until all expected deliveries have arrived.</summary>
    private static async Task<(double Rate, double Last)> Told(
        RunningSilo silo,
        Elsewhere elsewhere,
        string round,
        int count,
        Func<int, bool> counts
    )
    {
        elsewhere.Told.Clear();
        var wanted = Enumerable.Range(0, count).Where(counts).ToArray();
        var watch = Stopwatch.StartNew();
        for (var i = 0; i < Changes; i++)
        {
            Must(
                (
                    await silo
                        .Grains.Centre(new($"bench-{i}"))
                        .SaveProfile(
                            new(Caller.System, $"bench:{round}:{i}", ""),
                            new(CentreKind.Local, $"{round} {i}", null, null, null, null, [], [], null),
                            none
                        )
                )
            );
        }

        while (wanted.Any(it => elsewhere.Told.GetValueOrDefault(it) < Changes))
        {
            await Task.Delay(20);
        }

        return (wanted.Length * Changes / watch.Elapsed.TotalSeconds, watch.Elapsed.TotalSeconds);
    }

    private static void Row(string what, (double Rate, double Last) here, (double Rate, double Last) beside) =>
        Console.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"| {what} | {here.Rate:0}/s, the last after {here.Last:0.0} s | all responding: {beside.Last:0.0} s | {here.Last / beside.Last:0.00} × the time |"
            )
        );

    private static WebhookId Webhook(int i) =>
        new(
            $"whk-{string.Concat(i.ToString("000000000000", CultureInfo.InvariantCulture).Select(digit => (char)('b' + digit - '0')))}"
        );

    private static void Must<T>(Outcome<T> outcome)
    {
        if (outcome.Refusal is { } refusal)
        {
            throw new InvalidOperationException(refusal.Detail);
        }
    }

    /// <summary>Runs receivers at addresses of 127.0.0.0/8, each of which looks like a separate server.</summary>
    private sealed class Elsewhere(WebApplication app, int port) : IAsyncDisposable
    {
        private static Elsewhere? running;

        /// <summary>The number of different messages that each has received.</summary>
        public ConcurrentDictionary<int, int> Told { get; } = new();

        /// <summary>True while some receivers never respond.</summary>
        public bool AreDead { get; set; }

        public static async Task<Elsewhere> Start()
        {
            var builder = WebApplication.CreateSlimBuilder();
            builder.Logging.SetMinimumLevel(LogLevel.None);
            builder.WebHost.ConfigureKestrel(it => it.Listen(IPAddress.Any, 0));
            var app = builder.Build();
            app.MapPost("/{number:int}", Hear);
            await app.StartAsync();
            return running = new(app, new Uri(app.Urls.First()).Port);
        }

        public string Address(int i) =>
            string.Create(
                CultureInfo.InvariantCulture,
                $"http://127.{1 + (i >> 16)}.{(i >> 8) & 255}.{i & 255}:{port}/{i}"
            );

        public async ValueTask DisposeAsync() => await app.DisposeAsync();

        private static async Task<IResult> Hear(int number, HttpContext http)
        {
            if (running!.AreDead && number % OneOf == 0)
            {
                await Task.Delay(Timeout.Infinite, http.RequestAborted).ContinueWith(_ => { }, TaskScheduler.Default);
                return Results.Empty;
            }

            running.Told.AddOrUpdate(number, 1, (_, before) => before + 1);
            return Results.NoContent();
        }
    }
}
