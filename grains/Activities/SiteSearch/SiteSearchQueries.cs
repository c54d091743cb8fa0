using NetworkBackend.Agendas;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Places;
using NetworkBackend.Shared.Search;
using Orleans.Concurrency;

namespace NetworkBackend.SiteSearch;

/// <summary>Reads a visitor's question, and searches for its words, other spellings of them, and then its needs.</summary>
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
    public async Task<SiteAnswer> GetResults(SiteQuestion question, CancellationToken cancellation)
    {
        var sources = await agenda.CurrentDirectory(cancellation);
        var scope = await SearchScope.Load(index, readModel, [new Clause.Term(SearchLabelTerms.Public)], cancellation);
        var typed = QuestionWord.Split(question.Text);
        var needs = AskedNeeds.Read(typed);
        var hits = await FindHits(question, typed, needs, scope, sources, cancellation);
        var answer = await answers.Build(question, hits, sources, cancellation);
        var ofPlaceField = AskedNeeds.Read(QuestionWord.Split(question.Place ?? ""));
        return answer with { IsAboutViolence = needs.Threat != Threat.None || ofPlaceField.Threat != Threat.None };
    }

    private async Task<QuestionHits> FindHits(
        SiteQuestion request,
        ImmutableArray<QuestionWord> typed,
        AskedNeeds needs,
        SearchScope scope,
        AgendaSources sources,
        CancellationToken cancellation
    )
    {
        HitFinder finder = new(scope, sources, request);
        var sought = request.Place is null ? null : PlaceLocator.FindSoughtPlace(request.Place);
        var given = sought is null ? null : new AskedPlace(sought, Words: []);
        if (request.IsLiteral || typed.IsEmpty)
        {
            return await finder.Find(new(typed, Words: typed, given, AskedDays.None), cancellation);
        }

        QuestionParser parser = new(scope, sources.Directory, needs);
        var question = await parser.Parse(typed, given, Oslo.DayOf(request.Now), cancellation);
        var hits = await finder.Find(question, cancellation);
        SecondTry secondTry = new(scope, titles, needs);
        if (hits.AreWordsMissing && await secondTry.Rewrite(question, cancellation) is { } rewritten)
        {
            var second = await finder.Find(rewritten, cancellation);
            hits = second.AreWordsMissing ? hits : second;
        }

        var areAllElsewhere = hits is { Question.HasFilter: true, AreWordsMissing: false, DoesAnyFit: false };
        if (areAllElsewhere && SecondTry.WithClosestVariant(hits.Question) is { } variant)
        {
            var nearer = await finder.Find(variant, cancellation);
            hits = nearer.DoesAnyFit ? nearer : hits;
        }

        return await new NeedFinder(scope, sources, needs, request).AddHitsOfNeeds(question, hits, cancellation);
    }
}
