using System.Collections.Frozen;
using NetworkBackend.Agendas;
using NetworkBackend.Search;
using NetworkBackend.Shared.Search;

namespace NetworkBackend.SiteSearch;

/// <summary>Adds the offerings and activities that meet a question's needs to the hits of its words.</summary>
internal sealed class NeedFinder(SearchScope scope, AgendaSources sources, AskedNeeds needs, SiteQuestion request)
{
    private static readonly Clause isOfferingOrActivity = new Clause.Any([
        new Clause.Term(SearchLabelTerms.KindTerm(ThingKind.Offering)),
        new Clause.Term(SearchLabelTerms.KindTerm(ThingKind.Activity)),
    ]);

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
        return hits with
        {
            Criteria = [.. hits.Criteria, .. needs.Sought.SelectMany(it => it.Written)],
            Local = local,
            Needs = local.Length > direct.Length ? needs.Sought : [],
            AreTextsFirst = hits.AreTextsFirst && hasOtherSubject,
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
            var found = await Search([need], SearchTiers.AnyFormAnywhere, cancellation);
            matches.AddRange(found.Select(row => (need, row)));
        }

        var sought = needs.Sought;
        var rows = matches.Where(it => sought.Contains(it.Need)).Select(it => it.Row).DistinctBy(it => it.Id);
        var hits = Sort(question, rows);

        // A group for those who drink does not help a wife, however near it is.
        var forRelatives = Sort(question, matches.Where(it => it.Need == Need.OfAllRelatives).Select(it => it.Row));
        if (forRelatives is [{ Fit: not HitFit.Fits }, ..])
        {
            hits = forRelatives;
        }

        if (hits.IsEmpty)
        {
            return direct;
        }

        var inTitle = await Search(sought, SearchTiers.AnyFormInTitle, cancellation);
        var ofRelationships = needs.Relationships.IsEmpty
            ? []
            : await Search(Need.Relationships, SearchTiers.AnyFormAnywhere, cancellation);
        NeedRanking ranking = new(needs, sources, matches.ToLookup(it => it.Row.Id, it => it.Need))
        {
            WithWords = [.. direct.Select(it => it.Row.Id)],
            WithNeedInTitle = [.. inTitle.Select(it => it.Id)],
            WithRelationship = [.. ofRelationships.Select(it => it.Id)],
        };
        return ranking.Order(direct.UnionBy(hits, it => it.Row.Id));
    }

    /// <summary>
    /// Leaves out what has no more dates, and far places if something fits. Other days stay, because "drakk i helga"
    /// asks for no weekend.
    /// </summary>
    private ImmutableArray<LocalHit> Sort(ParsedQuestion question, IEnumerable<FoundRow> rows)
    {
        ImmutableArray<FoundRow> all = [.. rows];
        LocalHitSorter sorter = new(sources, question, request.Now);
        var hits = sorter.Sort(all, inTitle: [], named: [.. all.Select(it => it.Id)]);
        var firstOmitted = hits is [{ Fit: HitFit.Fits }, ..] ? HitFit.Elsewhere : HitFit.Over;
        return hits.RemoveAll(it => it.Fit >= firstOmitted);
    }

    private Task<ImmutableArray<FoundRow>> Search(
        ImmutableArray<Need> wanted,
        Func<ImmutableArray<SearchCriterion>, Clause> match,
        CancellationToken cancellation
    )
    {
        Clause.Any anyWord = new([.. wanted.SelectMany(it => it.Written).Select(it => match([it]))]);
        return scope.Only(isOfferingOrActivity).FindNewest(anyWord, HitFinder.MaxLocalHits, cancellation);
    }
}
