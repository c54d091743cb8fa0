using System.Collections.Immutable;

namespace NetworkBackend.Places;

/// <summary>Finds the places that people name. lib/places/README.md has the rules and the sources.</summary>
internal static class PlaceNames
{
    /// <summary>How many places are offered for a name that nobody has.</summary>
    private const int MaxGuesses = 4;

    /// <summary>From this length on, the beginning of a town's name is taken for it: <c>Trondh</c>.</summary>
    private const int MinPrefixLength = 5;

    /// <summary>
    /// The places of a name or postcode, the largest first; empty if the text is none, or is a street address. A
    /// postcode, county or municipality beside a name chooses between the places of that name.
    /// </summary>
    public static ImmutableArray<Place> FindByNameOrPostcode(string text) =>
        MatchExactSpelling(text, isPlaceAskedFor: true) is { IsOnlyNameOrPostcode: true } match ? match.Places : [];

    /// <summary>
    /// The places that somebody may mean, the most likely first, also by a misspelt name. Only for a text that should
    /// be a place: many other words are close to the name of one.
    /// </summary>
    public static ImmutableArray<Place> GuessPlaces(string text) => MatchAllowingMisspellings(text).Places;

    /// <summary>What a text that should be a place says, and how certainly.</summary>
    public static PlaceMatch MatchAllowingMisspellings(string text)
    {
        var phrases = PlacePhraseSplitter.SplitIntoPhrases(text, isPlaceAskedFor: true);
        var match = PlaceRules.ChoosePlace(phrases);
        var isByPostcode = !match.Places.IsEmpty && phrases.Any(it => it.Postcode is not null);
        var isSettled = match.Certainty > PlaceCertainty.Possible || match.IsArea || isByPostcode;
        if (isSettled || phrases is [] or [.., { IsFollowedByHouseNumber: true }])
        {
            return match;
        }

        // Tries the whole text before its last part: "Mo i Ranna".
        var whole = PlaceSpelling.LookupKeyOf(text);
        var last = phrases[^1].LookupKey;
        var resembling = FindPlacesWithSimilarName(whole);
        if (resembling.IsEmpty && match.Places.IsEmpty && last != whole)
        {
            resembling = FindPlacesWithSimilarName(last);
        }

        return resembling.IsEmpty ? match : new(resembling, PlaceCertainty.Possible);
    }

    /// <summary>What a text says without any letter being changed.</summary>
    /// <param name="text">What somebody wrote.</param>
    /// <param name="isPlaceAskedFor">False for a line that may as well be a building or a room.</param>
    public static PlaceMatch MatchExactSpelling(string text, bool isPlaceAskedFor) =>
        PlaceRules.ChoosePlace(PlacePhraseSplitter.SplitIntoPhrases(text, isPlaceAskedFor));

    /// <summary>The name by which a place is found again: with its county if others have the same.</summary>
    public static string UniqueNameOf(Place place) =>
        PlaceList.Instance.FindByKey(PlaceSpelling.LookupKeyOf(place.Name)).Length > 1 ? place.FullName : place.Name;

    private static ImmutableArray<Place> FindPlacesWithSimilarName(string key)
    {
        var list = PlaceList.Instance;
        var typed = PlaceSpelling.ToPlainLetters(key);
        var near = list
            .PlacesWithAsciiKeys.Select(it => (it.Key, it.Place, Wrong: CountWrongLetters(typed, it.Key, it.Place)))
            .Where(it => it.Wrong is not null)
            .OrderBy(it => it.Wrong)
            .ThenBy(it => it.Key[0] != typed[0])
            .ThenByDescending(it => list.PostcodeCountOf(it.Place));
        return [.. near.Select(it => it.Place).Distinct().Take(MaxGuesses)];
    }

    private static int? CountWrongLetters(string typed, string key, Place place) =>
        typed.Length >= MinPrefixLength
        && key.StartsWith(typed, StringComparison.Ordinal)
        && PlaceList.Instance.IsWellKnownTown(place)
            ? 1
            : NearSpellings.EditDistanceIfClose(typed, key);
}
