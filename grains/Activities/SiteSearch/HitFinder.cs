using NetworkBackend.Agendas;
using NetworkBackend.Search;
using NetworkBackend.Shared.Search;

namespace NetworkBackend.SiteSearch;

/// <summary>The rows that answer a question.</summary>
/// <param name="Criteria">What to highlight in them.</param>
/// <param name="Local">With a filter, all hits to which it applies. Without one, those of the page that people can go to.</param>
/// <param name="Others">One page of the other hits.</param>
/// <param name="Next">Where those continue.</param>
internal sealed record QuestionHits(
    ParsedQuestion Question,
    ImmutableArray<SearchCriterion> Criteria,
    ImmutableArray<LocalHit> Local,
    ImmutableArray<FoundRow> Others,
    SearchCursor? Next
)
{
    /// <summary>True if the question has words, and no text has them, wherever and whenever.</summary>
    public bool AreWordsMissing { get; init; }

    /// <summary>The needs that have added local hits.</summary>
    public ImmutableArray<Need> Needs { get; init; } = [];

    /// <summary>True if only texts have the words, or only texts have them in their titles.</summary>
    public bool AreTextsFirst { get; init; } =
        !Question.Words.IsEmpty
        && (
            Local.IsEmpty
            || (!Question.HasFilter && Others.Any(HitFinder.HasTitleTier) && !Local.Any(it => it.IsInTitle))
        );

    public bool DoesAnyFit => Local is [{ Fit: HitFit.Fits }, ..];
}

/// <summary>Searches the index for a question that has been parsed.</summary>
internal sealed class HitFinder(SearchScope scope, AgendaSources sources, SiteQuestion request)
{
    public const int PageSize = 20;

    /// <summary>Centres and offerings come first in the index, so this cuts only the oldest activities.</summary>
    public const int MaxLocalHits = 5000;

    /// <summary>How many hits can move to the top for their title.</summary>
    private const int MaxPromoted = 10;

    private static readonly ThingKind[] localKinds = [ThingKind.Offering, ThingKind.Activity, ThingKind.Centre];

    private static readonly Clause isLocal = new Clause.Any([
        .. localKinds.Select(it => new Clause.Term(SearchLabelTerms.KindTerm(it))),
    ]);

    public async Task<QuestionHits> Find(ParsedQuestion question, CancellationToken cancellation)
    {
        var criteria = SearchCriterion.ParseQuery(QueryOf(question));
        var hasWords = !question.Words.IsEmpty;

        // One search spares the several that follow. A later page can be empty although the words have hits.
        var isLong = criteria.Sum(it => 1 + it.Parts.Length) > 2;
        var checksFirst = question.IsRewritten || question.HasFilter || isLong || request.After is not null;
        if (
            criteria.IsEmpty
            || (checksFirst && !await scope.HasMatch(SearchTiers.AnyFormAnywhere(criteria), cancellation))
        )
        {
            return new(question, criteria, Local: [], Others: [], Next: null) { AreWordsMissing = hasWords };
        }

        var named = await FindByWholeTitle(question, cancellation);
        var promoted = named.RemoveAll(it => question.HasFilter && IsLocal(it));
        var unfiltered = question.HasFilter ? scope.Without(isLocal) : scope;
        var best = await unfiltered.FindBest(criteria, request.After, PageSize + promoted.Length + 1, cancellation);
        var rest = best.ExceptBy(promoted.Select(it => it.Cursor.Number), it => it.Cursor.Number).ToArray();
        ImmutableArray<FoundRow> page = [.. request.After is null ? promoted : [], .. rest.Take(PageSize)];
        var next = rest.Length > PageSize ? page[^1].Cursor : null;
        LocalHitSorter sorter = new(sources, question, request.Now) { Named = [.. named.Select(it => it.Id)] };
        var local =
            hasWords && question.HasFilter
                ? await FindLocal(sorter, criteria, cancellation)
                : SortComing(sorter, question.HasFilter ? named : page);
        var others = page.ExceptBy(local.Select(it => it.Row.Id), it => it.Id);
        return new(question, criteria, local, [.. others], next) { AreWordsMissing = !checksFirst && page.IsEmpty };
    }

    /// <summary>The first two of the <see cref="SearchTiers"/> have the words in the title.</summary>
    public static bool HasTitleTier(FoundRow row) => row.Cursor.Tier <= 1;

    /// <summary>True for what has a place and dates, so that a question's filters apply to it.</summary>
    private static bool IsLocal(FoundRow row) => localKinds.Contains(row.Kind);

    /// <summary>A place or a date alone finds the texts that name it. A stem would find Tønsberg for Bergen.</summary>
    private static string QueryOf(ParsedQuestion question)
    {
        if (question is { Words: [], HasFilter: false })
        {
            return QuestionWord.Join(question.Typed);
        }

        if (question is { Words: [], Place: null, Days.DateWords: not [] })
        {
            return $"\"{QuestionWord.Join(question.Days.DateWords)}\"";
        }

        if (question is not { Words: [], Days.Dates: [], Place: { } place })
        {
            return QuestionWord.Join(question.Words.DistinctBy(it => it.Text));
        }

        var isTypedArea = place is { Sought.IsArea: true, Words: not [] };
        return $"\"{(isTypedArea ? QuestionWord.Join(place.Words) : place.Sought.Place.Name)}\"";
    }

    /// <summary>What looks like a filter or a word of asking can be a part of a title: "Tur til Oslo".</summary>
    private async Task<ImmutableArray<FoundRow>> FindByWholeTitle(
        ParsedQuestion question,
        CancellationToken cancellation
    )
    {
        if (!question.IsRewritten)
        {
            return [];
        }

        var typed = SearchCriterion.ParseQuery(QuestionWord.Join(question.Typed));
        Clause.All inTitle = new([.. typed.Select(it => it.ExactClause(SearchTerms.InTitle))]);
        return await scope.FindNewest(inTitle, MaxPromoted, cancellation);
    }

    private async Task<ImmutableArray<LocalHit>> FindLocal(
        LocalHitSorter sorter,
        ImmutableArray<SearchCriterion> criteria,
        CancellationToken cancellation
    )
    {
        var local = scope.Only(isLocal);
        var rows = await local.FindNewest(SearchTiers.AnyFormAnywhere(criteria), MaxLocalHits, cancellation);
        var inTitle = rows.IsEmpty
            ? []
            : await local.FindNewest(SearchTiers.AnyFormInTitle(criteria), MaxLocalHits, cancellation);
        return sorter.Sort(rows, [.. inTitle.Select(it => it.Id)]);
    }

    /// <summary>An activity that is over keeps its place among the texts.</summary>
    private static ImmutableArray<LocalHit> SortComing(LocalHitSorter sorter, ImmutableArray<FoundRow> rows)
    {
        var inTitle = rows.Where(HasTitleTier).Select(it => it.Id);
        return sorter.Sort(rows.Where(IsLocal), [.. inTitle]).RemoveAll(it => it.Fit == HitFit.Over);
    }
}
