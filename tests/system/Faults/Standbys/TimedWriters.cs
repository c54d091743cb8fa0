using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net;
using System.Net.Http.Json;

namespace NetworkBackend.Tests.Faults.Standbys;

/// <summary>Four writers who create centres, and note when each one was acknowledged.</summary>
internal sealed class TimedWriters : IAsyncDisposable
{
    private const int Writers = 4;
    private static readonly TimeSpan pace = TimeSpan.FromMilliseconds(500);

    /// <summary>Shorter than any wait for a silent host.</summary>
    private static readonly TimeSpan slow = TimeSpan.FromSeconds(4);

    /// <summary>Twice the time for which the driver leaves out a host that is down.</summary>
    private static readonly TimeSpan steady = TimeSpan.FromSeconds(20);

    private readonly ConcurrentQueue<Write> _acknowledged = [];
    private readonly CancellationTokenSource _stop = new();
    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private readonly Task[] _writers;

    /// <param name="client">The operator's client, which repeats requests during an outage.</param>
    public TimedWriters(HttpClient client) =>
        _writers = [.. Enumerable.Range(0, Writers).Select(it => Run(client, it))];

    public string[] Acknowledged => [.. _acknowledged.Select(it => it.Id)];

    public TimeSpan LongestPause => _acknowledged.Max(it => it.Ended - it.Began);

    public Task WaitForMore(int count)
    {
        var wanted = _acknowledged.Count + count;
        return Waiting.Until(() => _acknowledged.Count >= wanted);
    }

    /// <summary>Waits until all writers have been fast for a while; returns when the last slow write ended.</summary>
    public async Task<TimeSpan> WaitUntilSteady(TimeSpan limit)
    {
        var began = _clock.Elapsed;
        while (true)
        {
            await await Task.WhenAny(_writers.Append(Task.Delay(pace)));
            var writes = _acknowledged.ToArray();
            var lastSlow = writes.Where(it => it.Ended - it.Began > slow).Select(it => it.Ended).Append(began).Max();
            Assert.InRange(lastSlow - began, TimeSpan.Zero, limit);
            if (writes.Where(it => it.Began > lastSlow + steady).DistinctBy(it => it.Writer).Count() == Writers)
            {
                return lastSlow - began;
            }
        }
    }

    /// <summary>Abandons the requests that wait.</summary>
    public async Task Stop()
    {
        await _stop.CancelAsync();
        await Task.WhenAll(_writers);
    }

    public async ValueTask DisposeAsync()
    {
        await Stop().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _stop.Dispose();
    }

    private async Task Run(HttpClient client, int writer)
    {
        using PeriodicTimer timer = new(pace);
        try
        {
            while (await timer.WaitForNextTickAsync(_stop.Token))
            {
                var id = $"centre-{Guid.NewGuid():N}";
                var began = _clock.Elapsed;
                using HttpRequestMessage request = new(HttpMethod.Put, $"/v1/centres/{id}");
                request.Content = JsonContent.Create(new { kind = "local", name = id });
                request.Headers.TryAddWithoutValidation("If-None-Match", "*");
                using var response = await client.SendAsync(request, _stop.Token);
                Assert.Equal(HttpStatusCode.Created, response.StatusCode);
                _acknowledged.Enqueue(new(writer, id, began, _clock.Elapsed));
            }
        }
        catch (OperationCanceledException) when (_stop.IsCancellationRequested)
        {
            // Stopped.
        }
    }

    private sealed record Write(int Writer, string Id, TimeSpan Began, TimeSpan Ended);
}
