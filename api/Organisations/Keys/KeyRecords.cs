using System.ComponentModel.DataAnnotations;
using System.Reflection;
using System.Text.Json.Serialization;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Keys;
using NetworkBackend.Persons;

namespace NetworkBackend.Api.Keys;

/// <summary>The maximum role of a key.</summary>
internal enum KeyRole
{
    Reader = Role.Reader,
    Editor = Role.Editor,
    Leader = Role.Leader,
    Operator = Role.Operator,
}

/// <summary>An API key to issue.</summary>
internal sealed record KeyBody
{
    public static Problem ScopeBeyondRole { get; } =
        new(422, "key.scope_beyond_role", "Use only scopes that the key's role has. The response lists them.");

    /// <summary>
    /// A label to recognise the key. It is erased with the key's person. Name nobody in the label of a key without a
    /// person.
    /// </summary>
    [StringLength(KeyRequestLimits.Label, MinimumLength = 1)]
    public required string Label { get; init; }

    /// <summary>The organisation for which the key acts. Omit it for an operator's key.</summary>
    public OrganisationId? Organisation { get; init; }

    public required KeyRole Role { get; init; }

    /// <summary>The person who uses the key. Omit it for a machine client.</summary>
    public PersonId? Person { get; init; }

    /// <summary>
    /// The permissions to which the key is limited: an empty list for none. Omit it for all permissions of the role.
    /// </summary>
    [MaxLength(50), Distinct]
    public ImmutableArray<Permission>? Scopes { get; init; }

    /// <summary>When the key expires. Omit it for a key without expiry.</summary>
    public DateTimeOffset? Expires { get; init; }

    /// <summary>
    /// Set it to <c>sign-in-link</c> for a link that signs the person in at the desk: <c>/logg-inn?kode=</c> followed
    /// by the key. It ends the person's earlier unused link for the same organisation. An unused link ends when its
    /// maker's role ends, or the API key with which it was made. Omit it for an API key.
    /// </summary>
    [OneOf("sign-in-link")]
    public string? Purpose { get; init; }

    /// <summary>Why this role cannot have these scopes; null if it can.</summary>
    public Problem? CheckScopesFitRole(ApiOperations operations)
    {
        if ((Scopes ?? []).All(scope => operations.GrantablePermissionsFor((Role)Role).Contains(scope.Name)))
        {
            return null;
        }

        var permissions = operations.GrantablePermissionsFor((Role)Role);
        return ScopeBeyondRole with { Detail = $"The role has these scopes: {string.Join(", ", permissions)}." };
    }

    public KeyRequest ToGrainKeyRequest() =>
        new(Label, Organisation, (Role)Role, Person, ScopeNames(), Expires)
        {
            Purpose = Purpose is null ? null : KeyPurpose.SignInLink,
        };

    private ImmutableArray<string> ScopeNames() =>
        Scopes switch
        {
            null => [],
            [] => Caller.NoPermissions,
            { } some => [.. some.Select(scope => scope.Name)],
        };
}

/// <summary>Options for the rotation of a key.</summary>
internal sealed record KeyRotation : IOptionalBody
{
    /// <summary>The default overlap: one day to replace the old key everywhere.</summary>
    public const int UsualHours = 24;

    /// <summary>For how many hours the old key stays valid. Default 24; 0 makes it invalid immediately.</summary>
    [Range(0, 720)]
    public int? OverlapHours { get; init; }
}

/// <summary>Options for the revocation of a key.</summary>
internal sealed record KeyRevocation(bool WithSuccessors, Problem? Problem)
    : IBoundParameter,
        IEndpointParameterMetadataProvider
{
    public static ValueTask<KeyRevocation?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        return new(
            new KeyRevocation(
                query.ReadEnum<BooleanParameter>("successors") == BooleanParameter.True,
                query.CombinedErrorsProblem
            )
        );
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder) =>
        builder.DocumentOptionalQueryParameter(
            "successors",
            "true also revokes every key that this one was rotated to. "
                + "For a program's key, use it only if somebody else has rotated it.",
            typeof(BooleanParameter)
        );
}

/// <summary>
/// An API key. The field <c>key</c> is returned only by the request that issued it. <c>issuedBy</c> is null for a
/// machine client or the server itself. An empty <c>scopes</c> means no permissions if <c>limited</c> is true,
/// otherwise all permissions of the role. <c>label</c> is empty after the key's person was erased.
/// <c>needsReplacement</c> is true for a valid key whose maker no longer leads the organisation. Such a key lacks
/// <c>registrations.read</c>, whatever <c>scopes</c> says.
/// </summary>
internal sealed record KeyResponse(
    KeyId Id,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Key,
    string Label,
    OrganisationId? Organisation,
    KeyRole Role,
    PersonId? Person,
    ImmutableArray<Permission> Scopes,
    DateTimeOffset Issued,
    PersonId? IssuedBy,
    DateTimeOffset? Expires,
    DateTimeOffset? Revoked,
    DateTimeOffset? LastUsed,
    DateTimeOffset? Retires,
    KeyId? Successor,
    KeyPurpose? Purpose,
    bool Limited,
    bool NeedsReplacement
) : ISensitive
{
    public static KeyResponse From(KeyView view) =>
        new(
            Id: view.Id,
            Key: view.Secret,
            Label: view.Request.Label,
            Organisation: view.Request.Organisation,
            Role: (KeyRole)view.Request.Role,
            Person: view.Request.Person,
            Scopes: [.. view.Request.Scopes.Except(Caller.NoPermissions).Select(scope => new Permission(scope))],
            Issued: view.Issued,
            IssuedBy: view.IssuedBy,
            Expires: view.Request.Expires,
            Revoked: view.Revoked,
            LastUsed: view.LastUsed,
            Retires: view.Retires,
            Successor: view.Successor,
            Purpose: view.Request.Purpose,
            Limited: !view.Request.Scopes.IsDefaultOrEmpty,
            NeedsReplacement: view.IsOfFormerLeader
        );

    public override string ToString() => $"KeyResponse {{ Id = {Id} }}";
}

/// <summary>The permissions of the caller's credential.</summary>
/// <param name="Id">
/// The key's id. Null for a token of an external issuer, as are <c>label</c> and the times.
/// </param>
/// <param name="Organisation">
/// The organisation for which it acts, to be used as <c>owner</c> in requests. Null for an operator.
/// </param>
/// <param name="Role">The role in the organisation.</param>
/// <param name="Person">The person; null for a machine client.</param>
/// <param name="Permissions">The permissions: those of the role, limited by the key's scopes.</param>
/// <param name="Label">The text by which people recognise the key. Null for a token of an external issuer.</param>
/// <param name="Issued">When the key was issued.</param>
/// <param name="Expires">When the key expires; null for never.</param>
/// <param name="Retires">When the key stops working after a rotation; null if it was not rotated.</param>
/// <param name="NeedsReplacement">
/// True if the leader who made the key no longer leads the organisation. It then lacks <c>registrations.read</c>.
/// </param>
internal sealed record CurrentKeyResponse(
    KeyId? Id,
    OrganisationId? Organisation,
    KeyRole Role,
    PersonId? Person,
    ImmutableArray<Permission> Permissions,
    string? Label,
    DateTimeOffset? Issued,
    DateTimeOffset? Expires,
    DateTimeOffset? Retires,
    bool NeedsReplacement
) : ISensitive
{
    public static CurrentKeyResponse Of(Caller caller, KeyView? key, ApiOperations operations) =>
        new(
            Id: key?.Id,
            Organisation: caller.Organisation,
            Role: (KeyRole)caller.Role,
            Person: caller.Person,
            Permissions:
            [
                .. operations
                    .GrantablePermissionsFor(caller.Role)
                    .Where(caller.HasScope)
                    .Select(it => new Permission(it)),
            ],
            Label: key?.Request.Label,
            Issued: key?.Issued,
            Expires: key?.Request.Expires,
            Retires: key?.Retires,
            NeedsReplacement: caller.HasKeyOfFormerLeader
        );
}

/// <summary>A page of keys.</summary>
internal sealed record KeyListResponse(ImmutableArray<KeyResponse> Items, string? Next) : IPaged, ISensitive
{
    public static KeyListResponse From(ListResponse<KeyResponse> list) => new(list.Items, list.Next);
}
