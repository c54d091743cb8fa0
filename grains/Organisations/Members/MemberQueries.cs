using Orleans.Concurrency;

namespace NetworkBackend.Members;

/// <summary>Lists and looks up member organisations in the read model.</summary>
[GrainType("member-queries"), StatelessWorker, Reentrant]
internal sealed class MemberQueries(IReadModel readModel) : Grain, IMemberQueries
{
    public Task<ImmutableArray<MemberView>> List(string? kind, string? after, int limit, CancellationToken cancellation)
    {
        Conditions where = new(("kind =", kind), ("id >", after));
        return readModel.Query(
            where.ToStatement(
                $"SELECT id, version, profile FROM member_row WHERE {where} ORDER BY id LIMIT {where.AddParameter((long)limit)}"
            ),
            row => new MemberView(
                new OrganisationId(row.Text("id")),
                row.Long("version"),
                JournalJson.Read<MemberProfile>(row.Text("profile"))
            ),
            cancellation
        );
    }

    public async Task<OrganisationId?> GetIdByOrganisationNumber(string number, CancellationToken cancellation)
    {
        var holders = await readModel.Query(
            $"SELECT organisation FROM organisation_number WHERE number = {number}",
            row => (OrganisationId?)new OrganisationId(row.Text("organisation")),
            cancellation
        );
        return holders.SingleOrDefault();
    }

    public async Task<ImmutableArray<OrganisationId>> ListUnknownIds(
        ImmutableArray<OrganisationId> ids,
        CancellationToken cancellation
    )
    {
        var known = await readModel.Query(
            Statements.WithInList("SELECT id FROM organisation WHERE id IN", ids.Select(it => it.Value)),
            row => row.Text("id"),
            cancellation
        );
        return [.. ids.ExceptBy(known, it => it.Value)];
    }
}
