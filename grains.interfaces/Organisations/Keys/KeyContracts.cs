using System.Text.Json.Serialization;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Ids;
using NetworkBackend.Persons;

namespace NetworkBackend.Keys;

/// <summary>The public id of an API key, e.g. <c>key-1x7c…</c>. Not secret.</summary>
[GenerateSerializer, Immutable, Alias("key-id"), PrefixedFormat("key")]
public readonly partial record struct KeyId(string Value)
{
    /// <summary>Extracts the id from a complete key; null if the text is not a key.</summary>
    public static KeyId? In(string key) =>
        key.Split('_') is ["rbs", var id, { Length: > 0 }] && TryFrom($"key-{id}", out var foundKey) ? foundKey : null;
}

/// <summary>The purpose of a key that is not for an API client.</summary>
public enum KeyPurpose
{
    /// <summary>
    /// A link that signs a person in at the desk, once: <c>/logg-inn?kode=</c> followed by the key. It is valid for up
    /// to 7 days, until the person gets a newer one or its maker's role ends. It has no other permissions.
    /// </summary>
    SignInLink,

    /// <summary>A browser session.</summary>
    Session,

    /// <summary>A passkey (WebAuthn): signs in the person who has the device. It is never presented as a key.</summary>
    Passkey,
}

/// <summary>The permissions of a key.</summary>
/// <param name="Label">
/// A name that its owner chooses. Stored outside of the journal; empty after the key's person was erased.
/// </param>
/// <param name="Organisation">The organisation that it acts for; null for an operator.</param>
/// <param name="Role">The highest role that it grants.</param>
/// <param name="Person">The person who acts; null for a machine client.</param>
/// <param name="Scopes">
/// Limits beyond the role; empty for no limit, <see cref="Caller.NoPermissions"/> for a key without permissions.
/// </param>
/// <param name="Purpose">The purpose; null for a machine client's API key.</param>
[GenerateSerializer, Immutable, Alias("key-request")]
public sealed partial record KeyRequest(
    [Text(100, ErasedBy.Deletion)] string Label,
    OrganisationId? Organisation,
    Role Role,
    PersonId? Person,
    ImmutableArray<string> Scopes,
    DateTimeOffset? Expires,
    KeyPurpose? Purpose = null
)
{
    /// <summary>For a mailed sign-in link and its session: the sign-in address with which they end.</summary>
    [Id(0)]
    public SignInAddressId? SignInAddress { get; init; }

    /// <summary>
    /// The person's <see cref="PersonAccess.Generation"/>, which the server sets at issue. Null counts as 0.
    /// </summary>
    [Id(1)]
    public int? Generation { get; init; }

    /// <summary>
    /// Who made an API key, which the server sets at issue. Null for other purposes, and in keys of earlier releases.
    /// </summary>
    [Id(2), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public KeyMaker? Maker { get; init; }

    /// <summary>
    /// For a sign-in link and its session: the credential that made the link, which the server sets at issue. Null if
    /// the server made it, and in links of earlier releases.
    /// </summary>
    [Id(3), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public KeyId? MadeWith { get; init; }
}

/// <summary>Who has seen the secret of an API key, because they made it or the key with which it was made.</summary>
/// <param name="Leader">The leader; null for an operator.</param>
[GenerateSerializer, Immutable, Alias("key-maker")]
public sealed partial record KeyMaker(PersonId? Leader);

/// <summary>A key without its secret.</summary>
/// <param name="Id">Its public id.</param>
/// <param name="Request">Its permissions.</param>
/// <param name="Secret">The complete key; only in the response to the request that issued it.</param>
/// <param name="IssuedBy">The person who issued it; null for a machine client or the installation itself.</param>
/// <param name="LastUsed">When it last authenticated a request, to the hour; null for never.</param>
/// <param name="Retires">When it expires after its rotation; null if it was not rotated.</param>
/// <param name="Successor">The key that replaced it in a rotation.</param>
[GenerateSerializer, Immutable, Alias("key-view")]
public sealed partial record KeyView(
    KeyId Id,
    KeyRequest Request,
    DateTimeOffset Issued,
    DateTimeOffset? Revoked,
    string? Secret,
    PersonId? IssuedBy,
    DateTimeOffset? LastUsed = null,
    DateTimeOffset? Retires = null,
    KeyId? Successor = null
)
{
    /// <summary>True for a valid API key whose maker no longer leads the organisation. Set in lists only.</summary>
    [Id(0)]
    public bool IsOfFormerLeader { get; init; }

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
public sealed partial record SignInLinkTarget(OrganisationId? Organisation, bool Works)
{
    /// <summary>True if the link was sent to a sign-in address.</summary>
    [Id(0)]
    public bool IsMailed { get; init; }

    /// <summary>The path at the desk for which a mailed link was requested; null for the first page.</summary>
    [Id(1)]
    public string? Page { get; init; }

    /// <summary>The person whom the link signs in; null for an operator's link without one.</summary>
    [Id(2)]
    public PersonId? Person { get; init; }

    /// <summary>That person's name; null if the link no longer works.</summary>
    [Id(3)]
    public string? Name { get; init; }
}
