using NetworkBackend.Shared.Search;

namespace NetworkBackend.SiteSearch;

/// <summary>A question, divided into the words to search for and its filters.</summary>
/// <param name="Typed">All its words.</param>
/// <param name="Words">The words to search for; empty if it has only filters and words of asking.</param>
internal sealed record ParsedQuestion(
    ImmutableArray<QuestionWord> Typed,
    ImmutableArray<QuestionWord> Words,
    AskedPlace? Place,
    AskedDays Days
)
{
    public bool HasFilter => Place is not null || !Days.Dates.IsEmpty;

    public bool IsRewritten => Typed.Except(Words).Any(it => !it.IsStopWord);

    /// <summary>Matches the documents that have all of some words, in any form.</summary>
    public static Clause MatchAll(string words) => SearchTiers.AnyFormAnywhere(SearchCriterion.ParseQuery(words));

    public ParsedQuestion WithPlace(AskedPlace place) =>
        this with
        {
            Words = Words.RemoveRange(place.Words),
            Place = place,
        };

    public ParsedQuestion WithReplaced(QuestionWord word, string text) =>
        this with
        {
            Words = Words.Replace(word, word with { Text = text, Key = "" }),
        };
}
