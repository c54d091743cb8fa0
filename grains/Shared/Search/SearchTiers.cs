using System.Collections.Immutable;
using NetworkBackend.Members;
using NetworkBackend.Networks;
using NetworkBackend.Search;
using NetworkBackend.Selections;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Shared.Search;

/// <summary>
/// Ranks search results in four tiers: all exact words in the title; all words in the title, in any form; all exact words anywhere; all words anywhere, in any
/// form. A result belongs to its best tier only, so a page never reads more tiers than it needs.
/// </summary>
internal static class SearchTiers
{
    /// <summary>The query for each tier, best first; null for a tier without results.</summary>
    public static ImmutableArray<Clause?> Of(ImmutableArray<SearchCriterion> wanted)
    {
        var standsInTitle = All(wanted.Select(it => it.AsItStands(SearchTerms.InTitle)));
        var stands = All(wanted.Select(it => it.AsItStands(SearchTerms.Anywhere)));
        if (wanted.All(it => it.Forms.IsEmpty))
        {
            return [standsInTitle, null, new Clause.Except(stands, standsInTitle), null];
        }

        var inTitle = All(wanted.Select(it => it.InAnyForm(SearchTerms.InTitle, SearchTerms.FormInTitle)));
        var somewhere = All(wanted.Select(it => it.InAnyForm(SearchTerms.Anywhere, SearchTerms.FormAnywhere)));
        return
        [
            standsInTitle,
            new Clause.Except(inTitle, standsInTitle),
            new Clause.Except(stands, inTitle),
            new Clause.Except(somewhere, new Clause.Any([inTitle, stands])),
        ];
    }

    private static Clause All(IEnumerable<Clause> clauses) =>
        clauses.ToImmutableArray() is [var one] ? one : new Clause.All([.. clauses]);
}

/// <summary>Terms for permissions and metadata.</summary>
internal static class SearchLabels
{
    public const string Public = "a";

    public static string Kind(ThingKind kind) => SearchTerms.Term('k', kind.LowerCaseName());

    public static string Centre(OrganisationId centre) => SearchTerms.Term('o', centre.Value);

    public static string Member(OrganisationId member) => SearchTerms.Term('o', $"member/{member}");

    /// <summary>Only member organisations stand behind it.</summary>
    public static string WithoutCentre { get; } = SearchTerms.Term('k', "withoutcentre");

    public static string Network(NetworkId network) => SearchTerms.Term('n', network.Value);

    public static string Topic(string topic) => SearchTerms.Term('p', topic);

    public static string Tag(string tag) => SearchTerms.Term('g', SuggestedTag.KeyOf(tag));

    public static string Language(string language) => SearchTerms.Term('l', language);

    /// <summary>For members of the network.</summary>
    public static string MembersOf(NetworkId network) => SearchTerms.Term('m', network.Value);

    /// <summary>For staff of the centre.</summary>
    public static string StaffOf(OrganisationId centre) => SearchTerms.Term('y', centre.Value);
}
