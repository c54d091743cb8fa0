using System.Text.Json.Nodes;
using Microsoft.Extensions.Logging.Abstractions;
using NetworkBackend.Api.Http.Auth.Tokens;
using NetworkBackend.Tests.Silo;

namespace NetworkBackend.Tests.Gateway.Tokens;

public sealed class KeepingAnIssuersKeys : IAsyncLifetime, IDisposable
{
    private static readonly TimeSpan moment = TimeSpan.FromSeconds(1);
    private readonly TestIssuer _issuer = new("openid-configuration", "one", "two");
    private readonly SetClock _clock = new(new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero));
    private readonly HttpClient _http = new(new SocketsHttpHandler { AllowAutoRedirect = false })
    {
        MaxResponseContentBufferSize = 100_000,
    };
    private SigningKeys _keys = null!;

    public Task InitializeAsync()
    {
        _keys = new(
            new() { Name = "staff", Address = _issuer.Address },
            _http,
            _clock,
            NullLogger<SigningKeys>.Instance
        );
        _issuer.PublishKeys("one");
        return Task.CompletedTask;
    }

    public async Task DisposeAsync() => await _issuer.DisposeAsync();

    public void Dispose()
    {
        _keys.Dispose();
        _http.Dispose();
    }

    /// <summary>How many keys of this name there are; null where nobody knows.</summary>
    private async Task<int?> Named(string? kid) =>
        await _keys.GetByKeyId(kid, CancellationToken.None) is { } found ? found.Length : null;

    [Fact]
    public async Task the_issuers_signing_keys_are_fetched_once_for_many_tokens()
    {
        Assert.All(await Task.WhenAll(Enumerable.Range(0, 50).Select(_ => Named("one"))), it => Assert.Equal(1, it));
        Assert.Equal((1, 1), (await Named(null), _issuer.Asked));
        _clock.Now += SigningKeys.Fresh - moment;
        Assert.Equal((1, 1), (await Named("one"), _issuer.Asked));
    }

    [Fact]
    public async Task an_unknown_key_id_triggers_a_rate_limited_refetch()
    {
        Assert.Equal(1, await Named("one"));
        _issuer.PublishKeys("one", "two");
        Assert.Equal((0, 1), (await Named("two"), _issuer.Asked));
        _clock.Now += SigningKeys.BetweenAttempts;
        Assert.Equal((1, 2), (await Named("two"), _issuer.Asked));
        for (var i = 0; i < 100; i++)
        {
            Assert.Equal(0, await Named($"made-up-{i}"));
        }

        Assert.Equal(2, _issuer.Asked);
    }

    [Fact]
    public async Task a_key_removed_by_the_issuer_is_trusted_for_at_most_ten_minutes()
    {
        Assert.Equal(1, await Named("one"));
        _issuer.PublishKeys("two");
        _clock.Now += SigningKeys.Fresh + moment;
        Assert.Equal((0, 1), (await Named("one"), await Named("two")));
    }

    [Fact]
    public async Task cached_signing_keys_are_used_for_a_day_during_an_issuer_outage()
    {
        Assert.Equal(1, await Named("one"));
        _issuer.Server.SetAnswer(_issuer.WellKnown, "500 Internal Server Error");
        _clock.Now += SigningKeys.Stalest - moment;
        Assert.Equal(1, await Named("one"));
        _clock.Now += 2 * moment;
        Assert.Null(await Named("one"));
        _issuer.PublishKeys("one");
        _clock.Now += SigningKeys.BetweenAttempts;
        Assert.Equal(1, await Named("one"));
    }

    [Fact]
    public async Task signing_keys_are_unavailable_if_the_first_fetch_fails()
    {
        _issuer.Server.SetAnswer("/keys", "503 Service Unavailable");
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
    public async Task an_invalid_or_foreign_discovery_document_yields_no_signing_keys(string description)
    {
        var text = description
            .Replace("SELF", _issuer.Address, StringComparison.Ordinal)
            .Replace("KEYS", _issuer.Server.At("/keys").AbsoluteUri, StringComparison.Ordinal);
        _issuer.Server.SetAnswer(_issuer.WellKnown, "200 OK", System.Text.Encoding.UTF8.GetBytes(text));
        Assert.Null(await Named("one"));
    }

    [Fact]
    public async Task a_redirect_of_the_discovery_document_is_not_followed()
    {
        _issuer.Server.SetAnswer("/moved", "200 OK", "{}"u8.ToArray());
        _issuer.Server.SetAnswer(_issuer.WellKnown, $"302 Found\nLocation: {_issuer.Server.At("/moved")}");
        Assert.Null(await Named("one"));
        Assert.DoesNotContain(_issuer.Server.Requests, it => it.StartsWith("GET /moved", StringComparison.Ordinal));
    }

    [Fact]
    public async Task an_oversized_key_set_is_refused()
    {
        _issuer.Server.SetAnswer("/keys", "200 OK", new byte[200_000]);
        Assert.Null(await Named("one"));
    }

    [Fact]
    public async Task only_complete_public_signing_keys_are_taken_from_the_key_set()
    {
        var encrypting = _issuer.Public("two");
        encrypting["use"] = "enc";
        encrypting["kid"] = "encrypting";
        _issuer.PublishKeys(
            new JsonObject
            {
                ["keys"] = new JsonArray(
                    _issuer.Public("one"),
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
