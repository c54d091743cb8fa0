using NetworkBackend.Keys;

namespace NetworkBackend.Persons;

/// <summary>A person, with the organisations that they act for. Keyed by <see cref="PersonId"/>.</summary>
[Alias("person"), GrainKey<PersonId>('p')]
public interface IPersonGrain : IGrainWithStringKey
{
    /// <summary>Registers the person. For operators and leaders.</summary>
    [Alias("register")]
    Task<Outcome<PersonView>> Register(Command command, PersonDetails details, CancellationToken cancellation);

    /// <summary>
    /// Registers the person and grants a role, in one transaction. For operators and the organisation's leaders.
    /// </summary>
    [Alias("register-as")]
    Task<Outcome<PersonView>> RegisterWithRole(
        Command command,
        PersonDetails details,
        Authority authority,
        CancellationToken cancellation
    );

    /// <summary>
    /// Corrects the person's details. For the person, operators, and leaders where the person has a role or was
    /// registered. Only for operators if the person has a role elsewhere, too.
    /// </summary>
    [Alias("correct")]
    Task<Outcome<PersonView>> CorrectDetails(
        Command command,
        PersonCorrection correction,
        CancellationToken cancellation
    );

    /// <summary>
    /// Grants the person a role in an organisation. For operators, and for leaders whose organisation registered the
    /// person, unless the person has a role elsewhere. Leaders can always lower a role in their organisation.
    /// Idempotent.
    /// </summary>
    [Alias("grant")]
    Task<Outcome<PersonView>> GrantRole(
        Command command,
        OrganisationId organisation,
        Role role,
        CancellationToken cancellation
    );

    /// <summary>
    /// Revokes the person's role in an organisation, effective from the next request. Their sessions, passkeys and
    /// sign-in links there stay ended if the role returns. Idempotent.
    /// </summary>
    [Alias("revoke")]
    Task<Outcome<PersonView>> RevokeRole(Command command, OrganisationId organisation, CancellationToken cancellation);

    /// <summary>
    /// Grants a role, or revokes it with <see cref="Role.None"/>. In every command, only an operator can take away an
    /// organisation's last leader (<c>staff.last_leader</c>), also if two step down at the same time.
    /// </summary>
    /// <param name="keepsLeader">True to refuse that to an operator too.</param>
    [Alias("change-role")]
    Task<Outcome<PersonView>> ChangeRole(
        Command command,
        Authority authority,
        bool keepsLeader,
        CancellationToken cancellation
    );

    /// <summary>
    /// Returns the person to themself, to operators, and to leaders of organisations where they act, or were registered
    /// and act for no other; otherwise <c>person.not_found</c>. A credential counts as the person only if all of the
    /// person's roles are in its organisation, here and below.
    /// </summary>
    [Alias("get")]
    Task<Outcome<PersonView>> Get(Caller by, CancellationToken cancellation);

    /// <summary>
    /// Returns all data about the person, with journal entries before a position. For the person and operators.
    /// </summary>
    [Alias("export"), ResponseTimeout("00:00:30")]
    Task<Outcome<PersonExport>> GetDataExport(Caller by, long before, int limit, CancellationToken cancellation);

    /// <summary>
    /// Erases the person's details and revokes all roles (GDPR article 17). For the person, operators, and leaders of
    /// the organisation that registered a person without any role. What they did stays in the journal under a
    /// pseudonymous id. Idempotent.
    /// </summary>
    [Alias("erase"), ResponseTimeout("00:00:30")]
    Task<Outcome<PersonView>> Erase(Command command, CancellationToken cancellation);

    /// <summary>
    /// Links an account at an external identity provider, so that its tokens authenticate the person. For the person,
    /// with their own API key, which links one account per provider, and for operators if the person acts for several
    /// organisations. An account that is linked to somebody else is refused. It counts only for the organisation of the
    /// key, and for all of the person's if an operator links it, also if it was linked before. Idempotent.
    /// </summary>
    /// <param name="issuer">The provider's name in this installation's configuration.</param>
    /// <param name="identity">
    /// The lower-case hexadecimal SHA-256 of the token's subject. Stored only as a keyed hash, outside of the journal.
    /// </param>
    [Alias("link-identity")]
    Task<Outcome<PersonView>> LinkIdentity(
        Command command,
        string issuer,
        string identity,
        CancellationToken cancellation
    );

    /// <summary>
    /// Unlinks an identity provider, effective from the next request. For the person, their leaders and operators.
    /// Idempotent.
    /// </summary>
    [Alias("unlink-identity")]
    Task<Outcome<PersonView>> UnlinkIdentity(Command command, string issuer, CancellationToken cancellation);

    /// <summary>
    /// Makes a pending address the person's sign-in address at the caller's organisation, and ends the earlier one.
    /// <see cref="Notifications.ISignInAddresses.ConfirmAddress"/> calls this after it has checked the mailed code. Idempotent.
    /// </summary>
    [Alias("confirm-sign-in-address")]
    Task<Outcome<PersonView>> ConfirmSignInAddress(
        Command command,
        SignInAddressId address,
        CancellationToken cancellation
    );

    /// <summary>
    /// Ends the person's sign-in address at an organisation, with its links and sessions. For the person's own session
    /// there, and for leaders and operators who have signed in recently. Idempotent.
    /// </summary>
    [Alias("revoke-sign-in-address")]
    Task<Outcome<PersonView>> RevokeSignInAddress(
        Command command,
        OrganisationId organisation,
        CancellationToken cancellation
    );

    /// <summary>
    /// Ends the person's credentials in one transaction, for <see cref="IColleaguesGrain.SignOutEverywhere"/>.
    /// </summary>
    [Alias("end-credentials")]
    Task<Refusal?> RevokeCredentials(Command command, OrganisationId organisation, CancellationToken cancellation);

    /// <summary>
    /// Returns the organisation and role that the person acts in: the chosen organisation, or their only one.
    /// </summary>
    [Alias("acting-for")]
    Task<Outcome<Authority>> GetAuthority(OrganisationId? chosen, CancellationToken cancellation);

    /// <summary>Returns the person's current role in an organisation.</summary>
    [Alias("role-for")]
    Task<Role> GetRole(OrganisationId organisation, CancellationToken cancellation);

    /// <summary>Returns the person's current access to an organisation.</summary>
    [Alias("access-to")]
    Task<PersonAccess> GetAccess(OrganisationId organisation, CancellationToken cancellation);

    /// <summary>Returns the access that one of the person's keys gives. It has no role if the key has ended.</summary>
    [Alias("access-with")]
    Task<PersonAccess> GetKeyAccess(KeyId key, KeyRequest request, CancellationToken cancellation);

    /// <summary>True if the person is registered and not erased.</summary>
    [Alias("is-known")]
    Task<bool> IsRegistered(CancellationToken cancellation);
}
