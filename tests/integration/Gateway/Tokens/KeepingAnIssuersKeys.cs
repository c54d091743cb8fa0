using System.Text.Json.Nodes;
using Microsoft.Extensions.Logging.Abstractions;
using NetworkBackend.Api.Http.Auth.Tokens;
using NetworkBackend.Tests.Gateway.Running;
using NetworkBackend.Tests.Silo;

namespace NetworkBackend.Tests.Gateway.Tokens;

public sealed class KeepingAnIssuersKeys : IAsyncLifetime, IDisposable
{
    private static readonly TimeSpan moment = TimeSpan.FromSeconds(1);
    private readonly TestIssuer issuer = new("openid-configuration", "one", "two");
    private readonly SetClock clock = new(new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero));
    private readonly HttpClient http = new(new SocketsHttpHandler { AllowAutoRedirect = false })
    {
        MaxResponseContentBufferSize = 100_000,
    };
    private SigningKeys keys = null!;

    public Task InitializeAsync()
    {
        keys = new(new() { Name = "staff", Address = issuer.Address }, http, clock, NullLogger<SigningKeys>.Instance);
        issuer.Shows("one");
        return Task.CompletedTask;
    }

    public async Task DisposeAsync() => await issuer.DisposeAsync();

    public void Dispose()
    {
        keys.Dispose();
        http.Dispose();
    }

    /// <summary>How many keys of this name there are; null where nobody knows.</summary>
    private async Task<int?> Named(string? kid) =>
        await keys.GetByKeyId(kid, CancellationToken.None) is { } found ? found.Length : null;

    [Fact]
    public async Task asks_once_for_many_tokens()
    {
        Assert.All(await Task.WhenAll(Enumerable.Range(0, 50).Select(_ => Named("one"))), it => Assert.Equal(1, it));
        Assert.Equal((1, 1), (await Named(null), issuer.Asked));
        clock.Now += SigningKeys.Fresh - moment;
        Assert.Equal((1, 1), (await Named("one"), issuer.Asked));
    }

    [Fact]
    public async Task asks_again_for_a_key_that_is_not_known_but_not_all_the_time()
    {
        Assert.Equal(1, await Named("one"));
        issuer.Shows("one", "two");
        Assert.Equal((0, 1), (await Named("two"), issuer.Asked));
        clock.Now += SigningKeys.BetweenAttempts;
        Assert.Equal((1, 2), (await Named("two"), issuer.Asked));
        for (var i = 0; i < 100; i++)
        {
            Assert.Equal(0, await Named($"made-up-{i}"));
        }

        Assert.Equal(2, issuer.Asked);
    }

    [Fact]
    public async Task lets_a_key_that_was_taken_back_hold_for_ten_minutes_at_most()
    {
        Assert.Equal(1, await Named("one"));
        issuer.Shows("two");
        clock.Now += SigningKeys.Fresh + moment;
        Assert.Equal((0, 1), (await Named("one"), await Named("two")));
    }

    [Fact]
    public async Task goes_on_with_what_it_has_for_a_day_while_nobody_answers()
    {
        Assert.Equal(1, await Named("one"));
        issuer.Server.Answers(issuer.WellKnown, "500 Internal Server Error");
        clock.Now += SigningKeys.Stalest - moment;
        Assert.Equal(1, await Named("one"));
        clock.Now += 2 * moment;
        Assert.Null(await Named("one"));
        issuer.Shows("one");
        clock.Now += SigningKeys.BetweenAttempts;
        Assert.Equal(1, await Named("one"));
    }

    [Fact]
    public async Task says_that_it_cannot_know_before_it_was_answered()
    {
        issuer.Server.Answers("/keys", "503 Service Unavailable");
        Assert.Null(await Named("one"));
    }

    [Theory]
    [InlineData("""{ "issuer": "https://other.example", "jwks_uri": "KEYS" }""")]
    [InlineData("""{ "issuer": "SELF", "jwks_uri": "http://elsewhere.example/keys" }""")]
    [InlineData("""{ "issuer": "SELF", "jwks_uri": "file:///etc/passwd" }""")]
    [InlineData("""{ "issuer": "SELF" }""")]
    [InlineData("""{ "issuer": 1, "jwks_uri": 2 }""")]
    [InlineData("[]")]
    [InlineData("<html>")]
    public async Task believes_no_other_description_than_the_issuers_own(string description)
    {
        var text = description
            .Replace("SELF", issuer.Address, StringComparison.Ordinal)
            .Replace("KEYS", issuer.Server.At("/keys").AbsoluteUri, StringComparison.Ordinal);
        issuer.Server.Answers(issuer.WellKnown, "200 OK", System.Text.Encoding.UTF8.GetBytes(text));
        Assert.Null(await Named("one"));
    }

    [Fact]
    public async Task goes_nowhere_else()
    {
        issuer.Server.Answers("/moved", "200 OK", "{}"u8.ToArray());
        issuer.Server.Answers(issuer.WellKnown, $"302 Found\nLocation: {issuer.Server.At("/moved")}");
        Assert.Null(await Named("one"));
        Assert.DoesNotContain(issuer.Server.Requests, it => it.StartsWith("GET /moved", StringComparison.Ordinal));
    }

    [Fact]
    public async Task takes_no_end_of_bytes()
    {
        issuer.Server.Answers("/keys", "200 OK", new byte[200_000]);
        Assert.Null(await Named("one"));
    }

    [Fact]
    public async Task takes_only_public_keys_for_signing()
    {
        var encrypting = issuer.Public("two");
        encrypting["use"] = "enc";
        encrypting["kid"] = "encrypting";
        issuer.Shows(
            new JsonObject
            {
                ["keys"] = new JsonArray(
                    issuer.Public("one"),
                    encrypting,
                    new JsonObject
                    {
                        ["kty"] = "oct",
                        ["kid"] = "shared",
                        ["k"] = "AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA",
                    },
                    new JsonObject { ["kty"] = "RSA", ["kid"] = "half" }
                ),
            }
        );
        Assert.Equal((1, 0, 1), (await Named("one"), await Named("shared"), await Named(null)));
    }
}
