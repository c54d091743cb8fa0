using NetworkBackend.OpeningHours;
using NetworkBackend.Places;
using NetworkBackend.Shared.Search;

namespace NetworkBackend.SiteSearch;

/// <summary>Takes the place, the days and the words of asking out of a question. Unknown words stay.</summary>
internal sealed class QuestionParser(SearchScope scope, CentreDirectory directory, AskedNeeds needs)
{
    /// <summary>Each can cost a search.</summary>
    private const int MaxPlaceCandidates = 2;

    /// <param name="given">The place from the form's own field, which applies unless the words name one.</param>
    public async Task<ParsedQuestion> Parse(
        ImmutableArray<QuestionWord> typed,
        AskedPlace? given,
        DateOnly today,
        CancellationToken cancellation
    )
    {
        var days = AskedDays.Read(typed, today);
        var rest = typed.RemoveRange(days.Words);
        ParsedQuestion question = new(typed, rest.RemoveAll(it => !it.IsSubject), given, days);

        // "AA" and "min son" are no villages.
        var places = AskedPlace.FindCandidates(rest).Where(it => !it.Words.All(needs.Includes));
        foreach (var place in places.Take(MaxPlaceCandidates).Where(it => !IsNameOfDistantCentre(it)))
        {
            if (!place.IsAlsoWord)
            {
                return question.WithPlace(place);
            }

            // "Yoga i Ski" means the town, although other texts are about skiing.
            var followsNear = FollowsWordForNear(typed, place.Words[0]);
            var hasCentre = directory.CentresById.Values.Any(it => it.Location == place.Sought.Place);
            var asWords = QuestionWord.Join(followsNear || hasCentre ? question.Words : place.Words);
            var canBePlace = given is null || followsNear;
            if (canBePlace && !await scope.HasMatch(ParsedQuestion.MatchAll(asWords), cancellation))
            {
                return question.WithPlace(place);
            }
        }

        return question.IsRewritten ? question : question with { Words = typed };
    }

    /// <summary>Many centres are called like a village or a district somewhere else.</summary>
    private bool IsNameOfDistantCentre(AskedPlace place)
    {
        var isSmall = place.Sought.IsArea || !PlaceList.Instance.IsWellKnownTown(place.Sought.Place);
        var centres = isSmall && place.Words is [var word] ? CentresNamed(word) : [];
        return centres.Length > 0 && !centres.Any(it => place.IsNear(it.Location));
    }

    private CentreWithHours[] CentresNamed(QuestionWord word) =>
        [
            .. directory.CentresById.Values.Where(it =>
                FirstWordOf(it).Equals(word.Text, StringComparison.OrdinalIgnoreCase)
            ),
        ];

    private static string FirstWordOf(CentreWithHours centre) => centre.Profile.Name.Split(' ')[0];

    private static bool FollowsWordForNear(ImmutableArray<QuestionWord> typed, QuestionWord word) =>
        !char.IsDigit(word.Key[0])
        && typed.ElementAtOrDefault(typed.IndexOf(word) - 1)?.Key is "i" or "nær" or "in" or "near";
}
