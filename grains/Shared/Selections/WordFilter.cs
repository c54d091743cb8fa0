using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using NetworkBackend.Search;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Search;

namespace NetworkBackend.Selections;

/// <summary>Finds the items of one kind with the words of a selection, by the rules of the search. It checks no permission.</summary>
/// <param name="index">The index of the search.</param>
/// <param name="kind">The kind of items.</param>
internal sealed class WordFilter(ISearchIndex index, ThingKind kind, string words)
{
    private const int FirstBatch = 200;
    private const int LargestBatch = 5000;
    private const int IdsAtOnce = 500;

    private readonly Clause.All match = new([
        .. SearchCriterion.In(words).Select(it => it.InAnyForm(SearchTerms.Anywhere, SearchTerms.FormAnywhere)),
    ]);

    /// <summary>Those of some items that have the words.</summary>
    public async Task<HashSet<string>> Among(IEnumerable<string> ids, CancellationToken cancellation)
    {
        HashSet<string> found = [];
        foreach (var some in match.Of.IsEmpty ? [] : ids.Chunk(IdsAtOnce))
        {
            found.UnionWith(await index.Among(match, kind, some, cancellation));
        }

        return found;
    }

    /// <summary>The ids of all items with the words, for kinds that have thousands at most.</summary>
    public async Task<HashSet<string>> All(CancellationToken cancellation) =>
        await Latest([], from: null, to: null, cancellation)
            .Select(it => it.Id)
            .ToHashSetAsync(cancellationToken: cancellation);

    /// <summary>
    /// The items with the words in a period, latest first, as far as the caller reads. Times count in milliseconds.
    /// It applies only those criteria for which the search has labels.
    /// </summary>
    public async IAsyncEnumerable<(string Id, DateTimeOffset? Dated)> Latest(
        ImmutableArray<Criterion> criteria,
        DateTimeOffset? from,
        DateTimeOffset? to,
        [EnumeratorCancellation] CancellationToken cancellation
    )
    {
        // Nearly all documents are updates, so their label would only cost time.
        Clause[] ofKind = kind == ThingKind.Update ? [] : [new Clause.Term(SearchLabels.Kind(kind))];
        var labels = criteria.Select(it => new Clause.Any([.. TermsOf(it).Select(term => new Clause.Term(term))]));
        Clause.All clause = new([match, .. ofKind, .. labels.Where(it => !it.Of.IsEmpty)]);
        SearchRange range = new(long.MaxValue, from, to);
        for (var size = FirstBatch; !match.Of.IsEmpty; size = Math.Min(size * 4, LargestBatch))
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

            range = range with { Below = rows[^1].Number };
        }
    }

    private static IEnumerable<string> TermsOf(Criterion criterion) =>
        criterion.Kind switch
        {
            Criterion.Centre => criterion.Values.Select(it => SearchLabels.Centre(new(it))),
            Criterion.Member => criterion.Values.Select(it => SearchLabels.Member(new(it))),
            Criterion.Network => criterion.Values.Select(it => SearchLabels.Network(new(it))),
            Criterion.Topic => criterion.Values.Select(SearchLabels.Topic),
            Criterion.Tag => criterion.Values.Select(SearchLabels.Tag),
            _ => [],
        };
}
