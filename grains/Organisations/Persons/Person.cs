using System.Text.Json.Serialization;
using NetworkBackend.Centres;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Keys;

namespace NetworkBackend.Persons;

/// <summary>
/// The events of a person, without any personal data. Their names are stored in the journal permanently.
/// </summary>
[JsonDerivedType(typeof(PersonRegistered), "person.registered")]
[JsonDerivedType(typeof(AuthorityGranted), "person.authority_granted")]
[JsonDerivedType(typeof(AuthorityRevoked), "person.authority_revoked")]
[JsonDerivedType(typeof(IdentityLinked), "person.identity_linked")]
[JsonDerivedType(typeof(IdentityUnlinked), "person.identity_unlinked")]
[JsonDerivedType(typeof(SignInAddressConfirmed), "person.sign_in_address_confirmed")]
[JsonDerivedType(typeof(SignInAddressRevoked), "person.sign_in_address_revoked")]
[JsonDerivedType(typeof(SignInsEnded), "person.sign_ins_ended")]
[JsonDerivedType(typeof(SignedOutEverywhere), "person.signed_out_everywhere")]
[JsonDerivedType(typeof(PersonCorrected), "person.corrected")]
[JsonDerivedType(typeof(PersonErased), "person.erased")]
internal abstract record PersonEvent;

/// <param name="For">The organisation whose leader registered the person; null for an operator.</param>
internal sealed record PersonRegistered(OrganisationId? For) : PersonEvent;

internal sealed record AuthorityGranted(OrganisationId Organisation, Role Role) : PersonEvent;

internal sealed record AuthorityRevoked(OrganisationId Organisation) : PersonEvent;

/// <summary>An issuer's identity was linked. The identity itself is stored outside the journal.</summary>
/// <param name="Issuer">The issuer's name in this installation's configuration.</param>
/// <param name="At">When.</param>
/// <param name="With">The API key that linked it; null in events of earlier releases.</param>
internal sealed record IdentityLinked(string Issuer, DateTimeOffset At, KeyId? With = null) : PersonEvent;

internal sealed record IdentityUnlinked(string Issuer) : PersonEvent;

/// <summary>Replaces the person's earlier sign-in address at the same organisation.</summary>
internal sealed record SignInAddressConfirmed(SignInAddress Address) : PersonEvent;

internal sealed record SignInAddressRevoked(OrganisationId Organisation) : PersonEvent;

/// <summary>Keeps the sessions, passkeys, sign-in links and door links of an ended role from returning.</summary>
/// <remarks>Recorded when the role returns, so that it also covers roles that ended in earlier releases.</remarks>
internal sealed record SignInsEnded(OrganisationId Organisation) : PersonEvent;

/// <summary>Ends all of the person's credentials for the organisation.</summary>
/// <param name="KeptSession">The person's own session that did it; null if somebody else did.</param>
internal sealed record SignedOutEverywhere(OrganisationId Organisation, KeyId? KeptSession) : PersonEvent;

/// <summary>The name or the e-mail address was corrected. Both are stored outside the journal.</summary>
internal sealed record PersonCorrected : PersonEvent;

internal sealed record PersonErased : PersonEvent;

/// <summary>The state of a person: the organisations that they act for, without personal data.</summary>
internal sealed record Person
{
    public static Person None { get; } = new();

    public bool IsRegistered { get; init; }

    public bool IsErased { get; init; }

    public OrganisationId? RegisteredFor { get; init; }

    public ImmutableArray<Authority> Authorities { get; init; } = [];

    public ImmutableArray<LinkedIdentity> Identities { get; init; } = [];

    public ImmutableArray<SignInAddress> SignInAddresses { get; init; } = [];

    public ImmutableArray<CredentialGenerations> Generations { get; init; } = [];

    /// <summary>The organisations in which the person had a role, and has none now.</summary>
    public ImmutableArray<OrganisationId> FormerOrganisations { get; init; } = [];

    public Role RoleFor(OrganisationId organisation) =>
        Authorities.FirstOrDefault(it => it.Organisation == organisation)?.Role ?? Role.None;

    public PersonAccess AccessTo(OrganisationId organisation)
    {
        var generations = CredentialGenerationsAt(organisation);
        return new(RoleFor(organisation), generations.Current, generations.Oldest)
        {
            Demotions = generations.Demotions,
        };
    }

    /// <summary>The access that a key in the person's name gives.</summary>
    public PersonAccess AccessWithKey(KeyId key, KeyRequest request, MailSignInOption option)
    {
        if (request.Organisation is not { } organisation)
        {
            var role = IsRegistered && !IsErased ? Role.Operator : Role.None;
            return new(role, Generation: 0, OldestGeneration: 0);
        }

        var access = AccessTo(organisation);
        var generations = CredentialGenerationsAt(organisation);
        return request switch
        {
            _ when generations.IsKeptSession(key, request) => access,
            _ when generations.IsCredentialFromEndedGeneration(request) => access with { Role = Role.None },
            { SignInAddress: not null } => access with { Role = RoleForMailSignIn(key, request, option) },
            _ => access,
        };
    }

    /// <summary>
    /// The role for a link or a session that comes from a sign-in address. The option ends links, but no sessions.
    /// </summary>
    public Role RoleForMailSignIn(KeyId key, KeyRequest request, MailSignInOption option)
    {
        var address = SignInAddresses.FirstOrDefault(it => it.IsOriginOfCredential(key, request));
        var isTurnedOff = request.Purpose == KeyPurpose.SignInLink && !option.IsOn;
        return address is null || isTurnedOff ? Role.None : RoleFor(address.Organisation);
    }

    /// <summary>
    /// True for operators, and for a credential of the person if all their roles are in its organisation. Leaders can
    /// make such credentials for their staff, so one must never count as the person anywhere else.
    /// </summary>
    /// <param name="operates">The person has an operator's key.</param>
    public bool IsSelfOrOperator(Caller by, PersonId id, bool operates) =>
        IsRegistered && (by.IsOperator || (by.Person == id && !HasOtherRoleOrOperatorKey(by.Organisation, operates)));

    /// <summary>
    /// Why the caller may not see the person's details; null if they may. The organisation that registered the person
    /// may until they act elsewhere.
    /// </summary>
    public Refusal? CheckVisible(Caller by, PersonId id, bool operates) =>
        by.Organisation switch
        {
            _ when !IsRegistered => PersonRefusals.NotFound,
            _ when IsSelfOrOperator(by, id, operates) => null,
            { } organisation
                when by.MayLead(organisation)
                    && (
                        RoleFor(organisation) != Role.None
                        || (RegisteredFor == organisation && !HasOtherRoleOrOperatorKey(organisation, operates))
                    ) => null,
            _ => by.Person == id ? PersonRefusals.ActsElsewhere : PersonRefusals.NotFound,
        };

    /// <summary>True if only an operator can give the person a role in the organisation, or a higher one.</summary>
    public bool NeedsOperatorToGrantRole(OrganisationId organisation, bool operates) =>
        RegisteredFor != organisation || HasOtherRoleOrOperatorKey(organisation, operates);

    public Decision<PersonEvent> Register(Caller by, PersonDetails details) =>
        IsRegistered switch
        {
            _ when !by.IsOperator && by.Role != Role.Leader => PersonRefusals.NotALeader,
            true => PersonRefusals.Exists,
            _ when string.IsNullOrWhiteSpace(details.Name) => PersonRefusals.NoName,
            _ when PersonDetailsFields.All.Check(details) is { } tooLong => tooLong,
            _ => new PersonRegistered(by.Organisation),
        };

    public Decision<PersonEvent> RegisterWithRole(
        Caller by,
        PersonDetails details,
        Authority authority,
        GrantContext context
    ) =>
        Register(by, details)
            .Then(events => With(events.Single()).GrantRole(by, authority.Organisation, authority.Role, context));

    /// <summary>
    /// Corrects the person's details. Leaders may do it too, because a person without an API key cannot, but not while
    /// the person acts for another organisation.
    /// </summary>
    public Decision<PersonEvent> CorrectDetails(Caller by, PersonId id, PersonCorrection correction, bool operates) =>
        CheckVisible(by, id, operates) switch
        {
            { } refusal => refusal,
            _ when !by.IsOperator && HasOtherRoleOrOperatorKey(by.Organisation, operates) => PersonRefusals.NotOneself,
            _ when IsErased => PersonRefusals.Erased,
            _ when correction.Name is not null && string.IsNullOrWhiteSpace(correction.Name) => PersonRefusals.NoName,
            _ when correction is { Name: null, Email: null } => Decision.AlreadySo,
            _ when PersonDetailsFields.All.Check(new PersonDetails(correction.Name ?? "", correction.Email))
                    is { } tooLong => tooLong,
            _ => Decision
                .Of<PersonEvent>(new PersonCorrected())
                .Writing(PersonDetailsRows.CorrectStatements(id, correction)),
        };

    /// <summary>
    /// Gives the person a role, or another one. Leaders do this for people whom their organisation registered and who
    /// act nowhere else. They can make keys for their staff, so otherwise they could act as somebody else's colleague.
    /// A lower role is always possible.
    /// </summary>
    /// <param name="context">What the person does not know.</param>
    public Decision<PersonEvent> GrantRole(Caller by, OrganisationId organisation, Role role, GrantContext context) =>
        IsRegistered switch
        {
            _ when !by.MayLead(organisation) => PersonRefusals.NotTheirLeader,
            false => PersonRefusals.NotFound,
            _ when by.HasKeyOfFormerLeader && role != RoleFor(organisation) => KeyRefusals.OfFormerLeader,
            _ when !by.IsOperator
                    && role > RoleFor(organisation)
                    && NeedsOperatorToGrantRole(organisation, context.HasOperatorKey) => RoleFor(organisation)
            == Role.None
                ? PersonRefusals.NotFound
                : PersonRefusals.NeedsAnOperator,
            _ when IsErased => PersonRefusals.Erased,
            _ when !context.OrganisationExists => CentreRefusals.NotFound,
            _ when role is not (Role.Reader or Role.Editor or Role.Leader) => PersonRefusals.UnknownRole,
            _ when RoleFor(organisation) == role => Decision.AlreadySo,
            _ when FormerOrganisations.Contains(organisation) => ImmutableArray.Create<PersonEvent>(
                new SignInsEnded(organisation),
                new AuthorityGranted(organisation, role)
            ),
            _ => new AuthorityGranted(organisation, role),
        };

    public Decision<PersonEvent> RevokeRole(Caller by, OrganisationId organisation) =>
        IsRegistered switch
        {
            _ when !by.MayLead(organisation) => PersonRefusals.NotTheirLeader,
            false => PersonRefusals.NotFound,
            _ when RoleFor(organisation) == Role.None => Decision.AlreadySo,
            _ when by.HasKeyOfFormerLeader => KeyRefusals.OfFormerLeader,
            _ => new AuthorityRevoked(organisation),
        };

    /// <summary>Revokes a role, and erases what the person kept for that organisation.</summary>
    public Decision<PersonEvent> Leave(Caller by, StaffAccount account, bool keepsLeader)
    {
        var revoked = RevokeRole(by, account.Organisation).Writing(PersonDetailsRows.EraseStatements(account));
        return RequireRemainingLeader(by, account.Person, revoked, keepsLeader);
    }

    /// <summary>Refuses a decision that takes an organisation's last leader away, unless an operator makes it.</summary>
    /// <param name="keepsLeader">True to refuse an operator too.</param>
    public Decision<PersonEvent> RequireRemainingLeader(
        Caller by,
        PersonId id,
        Decision<PersonEvent> decision,
        bool keepsLeader
    )
    {
        if (by.IsOperator && !keepsLeader)
        {
            return decision;
        }

        var after = decision.Events.Aggregate(this, (person, change) => person.With(change));
        var lostLeaderships = Authorities.Where(it =>
            it.Role == Role.Leader && after.RoleFor(it.Organisation) != Role.Leader
        );
        return decision.Writing(
            lostLeaderships.Select(it => PersonDetailsRows.RequireOtherLeaderStatement(id, it.Organisation))
        );
    }

    /// <summary>
    /// Links an issuer's identity. Requires the person's own API key, which proves that the token is theirs. For people
    /// who act for several organisations, only an operator does it: a leader of one could have made the key. An issuer
    /// may use another <c>sub</c> at each site (pairwise), so a person can link several of its identities. A key links
    /// one, so that nobody can use an invitation again. Linking an identity again lets it count where it did not.
    /// </summary>
    /// <param name="linked">To whom the identity is linked already; null for nobody.</param>
    /// <param name="operates">The person has an operator's key.</param>
    public Decision<PersonEvent> LinkIdentity(
        Caller by,
        PersonId id,
        string issuer,
        IdentityLink? linked,
        bool operates,
        DateTimeOffset now
    ) =>
        CheckVisible(by, id, operates) switch
        {
            { } refusal => refusal,
            _ when by.Person != id && !(by.IsOperator && (operates || Authorities.Length > 1)) =>
                PersonRefusals.NotTheirOwnKey,
            _ when by.Person == id && !IsSelfOrOperator(by, id, operates) => PersonRefusals.ActsElsewhere,
            _ when IsErased => PersonRefusals.Erased,
            _ when WasSignedOutMeanwhile(by, id) => PersonRefusals.NotTheirOwnKey,
            _ when by.HasKeyOfFormerLeader => KeyRefusals.OfFormerLeader,
            _ when linked is not null && (linked.Person != id || !HasIdentity(issuer)) => PersonRefusals.IdentityTaken,
            _ when linked?.CountsFor(by.Organisation) == true => Decision.AlreadySo,
            _ when !by.IsOperator && Identities.Any(it => it.Issuer == issuer && it.With == by.Key) =>
                PersonRefusals.IdentityExists,
            _ => new IdentityLinked(issuer, now, by.Key),
        };

    public Decision<PersonEvent> UnlinkIdentity(Caller by, PersonId id, string issuer, bool operates)
    {
        Decision<PersonEvent> decision = CheckVisible(by, id, operates) switch
        {
            { } refusal => refusal,
            _ when !by.IsOperator && HasOtherRoleOrOperatorKey(by.Organisation, operates) => PersonRefusals.NotOneself,
            _ when !HasIdentity(issuer) => Decision.AlreadySo,
            _ => new IdentityUnlinked(issuer),
        };
        return decision.Writing(PersonDetailsRows.UnlinkStatement(id, issuer));
    }

    public Decision<PersonEvent> ConfirmSignInAddress(
        Caller by,
        PersonId id,
        SignInAddressId addressId,
        DateTimeOffset now
    )
    {
        if (by is not { Organisation: { } organisation, Key: { } session, IsOldSession: false } || by.Person != id)
        {
            return PersonRefusals.NotOneself;
        }

        SignInAddress address = new(addressId, organisation, session);
        if (SignInAddresses.Contains(address))
        {
            return Decision.AlreadySo;
        }

        Decision<PersonEvent> confirmed = new SignInAddressConfirmed(address);
        return confirmed with { Statements = SignInAddressRows.ConfirmStatements(id, address, now) };
    }

    /// <summary>Also withdraws a pending address, which has no event.</summary>
    public Decision<PersonEvent> RevokeSignInAddress(Caller by, PersonId id, OrganisationId organisation)
    {
        var isOwn = by.Person == id && by.Organisation == organisation;
        var isRecentLeader = by.MayLead(organisation) && !by.IsOldSession;
        if (!isOwn && !isRecentLeader)
        {
            return PersonRefusals.NotTheirLeader;
        }

        if (RoleFor(organisation) == Role.None)
        {
            return PersonRefusals.NotFound;
        }

        var hasAddress = SignInAddresses.Any(it => it.Organisation == organisation);
        Decision<PersonEvent> decision = hasAddress ? new SignInAddressRevoked(organisation) : Decision.AlreadySo;
        return decision.Writing(SignInAddressRows.RevokeStatement(id, organisation));
    }

    /// <param name="localIssuers">The issuers whose identities all count for this organisation only.</param>
    public Decision<PersonEvent> SignOutEverywhere(Caller by, StaffAccount account, ImmutableArray<string> localIssuers)
    {
        var isOwn = by.Person == account.Person && by.Organisation == account.Organisation;
        if (!isOwn && !by.MayLead(account.Organisation))
        {
            return PersonRefusals.NotTheirLeader;
        }

        if (by.IsOldSession || WasSignedOutMeanwhile(by, account.Person))
        {
            return PersonRefusals.SignInAgain;
        }

        if (RoleFor(account.Organisation) == Role.None)
        {
            return PersonRefusals.NotFound;
        }

        ImmutableArray<PersonEvent> unlinked = [.. localIssuers.Select(it => new IdentityUnlinked(it))];
        return EndCredentials(account, keptSession: isOwn ? by.Key : null).Then(_ => unlinked);
    }

    /// <summary>The part of signing out everywhere that a restore repeats.</summary>
    public static Decision<PersonEvent> EndCredentials(StaffAccount account, KeyId? keptSession)
    {
        Decision<PersonEvent> signedOut = new SignedOutEverywhere(account.Organisation, keptSession);
        var address = SignInAddressRows.RevokeStatement(account.Person, account.Organisation);
        return signedOut.Writing(address, Persons.Identities.UnlinkStatement(account));
    }

    /// <summary>
    /// The organisation and role for which the person acts. They must choose one if they act for several.
    /// </summary>
    public Outcome<Authority> ChooseOrganisationToActFor(OrganisationId? chosenOrganisation) =>
        Authorities switch
        {
            [] => PersonRefusals.ActsForNobody,
            [var onlyAuthority] when chosenOrganisation is null => onlyAuthority,
            _ when chosenOrganisation is null => PersonRefusals.SeveralOrganisations(
                string.Join(", ", Authorities.Select(it => it.Organisation.Value).Order(StringComparer.Ordinal))
            ),
            _ => Authorities.FirstOrDefault(it => it.Organisation == chosenOrganisation) is { } authority
                ? authority
                : PersonRefusals.DoesNotActThere,
        };

    /// <summary>
    /// Also for leaders of the organisation that registered the person, if the person acts for no organisation.
    /// </summary>
    public Decision<PersonEvent> Erase(Caller by, PersonId id, bool operates)
    {
        Decision<PersonEvent> decision = CheckVisible(by, id, operates) switch
        {
            { } refusal => refusal,
            _ when !IsSelfOrOperator(by, id, operates) && !Authorities.IsEmpty => PersonRefusals.NotOneself,
            _ when IsErased => Decision.AlreadySo,
            _ => new PersonErased(),
        };
        return RequireRemainingLeader(by, id, decision, keepsLeader: false);
    }

    /// <summary>Refuses an export of the data unless <see cref="IsSelfOrOperator"/> holds.</summary>
    public Refusal? CheckMayExportPersonalData(Caller by, PersonId id, bool operates) =>
        IsSelfOrOperator(by, id, operates) ? null : CheckVisible(by, id, operates) ?? PersonRefusals.NotOneself;

    public Person With(PersonEvent change) =>
        change switch
        {
            PersonRegistered registered => this with { IsRegistered = true, RegisteredFor = registered.For },
            PersonErased => this with { IsErased = true, Authorities = [], Identities = [], SignInAddresses = [] },
            IdentityLinked linked => this with
            {
                Identities = [.. Identities, new(linked.Issuer, linked.At) { With = linked.With }],
            },
            IdentityUnlinked unlinked => this with
            {
                Identities = [.. Identities.Where(identity => identity.Issuer != unlinked.Issuer)],
            },
            AuthorityGranted granted => this with
            {
                Authorities =
                [
                    .. RolesAtOtherOrganisations(granted.Organisation),
                    new(granted.Organisation, granted.Role),
                ],
                FormerOrganisations = FormerOrganisations.Remove(granted.Organisation),
                Generations = GenerationsAfter(granted),
            },
            AuthorityRevoked revoked => this with
            {
                Authorities = [.. RolesAtOtherOrganisations(revoked.Organisation)],
                FormerOrganisations = FormerOrganisations.Add(revoked.Organisation),
                SignInAddresses = SignInAddressesAtOtherOrganisations(revoked.Organisation),
            },
            SignInAddressConfirmed confirmed => this with
            {
                SignInAddresses = SignInAddressesAtOtherOrganisations(confirmed.Address.Organisation)
                    .Add(confirmed.Address),
            },
            SignInAddressRevoked revoked => this with
            {
                SignInAddresses = SignInAddressesAtOtherOrganisations(revoked.Organisation),
            },
            SignInsEnded ended => this with
            {
                Generations = GenerationsWith(CredentialGenerationsAt(ended.Organisation).WithSignInsEnded()),
            },
            SignedOutEverywhere signedOut => this with
            {
                Generations = GenerationsWith(
                    CredentialGenerationsAt(signedOut.Organisation).WithAllCredentialsEnded(signedOut.KeptSession)
                ),
                SignInAddresses = SignInAddressesAtOtherOrganisations(signedOut.Organisation),
            },
            _ => this,
        };

    /// <summary>True for a request of the person that was already authenticated when their credentials ended.</summary>
    private bool WasSignedOutMeanwhile(Caller by, PersonId id) =>
        by.Person == id
        && by.Organisation is { } organisation
        && by.Generation < CredentialGenerationsAt(organisation).Oldest;

    private CredentialGenerations CredentialGenerationsAt(OrganisationId organisation) =>
        Generations.FirstOrDefault(it => it.Organisation == organisation) ?? new(organisation);

    private ImmutableArray<CredentialGenerations> GenerationsAfter(AuthorityGranted granted)
    {
        var isDemotion = granted.Role < Role.Editor && RoleFor(granted.Organisation) >= Role.Editor;
        var before = CredentialGenerationsAt(granted.Organisation);
        return isDemotion ? GenerationsWith(before with { Demotions = before.Demotions + 1 }) : Generations;
    }

    private ImmutableArray<CredentialGenerations> GenerationsWith(CredentialGenerations changed) =>
        Generations.RemoveAll(it => it.Organisation == changed.Organisation).Add(changed);

    /// <summary>True if the person has a role in another organisation, or an operator's key.</summary>
    private bool HasOtherRoleOrOperatorKey(OrganisationId? than, bool operates) =>
        operates || Authorities.Any(it => it.Organisation != than);

    private ImmutableArray<SignInAddress> SignInAddressesAtOtherOrganisations(OrganisationId organisation) =>
        SignInAddresses.RemoveAll(it => it.Organisation == organisation);

    private bool HasIdentity(string issuer) => Identities.Any(it => it.Issuer == issuer);

    private IEnumerable<Authority> RolesAtOtherOrganisations(OrganisationId organisation) =>
        Authorities.Where(it => it.Organisation != organisation);
}

/// <summary>Facts from other grains that giving a role needs.</summary>
/// <param name="HasOperatorKey">The person has an operator's key.</param>
internal sealed record GrantContext(bool OrganisationExists, bool HasOperatorKey = false);

/// <summary>The names of roles in the database.</summary>
internal static class RoleName
{
    public static string Of(Role role) =>
        role switch
        {
            Role.Reader => "reader",
            Role.Editor => "editor",
            Role.Leader => "leader",
            Role.Operator => "operator",
            _ => "none",
        };

    public static Role Parse(string name) => Enum.Parse<Role>(name, ignoreCase: true);
}
