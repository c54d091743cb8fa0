using System.Text.Json.Serialization;

namespace NetworkBackend.Api.Http.Auth.Tokens;

/// <summary>What the tokens of an issuer are about.</summary>
internal enum IssuerKind
{
    /// <summary>People who sign in. <c>sub</c> is linked to a person.</summary>
    Persons,

    /// <summary>Programs of organisations. <c>consumer</c> has the organisation number (Maskinporten).</summary>
    Organisations,
}

/// <summary>An identity provider whose tokens are accepted, from the file of the option <c>--issuers</c>.</summary>
internal sealed record Issuer
{
    /// <summary>Its name here: a-z, 0-9 and hyphens.</summary>
    [JsonRequired]
    public string Name { get; init; } = "";

    /// <summary>The exact value of <c>iss</c>.</summary>
    [JsonRequired, JsonPropertyName("issuer")]
    public string Address { get; init; } = "";

    /// <summary>What its tokens are about.</summary>
    [JsonRequired]
    public IssuerKind About { get; init; }

    /// <summary>
    /// The required value of <c>aud</c>. Optional for organisations: tokens must then have no audience.
    /// </summary>
    public string? Audience { get; init; }

    /// <summary>For organisations: the part before the colon in the scopes of this installation.</summary>
    public string? ScopePrefix { get; init; }

    /// <summary>
    /// For persons: the accepted levels of assurance, as in <c>acr</c>. Without it, every token is accepted.
    /// </summary>
    public ImmutableArray<string>? Acr { get; init; }

    /// <summary>
    /// The URL of its metadata. The default follows from its URL: RFC 8414 for organisations, OpenID Connect Discovery
    /// for persons.
    /// </summary>
    public Uri? Metadata { get; init; }

    /// <summary>The URL of its metadata.</summary>
    internal Uri MetadataAddress =>
        Metadata
        ?? new(
            $"{Address.TrimEnd('/')}/.well-known/{(About == IssuerKind.Organisations ? "oauth-authorization-server" : "openid-configuration")}"
        );

    /// <summary>The first error in the configuration; null if it is valid.</summary>
    internal string? FindConfigurationError() =>
        this switch
        {
            _ when !Ids.IdShape.IsSlug(Name) => "needs a name of a-z, 0-9 and hyphens",
            _ when !IsHttpsOrLoopback(Address) => "needs an issuer: an https address, as it stands in iss",
            { Metadata: { } metadata } when !IsHttpsOrLoopback(metadata.OriginalString) =>
                "has metadata that is no https address",
            { About: IssuerKind.Persons, Audience: not { Length: > 0 } } =>
                "needs an audience, so that tokens for others are not taken",
            { About: IssuerKind.Persons, ScopePrefix: not null } => "has a scopePrefix, which is for organisations",
            { Acr: { } levels }
                when About == IssuerKind.Organisations
                    || levels.IsDefaultOrEmpty
                    || !levels.All(IsValidAssuranceLevel) =>
                "has an acr that is no list of levels, or is for organisations",
            { About: IssuerKind.Organisations, ScopePrefix: not { Length: > 0 } } =>
                "needs a scopePrefix, as in prefix:read",
            _ => null,
        };

    /// <summary>True for a value that is allowed in a challenge.</summary>
    private static bool IsValidAssuranceLevel(string? level) =>
        level is { Length: > 0 } && level.All(it => it is > ' ' and <= '~' and not '"' and not '\\');

    /// <summary>True for https, and for http on this machine.</summary>
    internal static bool IsHttpsOrLoopback(string address) =>
        Uri.TryCreate(address, UriKind.Absolute, out var uri)
        && (uri.Scheme == "https" || (uri.Scheme == "http" && uri.IsLoopback));
}
