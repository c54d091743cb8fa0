using NetworkBackend.Keys;
using NetworkBackend.Persons;

namespace NetworkBackend.Callers;

/// <summary>A caller's role in an organisation. Each role includes the permissions of those before it.</summary>
public enum Role
{
    /// <summary>No permissions: the public.</summary>
    None,

    /// <summary>Reads what the organisation may see.</summary>
    Reader,

    /// <summary>Edits and responds for the organisation.</summary>
    Editor,

    /// <summary>Also manages the organisation's people and keys.</summary>
    Leader,

    /// <summary>Administers the installation; belongs to no organisation.</summary>
    Operator,
}

/// <summary>
/// The authenticated caller: a person or a machine client, acting for an organisation in a role. The gateway creates it
/// from the credentials, and every command carries it.
/// </summary>
/// <param name="Person">The person; null for a machine client.</param>
/// <param name="Organisation">The organisation that they act for; null for the public and for operators.</param>
/// <param name="Role">The role in that organisation.</param>
/// <param name="Scopes">
/// The scopes of the credential; empty for no limit beyond the role, <see cref="NoPermissions"/> for none at all.
/// </param>
/// <param name="Key">The API key, for the audit log and to separate idempotency keys.</param>
/// <param name="IsOldSession">True for a browser session that began more than 12 hours ago. It is valid at the desk
/// only, which asks for a new sign-in before personal data.</param>
[GenerateSerializer, Immutable, Alias("caller")]
public sealed partial record Caller(
    PersonId? Person,
    OrganisationId? Organisation,
    Role Role,
    ImmutableArray<string> Scopes,
    KeyId? Key,
    bool IsOldSession = false
)
{
    /// <summary>The permission to learn who takes part in activities.</summary>
    public const string RegistrationsScope = "registrations.read";

    /// <summary>
    /// The scopes of a credential that has no permissions. An empty list cannot say this: it is stored for keys that
    /// have all permissions of their role.
    /// </summary>
    public static ImmutableArray<string> NoPermissions { get; } = ["none"];

    /// <summary>The anonymous public.</summary>
    public static Caller Public { get; } = new(Person: null, Organisation: null, Role.None, Scopes: [], Key: null);

    /// <summary>The installation itself, with an operator's permissions.</summary>
    public static Caller System { get; } = new(Person: null, Organisation: null, Role.Operator, Scopes: [], Key: null);

    /// <summary>
    /// The key from which this one descends by rotation, and whose idempotency keys it shares; null for none.
    /// </summary>
    [Id(0)]
    public KeyId? FirstKey { get; init; }

    /// <summary>
    /// The person's <see cref="PersonAccess.Generation"/> when the caller was authenticated; null if unknown.
    /// </summary>
    [Id(1)]
    public int? Generation { get; init; }

    /// <summary>For an API key: the leader who made it; null if an operator did, and for other credentials.</summary>
    [Id(2)]
    public PersonId? KeyMaker { get; init; }

    /// <summary>
    /// True if <see cref="KeyMaker"/> no longer leads the organisation. They may have kept a copy of the key, so it
    /// lacks <see cref="RegistrationsScope"/>, and gives nobody access.
    /// </summary>
    [Id(3)]
    public bool HasKeyOfFormerLeader { get; init; }

    public bool IsOperator => Role == Role.Operator;

    /// <summary>
    /// True if the credential allows a permission, as far as the role does. The only place that compares scopes, so
    /// that all checks agree.
    /// </summary>
    public bool HasScope(string permission)
    {
        if (HasKeyOfFormerLeader && permission == RegistrationsScope)
        {
            return false;
        }

        if (Scopes.IsDefaultOrEmpty || Scopes.Contains(permission))
        {
            return true;
        }

        // Opening hours are a part of a centre.
        return permission == "hours.write" && Scopes.Contains("centres.write");
    }

    /// <summary>True if the caller may read what the organisation may see.</summary>
    public bool MayReadFor(OrganisationId organisation) =>
        IsOperator || (Organisation == organisation && Role >= Role.Reader);

    /// <summary>True if the caller may edit and respond for the organisation.</summary>
    public bool MayEditFor(OrganisationId organisation) =>
        IsOperator || (Organisation == organisation && Role >= Role.Editor);

    /// <summary>True if the caller may manage the organisation's people and keys.</summary>
    public bool MayLead(OrganisationId organisation) =>
        IsOperator || (Organisation == organisation && Role >= Role.Leader);
}

/// <summary>A request to change something, with what makes it idempotent.</summary>
/// <param name="By">The caller.</param>
/// <param name="Id">
/// The idempotency key: a command is executed once, and repeating it returns the first response.
/// </param>
/// <param name="Fingerprint">
/// A digest of the request. The same id with another fingerprint is refused with
/// <see cref="Outcomes.RefusalKind.Mismatch"/>.
/// </param>
/// <param name="Expected">
/// The version that the request is based on; 0 if the resource must not exist yet, null for any.
/// </param>
[GenerateSerializer, Immutable, Alias("command")]
public sealed partial record Command(Caller By, string Id, string Fingerprint, long? Expected = null)
{
    /// <summary>
    /// True if only the clock causes it. A restore does not repeat what it erases: the clock may have been wrong.
    /// </summary>
    [Id(0)]
    public bool IsExpiry { get; init; }

    /// <summary>True if staff gave it at the desk.</summary>
    [Id(1)]
    public bool IsFromDesk { get; init; }

    /// <summary>A command that the server gives itself. No request lies behind it, so it has no fingerprint.</summary>
    public static Command Internal(Caller by, string id) => new(by, id, Fingerprint: "");

    /// <summary>A further command that this one causes. It is repeated with it, and expects no version.</summary>
    public Command Step(string name) => this with { Id = $"{Id}:{name}", Expected = null };
}
