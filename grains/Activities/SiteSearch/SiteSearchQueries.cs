using NetworkBackend.Agendas;
using NetworkBackend.Places;
using NetworkBackend.Shared.Calendars;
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
    public async Task<SiteAnswer> Answer(SiteQuestion question, CancellationToken cancellation)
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
            return await finder.Find(ParsedQuestion.Literal(typed) with { Place = given }, cancellation);
        }

        QuestionParser parser = new(scope, sources.Directory, needs);
        var question = await parser.Parse(typed, given, Oslo.DayOf(request.Now), cancellation);
        var first = await finder.Find(question, cancellation);
        SecondTry secondTry = new(scope, titles, GrainFactory, needs);
        var best = await TryOtherSpellings(first, finder, secondTry, cancellation);
        return await new NeedFinder(scope, sources, needs, request).AddHitsOfNeeds(question, best, cancellation);
    }

    private static async Task<QuestionHits> TryOtherSpellings(
        QuestionHits first,
        HitFinder finder,
        SecondTry secondTry,
        CancellationToken cancellation
    )
    {
        var question = first.Question;
        if (first.AreWordsMissing)
        {
            var rewritten = await secondTry.Rewrite(question, cancellation);
            var second = rewritten is null ? first : await finder.Find(rewritten, cancellation);
            return second.AreWordsMissing ? first : second;
        }

        if (!question.HasFilter || first.DoesAnyFit)
        {
            return first;
        }

        var variant = SecondTry.SplitCompounds(question) ?? SecondTry.AsPrefix(question);
        var nearer = variant is null ? first : await finder.Find(variant, cancellation);
        return nearer.DoesAnyFit ? nearer : first;
    }
}
