using System.Collections.Immutable;
using System.Globalization;

namespace NetworkBackend.Places;

/// <summary>
/// Divides a text into phrases, and finds the names in them. It does not decide which place is meant.
/// </summary>
internal sealed class PlacePhraseSplitter
{
    /// <summary>No name has more words: <c>Møre og Romsdal</c>.</summary>
    private const int LongestName = 3;

    /// <summary>No address has more words, numbers and commas.</summary>
    private const int MostTokens = 60;

    private readonly List<PlaceToken> tokens;
    private readonly List<PlacePhrase> phrases = [];
    private PlacePhrase current = new(PhraseStart.Part, Postcode: null, Terms: []);

    private PlacePhraseSplitter(string text) => tokens = PlaceSpelling.Tokenise(text);

    /// <summary>The phrases of a text, none of them empty.</summary>
    /// <param name="text">What somebody wrote.</param>
    /// <param name="isPlaceAskedFor">
    /// True if the text should be a place, so that <c>Strand</c> alone is no beach.
    /// </param>
    public static ImmutableArray<PlacePhrase> SplitIntoPhrases(string text, bool isPlaceAskedFor)
    {
        PlacePhraseSplitter reader = new(text);
        for (var at = 0; at < Math.Min(reader.tokens.Count, MostTokens); )
        {
            at += reader.ReadTokensAt(at);
        }

        reader.BeginPhrase(PhraseStart.Part);
        var first =
            isPlaceAskedFor && reader.phrases.TrueForAll(it => it.HasOnlyPlaces)
                ? reader.phrases.SelectMany(it => it.Terms).FirstOrDefault(it => it.Kind == PlaceTermKind.Name)
                : null;
        return
        [
            .. reader.phrases.Select(phrase =>
                phrase with
                {
                    Terms =
                    [
                        .. phrase.Terms.Select(term => ReferenceEquals(term, first) ? term : DemoteEverydayWord(term)),
                    ],
                }
            ),
        ];
    }

    private static PlaceTerm DemoteEverydayWord(PlaceTerm term)
    {
        var isEveryday =
            term is { Kind: PlaceTermKind.Name, IsCapitalised: false }
            && PlaceVocabulary.NamesThatAreEverydayWords.Contains(term.LookupKey);
        return isEveryday ? term with { Kind = PlaceTermKind.Other } : term;
    }

    private static ImmutableArray<Place> FindPlacesIgnoringSuffix(string word)
    {
        foreach (var ending in PlaceVocabulary.NameSuffixes)
        {
            if (word.EndsWith(ending, StringComparison.Ordinal))
            {
                return PlaceList.Instance.FindByKey(word[..^ending.Length]);
            }
        }

        return [];
    }

    /// <summary>Reads from a token on, and returns how many it has used.</summary>
    private int ReadTokensAt(int at)
    {
        if (tokens[at].IsWord)
        {
            return TryReadName(at) ?? ReadWord(at);
        }

        if (tokens[at].IsNumber)
        {
            return ReadNumber(at);
        }

        BeginPhrase(tokens[at].Text == "/" ? PhraseStart.Preposition : PhraseStart.Part);
        return 1;
    }

    /// <summary>The longest name first, so that <c>Mo i Rana</c> is not <c>Mo</c> in <c>Rana</c>.</summary>
    private int? TryReadName(int at)
    {
        (PlaceTerm Term, int Words)? longest = null;
        var key = "";
        var isCapital = at > 0 && tokens[at].IsCapitalised;
        for (var next = at; next < Math.Min(at + LongestName, tokens.Count) && tokens[next].IsWord; next++)
        {
            key += tokens[next].Text;
            if (PlaceList.Instance.FindByKey(key) is { IsEmpty: false } places)
            {
                longest = (new(key, PlaceTermKind.Name, places, isCapital), next - at + 1);
            }
            else if (PlaceList.Instance.TownsInArea(key) is { IsEmpty: false } towns)
            {
                longest = (new(key, PlaceTermKind.Area, towns, isCapital), next - at + 1);
            }
        }

        if (longest is var (term, _))
        {
            Add(term);
        }

        return longest?.Words;
    }

    private int ReadWord(int at)
    {
        var word = tokens[at].Text;
        if (PlaceVocabulary.Prepositions.Contains(word))
        {
            BeginPhrase(PhraseStart.Preposition);
        }
        else if (PlaceVocabulary.FillerWords.Contains(word))
        {
            Add(new PlaceTerm(word, PlaceTermKind.Filler, [], IsCapitalised: false));
        }
        else
        {
            var places = FindPlacesIgnoringSuffix(word);
            Add(
                new PlaceTerm(
                    word,
                    places.IsEmpty ? PlaceTermKind.Other : PlaceTermKind.Name,
                    places,
                    IsCapitalised: at > 0 && tokens[at].IsCapitalised
                )
            );
        }

        return 1;
    }

    private int ReadNumber(int at)
    {
        var digits = tokens[at].Text;
        var hasWords = current.Terms.Any(it => it.Kind != PlaceTermKind.Filler);
        if (
            digits.Length == 4
            && !(at > 0 && PlaceVocabulary.WordsBeforeNonPostcodes.Contains(tokens[at - 1].Text))
            && PlaceList.Instance.Postcodes.Find(int.Parse(digits, CultureInfo.InvariantCulture)) is { } postcode
        )
        {
            BeginPhrase(hasWords || current.Postcode is not null ? PhraseStart.Words : current.PrecededBy);
            current = current with { Postcode = postcode };
            return 1;
        }

        current = current with { IsFollowedByHouseNumber = hasWords };
        BeginPhrase(hasWords ? PhraseStart.Street : PhraseStart.Words);

        // The letter of an entrance: 47 A.
        return at + 1 < tokens.Count && tokens[at + 1].Text is [>= 'a' and <= 'h'] ? 2 : 1;
    }

    private void Add(PlaceTerm term) => current = current with { Terms = current.Terms.Add(term) };

    /// <summary>
    /// Ends the current phrase. A street is still before the next one if only a comma or the N of <c>N-2317</c> came
    /// between.
    /// </summary>
    private void BeginPhrase(PhraseStart start)
    {
        var isEmpty = current.Postcode is null && current.Terms.All(it => it.Kind == PlaceTermKind.Filler);
        if (!isEmpty)
        {
            phrases.Add(current);
        }

        current = new(
            isEmpty && current.PrecededBy == PhraseStart.Street && start != PhraseStart.Preposition
                ? PhraseStart.Street
                : start,
            Postcode: null,
            Terms: []
        );
    }
}
