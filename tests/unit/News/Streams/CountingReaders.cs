using System.Net;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Api;
using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Limits;
using NetworkBackend.Api.Streams;

namespace NetworkBackend.Tests.Streams;

public class CountingReaders
{
    private readonly ServiceProvider _services = new ServiceCollection()
        .AddScoped<CallerOfRequest>()
        .BuildServiceProvider();

    [Fact]
    public void the_stream_limit_applies_to_each_client_separately()
    {
        StreamLimiter limiter = Of(new() { StreamsPerClient = 2 });
        var one = From("192.0.2.1");
        var other = From("192.0.2.2");
        Assert.True(limiter.TryReserveStream(one) && limiter.TryReserveStream(one));
        Assert.False(limiter.TryReserveStream(one));
        Assert.True(limiter.TryReserveStream(other));
        limiter.ReleaseStream(one);
        Assert.True(limiter.TryReserveStream(one));
        Assert.False(limiter.TryReserveStream(one));
    }

    [Fact]
    public void a_limit_of_zero_allows_any_number_of_streams()
    {
        StreamLimiter limiter = Of(new() { StreamsPerClient = 0 });
        Assert.All(Enumerable.Range(0, 1000), _ => Assert.True(limiter.TryReserveStream(From("192.0.2.1"))));
    }

    /// <summary>Two pages of a list are all that there is here, and nothing comes back by itself.</summary>
    [Fact]
    public async Task a_clients_lookups_wait_at_its_read_rate_limit_without_delaying_others()
    {
        var limiter = Of(new() { ReadsPerMinute = 2 * RequestCosts.Page });
        var one = From("192.0.2.1");
        var other = From("192.0.2.2");
        using CancellationTokenSource stopping = new();
        await limiter.AcquireHistoryQuotaAndSlot(one, TestClock.Provider, stopping.Token);
        await limiter.AcquireHistoryQuotaAndSlot(one, TestClock.Provider, stopping.Token);
        var third = limiter.AcquireHistoryQuotaAndSlot(one, TestClock.Provider, stopping.Token);
        Assert.True(
            limiter.AcquireHistoryQuotaAndSlot(other, TestClock.Provider, stopping.Token).IsCompletedSuccessfully
        );
        Assert.False(third.IsCompleted);
        await stopping.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => third);
    }

    private static StreamLimiter Of(GatewayOptions options) => new(options, new(options, TestClock.Provider));

    private DefaultHttpContext From(string address) =>
        new() { RequestServices = _services, Connection = { RemoteIpAddress = IPAddress.Parse(address) } };
}
