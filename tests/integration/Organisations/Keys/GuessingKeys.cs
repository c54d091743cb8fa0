using System.Reflection;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Api;
using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Auth.Tokens;

namespace NetworkBackend.Tests.Keys;

/// <summary>A gateway that takes three guesses in a minute, and counts which keys it looks up.</summary>
public class GuessedGateway : RunningGateway
{
    internal override GatewayOptions Options => new() { RejectionsPerMinute = 3 };

    internal IList<string> LookedUp { get; } = [];

    protected override void Add(IServiceCollection services) =>
        services.AddSingleton(provider => new Credentials(
            Counting.Of(provider.GetRequiredService<IGrainFactory>(), LookedUp),
            provider.GetRequiredService<TokenReader>(),
            provider.GetRequiredService<ApiOperations>()
        ));
}

/// <summary>Each test has a gateway of its own, because what it uses up is the address's.</summary>
public class GuessingKeys : IAsyncLifetime
{
    private readonly GuessedGateway _gateway = new();

    public Task InitializeAsync() => _gateway.InitializeAsync();

    public Task DisposeAsync() => _gateway.DisposeAsync();

    [Fact]
    public async Task repeated_wrong_keys_get_429_before_any_key_lookup()
    {
        await Guess();
        for (var i = 0; i < 10; i++)
        {
            await _gateway
                .Public.With($"rbs_aaaaaaaaaa{i}a_bbbbbbbbbbbb")
                .Get("/v1/topics")
                .IsProblem(429, "rate.limited");
        }

        Assert.DoesNotContain(_gateway.LookedUp, it => it.Contains("aaaaaaaaaa", StringComparison.Ordinal));
    }

    [Fact]
    public async Task a_previously_valid_key_still_works_from_a_rate_limited_address()
    {
        var key = await _gateway.IssueKeyFor(await _gateway.CreateCentre(), "reader");
        Assert.Equal(200, (await key.Get("/v1/topics")).Status);
        await Guess();

        Assert.Equal(200, (await key.Get("/v1/topics")).Status);
        Assert.Equal("\"read\";q=60000;w=60", (await key.Get("/v1/topics")).Header("RateLimit-Policy"));
    }

    [Fact]
    public async Task a_revoked_key_is_rate_limited_like_a_guessed_key()
    {
        var issued = await _gateway.Operator.Post(
            "/v1/keys",
            new
            {
                label = "l",
                organisation = await _gateway.CreateCentre(),
                role = "reader",
            }
        );
        var key = _gateway.Public.With(issued.Text("key"));
        Assert.Equal(200, (await key.Get("/v1/topics")).Status);
        Assert.Equal(204, (await _gateway.Operator.Delete($"/v1/keys/{issued.Text("id")}")).Status);
        await Guess();

        await key.Get("/v1/topics").IsProblem(429, "rate.limited");
        _gateway.LookedUp.Clear();
        await key.Get("/v1/topics").IsProblem(429, "rate.limited");
        Assert.Empty(_gateway.LookedUp);
    }

    [Fact]
    public void the_cache_of_known_tokens_is_bounded_and_keeps_the_latest()
    {
        ValidCredentialCache cache = new(100);
        for (var i = 0; i < 1000; i++)
        {
            cache.RecordValidity($"token-{i}", true);
            cache.RecordValidity("always", true);
            Assert.InRange(cache.Count, 1, 200);
        }

        Assert.True(cache.Contains("token-999") && cache.Contains("always"));
        Assert.False(cache.Contains("token-0"));
        cache.RecordValidity("token-999", false);
        Assert.False(cache.Contains("token-999"));
    }

    private async Task Guess()
    {
        for (var i = 0; i < 3; i++)
        {
            await _gateway
                .Public.With($"rbs_cccccccccc{i}c_bbbbbbbbbbbb")
                .Get("/v1/topics")
                .IsProblem(401, "auth.invalid_key");
        }
    }
}

/// <summary>Takes down which grains are asked for.</summary>
public class Counting : DispatchProxy
{
    private IGrainFactory _grains = null!;
    private IList<string> _asked = null!;

    internal static IGrainFactory Of(IGrainFactory grains, IList<string> asked)
    {
        var proxy = Create<IGrainFactory, Counting>();
        (((Counting)(object)proxy)._grains, ((Counting)(object)proxy)._asked) = (grains, asked);
        return proxy;
    }

    protected override object? Invoke(MethodInfo? targetMethod, object?[]? args)
    {
        _asked.Add($"{args?[0]}");
        return targetMethod!.Invoke(_grains, args);
    }
}
