using System.Collections.Immutable;
using NetworkBackend.Shared.Search;

namespace NetworkBackend.Tests.Search;

/// <summary>The index without a database: what a clause means, read off the terms themselves.</summary>
internal static class InMemory
{
    /// <summary>True when a text is found in some tier.</summary>
    public static bool Fits(ImmutableArray<SearchCriterion> criteria, string title, string text) =>
        Tier(criteria, SearchTerms.TermsOfTitleAndText(title, text)) is not null;

    /// <summary>The best tier that terms fit in; null for none.</summary>
    public static int? Tier(ImmutableArray<SearchCriterion> criteria, string terms)
    {
        var tiers = SearchTiers.ClausePerTier(criteria);
        var words = terms.Split(' ');
        var fits = Enumerable
            .Range(0, tiers.Length)
            .Where(it => tiers[it] is { } clause && Has(words, clause))
            .ToArray();
        Assert.InRange(fits.Length, 0, 1);
        return fits.Length == 0 ? null : fits[0];
    }

    public static bool Has(string[] words, Clause clause) =>
        clause switch
        {
            Clause.Term term => words.Contains(term.Text),
            Clause.TermPrefix prefix => words.Any(word => word.StartsWith(prefix.Text, StringComparison.Ordinal)),
            Clause.Phrase phrase => Enumerable
                .Range(0, words.Length)
                .Any(at => words.Skip(at).Take(phrase.Terms.Length).SequenceEqual(phrase.Terms)),
            Clause.All all => all.Clauses.All(one => Has(words, one)),
            Clause.Any any => any.Clauses.Any(one => Has(words, one)),
            Clause.Except except => Has(words, except.Included) && !Has(words, except.Excluded),
            _ => throw new ArgumentOutOfRangeException(nameof(clause)),
        };
}
