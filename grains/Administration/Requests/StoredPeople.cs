using NetworkBackend.Activities;
using NetworkBackend.Keys;
using NetworkBackend.Persons;
using NetworkBackend.UnsavedTexts;

namespace NetworkBackend.Requests;

/// <summary>Somebody in a table: a participant's registration, or a person with an account.</summary>
internal sealed record PersonEntry(
    string? Name,
    string? Email,
    string? Phone,
    PersonId? Person,
    RegistrationPlace? Registration
);

/// <summary>
/// Reads the tables that say who people are. What a caller may see is up to the grains of activities and persons.
/// </summary>
internal sealed class StoredPeople(IReadModel readModel) : ISingleton
{
    private const int PageSize = 1000;

    private const string StaffAddresses = """
        (SELECT person, organisation, address, FALSE AS signs_in FROM attention WHERE address IS NOT NULL
          UNION SELECT person, organisation, address, TRUE AS signs_in FROM sign_in_address)
        """;

    /// <summary>The participants of an organisation's activities, or of all, whom the search fits.</summary>
    public async Task<List<PersonEntry>> FindParticipants(
        OrganisationId? onlyOrganisation,
        PersonSearchTerm search,
        CancellationToken cancellation
    )
    {
        List<PersonEntry> entries = [];
        (string Activity, string Registration) last = ("", "");
        while (true)
        {
            Conditions where = new();
            where.Add(
                $"(r.activity, r.registration) > ({where.AddParameter(last.Activity)}, {where.AddParameter(last.Registration)})"
            );
            if (onlyOrganisation is { } organisation)
            {
                where.Add(
                    $"r.activity IN (SELECT activity FROM activity_label WHERE kind = 'any.party' AND value = {where.AddParameter(organisation.Value)})"
                );
            }

            var page = await readModel.Query(
                where.ToStatement(
                    $"""
                    SELECT r.registration AS registration, r.activity AS activity, COALESCE(r.name, p.name) AS name, COALESCE(r.email, p.email) AS email,
                      r.phone AS phone, p.id AS person
                    FROM registrant r LEFT JOIN person p ON p.id = r.person
                    WHERE {where} ORDER BY r.activity, r.registration LIMIT {where.AddParameter((long)PageSize)}
                    """
                ),
                row => new PersonEntry(
                    row.TextOrNull("name"),
                    row.TextOrNull("email"),
                    row.TextOrNull("phone"),
                    row.IdOrNull<PersonId>("person"),
                    new RegistrationPlace(
                        new ActivityId(row.Text("activity")),
                        new RegistrationId(row.Text("registration"))
                    )
                ),
                cancellation
            );
            entries.AddRange(page.Where(it => search.Matches(it.Name, it.Email, it.Phone)));
            if (page.Length < PageSize)
            {
                return entries;
            }

            last = (page[^1].Registration!.Activity.Value, page[^1].Registration!.Id.Value);
        }
    }

    /// <summary>
    /// The colleagues of an organisation, also former ones whom it registered, or everybody with an account.
    /// </summary>
    public async Task<IEnumerable<PersonEntry>> FindColleagues(
        OrganisationId? onlyOrganisation,
        PersonSearchTerm search,
        CancellationToken cancellation
    )
    {
        Conditions where = new();
        where.Add("p.name IS NOT NULL");
        var organisationParameter = onlyOrganisation is { } organisation
            ? where.AddParameter(organisation.Value)
            : null;
        if (organisationParameter is not null)
        {
            where.Add(
                $"""
                (p.id IN (SELECT person FROM authority_row WHERE organisation = {organisationParameter})
                  OR EXISTS (SELECT 1 FROM journal j WHERE j.stream = 'person/p:' || p.id AND j.version = 1 AND j.organisation = {organisationParameter}))
                """
            );
        }

        var onlyOwnAddress = organisationParameter is null ? "" : $" AND a.organisation = {organisationParameter}";
        var people = await readModel.Query(
            where.ToStatement(
                $"""
                SELECT p.id AS id, p.name AS name, p.email AS email, a.address AS address
                FROM person p LEFT JOIN {StaffAddresses} a ON a.person = p.id{onlyOwnAddress} WHERE {where}
                """
            ),
            row =>
                (
                    Id: new PersonId(row.Text("id")),
                    Name: row.Text("name"),
                    Email: row.TextOrNull("email"),
                    Address: row.TextOrNull("address")
                ),
            cancellation
        );
        return people
            .Where(it => search.Matches(it.Name, it.Email, null) || search.Matches(name: null, it.Address, phone: null))
            .DistinctBy(it => it.Id)
            .Select(it => new PersonEntry(it.Name, it.Email ?? it.Address, Phone: null, it.Id, Registration: null));
    }

    /// <summary>The addresses for notifications and for signing in, of one organisation or of all.</summary>
    public Task<ImmutableArray<NotificationAddress>> AddressesOf(
        PersonId person,
        OrganisationId? onlyOrganisation,
        CancellationToken cancellation
    ) =>
        readModel.Query(
            new Statement(
                $"""
                SELECT organisation, address, signs_in FROM {StaffAddresses} a
                WHERE person = @p0 AND organisation = COALESCE(@p1, organisation) ORDER BY organisation, signs_in, address
                """,
                [person.Value, onlyOrganisation?.Value]
            ),
            row => new NotificationAddress(new OrganisationId(row.Text("organisation")), row.Text("address"))
            {
                IsForSignIn = row.Bool("signs_in"),
            },
            cancellation
        );

    /// <summary>What a person typed at the desk and has not saved, at one organisation or at all.</summary>
    public Task<ImmutableArray<UnsavedText>> UnsavedTextsOf(
        PersonId person,
        OrganisationId? onlyOrganisation,
        CancellationToken cancellation
    ) => UnsavedTextGrain.ReadForPerson(readModel, person, onlyOrganisation, cancellation);

    /// <summary>The keys and sessions of a person, of one organisation or of all.</summary>
    public async Task<ImmutableArray<KeyView>> KeysOf(
        PersonId person,
        OrganisationId? onlyOrganisation,
        CancellationToken cancellation
    ) =>
        [
            .. (await KeyQueries.KeysOfPerson(readModel, person, cancellation)).Where(it =>
                onlyOrganisation is null || it.Request.Organisation == onlyOrganisation
            ),
        ];

    /// <summary>All registrations that a person made with their account.</summary>
    public async Task<IEnumerable<RegistrationPlace>> RegistrationsOf(
        PersonId person,
        CancellationToken cancellation
    ) =>
        (await PersonRegistrations.Find(readModel, person, cancellation)).Select(registration => new RegistrationPlace(
            registration.Activity,
            registration.Registration
        ));

    /// <summary>
    /// True if the organisation registered the person, nobody else has given them a role, and they have no operator
    /// key.
    /// </summary>
    public async Task<bool> BelongsOnlyTo(PersonId person, OrganisationId organisation, CancellationToken cancellation)
    {
        var matches = await readModel.Query(
            $"""
            SELECT 1 AS one FROM journal j WHERE j.stream = {$"person/p:{person}"} AND j.version = 1 AND j.organisation = {organisation.Value}
              AND NOT EXISTS (SELECT 1 FROM authority_row a WHERE a.person = {person.Value} AND a.organisation <> {organisation.Value})
              AND NOT EXISTS (SELECT 1 FROM key_row k WHERE k.person = {person.Value} AND k.organisation IS NULL AND k.revoked IS NULL)
            """,
            row => row.Long("one"),
            cancellation
        );
        return !matches.IsEmpty;
    }

    /// <summary>True if the person is the organisation's only leader.</summary>
    public async Task<bool> IsLastLeader(PersonId person, OrganisationId organisation, CancellationToken cancellation)
    {
        var leaders = await readModel.Query(
            $"SELECT person FROM authority_row WHERE organisation = {organisation.Value} AND role = {RoleName.Of(Role.Leader)} LIMIT 2",
            row => row.Text("person"),
            cancellation
        );
        return leaders is [var only] && only == person.Value;
    }
}
