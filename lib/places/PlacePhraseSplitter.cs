using System.Collections.Immutable;
using System.Globalization;

namespace NetworkBackend.Places;

/// <summary>
/// Divides a text into phrases, and finds the names in them. It does not decide which place is meant.
/// </summary>
internal sealed class PlacePhraseSplitter
{
    /// <summary>No name has more words: <c>Møre og Romsdal</c>.</summary>
    private const int MaxWordsInName = 3;

    /// <summary>No address has more words, numbers and commas.</summary>
    private const int MaxTokens = 60;

    private readonly List<PlaceToken> _tokens;
    private readonly List<PlacePhrase> _phrases = [];
    private PlacePhrase _current = new(PhraseStart.Part, Postcode: null, Terms: []);

    private PlacePhraseSplitter(string text) => _tokens = PlaceSpelling.Tokenise(text);

    /// <summary>The phrases of a text, none of them empty.</summary>
    /// <param name="text">What somebody wrote.</param>
    /// <param name="isPlaceAskedFor">
    /// True if the text should be a place, so that <c>Strand</c> alone is no beach.
    /// </param>
    public static ImmutableArray<PlacePhrase> SplitIntoPhrases(string text, bool isPlaceAskedFor)
    {
        PlacePhraseSplitter splitter = new(text);
        for (var at = 0; at < Math.Min(splitter._tokens.Count, MaxTokens); )
        {
            at += splitter.ReadTokensAt(at);
        }

        splitter.BeginPhrase(PhraseStart.Part);
        var first =
            isPlaceAskedFor && splitter._phrases.TrueForAll(it => it.HasOnlyPlaces)
                ? splitter._phrases.SelectMany(it => it.Terms).FirstOrDefault(it => it.Kind == PlaceTermKind.Name)
                : null;
        return
        [
            .. splitter._phrases.Select(phrase =>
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
        if (_tokens[at].IsWord)
        {
            return TryReadName(at) ?? ReadWord(at);
        }

        if (_tokens[at].IsNumber)
        {
            return ReadNumber(at);
        }

        BeginPhrase(_tokens[at].Text == "/" ? PhraseStart.Preposition : PhraseStart.Part);
        return 1;
    }

    /// <summary>The longest name first, so that <c>Mo i Rana</c> is not <c>Mo</c> in <c>Rana</c>.</summary>
    private int? TryReadName(int at)
    {
        (PlaceTerm Term, int Words)? longest = null;
        var key = "";
        var isCapital = at > 0 && _tokens[at].IsCapitalised;
        for (var next = at; next < Math.Min(at + MaxWordsInName, _tokens.Count) && _tokens[next].IsWord; next++)
        {
            key += _tokens[next].Text;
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
        var word = _tokens[at].Text;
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
                    IsCapitalised: at > 0 && _tokens[at].IsCapitalised
                )
            );
        }

        return 1;
    }

    private int ReadNumber(int at)
    {
        var digits = _tokens[at].Text;
        var hasWords = _current.Terms.Any(it => it.Kind != PlaceTermKind.Filler);
        if (
            digits.Length == 4
            && !(at > 0 && PlaceVocabulary.WordsBeforeNonPostcodes.Contains(_tokens[at - 1].Text))
            && PlaceList.Instance.Postcodes.Find(int.Parse(digits, CultureInfo.InvariantCulture)) is { } postcode
        )
        {
            BeginPhrase(hasWords || _current.Postcode is not null ? PhraseStart.Words : _current.PrecededBy);
            _current = _current with { Postcode = postcode };
            return 1;
        }

        _current = _current with { IsFollowedByHouseNumber = hasWords };
        BeginPhrase(hasWords ? PhraseStart.Street : PhraseStart.Words);

        // The letter of an entrance: 47 A.
        return at + 1 < _tokens.Count && _tokens[at + 1].Text is [>= 'a' and <= 'h'] ? 2 : 1;
    }

    private void Add(PlaceTerm term) => _current = _current with { Terms = _current.Terms.Add(term) };

    /// <summary>
    /// Ends the current phrase. A street is still before the next one if only a comma or the N of <c>N-2317</c> came
    /// between.
    /// </summary>
    private void BeginPhrase(PhraseStart start)
    {
        var isEmpty = _current.Postcode is null && _current.Terms.All(it => it.Kind == PlaceTermKind.Filler);
        if (!isEmpty)
        {
            _phrases.Add(_current);
        }

        _current = new(
            isEmpty && _current.PrecededBy == PhraseStart.Street && start != PhraseStart.Preposition
                ? PhraseStart.Street
                : start,
            Postcode: null,
            Terms: []
        );
    }
}
