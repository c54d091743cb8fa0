using NetworkBackend.Activities;
using NetworkBackend.Keys;
using NetworkBackend.UnsavedTexts;

namespace NetworkBackend.Persons;

/// <summary>
/// Holds a person's roles and ways to sign in. Name and e-mail address are stored outside the event log.
/// </summary>
[GrainType("person")]
internal sealed class PersonGrain(
    IJournal<Person, PersonEvent> journal,
    IReadModel readModel,
    Identities identities,
    MailSignInOption mailSignIn,
    TimeProvider clock
) : EventSourcedGrain<Person, PersonEvent>(journal), IPersonGrain
{
    private PersonId Id => new(IdText);

    public Task<Outcome<PersonView>> Register(Command command, PersonDetails details, CancellationToken cancellation) =>
        Execute(
            command,
            it => it.Register(command.By, details).Writing(PersonDetailsRows.InsertStatement(Id, details)),
            LoadView,
            cancellation
        );

    public async Task<Outcome<PersonView>> RegisterWithRole(
        Command command,
        PersonDetails details,
        Authority authority,
        CancellationToken cancellation
    )
    {
        GrantContext context = new(await GrainFactory.OrganisationExists(authority.Organisation, cancellation));
        return await Execute(
            command,
            it =>
                it.RegisterWithRole(command.By, details, authority, context)
                    .Writing(PersonDetailsRows.InsertStatement(Id, details)),
            LoadView,
            cancellation
        );
    }

    public async Task<Outcome<PersonView>> CorrectDetails(
        Command command,
        PersonCorrection correction,
        CancellationToken cancellation
    )
    {
        var operates = await HasOperatorKey(command.By, cancellation);
        return await Execute(
            command,
            it => it.CorrectDetails(command.By, Id, correction, operates),
            LoadView,
            cancellation
        );
    }

    public Task<Outcome<PersonView>> GrantRole(
        Command command,
        OrganisationId organisation,
        Role role,
        CancellationToken cancellation
    ) => Grant(command, new Authority(organisation, role), keepsLeader: false, cancellation);

    public Task<Outcome<PersonView>> RevokeRole(
        Command command,
        OrganisationId organisation,
        CancellationToken cancellation
    ) => Revoke(command, organisation, keepsLeader: false, cancellation);

    public Task<Outcome<PersonView>> ChangeRole(
        Command command,
        Authority authority,
        bool keepsLeader,
        CancellationToken cancellation
    ) =>
        authority.Role == Role.None
            ? Revoke(command, authority.Organisation, keepsLeader, cancellation)
            : Grant(command, authority, keepsLeader, cancellation);

    public async Task<Outcome<PersonView>> Get(Caller by, CancellationToken cancellation)
    {
        var current = await Read(cancellation);
        var operates = await HasOperatorKey(by, cancellation);
        return current.State.CheckVisible(by, Id, operates) is { } refusal
            ? refusal
            : await LoadView(current, by, cancellation);
    }

    public async Task<Outcome<PersonExport>> GetDataExport(
        Caller by,
        long before,
        int limit,
        CancellationToken cancellation
    )
    {
        var operates = await HasOperatorKey(by, cancellation);
        var durable = Journal.LastCommit;
        if (durable.State.CheckMayExportPersonalData(by, Id, operates) is { } refusal)
        {
            return refusal;
        }

        var keys = await KeyQueries.KeysOfPerson(readModel, Id, cancellation);
        var acts = await readModel.Query(
            $"""
            SELECT position, at, type, stream, person, organisation, role FROM journal
            WHERE (person = {Id.Value} OR stream = {Journal.Stream}) AND position < {before} ORDER BY position DESC LIMIT {(long)limit}
            """,
            ReadPersonAct,
            cancellation
        );
        var unsaved = await UnsavedTextGrain.ReadForPerson(readModel, Id, null, cancellation);
        var addresses = await SignInAddressRows.ReadForPerson(readModel, Id, cancellation);

        // A leader can make a key in a colleague's name, and must not read with it what belongs to an earlier employer.
        bool IsShown(OrganisationId? owner) => by.IsOperator || owner == by.Organisation;
        return new PersonExport(
            await LoadView(durable, by, cancellation),
            [.. keys.Where(it => IsShown(it.Request.Organisation))],
            acts
        )
        {
            Registrations = await PersonRegistrations.FindVisibleToCredential(readModel, by, Id, cancellation),
            Unsaved = [.. unsaved.Where(it => IsShown(it.Organisation))],
            SignInAddresses = [.. addresses.Where(it => IsShown(it.Organisation))],
        };
    }

    public async Task<Outcome<PersonView>> Erase(Command command, CancellationToken cancellation)
    {
        var operates = await HasOperatorKey(command.By, cancellation);
        return await Execute(
            command,
            it =>
                it.Erase(command.By, Id, operates)
                    .Writing(PersonDetailsRows.EraseStatements(Id, Journal.Stream, command.Id)),
            LoadView,
            cancellation
        );
    }

    public async Task<Outcome<PersonView>> LinkIdentity(
        Command command,
        string issuer,
        string identity,
        CancellationToken cancellation
    )
    {
        var linked = await identities.FindLink(identity, cancellation);
        var organisation = command.By.Organisation;
        ImmutableArray<Statement> link = linked switch
        {
            null => [identities.LinkStatement(identity, Id, issuer, organisation)],
            _ when linked.Person == Id && !linked.CountsFor(organisation) =>
            [
                identities.MoveToOrganisationStatement(identity, organisation),
            ],
            _ => [],
        };
        var operates = await KeyQueries.HasOperatorKey(readModel, Id, clock.GetUtcNow(), cancellation); // an operator needs to know it, too
        return await Execute(
            command,
            it => it.LinkIdentity(command.By, Id, issuer, linked, operates, clock.Now()).Writing(link),
            LoadView,
            cancellation
        );
    }

    public async Task<Outcome<PersonView>> UnlinkIdentity(
        Command command,
        string issuer,
        CancellationToken cancellation
    )
    {
        var operates = await HasOperatorKey(command.By, cancellation);
        return await Execute(
            command,
            it => it.UnlinkIdentity(command.By, Id, issuer, operates),
            LoadView,
            cancellation
        );
    }

    public Task<Outcome<PersonView>> ConfirmSignInAddress(
        Command command,
        SignInAddressId address,
        CancellationToken cancellation
    ) => Execute(command, it => it.ConfirmSignInAddress(command.By, Id, address, clock.Now()), LoadView, cancellation);

    public Task<Outcome<PersonView>> RevokeSignInAddress(
        Command command,
        OrganisationId organisation,
        CancellationToken cancellation
    ) => Execute(command, it => it.RevokeSignInAddress(command.By, Id, organisation), LoadView, cancellation);

    public async Task<Refusal?> RevokeCredentials(
        Command command,
        OrganisationId organisation,
        CancellationToken cancellation
    )
    {
        StaffAccount account = new(Id, organisation);
        var issuers = await identities.IssuersLostByUnlinking(account, cancellation);
        var outcome = await Execute(command, it => it.SignOutEverywhere(command.By, account, issuers), cancellation);
        return outcome.Refusal;
    }

    public Task<Outcome<Authority>> GetAuthority(OrganisationId? chosen, CancellationToken cancellation) =>
        Task.FromResult(Committed.ChooseOrganisationToActFor(chosen));

    public Task<Role> GetRole(OrganisationId organisation, CancellationToken cancellation) =>
        Task.FromResult(Committed.RoleFor(organisation));

    public Task<PersonAccess> GetAccess(OrganisationId organisation, CancellationToken cancellation) =>
        Task.FromResult(Committed.AccessTo(organisation));

    public Task<PersonAccess> GetKeyAccess(KeyId key, KeyRequest request, CancellationToken cancellation) =>
        Task.FromResult(Committed.AccessWithKey(key, request, mailSignIn));

    public async Task<bool> IsRegistered(CancellationToken cancellation) =>
        await Read(cancellation) is { State: { IsRegistered: true, IsErased: false } };

    private async Task<Outcome<PersonView>> Grant(
        Command command,
        Authority authority,
        bool keepsLeader,
        CancellationToken cancellation
    )
    {
        var (organisation, role) = authority;
        GrantContext context = new(
            await GrainFactory.OrganisationExists(organisation, cancellation),
            await HasOperatorKey(command.By, cancellation)
        );
        return await Execute(command, Decide, LoadView, cancellation);

        Decision<PersonEvent> Decide(Person person)
        {
            var granted = person.GrantRole(command.By, organisation, role, context);
            return person.RequireRemainingLeader(command.By, Id, granted, keepsLeader);
        }
    }

    private Task<Outcome<PersonView>> Revoke(
        Command command,
        OrganisationId organisation,
        bool keepsLeader,
        CancellationToken cancellation
    ) =>
        Execute(
            command,
            it => it.Leave(command.By, new StaffAccount(Id, organisation), keepsLeader),
            LoadView,
            cancellation
        );

    /// <summary>
    /// True if the person has an operator's key. Not looked up for operators, who may do everything anyway.
    /// </summary>
    private async ValueTask<bool> HasOperatorKey(Caller by, CancellationToken cancellation) =>
        !by.IsOperator && await KeyQueries.HasOperatorKey(readModel, Id, clock.GetUtcNow(), cancellation);

    /// <summary>What the caller may see: a leader does not learn where else a colleague has a role.</summary>
    private async Task<PersonView> LoadView(Versioned<Person> current, Caller by, CancellationToken cancellation)
    {
        var details = await readModel.Query(
            $"SELECT name, email FROM person WHERE id = {Id.Value} AND name IS NOT NULL",
            PersonQueries.ReadDetails,
            cancellation
        );
        return new(
            Id,
            current.Version,
            details.SingleOrDefault(),
            [.. current.State.Authorities.Where(it => by.IsOperator || it.Organisation == by.Organisation)]
        )
        {
            Identities = current.State.Identities,
        };
    }

    private static PersonAct ReadPersonAct(IRow row) =>
        new(
            row.Long("position"),
            row.Time("at"),
            row.Text("type"),
            row.Text("stream"),
            row.IdOrNull<PersonId>("person"),
            row.IdOrNull<OrganisationId>("organisation"),
            row.Text("role")
        );
}
