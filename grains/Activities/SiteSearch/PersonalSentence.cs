using System.Collections.Frozen;
using NetworkBackend.Offerings;

namespace NetworkBackend.SiteSearch;

/// <summary>Puts what people tell about their lives into the words of an offering. Pure.</summary>
/// <remarks>Only for a second try, which keeps the help numbers: "helt ferdig" is no search for "ferdig".</remarks>
internal static class PersonalSentence
{
    private static readonly FrozenSet<string> possessives = SetOf("min mi mitt mine vår vårt våre my our");

    private static readonly FrozenSet<string> relatives = SetOf(
        "sønn sønnen sonen datter datteren dattera dotter dottera barn barnet barna borna",
        "mor moren mora far faren foreldre foreldrene foreldra bror broren søster søsteren søstera syster systera",
        "mann mannen kone kona konen samboer samboeren sambuar sambuaren kjæreste kjæresten kjærasten partner partneren",
        "son daughter child children mother father mum mom dad parents brother sister husband wife boyfriend girlfriend"
    );

    private static readonly FrozenSet<string> adverbsOfDegreeAndTime = SetOf(
        "mye mykje masse ganske helt heilt skikkelig skikkeleg ofte alltid nettopp nylig nyleg snart",
        "much lot really quite often always just recently soon"
    );

    /// <summary>"Sønnen min ruser seg mye" becomes "pårørende ruser". Null if nothing changes, or nothing is left.</summary>
    public static ParsedQuestion? Rephrase(ParsedQuestion question)
    {
        var hasPossessive = question.Typed.Any(it => possessives.Contains(it.Key));
        var audience = OfferingLabel.Of(ForWhom.Relatives).Bokmal.ToLowerInvariant();
        ImmutableArray<QuestionWord> words =
        [
            .. question
                .Words.Where(it => !adverbsOfDegreeAndTime.Contains(it.Key))
                .Select(it => IsOwnRelative(it.Key) ? it with { Text = audience, Key = "" } : it),
        ];
        if (words.IsEmpty || words.SequenceEqual(question.Words))
        {
            return null;
        }

        return question.WithMissed(QuestionWord.Spanning(question.Words)) with
        {
            Words = [.. words.DistinctBy(it => it.Text)],
        };

        bool IsOwnRelative(string word) => word is "mamma" or "pappa" || (hasPossessive && relatives.Contains(word));
    }

    private static FrozenSet<string> SetOf(params string[] lines) =>
        lines.SelectMany(it => it.Split(' ')).ToFrozenSet(StringComparer.Ordinal);
}
