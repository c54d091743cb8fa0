using System.Net;
using System.Net.Http.Json;
using System.Net.Sockets;
using System.Text;
using NetworkBackend.Api.Http.Limits;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Gateway;

/// <summary>
/// Two requests are worked on at once here, and four may wait; one address gets half of these six places.
/// </summary>
[Trait("Size", "long")]
[Collection("cluster")]
public class CrowdingIn
{
    private const int PlacesOfOneAddress = 3;

    private static readonly string[] switches = ["--requests-at-once", "2", "--requests-waiting", "4"];

    [Fact]
    public async Task a_full_request_queue_returns_503_immediately_and_still_serves_a_cached_feed()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Sqlite);
        await using var server = await Server.StartOn(
            database,
            new Dictionary<string, string> { ["NETWORK_FAILURE_POINT"] = "before-commit:wait:1500" },
            switches
        );
        var round = 0;

        // A commit empties the cache, and on a busy machine the first one can come before the reader.
        await Waiting.Until(() => ServesACachedFeedWhileFull(server, round++));
    }

    private static async Task<bool> ServesACachedFeedWhileFull(Server server, int round)
    {
        Assert.Equal(HttpStatusCode.OK, (await server.Client.GetAsync("/v1/feeds/all")).StatusCode);
        Assert.Equal(HttpStatusCode.OK, (await server.Client.GetAsync("/v1/feeds/all")).StatusCode);

        var all = Enumerable
            .Range(0, 6)
            .Select(it => Story.PutCentre(server.Operator, $"centre-{round}-{it}"))
            .ToList();
        var first = await await Task.WhenAny(all);

        Assert.Equal(
            (HttpStatusCode.ServiceUnavailable, true),
            (first.StatusCode, first.Headers.RetryAfter?.Delta > TimeSpan.Zero)
        );
        Assert.Contains("service.overloaded", await first.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.OK, (await server.Client.GetAsync("/health/ready")).StatusCode);
        using var feed = await server.Client.GetAsync("/v1/feeds/all");
        var wasFull = all.Count(it => !it.IsCompleted) >= PlacesOfOneAddress;
        var answers = (await Task.WhenAll(all)).ToLookup(it => it.StatusCode);
        Assert.True(answers[HttpStatusCode.Created].Any());
        Assert.Equal(6, answers[HttpStatusCode.Created].Count() + answers[HttpStatusCode.ServiceUnavailable].Count());
        return wasFull && feed.StatusCode == HttpStatusCode.OK;
    }

    /// <summary>Who sends a body and never ends keeps nobody out.</summary>
    [Fact]
    public async Task slow_request_bodies_do_not_block_other_writes()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Sqlite);
        await using var server = await Server.StartOn(database, switches);
        List<TcpClient> slow = [];
        for (var i = 0; i < 6; i++)
        {
            TcpClient client = new("127.0.0.1", server.Address.Port);
            slow.Add(client);
            await client
                .GetStream()
                .WriteAsync(
                    Encoding.ASCII.GetBytes(
                        $"POST /v1/keys HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer {server.OperatorKey}\r\nContent-Type: application/json\r\nContent-Length: 100\r\nExpect: 100-continue\r\n\r\n"
                    )
                );
            var begun = new byte[4096];
            var read = await client.GetStream().ReadAsync(begun);
            Assert.StartsWith("HTTP/1.1 100", Encoding.ASCII.GetString(begun, 0, read), StringComparison.Ordinal); // it has begun to read the body
        }

        Assert.Equal(
            HttpStatusCode.Created,
            (
                await server.Operator.PostAsJsonAsync("/v1/keys", new { label = "One more", role = "operator" })
            ).StatusCode
        );
        slow.ForEach(it => it.Dispose());
    }

    [Fact]
    public async Task one_client_address_can_take_only_half_of_the_request_capacity()
    {
        using RequestLimiter limiter = new(new() { RequestsAtOnce = 4, RequestsWaiting = 4 }, TestClock.Provider);
        ClientKey one = new(null, 1, 1),
            other = new(null, 2, 2);
        var taken = await Enter(limiter, one, 4, reads: false);
        Assert.DoesNotContain(null, taken);
        Assert.Null(await limiter.AcquireCapacity(one, reads: false, CancellationToken.None));
        var waiting = limiter.AcquireCapacity(other, reads: false, CancellationToken.None);
        taken[0]!.Dispose();
        using (var stay = await waiting)
        {
            Assert.NotNull(stay);
        }

        taken.Skip(1).ToList().ForEach(it => it!.Dispose());
        Assert.Equal(0, limiter.ClientCount);
    }

    [Fact]
    public async Task the_request_limiter_reserves_slots_for_writes_however_many_reads_wait()
    {
        using RequestLimiter limiter = new(new() { RequestsAtOnce = 4, RequestsWaiting = 4 }, TestClock.Provider);
        ClientKey one = new(null, 1, 1);
        var taken = await Enter(limiter, one, 3, reads: true);
        Assert.Null(await limiter.AcquireCapacity(one, reads: true, CancellationToken.None));
        var waiting = Enumerable
            .Range(2, 3)
            .Select(it =>
                limiter.AcquireCapacity(new(null, (ulong)it, 0), reads: true, CancellationToken.None).AsTask()
            )
            .ToArray();
        Assert.Null(await limiter.AcquireCapacity(new(null, 9, 0), reads: true, CancellationToken.None));

        var writing = limiter.AcquireCapacity(one, reads: false, CancellationToken.None);
        Assert.True(writing.IsCompleted);
        Assert.All(waiting, it => Assert.False(it.IsCompleted));
        (await writing)!.Dispose();
        taken.ForEach(it => it!.Dispose());
        (await Task.WhenAll(waiting)).ToList().ForEach(it => it!.Dispose());
        Assert.Equal(0, limiter.ClientCount);
    }

    /// <summary>
    /// Random coming and going of many leaves nothing behind, and never lets in more than there is room for.
    /// </summary>
    [Fact]
    public async Task the_request_limiter_keeps_its_limits_and_leaks_nothing_under_random_cancellation()
    {
        using RequestLimiter limiter = new(new() { RequestsAtOnce = 8, RequestsWaiting = 100 }, TestClock.Provider);
        int[] inside = [0, 0],
            most = [0, 0];
        await Task.WhenAll(
            Enumerable
                .Range(0, 64)
                .Select(caller =>
                    Task.Run(async () =>
                    {
                        Random random = new(caller);
                        ClientKey who = new(null, (ulong)(caller % 5), 0);
                        for (var i = 0; i < 200; i++)
                        {
                            using CancellationTokenSource gone = new();
                            var reads = random.Next(2);
                            var entering = limiter.AcquireCapacity(who, reads == 1, gone.Token);
                            if (random.Next(4) == 0)
                            {
                                await gone.CancelAsync();
                            }

                            try
                            {
                                if (await entering is { } stay)
                                {
                                    InterlockedMax(ref most[reads], Interlocked.Increment(ref inside[reads]));
                                    await Task.Yield();
                                    Interlocked.Decrement(ref inside[reads]);
                                    stay.Dispose();
                                }
                            }
                            catch (OperationCanceledException) { }
                        }
                    })
                )
        );

        Assert.InRange(most[0], 1, 8);
        Assert.InRange(most[1], 1, 6);
        Assert.Equal(0, limiter.ClientCount);
    }

    private static async Task<List<RequestLimiter.CapacityLease?>> Enter(
        RequestLimiter limiter,
        ClientKey who,
        int times,
        bool reads
    )
    {
        List<RequestLimiter.CapacityLease?> taken = [];
        for (var i = 0; i < times; i++)
        {
            taken.Add(await limiter.AcquireCapacity(who, reads, CancellationToken.None));
        }

        return taken;
    }

    private static void InterlockedMax(ref int maximum, int number)
    {
        for (var seen = Volatile.Read(ref maximum); number > seen; )
        {
            seen = Interlocked.CompareExchange(ref maximum, number, seen) is var now && now == seen ? number : now;
        }
    }
}
