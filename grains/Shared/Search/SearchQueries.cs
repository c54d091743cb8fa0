using NetworkBackend.Networks;
using NetworkBackend.Search;
using NetworkBackend.Selections;
using NetworkBackend.Updates;
using Orleans.Concurrency;

namespace NetworkBackend.Shared.Search;

/// <summary>Runs full-text searches.</summary>
/// <remarks>
/// Not reentrant, so that eight searches at most take connections and memory in a silo. It only reads.
/// </remarks>
[GrainType("search-queries"), StatelessWorker(8)]
internal sealed class SearchQueries(IReadModel readModel, ISearchIndex index, SearchResultReader results)
    : Grain,
        ISearchQueries
{
    public async Task<ImmutableArray<FoundThing>> ListMatches(
        Caller by,
        Selection selection,
        SearchCursor? after,
        int limit,
        CancellationToken cancellation
    )
    {
        var criteria = SearchCriterion.ParseQuery(selection.Words ?? "");
        if (criteria.IsEmpty)
        {
            return [];
        }

        ImmutableArray<Clause> filter = [.. LabelClauses(selection), .. await VisibilityClauses(by, cancellation)];
        var scope = await SearchScope.Load(index, readModel, filter, cancellation);
        scope = scope with { Range = new(long.MaxValue, selection.From, selection.To) };
        if (selection is { Members: [], Networks: [] })
        {
            scope = scope.Without(new Clause.Term(SearchLabelTerms.WithoutCentreTerm));
        }

        var rows = await scope.FindBest(criteria, after, limit, cancellation);
        return await results.Read(rows, criteria, selection.Language, idsWithoutSnippet: [], cancellation);
    }

    private static IEnumerable<Clause> LabelClauses(Selection selection) =>
        from labels in new[]
        {
            selection.Kinds.Select(it => SearchLabelTerms.KindTerm(Enum.Parse<ThingKind>(it, ignoreCase: true))),
            selection.Centres.Select(SearchLabelTerms.CentreTerm),
            selection.Members.Select(SearchLabelTerms.MemberTerm),
            selection.Networks.Select(SearchLabelTerms.NetworkTerm),
            selection.Topics.Select(SearchLabelTerms.TopicTerm),
            selection.Tags.Select(SearchLabelTerms.TagTerm),
            selection.Language is { } language ? [SearchLabelTerms.LanguageTerm(language)] : [],
        }
        where labels.Any()
        select new Clause.Any([.. labels.Select(it => new Clause.Term(it))]);

    /// <summary>
    /// Everybody finds public resources, members of a network also those for its members, and operators everything.
    /// Only updates can be for members, so their permission decides.
    /// </summary>
    private async Task<ImmutableArray<Clause>> VisibilityClauses(Caller by, CancellationToken cancellation)
    {
        if (by.IsOperator && by.MayReadUpdates())
        {
            return [];
        }

        if (by is not { Organisation: { } organisation, Role: >= Role.Reader } || !by.MayReadUpdates())
        {
            return [new Clause.Term(SearchLabelTerms.Public)];
        }

        var networks = await readModel.Query(
            $"SELECT network FROM membership_row WHERE member = {organisation.Value} AND state = 'active' ORDER BY network",
            row => new NetworkId(row.Text("network")),
            cancellation
        );
        return
        [
            new Clause.Any([
                new Clause.Term(SearchLabelTerms.Public),
                new Clause.Term(SearchLabelTerms.CentreStaffOnlyTerm(organisation)),
                .. networks.Select(it => new Clause.Term(SearchLabelTerms.NetworkMembersOnlyTerm(it))),
            ]),
        ];
    }
}
