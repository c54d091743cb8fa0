using NetworkBackend.Search;

namespace NetworkBackend.Shared.Search;

/// <summary>The documents among which a search looks.</summary>
/// <param name="Required">Each of these must match.</param>
/// <param name="Excluded">None of these may match.</param>
internal sealed record SearchScope(ISearchIndex Index, ImmutableArray<Clause> Required, ImmutableArray<Clause> Excluded)
{
    public SearchRange Range { get; init; } = new(long.MaxValue, From: null, To: null);

    /// <summary>Without the pages of closed centres. They stay in the index, because a centre can open again.</summary>
    public static async Task<SearchScope> Load(
        ISearchIndex index,
        IReadModel readModel,
        ImmutableArray<Clause> required,
        CancellationToken cancellation
    )
    {
        var closed = await readModel.Query(
            $"SELECT id FROM centre_row WHERE closing IS NOT NULL AND id > ''",
            row => new Clause.Term(SearchLabelTerms.CentreTerm(new OrganisationId(row.Text("id")))),
            cancellation
        );
        Clause.Term isPage = new(SearchLabelTerms.KindTerm(ThingKind.Page));
        return new(index, required, closed.IsEmpty ? [] : [new Clause.All([isPage, new Clause.Any([.. closed])])]);
    }

    public SearchScope Only(Clause clause) => this with { Required = Required.Add(clause) };

    public SearchScope Without(Clause clause) => this with { Excluded = Excluded.Add(clause) };

    /// <summary>The matches after a cursor, by relevance and then newest first.</summary>
    public async Task<ImmutableArray<FoundRow>> FindBest(
        ImmutableArray<SearchCriterion> criteria,
        SearchCursor? after,
        int limit,
        CancellationToken cancellation
    )
    {
        var tiers = SearchTiers.ClausePerTier(criteria);
        List<FoundRow> rows = [];
        for (var tier = after?.Tier ?? 0; tier < tiers.Length && rows.Count < limit; tier++)
        {
            if (tiers[tier] is { } match)
            {
                var here = tier;
                var range = tier == after?.Tier ? Range with { BelowNumber = after.Number } : Range;
                rows.AddRange(
                    await Index.Find(
                        Restrict(match),
                        range,
                        limit - rows.Count,
                        row => new FoundRow(row, here),
                        cancellation
                    )
                );
            }
        }

        return [.. rows];
    }

    /// <summary>The matches without a date, and then the newest.</summary>
    public Task<ImmutableArray<FoundRow>> FindNewest(Clause match, int limit, CancellationToken cancellation) =>
        Index.Find(Restrict(match), Range, limit, row => new FoundRow(row, tier: 0), cancellation);

    public async Task<bool> HasMatch(Clause match, CancellationToken cancellation)
    {
        var rows = await FindNewest(match, limit: 1, cancellation);
        return !rows.IsEmpty;
    }

    private Clause Restrict(Clause match)
    {
        Clause all = new Clause.All([match, .. Required]);
        return Excluded.IsEmpty ? all : new Clause.Except(all, new Clause.Any(Excluded));
    }
}
