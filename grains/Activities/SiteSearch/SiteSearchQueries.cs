using NetworkBackend.Agendas;
using NetworkBackend.Places;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Shared.Search;
using Orleans.Concurrency;

namespace NetworkBackend.SiteSearch;

/// <summary>Reads a visitor's question, searches for it, and tries once more if that finds nothing.</summary>
/// <remarks>
/// <para>Not reentrant, so that eight searches at most take connections and memory in a silo. It only reads.</para>
/// <para>Rejected alternative: Towns and weekdays in the indexed text. Bergen would find Tønsberg, a neighbouring town
/// nothing, and every <c>q</c> of the API would change.</para>
/// </remarks>
[GrainType("site-search-queries"), StatelessWorker(8)]
internal sealed class SiteSearchQueries(
    IReadModel readModel,
    ISearchIndex index,
    AgendaSourcesCopy agenda,
    TitleVocabulary titles,
    SiteAnswerBuilder answers
) : Grain, ISiteSearchQueries
{
    public async Task<SiteAnswer> Answer(SiteQuestion question, CancellationToken cancellation)
    {
        var sources = await agenda.CurrentDirectory(cancellation);
        var scope = await SearchScope.Load(index, readModel, [new Clause.Term(SearchLabelTerms.Public)], cancellation);
        var hits = await FindHits(question, scope, sources, cancellation);
        return await answers.Build(question, hits, sources, cancellation);
    }

    private async Task<QuestionHits> FindHits(
        SiteQuestion request,
        SearchScope scope,
        AgendaSources sources,
        CancellationToken cancellation
    )
    {
        HitFinder finder = new(scope, sources, request);
        var typed = QuestionWord.Split(request.Text);
        if (request.IsLiteral || typed.IsEmpty)
        {
            return await finder.Find(ParsedQuestion.Literal(typed), cancellation);
        }

        QuestionParser parser = new(scope, sources.Directory);
        var question = await parser.Parse(typed, Oslo.DayOf(request.Now), cancellation);
        var first = await finder.Find(question, cancellation);
        if (first.AreWordsMissing)
        {
            SecondTry secondTry = new(scope, titles, GrainFactory);
            var rewritten = ParseAddress(request.Text, typed)
                ?? await secondTry.Rewrite(question, cancellation)
                ?? parser.WithCentreAsPlace(question);
            var second = rewritten is null ? first : await finder.Find(rewritten, cancellation);
            if (!second.AreWordsMissing)
            {
                return second;
            }

            var candidates = await secondTry.ReduceToHelpWords(question, cancellation);
            var reduced = await finder.ChooseByOfferings(candidates, cancellation);
            return reduced is null ? first : await finder.Find(reduced, cancellation);
        }

        if (!question.HasFilter || first.DoesAnyFit)
        {
            return first;
        }

        var variant = SecondTry.SplitCompounds(question) ?? SecondTry.Respell(question);
        var nearer = variant is null ? first : await finder.Find(variant, cancellation);
        return nearer.DoesAnyFit ? nearer : first;
    }

    /// <summary>Null unless the whole text is a postcode, or an address such as "Storgata 1, 2317 Hamar".</summary>
    private static ParsedQuestion? ParseAddress(string text, ImmutableArray<QuestionWord> typed)
    {
        var isAddress =
            typed.Length <= SecondTry.MaxWords
            && typed.Count(it => char.IsDigit(it.Text[0])) == 2
            && PlaceNames.MatchExactSpelling(text, isPlaceAskedFor: true).Certainty == PlaceCertainty.Postal;
        var isNumber = text.All(char.IsAsciiDigit);
        var sought = isAddress || isNumber ? PlaceLocator.FindSoughtPlace(text) : null;
        return sought is null ? null : ParsedQuestion.Literal(typed).WithPlace(new(sought, typed));
    }
}
