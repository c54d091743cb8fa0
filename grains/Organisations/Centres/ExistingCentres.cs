using System.Collections.Concurrent;

namespace NetworkBackend.Centres;

/// <summary>
/// Remembers which centres exist, because they are never deleted. It is a singleton, because a stateless worker would
/// lose the cache whenever Orleans deactivates it.
/// </summary>
internal sealed class ExistingCentres(IReadModel readModel) : ISingleton
{
    private readonly ConcurrentDictionary<OrganisationId, bool> _known = [];

    /// <summary>The ids that belong to no centre.</summary>
    public async Task<ImmutableArray<OrganisationId>> FindUnknownIds(
        ImmutableArray<OrganisationId> ids,
        CancellationToken cancellation
    )
    {
        if (!ids.All(_known.ContainsKey))
        {
            var query = Statements.WithInList("SELECT id FROM centre_row WHERE id IN", ids.Select(it => it.Value));
            foreach (
                var organisation in await readModel.Query(
                    query,
                    row => new OrganisationId(row.Text("id")),
                    cancellation
                )
            )
            {
                _known[organisation] = true;
            }
        }

        return [.. ids.Where(it => !_known.ContainsKey(it))];
    }
}
