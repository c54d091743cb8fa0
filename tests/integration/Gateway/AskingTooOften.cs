using NetworkBackend.Api;
using NetworkBackend.Tests.Activities;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Gateway;

/// <summary>A gateway with room for few requests.</summary>
public class NarrowGateway : RunningGateway
{
    internal override GatewayOptions Options =>
        new()
        {
            ReadsPerMinute = 5,
            WritesPerMinute = 30,
            RejectionsPerMinute = 3,
            SignUpsPerMinute = 1,
        };
}

[Trait("Size", "rest")]
public class AskingTooOften(NarrowGateway gateway) : IClassFixture<NarrowGateway>
{
    [Fact]
    public async Task a_key_over_the_rate_limit_gets_429_with_retry_after()
    {
        var key = await gateway.IssueKeyFor(await gateway.CreateCentre(), "reader");
        for (var i = 4; i >= 0; i--)
        {
            var reply = await key.Get("/v1/topics");
            Assert.Equal("\"read\";q=5;w=60", reply.Header("RateLimit-Policy"));
            Assert.StartsWith($"\"read\";r={i};t=", reply.Header("RateLimit"), StringComparison.Ordinal);
        }

        var refused = await key.Get("/v1/topics").IsProblem(429, "rate.limited");
        Assert.Equal("\"read\";r=0;t=12", refused.Header("RateLimit"));
        Assert.Equal("12", refused.Header("Retry-After"));
    }

    [Fact]
    public async Task a_search_costs_more_of_the_read_limit_and_does_not_limit_writes()
    {
        var centre = await gateway.CreateCentre();
        var key = await gateway.IssueKeyFor(centre, "editor");
        Assert.StartsWith(
            "\"read\";r=0;t=",
            (await key.Get("/v1/search?q=nytt")).IsStatus(200).Header("RateLimit"),
            StringComparison.Ordinal
        );
        await key.Get("/v1/topics").IsProblem(429, "rate.limited");
        await RunningGateway.Draft(key, centre);
    }

    [Fact]
    public async Task a_rate_limited_sign_up_gets_429_and_keeps_the_typed_name()
    {
        var (_, _, there) = await RegisteringByName.Open(gateway, 5);
        using Visitor guest = new(gateway.Public.Http.BaseAddress!);
        HttpRequestMessage WithoutContact() =>
            new(HttpMethod.Post, $"/pamelding/{there.Split('/')[^1]}")
            {
                Content = new FormUrlEncodedContent([new("nr", "0123456789abcdef"), new("navn", "Ola")]),
            };

        Assert.NotEqual(429, (await guest.Send(WithoutContact())).Status);
        Assert.Equal(429, (await guest.Send(WithoutContact())).Status);
        Assert.Equal("Ola", guest.Page.QuerySelector("[name=navn]")!.GetAttribute("value"));
    }

    [Fact]
    public async Task each_key_has_its_own_rate_limit()
    {
        var centre = await gateway.CreateCentre();
        var (one, other) = (await gateway.IssueKeyFor(centre, "reader"), await gateway.IssueKeyFor(centre, "reader"));
        for (var i = 0; i < 6; i++)
        {
            await one.Get("/v1/topics");
        }

        Assert.Equal(200, (await other.Get("/v1/topics")).Status);
    }

    [Fact]
    public async Task the_rate_limit_ignores_an_untrusted_x_forwarded_for_header()
    {
        var statuses = new List<int>();
        for (var i = 0; i < 12; i++)
        {
            statuses.Add((await gateway.Public.Get("/v1/feeds/all", ("X-Forwarded-For", $"10.0.0.{i}"))).Status);
        }

        Assert.Equal(429, statuses[^1]);
        Assert.Equal(200, (await gateway.Public.Get("/health/live")).Status);
    }
}

/// <summary>A narrow gateway behind a proxy on this machine.</summary>
public class ProxiedGateway : RunningGateway
{
    internal override GatewayOptions Options => new() { ReadsPerMinute = 2, TrustedProxies = ["127.0.0.0/8"] };
}

public class AskingThroughAProxy(ProxiedGateway gateway) : IClassFixture<ProxiedGateway>
{
    [Fact]
    public async Task the_rate_limit_uses_the_client_address_from_a_trusted_proxy()
    {
        for (var i = 0; i < 6; i++)
        {
            Assert.Equal(200, (await gateway.Public.Get("/v1/topics", ("X-Forwarded-For", $"10.0.0.{i}"))).Status);
        }

        await gateway.Public.Get("/v1/topics", ("X-Forwarded-For", "10.0.0.0"));
        Assert.Equal(429, (await gateway.Public.Get("/v1/topics", ("X-Forwarded-For", "10.0.0.0"))).Status);
    }

    /// <summary>A load balancer before an ingress: each adds the address that it saw.</summary>
    [Fact]
    public async Task the_rate_limit_uses_the_client_address_seen_by_the_first_of_several_proxies()
    {
        for (var i = 0; i < 6; i++)
        {
            Assert.Equal(
                200,
                (await gateway.Public.Get("/v1/topics", ("X-Forwarded-For", $"10.0.1.{i}, 127.0.0.2"))).Status
            );
        }

        // What a client writes there itself stands before that, and does not count.
        for (var i = 0; i < 3; i++)
        {
            await gateway.Public.Get("/v1/topics", ("X-Forwarded-For", $"10.0.9.{i}, 10.0.2.1, 127.0.0.2"));
        }

        Assert.Equal(429, (await gateway.Public.Get("/v1/topics", ("X-Forwarded-For", "10.0.2.1, 127.0.0.2"))).Status);
    }
}
