using NetworkBackend.Agendas;
using NetworkBackend.OpenDoors.HelpWords;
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

        var needs = AskedNeeds.Read(typed);
        QuestionParser parser = new(scope, sources.Directory, needs);
        var question = await parser.Parse(typed, Oslo.DayOf(request.Now), cancellation);
        var first = await finder.Find(question, cancellation);

        // A guess can do harm here: "han slår meg" must not find the course for those who hit.
        if (HelpWordMatches.IsCrisis(request.Text))
        {
            return first;
        }

        SecondTry secondTry = new(scope, titles, GrainFactory, needs);
        var best = await TryOtherSpellings(request.Text, first, finder, secondTry, cancellation);

        // A cursor continues the hits of the words, which needs do not change.
        NeedFinder needFinder = new(scope, sources, needs, request.Now);
        return request.After is null ? await needFinder.PreferHitsOfNeeds(first, best, cancellation) : best;
    }

    private static async Task<QuestionHits> TryOtherSpellings(
        string text,
        QuestionHits first,
        HitFinder finder,
        SecondTry secondTry,
        CancellationToken cancellation
    )
    {
        var question = first.Question;
        if (first.AreWordsMissing)
        {
            var rewritten = ParseAddress(text, question.Typed) ?? await secondTry.Rewrite(question, cancellation);
            var second = rewritten is null ? first : await finder.Find(rewritten, cancellation);
            return second.AreWordsMissing ? first : second;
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
