using System.Collections.Frozen;
using NetworkBackend.Agendas;
using NetworkBackend.Shared.Search;

namespace NetworkBackend.SiteSearch;

/// <summary>Adds the offerings and activities that meet a question's needs to the hits of its words.</summary>
internal sealed class NeedFinder(SearchScope scope, AgendaSources sources, AskedNeeds needs, SiteQuestion request)
{
    /// <summary>They say how much of a need somebody has, and name no other subject: "har ingen venner".</summary>
    private static readonly FrozenSet<string> wordsOfDegree = (
        "ingen ikke ikkje itj aldri alltid ofte mye mykje lite flere fleire nok uten utan "
        + "no not never always often much little few more enough without"
    )
        .Split(' ')
        .ToFrozenSet(StringComparer.Ordinal);

    /// <param name="typed">The question as it was typed.</param>
    /// <param name="hits">The hits of its words, or of another spelling.</param>
    public async Task<QuestionHits> AddHitsOfNeeds(
        ParsedQuestion typed,
        QuestionHits hits,
        CancellationToken cancellation
    )
    {
        // A town that was misspelt still applies.
        var question = hits.Question.Place is { } place ? typed.WithPlace(place) : typed;
        if (!CanAnswer(question))
        {
            return hits;
        }

        // The words of "han blir sint og jeg er redd" stand in the text of the course for those who frighten others.
        var direct = needs.Threat is Threat.Fear or Threat.Violence ? [] : hits.Local;

        // A cursor continues the hits of the words, which needs do not change.
        var local = request.After is null ? await FindOfferings(question, direct, cancellation) : direct;

        // News and responses answer "rapport om ensomhet", but not "ensomhet" alone.
        var hasOtherSubject = needs.UnknownAmong(question.Words).Any(it => !wordsOfDegree.Contains(it.Key));

        // Somebody who asks how is best answered by a text that has her words in its title.
        var isExplained =
            question.Typed[0].Key is "hvordan" or "korleis" or "how" && hits.Others.Any(HitFinder.HasTitleTier);
        return hits with
        {
            Criteria = [.. hits.Criteria, .. needs.Sought.SelectMany(it => it.Written)],
            Local = local,
            Needs = local.Length > direct.Length ? needs.Sought : [],
            AreTextsFirst = hits.AreTextsFirst && (hasOtherSubject || isExplained),
        };
    }

    /// <summary>Quotation marks ask for exact words, and "dans for unge" is no wish for anything for the young.</summary>
    private bool CanAnswer(ParsedQuestion question)
    {
        if (needs.Sought.IsEmpty || question.Words.IsEmpty || question.Words.Any(it => it.Key.Length == 0))
        {
            return false;
        }

        return needs.Sought[0].Kind != NeedKind.Circumstances || needs.UnknownAmong(question.Words).IsEmpty;
    }

    private async Task<ImmutableArray<LocalHit>> FindOfferings(
        ParsedQuestion question,
        ImmutableArray<LocalHit> direct,
        CancellationToken cancellation
    )
    {
        List<(Need Need, FoundRow Row)> matches = [];
        foreach (var need in needs.Sought.Concat(needs.Preferred))
        {
            var found = await Search(need.Written, inTitle: false, cancellation);
            matches.AddRange(found.Select(row => (need, row)));
        }

        var sought = needs.Sought;
        var rows = matches.Where(it => sought.Contains(it.Need)).Select(it => it.Row).DistinctBy(it => it.Id);
        var hits = SortComing(question, rows);

        // A group for those who drink does not help a wife, however near it is.
        var forRelatives = SortComing(
            question,
            matches.Where(it => it.Need == Need.OfAllRelatives).Select(it => it.Row)
        );
        if (forRelatives is [{ Fit: not HitFit.Fits }, ..])
        {
            hits = forRelatives;
        }

        if (hits.IsEmpty)
        {
            return direct;
        }

        var inTitle = await FindIds(sought.Select(it => it.Written), inTitle: true, cancellation);
        var ownWords = SearchCriterion.ParseQuery(QuestionWord.Join(needs.SingleWordsFor(sought)));
        var withOwnWord = ownWords.IsEmpty ? [] : await FindIds([ownWords], inTitle: false, cancellation);
        ImmutableArray<SearchCriterion> relationships = [.. Need.Relationships.SelectMany(it => it.Written)];
        var ofRelationships = needs.Relationships.IsEmpty
            ? []
            : await FindIds([relationships], inTitle: false, cancellation);
        NeedRanking ranking = new(needs, sources, matches.ToLookup(it => it.Row.Id, it => it.Need))
        {
            WithWords = [.. direct.Select(it => it.Row.Id)],
            WithOwnWord = withOwnWord,
            WithNeedInTitle = inTitle,
            WithRelationship = ofRelationships,
        };
        return ranking.Order(direct.UnionBy(hits, it => it.Row.Id));
    }

    private ImmutableArray<LocalHit> SortComing(ParsedQuestion question, IEnumerable<FoundRow> rows)
    {
        LocalHitSorter sorter = new(sources, question, request.Now);
        return sorter.Sort(rows, inTitle: []).RemoveAll(it => it.Fit == HitFit.Over);
    }

    /// <summary>Each group of words is searched by itself, so that other questions can use its matches.</summary>
    private async Task<HashSet<string>> FindIds(
        IEnumerable<ImmutableArray<SearchCriterion>> groups,
        bool inTitle,
        CancellationToken cancellation
    )
    {
        HashSet<string> ids = [];
        foreach (var words in groups)
        {
            var found = await Search(words, inTitle, cancellation);
            ids.UnionWith(found.Select(it => it.Id));
        }

        return ids;
    }

    private Task<ImmutableArray<FoundRow>> Search(
        ImmutableArray<SearchCriterion> words,
        bool inTitle,
        CancellationToken cancellation
    ) => NeedMatchCache.For(sources).Find(scope, words, inTitle, cancellation);
}
