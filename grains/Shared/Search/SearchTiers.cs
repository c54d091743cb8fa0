using NetworkBackend.Networks;
using NetworkBackend.Search;
using NetworkBackend.Selections;

namespace NetworkBackend.Shared.Search;

/// <summary>
/// Ranks search results in four tiers: all exact words in the title; all words in the title, in any form; all exact
/// words anywhere; all words anywhere, in any form. A result belongs to its best tier only, so a page never reads more
/// tiers than it needs.
/// </summary>
internal static class SearchTiers
{
    /// <summary>The query for each tier, best first; null for a tier without results.</summary>
    public static ImmutableArray<Clause?> ClausePerTier(ImmutableArray<SearchCriterion> criteria)
    {
        var standsInTitle = AllOf(criteria.Select(it => it.ExactClause(SearchTerms.InTitle)));
        var stands = AllOf(criteria.Select(it => it.ExactClause(SearchTerms.Anywhere)));
        if (criteria.All(it => it.Forms.IsEmpty))
        {
            return [standsInTitle, null, new Clause.Except(stands, standsInTitle), null];
        }

        var inTitle = AnyFormInTitle(criteria);
        var somewhere = AnyFormAnywhere(criteria);
        return
        [
            standsInTitle,
            new Clause.Except(inTitle, standsInTitle),
            new Clause.Except(stands, inTitle),
            new Clause.Except(somewhere, new Clause.Any([inTitle, stands])),
        ];
    }

    public static Clause AnyFormInTitle(ImmutableArray<SearchCriterion> criteria) =>
        AllOf(criteria.Select(it => it.AnyFormClause(SearchTerms.InTitle, SearchTerms.FormInTitle)));

    public static Clause AnyFormAnywhere(ImmutableArray<SearchCriterion> criteria) =>
        AllOf(criteria.Select(it => it.AnyFormClause(SearchTerms.Anywhere, SearchTerms.FormAnywhere)));

    private static Clause AllOf(IEnumerable<Clause> clauses) =>
        clauses.ToImmutableArray() is [var one] ? one : new Clause.All([.. clauses]);
}

/// <summary>Terms for permissions and metadata.</summary>
internal static class SearchLabelTerms
{
    public const string Public = "a";

    public static string KindTerm(ThingKind kind) => SearchTerms.EncodeTerm('k', kind.LowerCaseName());

    public static string CentreTerm(OrganisationId centre) => SearchTerms.EncodeTerm('o', centre.Value);

    public static string MemberTerm(OrganisationId member) => SearchTerms.EncodeTerm('o', $"member/{member}");

    /// <summary>The term for items that only member organisations co-publish.</summary>
    public static string WithoutCentreTerm { get; } = SearchTerms.EncodeTerm('k', "withoutcentre");

    public static string NetworkTerm(NetworkId network) => SearchTerms.EncodeTerm('n', network.Value);

    public static string TopicTerm(string topic) => SearchTerms.EncodeTerm('p', topic);

    public static string TagTerm(string tag) => SearchTerms.EncodeTerm('g', SuggestedTag.KeyOf(tag));

    public static string LanguageTerm(string language) => SearchTerms.EncodeTerm('l', language);

    /// <summary>For members of the network.</summary>
    public static string NetworkMembersOnlyTerm(NetworkId network) => SearchTerms.EncodeTerm('m', network.Value);

    /// <summary>For staff of the centre.</summary>
    public static string CentreStaffOnlyTerm(OrganisationId centre) => SearchTerms.EncodeTerm('y', centre.Value);
}
