using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Microsoft.IdentityModel.Tokens;

namespace NetworkBackend.Tests.Gateway.Tokens;

/// <summary>Each of these is one that holds, but for one thing.</summary>
[Collection("gateway")]
[Trait("Size", "rest")]
public class ForgingAToken(RunningGateway gateway)
{
    private const string Audience = "https://network.example";
    private const string Subject = "somebody";

    private static long In(int seconds) => TestClock.Now.AddSeconds(seconds).ToUnixTimeSeconds();

    private async Task AssertTokenIsValid(string token) =>
        await gateway.Public.With(token).Get("/v1/centres").IsProblem(403, "auth.not_linked");

    private async Task Refused(string token, string because)
    {
        var reply = await gateway.Public.With(token).Get("/v1/centres").IsProblem(401, "auth.invalid_token");
        Assert.Contains(because, reply.Text("detail"), StringComparison.Ordinal);
        Assert.Contains("invalid_token", reply.Header("WWW-Authenticate"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task a_genuine_token_is_accepted_in_every_valid_variant()
    {
        await AssertTokenIsValid(gateway.Staff.IssueToken(new { sub = Subject, aud = Audience }));
        await AssertTokenIsValid(
            gateway.Staff.IssueToken(new { sub = Subject, aud = new[] { "https://other.example", Audience } })
        );
        await AssertTokenIsValid(gateway.Staff.IssueToken(new { sub = Subject, aud = Audience }, "two"));
        foreach (var type in new[] { "at+jwt", "at+JWT", "JWT", "jwt", "Application/at+jwt" })
        {
            await AssertTokenIsValid(gateway.Staff.IssueToken(new { sub = Subject, aud = Audience }, type: type));
        }

        await AssertTokenIsValid(
            gateway.Staff.IssueToken(
                new
                {
                    sub = Subject,
                    aud = Audience,
                    iat = In(0),
                    nbf = In(0),
                }
            )
        );
    }

    [Fact]
    public async Task an_expired_not_yet_valid_or_non_expiring_token_is_refused()
    {
        await AssertTokenIsValid(
            gateway.Staff.IssueToken(
                new
                {
                    sub = Subject,
                    aud = Audience,
                    exp = In(-15),
                }
            )
        );
        await AssertTokenIsValid(
            gateway.Staff.IssueToken(
                new
                {
                    sub = Subject,
                    aud = Audience,
                    nbf = In(15),
                }
            )
        );
        await Refused(
            gateway.Staff.IssueToken(
                new
                {
                    sub = Subject,
                    aud = Audience,
                    exp = In(-45),
                }
            ),
            "expired"
        );
        await Refused(
            gateway.Staff.IssueToken(
                new
                {
                    sub = Subject,
                    aud = Audience,
                    nbf = In(60),
                }
            ),
            "not valid yet"
        );
        var endless = new JsonObject
        {
            ["iss"] = gateway.Staff.Address,
            ["sub"] = Subject,
            ["aud"] = Audience,
        };
        await Refused(
            gateway.Staff.IssueToken(
                new
                {
                    sub = Subject,
                    aud = Audience,
                    exp = (long?)null,
                }
            ),
            "no expiry"
        );
        Assert.False(endless.ContainsKey("exp"));
    }

    [Fact]
    public async Task a_token_with_a_wrong_audience_or_type_or_without_a_subject_is_refused()
    {
        await Refused(gateway.Staff.IssueToken(new { sub = Subject, aud = "https://other.example" }), "audience");
        await Refused(gateway.Staff.IssueToken(new { sub = Subject, aud = Audience.ToUpperInvariant() }), "audience");
        await Refused(gateway.Staff.IssueToken(new { sub = Subject }), "resource");
        await Refused(gateway.Staff.IssueToken(new { sub = Subject, aud = "unspecified" }), "resource");
        await Refused(
            gateway.Staff.IssueToken(new { sub = Subject, aud = Audience }, type: "logout+jwt"),
            "wrong type"
        );
        await Refused(gateway.Staff.IssueToken(new { aud = Audience }), "sub");
        await Refused(
            gateway.Machines.IssueToken(
                new
                {
                    aud = "https://other.example",
                    scope = "network:read",
                    consumer = new { authority = "iso6523-actorid-upis", ID = "0192:974760673" },
                }
            ),
            "audience"
        );
    }

    [Fact]
    public async Task a_token_from_an_untrusted_issuer_or_with_a_wrong_signing_key_is_refused()
    {
        await Refused(
            gateway.Staff.IssueToken(
                new
                {
                    sub = Subject,
                    aud = Audience,
                    iss = "https://nobody.example/",
                }
            ),
            "not trusted here"
        );
        await Refused(
            gateway.Staff.IssueToken(
                new
                {
                    sub = Subject,
                    aud = Audience,
                    iss = gateway.Staff.Address.TrimEnd('/'),
                }
            ),
            "not trusted here"
        );
        await Refused(
            gateway.Staff.IssueToken(
                new
                {
                    sub = Subject,
                    aud = Audience,
                    iss = gateway.Machines.Address,
                }
            ),
            "signature"
        );
        await Refused(
            gateway.Staff.IssueToken(new { sub = Subject, aud = Audience }, "one", named: "two"),
            "signature"
        );
        await Refused(
            gateway.Staff.IssueToken(new { sub = Subject, aud = Audience }, "one", named: "three"),
            "signing key"
        );
        using var own = RSA.Create(2048);
        var payload = new JsonObject
        {
            ["iss"] = gateway.Staff.Address,
            ["sub"] = Subject,
            ["aud"] = Audience,
            ["exp"] = In(60),
        };
        await Refused(TestIssuer.Sign(payload, new(new RsaSecurityKey(own) { KeyId = "one" }, "RS256")), "signature");
    }

    [Fact]
    public async Task a_token_with_an_hmac_or_none_algorithm_is_refused()
    {
        var payload = new JsonObject
        {
            ["iss"] = gateway.Staff.Address,
            ["sub"] = Subject,
            ["aud"] = Audience,
            ["exp"] = In(60),
        };
        foreach (
            var secret in new[]
            {
                gateway.Staff.PublicText("one"),
                Encoding.ASCII.GetBytes(gateway.Staff.Public("one")["n"]!.GetValue<string>()),
                new byte[64],
            }
        )
        {
            await Refused(
                TestIssuer.Sign(payload, new(new SymmetricSecurityKey(secret) { KeyId = "one" }, "HS256")),
                "key pair"
            );
        }

        var parts = gateway.Staff.IssueToken(new { sub = Subject, aud = Audience }).Split('.');
        foreach (var algorithm in new[] { "none", "None", "NONE", "" })
        {
            var head = Base64UrlEncoder.Encode($$"""{"alg":"{{algorithm}}","typ":"JWT","kid":"one"}""");
            await Refused($"{head}.{parts[1]}.", "key pair");
            await Refused($"{head}.{parts[1]}.{parts[2]}", "key pair");
        }
    }

    [Fact]
    public async Task a_token_signed_with_a_key_from_its_own_header_is_refused()
    {
        using var own = RSA.Create(2048);
        var at = own.ExportParameters(false);
        var jwk =
            $$"""{"kty":"RSA","kid":"own","n":"{{Base64UrlEncoder.Encode(at.Modulus!)}}","e":"{{Base64UrlEncoder.Encode(at.Exponent!)}}"}""";
        foreach (
            var more in new[]
            {
                $"\"jwk\":{jwk}",
                $"\"jku\":\"{gateway.Machines.Server.At("/keys")}\"",
                $"\"x5u\":\"{gateway.Machines.Server.At("/keys")}\"",
            }
        )
        {
            foreach (var kid in new[] { "own", "one" })
            {
                var head = Base64UrlEncoder.Encode($$"""{"alg":"RS256","typ":"JWT","kid":"{{kid}}",{{more}}}""");
                var payload = Base64UrlEncoder.Encode(
                    $$"""{"iss":"{{gateway.Staff.Address}}","sub":"{{Subject}}","aud":"{{Audience}}","exp":{{In(60)}}}"""
                );
                var signature = own.SignData(
                    Encoding.ASCII.GetBytes($"{head}.{payload}"),
                    HashAlgorithmName.SHA256,
                    RSASignaturePadding.Pkcs1
                );
                await Refused(
                    $"{head}.{payload}.{Base64UrlEncoder.Encode(signature)}",
                    kid == "own" ? "signing key" : "signature"
                );
            }
        }
    }

    [Fact]
    public async Task a_token_with_any_changed_character_gets_401()
    {
        var token = gateway.Staff.IssueToken(new { sub = Subject, aud = Audience });
        Random random = new(7);
        for (var i = 0; i < 200; i++)
        {
            var at = random.Next(token.Length);
            var letter = "ABCabc012-_."[random.Next(12)];
            var changed = $"{token[..at]}{letter}{token[(at + 1)..]}";
            var reply = await gateway.Public.With(changed).Get("/v1/centres");

            // The last letter of a part may have bits that say nothing.
            var says =
                changed == token
                || (
                    at + 1 == token.Length
                    && Base64UrlEncoder
                        .DecodeBytes(changed.Split('.')[^1])
                        .AsSpan()
                        .SequenceEqual(Base64UrlEncoder.DecodeBytes(token.Split('.')[^1]))
                );
            Assert.Equal((i, at, letter, says ? 403 : 401), (i, at, letter, reply.Status));
        }
    }

    [Theory]
    [InlineData("..")]
    [InlineData("eyJhbGciOiJub25lIn0.e30.")]
    [InlineData("a.b.c")]
    [InlineData("e30.e30.e30")]
    [InlineData("eyJhbGciOiJSUzI1NiJ9.W10.e30")]
    [InlineData("eyJhbGciOiJSUzI1NiJ9.bnVsbA.e30")]
    [InlineData("eyJhbGciOjF9.eyJpc3MiOjF9.e30")]
    public async Task a_malformed_token_is_refused(string token) => await Refused(token, "is invalid");
}
