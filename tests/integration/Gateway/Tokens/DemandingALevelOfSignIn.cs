using Microsoft.Extensions.Logging.Abstractions;
using NetworkBackend.Api.Http.Auth.Tokens;
using NetworkBackend.Tests.Gateway.Running;

namespace NetworkBackend.Tests.Gateway.Tokens;

public class DemandingALevelOfSignIn
{
    private const string Audience = "https://network.example";

    private static async Task<(TokenClaims? Presented, string? Challenge)> Read(object claims, params string[] levels)
    {
        await using TestIssuer issuer = new("openid-configuration", "one");
        using HttpClient http = new(new SocketsHttpHandler { UseProxy = false });
        Issuer known = new()
        {
            Name = "staff",
            Address = issuer.Address,
            About = IssuerKind.Persons,
            Audience = Audience,
            Acr = levels.Length == 0 ? null : [.. levels],
        };
        using TokenReader reader = new([known], http, TestClock.Provider, NullLoggerFactory.Instance);
        var (presented, problem) = await reader.Validate(issuer.Token(claims), CancellationToken.None);
        return (presented, problem?.Challenge);
    }

    [Theory]
    [InlineData("substantial")]
    [InlineData("high")]
    public async Task accepts_each_that_is_configured(string acr) =>
        Assert.NotNull(
            (
                await Read(
                    new
                    {
                        sub = "somebody",
                        aud = Audience,
                        acr,
                    },
                    "substantial",
                    "high"
                )
            ).Presented
        );

    [Theory]
    [InlineData("low")]
    [InlineData("HIGH")]
    [InlineData(null)]
    public async Task asks_for_another_sign_in_with_any_other(string? acr)
    {
        var (presented, challenge) = await Read(
            new
            {
                sub = "somebody",
                aud = Audience,
                acr,
            },
            "substantial",
            "high"
        );
        Assert.Null(presented);
        Assert.Equal(
            "Bearer realm=\"network\", error=\"insufficient_user_authentication\", acr_values=\"substantial high\"",
            challenge
        );
    }

    [Fact]
    public async Task is_left_to_who_configures_it() =>
        Assert.NotNull(
            (
                await Read(
                    new
                    {
                        sub = "somebody",
                        aud = Audience,
                        acr = "low",
                    }
                )
            ).Presented
        );
}
