using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Http.Headers;
using System.Net.Sockets;
using System.Text;
using System.Text.Json;

namespace NetworkBackend.Bench;

/// <summary>
/// Measures many readers of streams, each at its own address on this machine: the memory that they need in the server,
/// and the time until all of them have received a publication. Compared with bare Kestrel that only forwards the bytes.
/// </summary>
internal static class Streams
{
    private static readonly int times = Scale.Of(21, tiny: 1);
    private static readonly TimeSpan untilQuiet = TimeSpan.FromSeconds(Scale.Of(5, tiny: 0));

    public static async Task<int> Run(
        string address,
        string keyFile,
        string server,
        string bareAddress,
        string bareServer,
        string readers
    )
    {
        using SocketsHttpHandler handler = new() { PooledConnectionIdleTimeout = TimeSpan.FromSeconds(1) };
        using HttpClient client = new(handler) { BaseAddress = new(address) };
        var key = (await File.ReadAllTextAsync(keyFile)).Trim();
        var count = int.Parse(readers, CultureInfo.InvariantCulture);
        var feeds = await ReadFeeds(client);

        // Each publication appears in all three.
        string[] streams = ["/v1/changes/stream", "/v1/feeds/all/stream", "/v1/feeds/centres/kbt/stream"];
        var here = await Measure(
            new(address),
            server,
            count,
            it => streams[it % streams.Length],
            () => Publish(client, key)
        );
        using HttpClient bareClient = new(handler, disposeHandler: false) { BaseAddress = new(bareAddress) };
        var bare = await Measure(new(bareAddress), bareServer, count, _ => "/", () => Tell(bareClient));

        Row(
            $"memory of the server, {feeds} feeds read and {count} readers of streams",
            $"{here.Full:0} MB",
            "budget: 400 MB",
            here.Full / 400
        );
        Row("the same during and after a publication", $"{here.After:0} MB", "budget: 400 MB", here.After / 400);
        Row(
            $"for each reader (before them: {here.Rest:0} MB)",
            $"{here.EachKilobytes:0.0} kB",
            $"bare Kestrel with as many open responses: {bare.EachKilobytes:0.0} kB",
            here.EachKilobytes / bare.EachKilobytes
        );
        Row(
            $"from publishing until the last of {count} readers has it",
            $"{here.Last:0} ms (the first: {here.First:0} ms)",
            $"bare Kestrel, to as many: {bare.Last:0} ms",
            here.Last / bare.Last
        );
        return 0;
    }

    /// <summary>
    /// Runs bare Kestrel that keeps all responses open, and sends the body of each POST to all of them.
    /// </summary>
    public static async Task<int> RunBareServer(string port)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls($"http://127.0.0.1:{port}").ConfigureKestrel(it => it.AddServerHeader = false);
        await using var app = builder.Build();
        List<HttpResponse> open = [];
        app.MapGet("/ready", () => Results.NoContent());
        app.MapGet("/", async http =>
        {
            http.Response.ContentType = "text/event-stream";
            await http.Response.BodyWriter.WriteAsync("retry: 3000\n\n"u8.ToArray());
            lock (open)
            {
                open.Add(http.Response);
            }

            await Task.Delay(Timeout.Infinite, http.RequestAborted)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        });
        app.MapPost("/", http => SendOn(http, open));
        await app.RunAsync();
        return 0;
    }

    private static async Task SendOn(HttpContext http, List<HttpResponse> open)
    {
        using MemoryStream body = new();
        await http.Request.Body.CopyToAsync(body);
        var bytes = body.ToArray();
        HttpResponse[] all;
        lock (open)
        {
            all = [.. open];
        }

        await Task.WhenAll(all.Select(it => it.BodyWriter.WriteAsync(bytes).AsTask()));
    }

    private static async Task<Measured> Measure(
        Uri address,
        string server,
        int count,
        Func<int, string> path,
        Func<Task<(string Mark, Func<Task> Go)>> prepare
    )
    {
        await Task.Delay(untilQuiet);
        var rest = Memory(server);
        var readers = new Reader[count];
        await Parallel.ForAsync(0, count, new ParallelOptions { MaxDegreeOfParallelism = 64 }, async (it, _) =>
            readers[it] = await Reader.Begin(address, it, path(it))
        );
        await Task.Delay(untilQuiet);
        var full = Memory(server);
        List<(double First, double Last)> took = [];
        for (var i = 0; i < times; i++)
        {
            var (mark, go) = await prepare();
            Awaited awaited = new(mark, count);
            foreach (var reader in readers)
            {
                reader.Awaits = awaited;
            }

            awaited.Begin();
            await go();
            took.Add(await awaited.Took.WaitAsync(TimeSpan.FromMinutes(1)));
        }

        var after = Memory(server);
        foreach (var reader in readers)
        {
            reader.Dispose();
        }

        return new(
            rest,
            full,
            after,
            (full - rest) * 1e3 / count,
            took.Select(it => it.First).Order().ElementAt(times / 2),
            took.Select(it => it.Last).Order().ElementAt(times / 2)
        );
    }

    /// <summary>Requests the feed of each centre once, so that the gateway caches them all.</summary>
    private static async Task<int> ReadFeeds(HttpClient client)
    {
        var feeds = 0;
        for (var next = "/v1/centres?limit=100"; next is not null; )
        {
            using var page = JsonDocument.Parse(await client.GetStringAsync(new Uri(next, UriKind.Relative)));
            foreach (var centre in page.RootElement.GetProperty("items").EnumerateArray())
            {
                await client.GetStringAsync(
                    new Uri($"/v1/feeds/centres/{centre.GetProperty("id").GetString()}", UriKind.Relative)
                );
                feeds++;
            }

            next = page.RootElement.GetProperty("next").GetString();
        }

        return feeds;
    }

    private static async Task<(string Mark, Func<Task> Go)> Publish(HttpClient client, string key)
    {
        var (id, tag) = await Post(
            client,
            key,
            "/v1/updates",
            null,
            new
            {
                owner = "kbt",
                texts = new[]
                {
                    new
                    {
                        language = "nb",
                        title = "Nytt til alle",
                        body = "Tekst fra benken.",
                    },
                },
            }
        );
        return (id, () => Post(client, key, $"/v1/updates/{id}/publish", tag, null));
    }

    private static async Task<(string Id, string Tag)> Post(
        HttpClient client,
        string key,
        string path,
        string? ifMatch,
        object? body
    )
    {
        using HttpRequestMessage request = new(HttpMethod.Post, path)
        {
            Content = body is null ? null : JsonContent.Create(body),
        };
        request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", key);
        if (ifMatch is not null)
        {
            request.Headers.TryAddWithoutValidation("If-Match", ifMatch);
        }

        using var answer = await client.SendAsync(request);
        answer.EnsureSuccessStatusCode();
        using var made = JsonDocument.Parse(await answer.Content.ReadAsStringAsync());
        return (made.RootElement.GetProperty("id").GetString()!, answer.Headers.ETag!.ToString());
    }

    /// <summary>Sends as many bytes as a feed entry has.</summary>
    private static Task<(string Mark, Func<Task> Go)> Tell(HttpClient client)
    {
        var mark = Guid.NewGuid().ToString("N");
        return Task.FromResult<(string, Func<Task>)>((mark, async () =>
            {
                using StringContent body = new($"data: {mark}{new string('x', 500)}\n\n");
                using var answer = await client.PostAsync(new Uri("/", UriKind.Relative), body);
                answer.EnsureSuccessStatusCode();
            }));
    }

    /// <summary>The resident memory of a process in megabytes.</summary>
    private static double Memory(string process) =>
        double.Parse(
            File.ReadLines($"/proc/{process}/status")
                .First(it => it.StartsWith("VmRSS:", StringComparison.Ordinal))
                .Split(' ', StringSplitOptions.RemoveEmptyEntries)[1],
            CultureInfo.InvariantCulture
        )
        * 1024
        / 1e6;

    private static void Row(string what, string here, string beside, double ratio) =>
        Console.WriteLine(
            string.Create(CultureInfo.InvariantCulture, $"| {what} | {here} | {beside} | {ratio:0.00} |")
        );

    private sealed record Measured(
        double Rest,
        double Full,
        double After,
        double EachKilobytes,
        double First,
        double Last
    );

    /// <summary>Waits until all readers have received a text.</summary>
    private sealed class Awaited(string mark, int count)
    {
        private readonly TaskCompletionSource<(double, double)> _took = new(
            TaskCreationOptions.RunContinuationsAsynchronously
        );
        private long _begun;
        private double _first;
        private int _have;

        public byte[] Mark { get; } = Encoding.ASCII.GetBytes(mark);

        public Task<(double First, double Last)> Took => _took.Task;

        public void Begin() => _begun = Stopwatch.GetTimestamp();

        public void Came()
        {
            var have = Interlocked.Increment(ref _have);
            if (have == 1)
            {
                _first = Stopwatch.GetElapsedTime(_begun).TotalMilliseconds;
            }

            if (have == count)
            {
                _took.SetResult((_first, Stopwatch.GetElapsedTime(_begun).TotalMilliseconds));
            }
        }
    }

    /// <summary>A client on a bare socket, because thousands of them must not load the machine.</summary>
    private sealed class Reader(Socket socket) : IDisposable
    {
        private readonly byte[] _buffer = new byte[4096];

        public volatile Awaited? Awaits;

        public static async Task<Reader> Begin(Uri address, int number, string path)
        {
            Socket socket = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
            socket.Bind(new IPEndPoint(new IPAddress([127, 1, (byte)(number >> 8), (byte)number]), 0));
            await socket.ConnectAsync(IPAddress.Loopback, address.Port);
            await socket.SendAsync(
                Encoding.ASCII.GetBytes(
                    $"GET {path} HTTP/1.1\r\nHost: {address.Authority}\r\nAccept: text/event-stream\r\n\r\n"
                )
            );
            Reader reader = new(socket);
            var read = await socket.ReceiveAsync(reader._buffer);
            if (!reader._buffer.AsSpan(0, read).StartsWith("HTTP/1.1 200"u8))
            {
                throw new InvalidOperationException(Encoding.UTF8.GetString(reader._buffer, 0, read));
            }

            _ = reader.Read();
            return reader;
        }

        public void Dispose() => socket.Dispose();

        private async Task Read()
        {
            var kept = 0;
            try
            {
                while (await socket.ReceiveAsync(_buffer.AsMemory(kept)) is > 0 and var read)
                {
                    var has = _buffer.AsSpan(0, kept + read);
                    if (Awaits is { } awaits && has.IndexOf(awaits.Mark) >= 0)
                    {
                        Awaits = null;
                        awaits.Came();
                    }

                    // The text can be split between two reads.
                    kept = Math.Min(has.Length, 64);
                    has[^kept..].CopyTo(_buffer);
                }
            }
            catch (Exception e) when (e is SocketException or ObjectDisposedException)
            {
                // The reader has disconnected.
            }
        }
    }
}
