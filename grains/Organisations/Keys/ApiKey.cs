using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Serialization;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Formats.Prose;
using NetworkBackend.Persons;

namespace NetworkBackend.Keys;

/// <summary>The events of an API key. Their names are stored in the journal permanently.</summary>
[JsonDerivedType(typeof(KeyIssued), "key.issued")]
[JsonDerivedType(typeof(KeyRotated), "key.rotated")]
[JsonDerivedType(typeof(KeyRevoked), "key.revoked")]
internal abstract record KeyEvent;

/// <param name="Request">
/// The key's permissions and expiry. The label is empty, because it can name people; events of releases before 0.4.0
/// have it.
/// </param>
/// <param name="Hash">
/// SHA-256 of the whole key, in lower-case hexadecimal. A plain hash is enough for 160 random bits.
/// </param>
/// <param name="At">The time of issue.</param>
/// <param name="Passkey">The public key that verifies a passkey's signatures; null for other keys.</param>
/// <param name="First">
/// The key from which it descends by rotation. Null before 0.6.0, so those keys keep their own idempotency keys.
/// </param>
internal sealed record KeyIssued(
    KeyRequest Request,
    string Hash,
    DateTimeOffset At,
    string? Passkey = null,
    KeyId? First = null
) : KeyEvent;

/// <param name="Successor">The key that replaces this one.</param>
/// <param name="Until">Until when this key is still valid.</param>
internal sealed record KeyRotated(KeyId Successor, DateTimeOffset Until) : KeyEvent;

internal sealed record KeyRevoked(DateTimeOffset At) : KeyEvent;

/// <summary>The state of an API key.</summary>
internal sealed record ApiKey
{
    /// <summary>The maximum lifetime of an unused sign-in link.</summary>
    public static readonly TimeSpan MaxLinkLifetime = TimeSpan.FromDays(7);

    /// <summary>
    /// The lifetime of a session. Long enough for people who work a few days a month, short enough for a lost phone.
    /// </summary>
    public static readonly TimeSpan SessionLength = TimeSpan.FromDays(180);

    /// <summary>How long a session can also be presented to the API.</summary>
    public static readonly TimeSpan RecentSession = TimeSpan.FromHours(12);

    /// <summary>The lifetime of a session on a shared device: one working day.</summary>
    public static readonly TimeSpan SharedSessionLength = TimeSpan.FromHours(12);

    public static ApiKey None { get; } = new();

    public KeyRequest? Request { get; init; }
    public string Hash { get; init; } = "";
    public string? Passkey { get; init; }
    public DateTimeOffset Issued { get; init; }
    public DateTimeOffset? Revoked { get; init; }
    public KeyId? First { get; init; }
    public KeyId? Successor { get; init; }
    public DateTimeOffset? Retires { get; init; }

    public static string HashOf(string key) => Digest.Of(key);

    public Decision<KeyEvent> Issue(
        Caller by,
        KeyRequest request,
        string hash,
        KeyContext context,
        DateTimeOffset now
    ) =>
        Request switch
        {
            not null => KeyRefusals.Exists,
            _ when request.Role == Role.Operator && !by.IsOperator => KeyRefusals.NotAllowed,
            _ when request.Organisation is { } organisation && !by.MayLead(organisation) => KeyRefusals.NotAllowed,
            _ when request.Organisation is null && request.Role != Role.Operator => by.IsOperator
                ? KeyRefusals.NoOrganisation
                : KeyRefusals.NotAllowed,
            _ when by.HasKeyOfFormerLeader => KeyRefusals.OfFormerLeader,
            _ when ExceedsCallersScopes(by, request) => KeyRefusals.BeyondOwnScopes,
            _ when request is { Organisation: not null, Role: Role.Operator } => KeyRefusals.OperatorOfAnOrganisation,
            _ when request.Role == Role.None => KeyRefusals.NoRole,
            _ when string.IsNullOrWhiteSpace(request.Label) => KeyRefusals.NoLabel,
            _ when request.Expires <= now => KeyRefusals.Expired,
            _ when request.Purpose == KeyPurpose.SignInLink && request.Expires > now + MaxLinkLifetime =>
                KeyRefusals.LinkTooLong,
            _ when request is { Purpose: KeyPurpose.SignInLink, Scopes.IsDefaultOrEmpty: false } =>
                KeyRefusals.LinkWithScopes,
            _ when request is { Purpose: KeyPurpose.SignInLink, Person: null, Role: not Role.Operator } =>
                KeyRefusals.LinkOfNobody,
            _ when request.Organisation is not null && !context.OrganisationExists => KeyRefusals.NoSuchOrganisation,
            _ when request is { Person: not null, Organisation: null } && !context.PersonExists =>
                KeyRefusals.NoSuchPerson,
            _ when request is { Person: not null, Organisation: not null } && context.PersonsRole < request.Role =>
                KeyRefusals.BeyondThePerson,
            _ when KeyRequestFields.All.Check(request) is { } tooLong => tooLong,
            _ when request.Purpose == KeyPurpose.SignInLink => new KeyIssued(
                WithoutLabel(request) with
                {
                    Expires = request.Expires ?? now + MaxLinkLifetime,
                },
                hash,
                now
            ),
            _ => new KeyIssued(WithoutLabel(request), hash, now),
        };

    /// <summary>Issues the key as the successor of another. The caller's permission was checked for that one.</summary>
    public Decision<KeyEvent> Succeed(KeyRequest request, string hash, DateTimeOffset now, KeyId? first = null) =>
        Request is null ? new KeyIssued(WithoutLabel(request), hash, now, First: first) : KeyRefusals.Exists;

    /// <summary>
    /// Replaces the key. The new one shows its person's earlier registrations only if they replaced it themselves.
    /// Leaders can make other keys for the same person, so no key of a person replaces another one of theirs.
    /// </summary>
    public Decision<KeyEvent> Rotate(Caller by, KeyId id, KeyId successor, TimeSpan overlap, DateTimeOffset now) =>
        Request switch
        {
            null => KeyRefusals.NotFound,
            _ when by.Key != id && !MayRevoke(by) => KeyRefusals.NotFound,
            { Role: Role.Operator } when !by.IsOperator => KeyRefusals.NotFound,
            { Purpose: not null } => KeyRefusals.NotFound,
            _ when by.Key != id && by.HasKeyOfFormerLeader => KeyRefusals.OfFormerLeader,
            { Person: { } person } when by.Key != id && by.Person == person => KeyRefusals.NotItself,
            _ when !IsValidAt(now) => KeyRefusals.Ended,
            _ when Successor is not null => KeyRefusals.Rotated,
            _ => new KeyRotated(successor, now + overlap),
        };

    /// <summary>Exchanges a sign-in link for a session.</summary>
    /// <param name="presented">The whole key of the link.</param>
    /// <param name="session">The id of the session's key.</param>
    /// <param name="personsRole">The person's current role; null if the link belongs to no person.</param>
    public Decision<KeyEvent> SignIn(string presented, KeyId session, Role? personsRole, DateTimeOffset now) =>
        Request?.Purpose != KeyPurpose.SignInLink
        || !MatchesSecret(presented)
        || personsRole == Role.None
        || !IsValidAt(now)
            ? KeyRefusals.LinkEnded
            : new KeyRotated(session, now);

    /// <summary>
    /// Where the link leads. Whoever has the complete link may know that, also when it no longer works.
    /// </summary>
    public Outcome<SignInLinkTarget> LinkTarget(string presented, Role? personsRole, DateTimeOffset now) =>
        Request is { Purpose: KeyPurpose.SignInLink } request && MatchesSecret(presented)
            ? new SignInLinkTarget(request.Organisation, IsValidAt(now) && personsRole != Role.None)
            {
                Person = request.Person,
            }
            : KeyRefusals.LinkEnded;

    /// <summary>
    /// Registers a passkey of the caller, which signs them in with their current organisation and role.
    /// </summary>
    public Decision<KeyEvent> AddPasskey(Caller by, KeyRequest request, string passkey, DateTimeOffset now) =>
        Request switch
        {
            not null => KeyRefusals.Exists,
            _ when by.Role == Role.None => KeyRefusals.NotAllowed,
            _ => new KeyIssued(WithoutLabel(request), "", now, passkey),
        };

    /// <summary>The public key of a passkey that signs in: it is valid, and still gives its person a role.</summary>
    public Outcome<string> PublicKeyIfPasskeyValid(Role? personsRole, DateTimeOffset now) =>
        Passkey is { } passkey && IsValidAt(now) && personsRole != Role.None ? passkey : KeyRefusals.LinkEnded;

    /// <summary>The permissions of a session: one device, with the person's role at the time of each request.</summary>
    public KeyRequest SessionRequestFor(SessionDevice device, DateTimeOffset now) =>
        Request! with
        {
            Label = device.Name,
            Purpose = KeyPurpose.Session,
            Expires = now + (device.IsShared ? SharedSessionLength : SessionLength),
            Role = Request is { Person: not null, Organisation: not null } ? Role.Leader : Request!.Role,
        };

    /// <summary>True while the key itself is valid: not revoked, expired or replaced.</summary>
    public bool IsValidAt(DateTimeOffset now) =>
        Request is { } request && Revoked is null && !(request.Expires <= now) && !(Retires <= now);

    /// <summary>
    /// True for the caller's own sessions and passkeys, which they can revoke themselves. Only those for the same
    /// organisation count, because a leader of one organisation must not affect another.
    /// </summary>
    private bool IsCallersOwnSessionOrPasskey(Caller by) =>
        Request
            is { Purpose: KeyPurpose.Session or KeyPurpose.Passkey, Person: { } person, Organisation: var organisation }
        && by.Person == person
        && by.Organisation == organisation;

    private bool MayRevoke(Caller by) =>
        Request!.Organisation is { } organisation ? by.MayLead(organisation) : by.IsOperator;

    public Decision<KeyEvent> Revoke(Caller by, DateTimeOffset now) =>
        Request switch
        {
            null => KeyRefusals.NotFound,
            _ when !MayRevoke(by) && !IsCallersOwnSessionOrPasskey(by) => KeyRefusals.NotFound,
            _ when Revoked is not null => Decision.AlreadySo,
            _ when by.HasKeyOfFormerLeader => KeyRefusals.OfFormerLeader,
            _ => new KeyRevoked(now),
        };

    /// <summary>
    /// Authenticates the caller. The refusal is always the same, so that it reveals nothing about the key.
    /// </summary>
    public Outcome<Caller> Authenticate(KeyId id, string presented, Role? personsRole, DateTimeOffset now) =>
        MatchesSecret(presented) ? HolderAt(id, personsRole, now) : KeyRefusals.Unknown;

    /// <summary>The caller that the key stands for, while it is valid.</summary>
    public Outcome<Caller> HolderAt(KeyId id, Role? personsRole, DateTimeOffset now)
    {
        if (Request is not { Purpose: not KeyPurpose.SignInLink } request)
        {
            return KeyRefusals.Unknown;
        }

        if (!IsValidAt(now) || personsRole == Role.None)
        {
            return KeyRefusals.Unknown;
        }

        var role = personsRole < request.Role ? personsRole.Value : request.Role;
        return new Caller(request.Person, request.Organisation, role, request.Scopes, id)
        {
            IsOldSession = request.Purpose == KeyPurpose.Session && now - Issued > RecentSession,
            FirstKey = First,
        };
    }

    /// <summary>The label is stored beside the event log, see <see cref="KeyLabels"/>.</summary>
    private static KeyRequest WithoutLabel(KeyRequest request) => request with { Label = "" };

    /// <summary>No scopes means no limit, for the caller as for the new key.</summary>
    private static bool ExceedsCallersScopes(Caller by, KeyRequest request) =>
        !by.Scopes.IsDefaultOrEmpty
        && (request.Scopes.IsDefaultOrEmpty || request.Scopes.Except(by.Scopes).Except(Caller.NoPermissions).Any());

    private bool MatchesSecret(string presented) =>
        CryptographicOperations.FixedTimeEquals(
            Encoding.ASCII.GetBytes(HashOf(presented)),
            Encoding.ASCII.GetBytes(Hash)
        );

    public ApiKey With(KeyEvent change) =>
        change switch
        {
            KeyIssued issued => this with
            {
                Request = WithoutLabel(issued.Request),
                Hash = issued.Hash,
                Issued = issued.At,
                Passkey = issued.Passkey,
                First = issued.First,
            },
            KeyRotated rotated => this with { Successor = rotated.Successor, Retires = rotated.Until },
            KeyRevoked revoked => this with { Revoked = revoked.At },
            _ => this,
        };

    public KeyView ToView(KeyId id, string? secret, PersonId? issuedBy) =>
        new(id, Request!, Issued, Revoked, secret, issuedBy) { Retires = Retires, Successor = Successor };
}

/// <summary>Facts from other grains that issuing a key needs.</summary>
/// <param name="PersonsRole">The person's role in the organisation.</param>
/// <param name="PersonExists">For an operator's key: the person is registered and was not erased.</param>
internal sealed record KeyContext(bool OrganisationExists, Role PersonsRole, bool PersonExists = false);
