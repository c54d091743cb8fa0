using NetworkBackend.Keys;
using Orleans.Concurrency;

namespace NetworkBackend.Persons;

/// <summary>Looks up people and staff in the read model.</summary>
[GrainType("person-queries"), StatelessWorker, Reentrant]
internal sealed class PersonQueries(IReadModel readModel, Identities identities, TimeProvider clock)
    : Grain,
        IPersonQueries
{
    public static PersonDetails ReadDetails(IRow row) => new(row.Text("name"), row.TextOrNull("email"));

    public Task<IdentityLink?> GetIdentityLink(string identity, CancellationToken cancellation) =>
        identities.FindLink(identity, cancellation);

    public async Task<Outcome<ImmutableArray<StaffView>>> ListStaff(
        Caller by,
        OrganisationId organisation,
        string? after,
        int limit,
        CancellationToken cancellation
    )
    {
        if (!by.MayReadFor(organisation))
        {
            return PersonRefusals.NotYourStaff;
        }

        var operators = by.MayLead(organisation) ? await StaffWithOperatorKeys(organisation, cancellation) : [];

        // The first event of a person's stream says which organisation registered them.
        return await readModel.Query(
            $"""
            SELECT a.person AS person, a.role AS role, p.name AS name, p.email AS email, j.organisation AS registered,
              (SELECT COUNT(*) FROM authority_row o WHERE o.person = a.person AND o.organisation <> a.organisation) AS others
            FROM authority_row a LEFT JOIN person p ON p.id = a.person LEFT JOIN journal j ON j.stream = 'person/p:' || a.person AND j.version = 1
            WHERE a.organisation = {organisation.Value} AND a.person > {after ?? ""}
            ORDER BY a.person LIMIT {(long)limit}
            """,
            row => new StaffView(
                new PersonId(row.Text("person")),
                row.TextOrNull("name") is null ? null : ReadDetails(row),
                RoleName.Parse(row.Text("role"))
            )
            {
                // As Person.NeedsOperatorToGrantRole decides.
                NeedsOperator =
                    by.MayLead(organisation)
                    && (
                        row.TextOrNull("registered") != organisation.Value
                        || row.Long("others") > 0
                        || operators.Contains(row.Text("person"))
                    ),
            },
            cancellation
        );
    }

    public Task<string?> GetOwnName(Caller by, CancellationToken cancellation) =>
        NameOf(readModel, by.Person, cancellation);

    /// <summary>Null for nobody, and for an erased person.</summary>
    public static async Task<string?> NameOf(IReadModel readModel, PersonId? person, CancellationToken cancellation)
    {
        if (person is not { } id)
        {
            return null;
        }

        var names = await readModel.Query(
            $"SELECT name FROM person WHERE id = {id.Value}",
            row => row.TextOrNull("name"),
            cancellation
        );
        return names.SingleOrDefault();
    }

    /// <summary>The staff who have an operator's key.</summary>
    private async Task<ImmutableArray<string>> StaffWithOperatorKeys(
        OrganisationId organisation,
        CancellationToken cancellation
    )
    {
        var now = clock.GetUtcNow();
        var keys = await readModel.Query(
            $"""
            SELECT k.person AS person, k.request AS request, k.retires AS retires FROM key_row k JOIN authority_row a ON a.person = k.person
            WHERE a.organisation = {organisation.Value} AND k.organisation IS NULL AND k.revoked IS NULL
            """,
            row => (Person: row.Text("person"), Holds: KeyQueries.IsStillValid(row, now)),
            cancellation
        );
        return [.. keys.Where(it => it.Holds).Select(it => it.Person)];
    }
}
