using System.Collections.Concurrent;
using System.Collections.Immutable;
using NetworkBackend.Members;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Centres;

/// <summary>
/// Remembers which centres exist, because they are never deleted. One for the silo: Orleans soon removes an idle stateless worker, with what it knows.
/// </summary>
internal sealed class ExistingCentres(IReadModel readModel) : ISingleton
{
    private readonly ConcurrentDictionary<OrganisationId, bool> _known = [];

    /// <summary>Those of the organisations that are no centres.</summary>
    public async Task<ImmutableArray<OrganisationId>> Missing(
        ImmutableArray<OrganisationId> ids,
        CancellationToken cancellation
    )
    {
        if (!ids.All(_known.ContainsKey))
        {
            var query = Statements.In("SELECT id FROM centre_row WHERE id IN", ids.Select(it => it.Value));
            foreach (var found in await readModel.Query(query, row => new OrganisationId(row.Text("id")), cancellation))
            {
                _known[found] = true;
            }
        }

        return [.. ids.Where(it => !_known.ContainsKey(it))];
    }
}
