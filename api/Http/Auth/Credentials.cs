using Microsoft.Extensions.Primitives;
using NetworkBackend.Api.Http.Auth.Tokens;
using NetworkBackend.Keys;

namespace NetworkBackend.Api.Http.Auth;

/// <summary>Authenticates the <c>Authorization</c> header: an API key, or a token of a configured issuer.</summary>
internal sealed class Credentials(IGrainFactory grains, TokenReader tokens, ApiOperations operations) : ISingleton
{
    /// <summary>The maximum length of a token in characters.</summary>
    public const int MaxLength = 8192;

    private const string Scheme = "Bearer ";
    private const string ActingFor = "Acting-For";

    private readonly ValidCredentialCache _cache = new();
    private readonly TokenCallerResolver _tokenResolver = new(grains, operations);

    /// <summary>Returns the caller, or the problem with the credential.</summary>
    public async ValueTask<(Caller? Caller, Problem? Problem)> Authenticate(
        IHeaderDictionary headers,
        CancellationToken cancellation
    )
    {
        var text = ParseBearerToken(headers.Authorization);
        if (!TryReadActingFor(headers[ActingFor], out var actingFor))
        {
            return (null, TokenCallerResolver.NotActingForOrganisation);
        }

        var (caller, problem) = TokenReader.HasJwtFormat(text)
            ? await AuthenticateIssuerToken(text, actingFor, cancellation)
            : await AuthenticateApiKey(text, actingFor, cancellation);
        _cache.RecordValidity(text, problem is not { Status: StatusCodes.Status401Unauthorized });
        return (caller, problem);
    }

    /// <summary>True if the same credential was valid at its last lookup here. It may be invalid by now.</summary>
    public bool WasValidAtLastLookup(StringValues field) => _cache.Contains(ParseBearerToken(field));

    private async ValueTask<(Caller? Caller, Problem? Problem)> AuthenticateIssuerToken(
        string text,
        OrganisationId? actingFor,
        CancellationToken cancellation
    )
    {
        var (claims, problem) = await tokens.Validate(text, cancellation);
        return claims is null ? (null, problem) : await _tokenResolver.ResolveCaller(claims, actingFor, cancellation);
    }

    private async ValueTask<(Caller? Caller, Problem? Problem)> AuthenticateApiKey(
        string text,
        OrganisationId? actingFor,
        CancellationToken cancellation
    )
    {
        if (KeyId.In(text) is not { } key)
        {
            return (null, GatewayProblems.AuthInvalid);
        }

        var outcome = await grains.ApiKey(key).Authenticate(text, cancellation);
        if (!outcome.Succeeded)
        {
            return (null, outcome.Refusal.ToProblem());
        }

        if (actingFor is { } chosenOrganisation && chosenOrganisation != outcome.Value.Organisation)
        {
            return (null, TokenCallerResolver.NotActingForOrganisation);
        }

        return (outcome.Value, null);
    }

    /// <summary>Reads the organisation that a person with several roles wants to act for.</summary>
    private static bool TryReadActingFor(StringValues field, out OrganisationId? organisation)
    {
        organisation = OrganisationId.TryFrom(field.Count == 1 ? field[0] : null, out var namedOrganisation)
            ? namedOrganisation
            : null;
        return field.Count == 0 || organisation is not null;
    }

    private static string ParseBearerToken(StringValues field)
    {
        var text = field.Count == 1 ? field[0]! : "";
        return text.StartsWith(Scheme, StringComparison.OrdinalIgnoreCase) && text.Length <= MaxLength
            ? text[Scheme.Length..].Trim()
            : "";
    }
}
