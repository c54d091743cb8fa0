using System.Runtime.CompilerServices;
using NetworkBackend.Search;
using NetworkBackend.Shared.Search;

namespace NetworkBackend.Selections;

/// <summary>
/// Finds the items of one kind with the words of a selection, by the rules of the search. It checks no permission.
/// </summary>
/// <param name="index">The index of the search.</param>
/// <param name="kind">The kind of items.</param>
internal sealed class WordFilter(ISearchIndex index, ThingKind kind, string words)
{
    private const int FirstBatch = 200;
    private const int MaxBatchSize = 5000;
    private const int IdsAtOnce = 500;

    private readonly Clause.All _match = new([
        .. SearchCriterion
            .ParseQuery(words)
            .Select(it => it.AnyFormClause(SearchTerms.Anywhere, SearchTerms.FormAnywhere)),
    ]);

    /// <summary>Those of some items that have the words.</summary>
    public async Task<HashSet<string>> MatchingIdsAmong(IEnumerable<string> ids, CancellationToken cancellation)
    {
        HashSet<string> found = [];
        foreach (var some in _match.Clauses.IsEmpty ? [] : ids.Chunk(IdsAtOnce))
        {
            found.UnionWith(await index.MatchingIdsAmong(_match, kind, some, cancellation));
        }

        return found;
    }

    /// <summary>The ids of all items with the words, for kinds that have thousands at most.</summary>
    public async Task<HashSet<string>> AllMatchingIds(CancellationToken cancellation) =>
        await LatestMatches([], from: null, to: null, cancellation)
            .Select(it => it.Id)
            .ToHashSetAsync(cancellationToken: cancellation);

    /// <summary>
    /// The items with the words in a period, latest first, as far as the caller reads. Times count in milliseconds.
    /// It applies only those criteria for which the search has labels.
    /// </summary>
    public async IAsyncEnumerable<(string Id, DateTimeOffset? Dated)> LatestMatches(
        ImmutableArray<LabelCriterion> criteria,
        DateTimeOffset? from,
        DateTimeOffset? to,
        [EnumeratorCancellation] CancellationToken cancellation
    )
    {
        // Nearly all documents are updates, so their label would only cost time.
        Clause[] ofKind = kind == ThingKind.Update ? [] : [new Clause.Term(SearchLabelTerms.KindTerm(kind))];
        var labels = criteria.Select(it => new Clause.Any([.. LabelTermsOf(it).Select(term => new Clause.Term(term))]));
        Clause.All clause = new([_match, .. ofKind, .. labels.Where(it => !it.Clauses.IsEmpty)]);
        SearchRange range = new(long.MaxValue, from, to);
        for (var size = FirstBatch; !_match.Clauses.IsEmpty; size = Math.Min(size * 4, MaxBatchSize))
        {
            var rows = await index.Find(
                clause,
                range,
                size,
                row =>
                    (
                        Number: row.Long("number"),
                        Kind: row.ReadEnum<ThingKind>("kind"),
                        Id: row.Text("id"),
                        Dated: row.TimeOrNull("dated")
                    ),
                cancellation
            );
            foreach (var row in rows.Where(it => it.Kind == kind))
            {
                yield return (row.Id, row.Dated);
            }

            if (rows.Length < size)
            {
                yield break;
            }

            range = range with { BelowNumber = rows[^1].Number };
        }
    }

    private static IEnumerable<string> LabelTermsOf(LabelCriterion criterion) =>
        criterion.LabelKind switch
        {
            LabelCriterion.Centre => criterion.LabelValues.Select(it =>
                SearchLabelTerms.CentreTerm(new OrganisationId(it))
            ),
            LabelCriterion.Member => criterion.LabelValues.Select(it =>
                SearchLabelTerms.MemberTerm(new OrganisationId(it))
            ),
            LabelCriterion.Network => criterion.LabelValues.Select(it => SearchLabelTerms.NetworkTerm(new(it))),
            LabelCriterion.Topic => criterion.LabelValues.Select(SearchLabelTerms.TopicTerm),
            LabelCriterion.Tag => criterion.LabelValues.Select(SearchLabelTerms.TagTerm),
            _ => [],
        };
}
