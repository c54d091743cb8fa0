using NetworkBackend.Formats.WordForms;
using NetworkBackend.Places;

namespace NetworkBackend.SiteSearch;

/// <summary>A place that a question may name. Pure.</summary>
/// <param name="Words">The words that name it, in a row; empty if it has a field of its own.</param>
internal sealed record AskedPlace(SoughtPlace Sought, ImmutableArray<QuestionWord> Words)
{
    private const int MaxWordsOfName = 3;

    /// <summary>True for an everyday word or a year, such as "ski" or 2026.</summary>
    public bool IsAlsoWord => Words is [var word] && IsEverydayWordOrYear(word.Key);

    /// <summary>The names and postcodes among some words, the most likely first.</summary>
    public static IEnumerable<AskedPlace> FindCandidates(ImmutableArray<QuestionWord> words) =>
        from start in Enumerable.Range(0, words.Length)
        from length in Enumerable.Range(1, Math.Min(MaxWordsOfName, words.Length - start))
        let name = words.Slice(start, length)
        where IsNameOrPostcode(name)
        orderby length == 1 && IsEverydayWordOrYear(name[0].Key), length descending, IsTown(name) descending, start
        let sought = PlaceLocator.FindSoughtPlace(QuestionWord.Join(name))
        where sought is { IsGuess: false } or { IsArea: true }
        select new AskedPlace(sought, name).WithNeighbours(words);

    public int? DistanceTo(Place? place) => place is null ? null : (int)Math.Round(Sought.Place.DistanceTo(place));

    public bool IsNear(Place? place) => place is not null && Sought.Place.IsWithin(PlaceLocator.Reach, place);

    /// <summary>Adds the words that belong to the name: "2317 Hamar", "Oslo sentrum", "Os i Innlandet".</summary>
    private AskedPlace WithNeighbours(ImmutableArray<QuestionWord> words)
    {
        var place = this;
        var before = words.TakeWhile(it => it != Words[0]).LastOrDefault(it => it.Key != "i");
        if (before is not null && CanBelongToName(before))
        {
            place = place.WidenTo([before, .. Words]);
        }

        var after = words.SkipWhile(it => it != Words[^1]).Skip(1).FirstOrDefault(it => it.Key != "i");
        if (after is not null && (CanBelongToName(after) || PlaceVocabulary.FillerWords.Contains(after.Key)))
        {
            place = after.IsSubject ? place.WidenTo([.. place.Words, after]) : place;
        }

        return place;
    }

    private bool CanBelongToName(QuestionWord word) =>
        IsNameOrPostcode([word])
        && (
            !IsEverydayWordOrYear(word.Key)
            || Sought.IsArea
            || PlaceNames.FindByNameOrPostcode(word.Text).Contains(Sought.Place)
        );

    private AskedPlace WidenTo(ImmutableArray<QuestionWord> name) =>
        PlaceLocator.FindSoughtPlace(QuestionWord.Join(name)) is { IsGuess: false } sought ? new(sought, name) : this;

    private static bool IsNameOrPostcode(ImmutableArray<QuestionWord> name)
    {
        if (!name[^1].IsSubject)
        {
            return false;
        }

        if (name.Any(it => it.Key.Length == 0 || it.Key.Any(char.IsDigit)))
        {
            return name is [{ Key.Length: 4 } code] && code.Key.All(char.IsAsciiDigit);
        }

        // Keys have no blanks, so two ordinary words can spell a name: "er dal".
        var key = LookupKeyOf(name);
        var isPlace = PlaceList.Instance.FindByKey(key).Any(it => name.Length == 1 || !it.Name.All(char.IsLetter));
        return isPlace || !PlaceList.Instance.TownsInArea(key).IsEmpty;
    }

    private static bool IsTown(ImmutableArray<QuestionWord> name) =>
        PlaceList.Instance.FindByKey(LookupKeyOf(name)).Any(PlaceList.Instance.IsWellKnownTown);

    private static string LookupKeyOf(ImmutableArray<QuestionWord> name) =>
        PlaceSpelling.LookupKeyOf(QuestionWord.Join(name));

    private static bool IsEverydayWordOrYear(string word) =>
        word is ['1', '9', _, _] or ['2', '0', _, _]
        || PlaceVocabulary.NamesThatAreEverydayWords.Contains(word)
        || Lexicon.CanonicalWordsByForm.ContainsKey(word);
}
