using System.Diagnostics.CodeAnalysis;
using System.Text.Json;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;

namespace NetworkBackend.Api.Http.Auth.Tokens;

/// <summary>Validates signed tokens (RFC 7519, RFC 9068).</summary>
/// <remarks>
/// <para>Every caller can use an API key. An operator can also configure identity providers whose tokens the server
/// accepts (<c>--issuers</c>). A token that is issued to a program identifies an organisation by its Norwegian
/// organisation number. Such a token never grants the role leader, so that only people can decide who acts for the
/// organisation. Before a person can use tokens, they link their identity at the provider to their account on this
/// server, in a request with their own API key. Operators always use API keys.</para>
/// <para>Tokens let callers use Norway's public identity providers: municipalities' programs get tokens from
/// Maskinporten, and some staff have an account at Ansattporten. API keys are still needed, because other users have
/// neither, and a new installation has to work at once. A token's <c>sub</c> claim can be a national identity number,
/// so the server stores only a keyed hash of a linked identity, and erases that hash when the person is erased.</para>
/// <para>A revoked API key stops working with the next request, but a token is valid until it expires. To lock out a
/// token's holder at once, remove the person's linked identity or role. For a program, remove the organisation number
/// from its organisation. The server caches a provider's signing keys, so it accepts a withdrawn signing key for up to
/// ten more minutes.</para>
/// <para>Rejected alternative: Only an identity provider. Nobody could use an installation before its operator had a
/// contract with a provider.</para>
/// </remarks>
internal sealed class TokenReader(
    ImmutableArray<Issuer> issuers,
    HttpClient http,
    TimeProvider clock,
    ILoggerFactory logs
) : IDisposable
{
    private static readonly TimeSpan skew = TimeSpan.FromSeconds(30);

    /// <summary>Asymmetric algorithms only: neither <c>none</c> nor shared secrets.</summary>
    private static readonly string[] algorithms =
    [
        SecurityAlgorithms.RsaSha256,
        SecurityAlgorithms.RsaSha384,
        SecurityAlgorithms.RsaSha512,
        SecurityAlgorithms.RsaSsaPssSha256,
        SecurityAlgorithms.RsaSsaPssSha384,
        SecurityAlgorithms.RsaSsaPssSha512,
        SecurityAlgorithms.EcdsaSha256,
        SecurityAlgorithms.EcdsaSha384,
        SecurityAlgorithms.EcdsaSha512,
    ];

    /// <summary>The value that some issuers write into <c>aud</c> if the client requested no audience.</summary>
    private const string NoAudience = "unspecified";

    private static readonly string[] types = ["JWT", "at+jwt", "application/at+jwt"];

    private static readonly JsonWebTokenHandler handler = new()
    {
        MapInboundClaims = false,
        MaximumTokenSizeInBytes = Credentials.MaxLength,
    };

    private readonly Dictionary<string, (Issuer Issuer, SigningKeys Keys)> _known = issuers.ToDictionary(
        it => it.Address,
        it => (it, new SigningKeys(it, http, clock, logs.CreateLogger<SigningKeys>())),
        StringComparer.Ordinal
    );

    public static Problem InvalidToken { get; } =
        new(
            401,
            "auth.invalid_token",
            "The token is invalid; "
                + "the response says why. Get a new one from its issuer, with this installation as the audience."
        )
        {
            Challenge = AuthenticationChallenges.Rejected,
        };

    public static Problem IssuerUnreachable { get; } =
        new(
            503,
            "auth.issuer_unreachable",
            "The keys of the token's issuer are unavailable, so the token cannot be verified. Try again after `Retry-After`."
        )
        {
            RetryAfterSeconds = 30,
        };

    /// <summary>True for the format of signed tokens: three parts, separated by dots.</summary>
    public static bool HasJwtFormat(string text) => text.Count(it => it == '.') == 2;

    /// <summary>Returns the claims, or the problem with the token.</summary>
    public async ValueTask<(TokenClaims? Presented, Problem? Problem)> Validate(
        string text,
        CancellationToken cancellation
    )
    {
        if (!TryParse(text, out var token) || !_known.TryGetValue(token.Issuer, out var from))
        {
            return (null, InvalidTokenWithReason("it is malformed, or its issuer is not trusted here"));
        }

        if (!algorithms.Contains(token.Alg, StringComparer.Ordinal))
        {
            return (null, InvalidTokenWithReason("it is not signed with a key pair"));
        }

        if (await from.Keys.GetByKeyId(token.Kid is { Length: > 0 } kid ? kid : null, cancellation) is not { } keys)
        {
            return (null, IssuerUnreachable);
        }

        if (keys.IsEmpty)
        {
            return (null, InvalidTokenWithReason("its issuer does not have the signing key"));
        }

        var result = await handler.ValidateTokenAsync(token, ValidationParametersFor(from.Issuer, keys));
        if (!result.IsValid)
        {
            return (null, InvalidTokenWithReason(DescribeFailure(result.Exception)));
        }

        if (from.Issuer.Acr is { } levels && !HasAssuranceLevel(token, levels))
        {
            var problem = InvalidTokenWithReason(
                $"acr must be {string.Join(" or ", levels)}, so sign in at that level"
            );
            return (null, problem with { Challenge = AuthenticationChallenges.StepUpChallenge(levels) });
        }

        var isPerson = from.Issuer.About == IssuerKind.Persons;
        var subject = isPerson ? token.Subject : ConsumerClaim.ReadOrganisationNumber(token);
        if (subject is not { Length: > 0 and <= 255 })
        {
            return (
                null,
                InvalidTokenWithReason(isPerson ? "sub is missing" : "consumer is not a Norwegian organisation number")
            );
        }

        return (new(from.Issuer, subject, ScopesOf(token)), null);
    }

    private static bool HasAssuranceLevel(JsonWebToken token, ImmutableArray<string> levels) =>
        token.TryGetPayloadValue<string>("acr", out var level) && levels.Contains(level, StringComparer.Ordinal);

    public void Dispose()
    {
        foreach (var (_, keys) in _known.Values)
        {
            keys.Dispose();
        }
    }

    private TokenValidationParameters ValidationParametersFor(Issuer issuer, ImmutableArray<SecurityKey> keys) =>
        new()
        {
            ValidIssuer = issuer.Address,
            IssuerSigningKeys = keys,
            ValidAlgorithms = algorithms,
            TypeValidator = (type, _, _) => IsAccessToken(type) ? type : throw new SecurityTokenInvalidTypeException(),
            AudienceValidator = (audiences, _, _) =>
                HasExpectedAudience(issuer, [.. audiences.Where(it => it != NoAudience)]),
            RequireExpirationTime = true,
            RequireSignedTokens = true,
            LifetimeValidator = (from, until, _, _) =>
                until > clock.GetUtcNow().UtcDateTime - skew && !(from > clock.GetUtcNow().UtcDateTime + skew),
        };

    /// <summary>
    /// True for an access token. The type is optional (RFC 7519, 5.1), Digdir's access tokens have none, and its case
    /// does not matter (RFC 2045, 5.1).
    /// </summary>
    private static bool IsAccessToken(string? type) =>
        string.IsNullOrEmpty(type) || types.Contains(type, StringComparer.OrdinalIgnoreCase);

    private static bool HasExpectedAudience(Issuer issuer, string[] audiences) =>
        issuer.Audience is { } ours
            ? audiences.Contains(ours, StringComparer.Ordinal)
                || (issuer.About == IssuerKind.Organisations && audiences.Length == 0)
            : audiences.Length == 0;

    private static bool TryParse(string text, [NotNullWhen(true)] out JsonWebToken? token)
    {
        try
        {
            token = new(text);
            return !token.IsEncrypted;
        }
        catch (Exception e) when (e is ArgumentException or SecurityTokenException or JsonException or FormatException)
        {
            token = null;
            return false;
        }
    }

    private static string[] ScopesOf(JsonWebToken token) =>
        token.TryGetPayloadValue<string>("scope", out var scope)
            ? scope.Split(' ', StringSplitOptions.RemoveEmptyEntries)
            : [];

    private static string DescribeFailure(Exception failure) =>
        failure switch
        {
            SecurityTokenInvalidLifetimeException or SecurityTokenNoExpirationException =>
                "it has expired, is not valid yet, or has no expiry",
            SecurityTokenInvalidAudienceException =>
                "it has the wrong audience, or none; request it with this installation's URL as resource",
            SecurityTokenInvalidTypeException => "it has the wrong type",
            _ => "its signature is invalid",
        };

    private static Problem InvalidTokenWithReason(string reason) =>
        InvalidToken with
        {
            Detail = $"The token is invalid: {reason}.",
        };
}
