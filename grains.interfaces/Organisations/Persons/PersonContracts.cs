using NetworkBackend.Activities;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Ids;
using NetworkBackend.Keys;
using NetworkBackend.UnsavedTexts;

namespace NetworkBackend.Persons;

/// <summary>The id of a person, e.g. <c>per-8d2m…</c>. It does not reveal who it is.</summary>
[GenerateSerializer, Immutable, Alias("person-id"), PrefixedFormat("per")]
public readonly partial record struct PersonId(string Value);

/// <summary>The id of a sign-in address. It is random, and new each time that an address is set.</summary>
[GenerateSerializer, Immutable, Alias("sign-in-address-id"), PrefixedFormat("adr")]
public readonly partial record struct SignInAddressId(string Value);

/// <summary>A person's details. Stored outside of the journal, so that they can be erased.</summary>
/// <param name="Email">E-mail address, if given.</param>
[GenerateSerializer, Immutable, Alias("person-details")]
public sealed partial record PersonDetails(
    [Text(200, ErasedBy.Deletion)] string Name,
    [Text(320, ErasedBy.Deletion, Kind = TextKind.Email)] string? Email
);

/// <summary>A correction of a person's details.</summary>
/// <param name="Name">1 to 200 characters; null to keep it.</param>
/// <param name="Email">An e-mail address; empty to remove it, null to keep it.</param>
[GenerateSerializer, Immutable, Alias("person-correction")]
public sealed partial record PersonCorrection(string? Name, string? Email);

/// <summary>A person's role in an organisation.</summary>
[GenerateSerializer, Immutable, Alias("authority")]
public sealed partial record Authority(OrganisationId Organisation, Role Role);

/// <summary>A person's role in an organisation, and which of their credentials count there.</summary>
/// <param name="Generation">The number that new credentials carry. It rises whenever the earlier sign-ins end.</param>
/// <param name="OldestGeneration">API keys with a lower number have ended.</param>
[GenerateSerializer, Immutable, Alias("person-access")]
public sealed partial record PersonAccess(Role Role, int Generation, int OldestGeneration)
{
    /// <summary>How often an editor's or leader's role was lowered to a reader's. Each time ends door links.</summary>
    [Id(0)]
    public int Demotions { get; init; }
}

/// <summary>A person's account in one organisation.</summary>
[GenerateSerializer, Immutable, Alias("staff-account")]
public sealed partial record StaffAccount(PersonId Person, OrganisationId Organisation);

/// <summary>A link to an external identity provider.</summary>
/// <param name="Issuer">The provider's name in this installation's configuration.</param>
/// <param name="With">The API key that linked it. A key links one identity of an issuer.</param>
[GenerateSerializer, Immutable, Alias("linked-identity")]
public sealed partial record LinkedIdentity(string Issuer, DateTimeOffset Linked, KeyId? With = null);

/// <summary>To whom an identity is linked, and where it signs them in.</summary>
/// <param name="Organisation">The only organisation for which it counts; null for all of the person's.</param>
/// <param name="Credential">
/// Tells the identity from the person's others. Random, so it says nothing about whom a token is about.
/// </param>
[GenerateSerializer, Immutable, Alias("identity-link")]
public sealed partial record IdentityLink(PersonId Person, OrganisationId? Organisation, string Credential)
{
    /// <summary>True if the identity counts for an organisation; null for all of the person's.</summary>
    public bool CountsFor(OrganisationId? organisation) => Organisation is null || Organisation == organisation;
}

/// <summary>A person.</summary>
/// <param name="Version">Increases with every change.</param>
/// <param name="Details">Name and e-mail address; null after erasure.</param>
/// <param name="Authorities">The organisations that the person acts for, with roles.</param>
[GenerateSerializer, Immutable, Alias("person-view")]
public sealed partial record PersonView(
    PersonId Id,
    long Version,
    PersonDetails? Details,
    ImmutableArray<Authority> Authorities
)
{
    /// <summary>The linked identity providers, oldest first.</summary>
    [Id(0)]
    public ImmutableArray<LinkedIdentity> Identities { get; init; } = [];
}

/// <summary>A journal entry by or about a person.</summary>
/// <param name="Position">The position in the journal.</param>
/// <param name="At">When it happened.</param>
/// <param name="Type">The event type, e.g. <c>update.published</c>.</param>
/// <param name="Of">The resource: a concept's name, a slash and the key.</param>
/// <param name="Person">The person who did it; null for a machine client or the installation itself.</param>
/// <param name="Organisation">The organisation that they acted for.</param>
/// <param name="Role">The role that they acted in.</param>
[GenerateSerializer, Immutable, Alias("person-act")]
public sealed partial record PersonAct(
    long Position,
    DateTimeOffset At,
    string Type,
    string Of,
    PersonId? Person,
    OrganisationId? Organisation,
    string Role
);

/// <summary>All data about a person (GDPR article 15).</summary>
/// <param name="Person">The person, with organisations and roles.</param>
/// <param name="Keys">The person's API keys, without secrets.</param>
/// <param name="Acts">Journal entries by and about the person, newest first.</param>
[GenerateSerializer, Immutable, Alias("person-export")]
public sealed partial record PersonExport(
    PersonView Person,
    ImmutableArray<KeyView> Keys,
    ImmutableArray<PersonAct> Acts
)
{
    /// <summary>The person's registrations for activities, until these are erased.</summary>
    [Id(0)]
    public ImmutableArray<PersonRegistration> Registrations { get; init; } = [];

    /// <summary>What the person typed at the desk and has not saved.</summary>
    [Id(1)]
    public ImmutableArray<UnsavedText> Unsaved { get; init; } = [];

    /// <summary>The person's stored sign-in addresses, including unconfirmed ones.</summary>
    [Id(2)]
    public ImmutableArray<PersonSignInAddress> SignInAddresses { get; init; } = [];
}

/// <summary>An e-mail address for signing in at an organisation.</summary>
[GenerateSerializer, Immutable, Alias("person-sign-in-address")]
public sealed partial record PersonSignInAddress(OrganisationId Organisation, string Address);

/// <summary>A person's registration for an activity.</summary>
/// <param name="Organisation">The organisation that they said they come from.</param>
[GenerateSerializer, Immutable, Alias("person-registration")]
public sealed partial record PersonRegistration(
    ActivityId Activity,
    RegistrationId Registration,
    OrganisationId? Organisation
);

/// <summary>A member of an organisation's staff.</summary>
/// <param name="Details">Name and e-mail address.</param>
/// <param name="NeedsOperator">
/// True if only an operator can give the person a higher role; always false for callers who are no leaders.
/// </param>
[GenerateSerializer, Immutable, Alias("staff-view")]
public sealed partial record StaffView(PersonId Person, PersonDetails? Details, Role Role, bool NeedsOperator = false);
