using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using NetworkBackend.Agendas;
using NetworkBackend.Search;
using NetworkBackend.Shared.Search;

namespace NetworkBackend.SiteSearch;

/// <summary>
/// Keeps the public offerings and activities with the words of a need: many questions share few needs. Thread-safe.
/// </summary>
/// <remarks>
/// It belongs to one version of the agenda's sources, which every public change of an offering or activity replaces.
/// The index is written in the same transaction as that change, so the rows are never older than the sources.
/// </remarks>
internal sealed class NeedMatchCache
{
    /// <summary>Above the number of needs, but people can name one in any number of ways.</summary>
    private const int MaxSearches = 1000;

    private static readonly ConditionalWeakTable<AgendaSources, NeedMatchCache> cachesBySources = [];

    private static readonly Clause isOfferingOrActivity = new Clause.Any([
        new Clause.Term(SearchLabelTerms.KindTerm(ThingKind.Offering)),
        new Clause.Term(SearchLabelTerms.KindTerm(ThingKind.Activity)),
    ]);

    private readonly ConcurrentDictionary<(string Words, bool InTitle), ImmutableArray<FoundRow>> _matches = [];

    /// <summary>The searches share their rows, so that each is kept and parsed once.</summary>
    private readonly ConcurrentDictionary<string, FoundRow> _rowsById = new(StringComparer.Ordinal);

    public static NeedMatchCache For(AgendaSources sources) => cachesBySources.GetOrCreateValue(sources);

    /// <summary>The matches of any of the words, in any form. The scope must be that of all public documents.</summary>
    public async Task<ImmutableArray<FoundRow>> Find(
        SearchScope scope,
        ImmutableArray<SearchCriterion> words,
        bool inTitle,
        CancellationToken cancellation
    )
    {
        var key = (string.Join(',', words.Select(KeyOf)), inTitle);
        if (_matches.TryGetValue(key, out var known))
        {
            return known;
        }

        var clauses = words.Select(it =>
            inTitle ? SearchTiers.AnyFormInTitle([it]) : SearchTiers.AnyFormAnywhere([it])
        );
        Clause.Any anyWord = new([.. clauses]);
        var found = await scope.Only(isOfferingOrActivity).FindNewest(anyWord, HitFinder.MaxLocalHits, cancellation);
        if (_matches.Count >= MaxSearches)
        {
            _matches.Clear();
        }

        return _matches.GetOrAdd(key, [.. found.Select(it => _rowsById.GetOrAdd(it.Id, it))]);
    }

    private static string KeyOf(SearchCriterion word)
    {
        var parts = string.Concat(word.Parts.Select(KeyOf));
        return $"{string.Join(' ', word.Words)}({word.IsPrefix} {word.Forms.IsEmpty} {parts})";
    }
}
