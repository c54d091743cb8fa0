using Microsoft.Extensions.Logging.Abstractions;
using NetworkBackend.Api.Http.Auth.Tokens;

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
        var (tokenClaims, problem) = await reader.Validate(issuer.IssueToken(claims), CancellationToken.None);
        return (tokenClaims, problem?.Challenge);
    }

    [Theory]
    [InlineData("substantial")]
    [InlineData("high")]
    public async Task a_token_with_any_configured_acr_level_is_accepted(string acr) =>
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
    public async Task a_token_with_another_acr_level_gets_a_step_up_challenge(string? acr)
    {
        var (claims, challenge) = await Read(
            new
            {
                sub = "somebody",
                aud = Audience,
                acr,
            },
            "substantial",
            "high"
        );
        Assert.Null(claims);
        Assert.Equal(
            "Bearer realm=\"network\", error=\"insufficient_user_authentication\", acr_values=\"substantial high\"",
            challenge
        );
    }

    [Fact]
    public async Task any_acr_level_is_accepted_if_none_is_configured() =>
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
