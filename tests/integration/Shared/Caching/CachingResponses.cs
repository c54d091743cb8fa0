using System.Diagnostics;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Api.Caching;
using NetworkBackend.Changes;
using NetworkBackend.Tests.Silo;

namespace NetworkBackend.Tests.Caching;

/// <summary>A gateway on which no response expires, and nothing is written but by the running test.</summary>
public sealed class TimelessGateway : RunningGateway
{
    protected override void Add(IServiceCollection services) => new SetClock(TestClock.OrdinaryDay).Set(services);
}

[Trait("Size", "rest")]
public class CachingResponses(TimelessGateway gateway) : IClassFixture<TimelessGateway>
{
    private readonly ChangingCentre _centre = new(gateway);

    [Fact]
    public async Task every_public_list_and_page_is_cached()
    {
        await _centre.Create();
        foreach (var path in _centre.Outputs.Where(it => !it.Contains(_centre.Activity, StringComparison.Ordinal)))
        {
            await Warm(path);
        }

        await gateway.Public.Get("/v1/agenda", ("Accept", "text/csv")).IsStatus(406);
    }

    [Fact]
    public async Task authenticated_responses_and_unlisted_activities_are_not_cached()
    {
        await _centre.Create();
        await gateway
            .Operator.Patch($"/v1/activities/{_centre.Activity}", new { listed = false }, IfMatch.Any)
            .IsStatus(200);
        foreach (
            var path in new[] { $"/aktiviteter/{_centre.Activity}", $"/calendars/activities/{_centre.Activity}.ics" }
        )
        {
            await gateway.Public.Get(path).IsStatus(200);
            Assert.False(IsCached(path));
        }

        var own = await gateway.Operator.Get("/v1/activities");
        Assert.False(IsCached("/v1/activities"));
        await Warm("/v1/activities");
        Assert.NotEqual(own.Body, (await gateway.Public.Get("/v1/activities")).Body);
        Assert.Equal(own.Body, (await gateway.Operator.Get("/v1/activities")).Body);
    }

    [Fact]
    public async Task a_cached_feed_is_served_while_other_documents_wait_for_rendering()
    {
        var limiter = gateway
            .Services.GetRequiredService<RenderLimiter>()
            .LimiterFor(OutputSize.Document, isSearch: false)!;
        await Warm("/feeds/all.atom");
        IDisposable?[] turns =
        [
            await limiter.AcquireSlot(new("one", 0, 0), default),
            await limiter.AcquireSlot(new("other", 0, 0), default),
        ];
        var uncached = gateway.Public.Get("/feeds/all.atom", ("Host", "elsewhere.example"));
        await Waiting.Until(() => limiter.ClientCount > turns.Length);

        // A stalled machine can lose the lease. The request then waits as well.
        var cached = gateway.Public.Get("/feeds/all.atom");
        await Waiting.Until(() => cached.IsCompleted || !IsCached("/feeds/all.atom"));
        Assert.False(uncached.IsCompleted);

        Assert.All(turns, it => it!.Dispose());
        await cached.IsStatus(200);
        await uncached.IsStatus(200);
    }

    [Theory]
    [InlineData("/feeds/all.json")]
    [InlineData("/calendars/all.ics")]
    [InlineData("/sitemap-sider.xml")]
    [InlineData("/en/horingssvar/con-0123456789abcdef0123")]
    public async Task under_overload_large_documents_get_503_and_pages_still_render(string path)
    {
        var host = ("Host", $"{gateway.UniqueName("host")}.example");
        await using FullQueue queue = new(gateway, OutputSize.Document);

        await gateway.Public.Get(path, host).IsStatus(503);
        await gateway.Public.Get("/nyheter", host).IsStatus(200);
    }

    [Fact]
    public async Task a_cached_list_is_refreshed_after_a_sign_up_fills_an_activity()
    {
        await _centre.Create();
        await Warm("/v1/activities?state=full");

        var participant = new { name = "Kari", mode = "physical" };
        var editor = await gateway.IssueKeyFor(_centre.Id, "editor");
        await editor.Post($"/v1/activities/{_centre.Activity}/registrations", participant).IsStatus(201);

        await Waiting.Until(async () => (await gateway.Public.Get("/v1/activities?state=full")).Items.Any());
    }

    [Fact]
    public async Task a_write_and_its_webhook_wait_until_a_dead_gateways_cache_lease_expires()
    {
        await _centre.Create();
        var editor = await gateway.IssueKeyFor(await gateway.CreateCentre(), "editor");
        var receiver = new { url = $"{gateway.Public.Http.BaseAddress}health/live" };
        var webhookPath = $"/v1/webhooks/{(await editor.Post("/v1/webhooks", receiver)).IsStatus(201).Text("id")}";
        var sinceLease = Stopwatch.StartNew();
        await gateway
            .Services.GetRequiredService<IGrainFactory>()
            .PublicVersion.RenewLease("dead", known: null, default);

        var write = _centre.Rename();
        var delivery = Waiting.Until(async () => (await editor.Get($"{webhookPath}/deliveries")).Items.Any());
        await Task.WhenAny(write, delivery);

        Assert.True(sinceLease.Elapsed >= IPublicVersionGrain.Lease, $"after {sinceLease.Elapsed}");
        await write.IsStatus(200);
        await delivery;
        await editor.Delete(webhookPath);
    }

    private Task Warm(string path) =>
        Waiting.Until(async () =>
        {
            await gateway.Public.Get(path).IsStatus(200);
            return IsCached(path);
        });

    private bool IsCached(string path)
    {
        CacheKey key = new(IsHttps: false, gateway.Public.Http.BaseAddress!.Authority, path);
        return gateway
            .Services.GetRequiredService<CacheLease>()
            .CurrentResponseStore?.FindAndCountRead(key, TestClock.OrdinaryDay)
            is not null;
    }
}
