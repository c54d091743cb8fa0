using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Ids;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Persons;

namespace NetworkBackend.Keys;

/// <summary>The public id of an API key, e.g. <c>key-1x7c…</c>. Not secret.</summary>
[GenerateSerializer, Immutable, Alias("key-id"), PrefixedFormat("key")]
public readonly partial record struct KeyId(string Value)
{
    /// <summary>Extracts the id from a complete key; null if the text is not a key.</summary>
    public static KeyId? In(string key) => key.Split('_') is ["rbs", var id, { Length: > 0 }] && TryFrom($"key-{id}", out var found) ? found : null;
}

/// <summary>The purpose of a key that is not for an API client.</summary>
public enum KeyPurpose
{
    /// <summary>
    /// A link that signs a person in at the desk, once: <c>/logg-inn?kode=</c> followed by the key. It is valid for up to 7 days, and has no other permissions.
    /// </summary>
    SignInLink,

    /// <summary>A browser session.</summary>
    Session,

    /// <summary>A passkey (WebAuthn): signs in the person who has the device. It is never presented as a key.</summary>
    Passkey,
}

/// <summary>The permissions of a key.</summary>
/// <param name="Label">A name that its owner chooses. Stored outside of the journal; empty after the key's person was erased.</param>
/// <param name="Organisation">The organisation that it acts for; null for an operator.</param>
/// <param name="Role">The highest role that it grants.</param>
/// <param name="Person">The person who acts; null for a machine client.</param>
/// <param name="Scopes">Limits beyond the role; empty for no limit, <see cref="Caller.NoPermissions"/> for a key without permissions.</param>
/// <param name="Expires">When it expires.</param>
/// <param name="Purpose">The purpose; null for a machine client's API key.</param>
[GenerateSerializer, Immutable, Alias("key-request")]
public sealed partial record KeyRequest(
    [Text(100, ErasedBy.Deletion)] string Label,
    OrganisationId? Organisation,
    Role Role,
    PersonId? Person,
    ImmutableArray<string> Scopes,
    DateTimeOffset? Expires,
    KeyPurpose? Purpose = null);

/// <summary>A key without its secret.</summary>
/// <param name="Id">Its public id.</param>
/// <param name="Request">Its permissions.</param>
/// <param name="Issued">When it was issued.</param>
/// <param name="Revoked">When it was revoked.</param>
/// <param name="Secret">The complete key; only in the response to the request that issued it.</param>
/// <param name="IssuedBy">The person who issued it; null for a machine client or the installation itself.</param>
/// <param name="LastUsed">When it last authenticated a request, to the hour; null for never.</param>
/// <param name="Retires">When it expires after its rotation; null if it was not rotated.</param>
/// <param name="Successor">The key that replaced it in a rotation.</param>
[GenerateSerializer, Immutable, Alias("key-view")]
public sealed partial record KeyView(
    KeyId Id, KeyRequest Request, DateTimeOffset Issued, DateTimeOffset? Revoked, string? Secret, PersonId? IssuedBy, DateTimeOffset? LastUsed = null,
    DateTimeOffset? Retires = null, KeyId? Successor = null)
{
    /// <summary>Omits the secret, so that logs never contain it.</summary>
    public override string ToString() => $"KeyView {{ Id = {Id} }}";
}

/// <summary>A browser that signs in.</summary>
/// <param name="Name">Its name in the list of sessions, 1 to 100 characters.</param>
/// <param name="IsShared">True for a shared device; the session then ends on the same day.</param>
[GenerateSerializer, Immutable, Alias("session-device")]
public sealed partial record SessionDevice(string Name, bool IsShared);

/// <summary>Where a sign-in link leads.</summary>
/// <param name="Organisation">The organisation; null for the installation.</param>
/// <param name="Works">False if the link was used or revoked, or has expired.</param>
[GenerateSerializer, Immutable, Alias("sign-in-link-target")]
public sealed partial record SignInLinkTarget(OrganisationId? Organisation, bool Works);

/// <summary>An API key. Keyed by <see cref="KeyId"/>.</summary>
[Alias("key")]
public interface IKeyGrain : IGrainWithStringKey
{
    /// <summary>Issues the key. For operators, and for leaders within their own organisation and role.</summary>
    [Alias("issue")] Task<Outcome<KeyView>> Issue(Command command, KeyRequest request, CancellationToken cancellation);

    /// <summary>Issues the key like <see cref="Issue"/>, with the next code of a <see cref="SignInChain"/>.</summary>
    [Alias("issue-after")]
    Task<Outcome<KeyView>> IssueAfter(Command command, KeyRequest request, string code, CancellationToken cancellation);

    /// <summary>Revokes the key, effective from the next request. Idempotent.</summary>
    [Alias("revoke")] Task<Outcome<KeyView>> Revoke(Command command, CancellationToken cancellation);

    /// <summary>Revokes the key and all its successors, in case it was rotated by somebody who had stolen it. Safe to repeat, also after a crash.</summary>
    [Alias("revoke-with-successors")] Task<Outcome<KeyView>> RevokeWithSuccessors(Command command, CancellationToken cancellation);

    /// <summary>
    /// Rotates the key: issues a successor with the same permissions, and lets both work for a while. For the organisation's leaders, operators and the holder
    /// of the key. A key can be rotated once. Safe to repeat, also after a crash.
    /// </summary>
    /// <param name="command">The command.</param>
    /// <param name="successor">The id of the new key.</param>
    /// <param name="overlap">How long both keys work.</param>
    /// <param name="cancellation">Cancels the call.</param>
    [Alias("rotate")] Task<Outcome<KeyView>> Rotate(Command command, KeyId successor, TimeSpan overlap, CancellationToken cancellation);

    /// <summary>Issues this key as the successor of another one, whose grain has checked the permission.</summary>
    [Alias("succeed")] Task<Outcome<KeyView>> Succeed(Command command, KeyRequest request, CancellationToken cancellation);

    /// <summary>The same after a rotation: this key shares the idempotency keys of <paramref name="first"/>.</summary>
    [Alias("inherit")] Task<Outcome<KeyView>> Inherit(Command command, KeyRequest request, KeyId first, CancellationToken cancellation);

    /// <summary>
    /// Exchanges a sign-in link for a browser session. A link works once, then gives <c>auth.link_ended</c>. Repeating the command returns the same session,
    /// e.g. after a double click.
    /// </summary>
    /// <param name="command">The command. The caller is the person whom the link was made for.</param>
    /// <param name="presented">The complete key of the link.</param>
    /// <param name="session">The id of the new session.</param>
    /// <param name="device">The browser.</param>
    /// <param name="cancellation">Cancels the call.</param>
    [Alias("sign-in")] Task<Outcome<KeyView>> SignIn(Command command, string presented, KeyId session, SessionDevice device, CancellationToken cancellation);

    /// <summary>Returns whose a sign-in link is, also when it no longer works; <c>auth.link_ended</c> to everybody without the complete link.</summary>
    [Alias("link-target")] Task<Outcome<SignInLinkTarget>> LinkTarget(string presented, CancellationToken cancellation);

    /// <summary>Registers a passkey from the caller's device, for the organisation that the caller acts for.</summary>
    /// <param name="command">The command.</param>
    /// <param name="device">The name of the device, 1 to 100 characters.</param>
    /// <param name="passkey">The public credential that verifies its signatures; not secret.</param>
    /// <param name="cancellation">Cancels the call.</param>
    [Alias("add-passkey")] Task<Outcome<KeyView>> AddPasskey(Command command, string device, string passkey, CancellationToken cancellation);

    /// <summary>Returns the public credential of a passkey; <c>auth.link_ended</c> if there is no valid one.</summary>
    [Alias("passkey")] Task<Outcome<string>> Passkey(CancellationToken cancellation);

    /// <summary>Creates a browser session after the gateway has verified a passkey.</summary>
    [Alias("sign-in-with-passkey")] Task<Outcome<KeyView>> SignInWithPasskey(
        Command command, KeyId session, SessionDevice device, CancellationToken cancellation);

    /// <summary>Returns this key to a caller who authenticated with it; <c>key.not_found</c> to everybody else.</summary>
    [Alias("current")] Task<Outcome<KeyView>> Current(Caller by, CancellationToken cancellation);

    /// <summary>
    /// Authenticates a presented key and returns its caller; <see cref="RefusalKind.Unauthenticated"/> if it is wrong, revoked or expired, or if its person no
    /// longer acts for the organisation.
    /// </summary>
    [Alias("authenticate")] Task<Outcome<Caller>> Authenticate(string presented, CancellationToken cancellation);
}

/// <summary>Stores a WebAuthn challenge for some minutes, so that each response counts once on any gateway. Keyed by an unguessable name.</summary>
[Alias("sign-in-attempt")]
public interface ISignInAttemptGrain : IGrainWithStringKey
{
    /// <summary>Stores the challenge, in memory only. If the silo stops, the person has to try again.</summary>
    [Alias("begin")] Task Begin(string asked, CancellationToken cancellation);

    /// <summary>Returns the challenge once; null from then on, and after five minutes.</summary>
    [Alias("end")] Task<string?> End(CancellationToken cancellation);
}

/// <summary>Lists keys. Stateless; any key works.</summary>
[Alias("key-queries"), GrainKey('q', "keys")]
public interface IKeyQueries : IGrainWithStringKey
{
    /// <summary>Returns keys by id, after a cursor: all for operators, those of their own organisation for leaders.</summary>
    [Alias("list")] Task<Outcome<ImmutableArray<KeyView>>> List(Caller by, string? after, int limit, CancellationToken cancellation);

    /// <summary>Returns an organisation's valid keys that belong to no person, newest first. Empty except for its leaders.</summary>
    [Alias("of-programs")] Task<ImmutableArray<KeyView>> OfPrograms(Caller by, OrganisationId organisation, CancellationToken cancellation);

    /// <summary>Returns the caller's own sessions and passkeys for the same organisation, newest first.</summary>
    [Alias("sessions")] Task<ImmutableArray<KeyView>> Sessions(Caller by, CancellationToken cancellation);

    /// <summary>
    /// Returns the role that an earlier caller has now. That of a person is the current one, and signing out does not end it; that of a machine client is that
    /// of its key.
    /// </summary>
    [Alias("role-now")] Task<Role> RoleNow(Caller by, CancellationToken cancellation);
}
