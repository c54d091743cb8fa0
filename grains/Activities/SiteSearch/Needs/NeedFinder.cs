using System.Collections.Frozen;
using NetworkBackend.Agendas;
using NetworkBackend.Search;
using NetworkBackend.Shared.Search;

namespace NetworkBackend.SiteSearch;

/// <summary>Answers a question with the offerings and activities that meet its needs, if its words find none.</summary>
internal sealed class NeedFinder(SearchScope scope, AgendaSources sources, AskedNeeds needs, DateTimeOffset now)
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

    /// <summary>Returns the hits of the words, unless the needs have better ones.</summary>
    /// <param name="typed">The hits of the words as they were typed.</param>
    /// <param name="best">Those hits, or the hits of another spelling.</param>
    public async Task<QuestionHits> PreferHitsOfNeeds(
        QuestionHits typed,
        QuestionHits best,
        CancellationToken cancellation
    )
    {
        // A town that was misspelt still applies.
        var question = best.Question.Place is { } place ? typed.Question.WithPlace(place) : typed.Question;
        if (!CanAnswer(question) || IsAnswered(question, best))
        {
            return best;
        }

        var local = await FindOfferings(question, cancellation);
        var isBetter = local is [{ Fit: HitFit.Fits }, ..] || best.Local.IsEmpty || needs.IsRelativeAsking;
        if (local.IsEmpty || !isBetter)
        {
            return best;
        }

        var understood = question with { Needs = needs.Sought, Omitted = needs.UnknownAmong(question.Words) };
        var others = typed.Others.ExceptBy(local.Select(it => it.Row.Id), it => it.Id);
        return new(
            understood,
            [.. typed.Criteria, .. needs.Sought.SelectMany(it => it.Written)],
            local,
            [.. others],
            typed.Next
        );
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

    /// <summary>News and responses answer "rapport om ensomhet", but not "ensomhet" alone.</summary>
    private bool IsAnswered(ParsedQuestion question, QuestionHits hits)
    {
        var local = hits.Question.HasFilter ? hits.Local : Sort(question, hits.Others.Where(HitFinder.IsLocal));
        if (local is [{ Fit: HitFit.Fits } first, ..])
        {
            return !needs.IsRelativeAsking || NeedRanking.IsForRelatives(first.Row, sources);
        }

        var hasOnlyTexts = local.IsEmpty && !hits.Others.IsEmpty;
        var hasOtherSubject = needs.UnknownAmong(question.Words).Any(it => !wordsOfDegree.Contains(it.Key));
        return hasOnlyTexts && hasOtherSubject;
    }

    private async Task<ImmutableArray<LocalHit>> FindOfferings(ParsedQuestion question, CancellationToken cancellation)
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
            return [];
        }

        var inTitle = await Search(sought, SearchTiers.AnyFormInTitle, cancellation);
        var ofRelationships = needs.Relationships.IsEmpty
            ? []
            : await Search(Need.Relationships, SearchTiers.AnyFormAnywhere, cancellation);
        NeedRanking ranking = new(needs, sources, matches.ToLookup(it => it.Row.Id, it => it.Need))
        {
            WithNeedInTitle = [.. inTitle.Select(it => it.Id)],
            WithRelationship = [.. ofRelationships.Select(it => it.Id)],
        };
        return ranking.Order(hits);
    }

    /// <summary>
    /// Leaves out what has no more dates, and far places if something fits. Other days stay, because "drakk i helga"
    /// asks for no weekend.
    /// </summary>
    private ImmutableArray<LocalHit> Sort(ParsedQuestion question, IEnumerable<FoundRow> rows)
    {
        ImmutableArray<FoundRow> all = [.. rows];
        LocalHitSorter sorter = new(sources, question, now);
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
