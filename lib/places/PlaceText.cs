using System.Collections.Immutable;
using System.Globalization;

namespace NetworkBackend.Places;

/// <summary>Divides a text into phrases, and finds the names in them. It does not decide which place is meant.</summary>
internal sealed class PlaceText
{
    /// <summary>No name has more words: <c>Møre og Romsdal</c>.</summary>
    private const int LongestName = 3;

    /// <summary>No address has more words, numbers and commas.</summary>
    private const int MostTokens = 60;

    private readonly List<PlaceToken> tokens;
    private readonly List<PlacePhrase> phrases = [];
    private PlacePhrase current = new(PhraseStart.Part, Postcode: null, Terms: []);

    private PlaceText(string text) => tokens = PlaceSpelling.Tokens(text);

    /// <summary>The phrases of a text, none of them empty.</summary>
    /// <param name="text">What somebody wrote.</param>
    /// <param name="isPlaceAskedFor">True if the text should be a place, so that <c>Strand</c> alone is no beach.</param>
    public static ImmutableArray<PlacePhrase> Read(string text, bool isPlaceAskedFor)
    {
        PlaceText reader = new(text);
        for (var at = 0; at < Math.Min(reader.tokens.Count, MostTokens); )
        {
            at += reader.Take(at);
        }

        reader.Begin(PhraseStart.Part);
        var first =
            isPlaceAskedFor && reader.phrases.TrueForAll(it => it.IsOnlyPlaces)
                ? reader.phrases.SelectMany(it => it.Terms).FirstOrDefault(it => it.Kind == TermKind.Name)
                : null;
        return
        [
            .. reader.phrases.Select(phrase =>
                phrase with
                {
                    Terms =
                    [
                        .. phrase.Terms.Select(term => ReferenceEquals(term, first) ? term : UnlessEveryday(term)),
                    ],
                }
            ),
        ];
    }

    private static PlaceTerm UnlessEveryday(PlaceTerm term)
    {
        var isEveryday =
            term is { Kind: TermKind.Name, IsCapital: false } && PlaceVocabulary.EverydayWords.Contains(term.Key);
        return isEveryday ? term with { Kind = TermKind.Other } : term;
    }

    private static ImmutableArray<Place> BeforeEnding(string word)
    {
        foreach (var ending in PlaceVocabulary.Endings)
        {
            if (word.EndsWith(ending, StringComparison.Ordinal))
            {
                return PlaceList.All.Named(word[..^ending.Length]);
            }
        }

        return [];
    }

    /// <summary>Reads from a token on, and returns how many it has used.</summary>
    private int Take(int at)
    {
        if (tokens[at].IsWord)
        {
            return TakeName(at) ?? TakeWord(at);
        }

        if (tokens[at].IsNumber)
        {
            return TakeNumber(at);
        }

        Begin(tokens[at].Text == "/" ? PhraseStart.Preposition : PhraseStart.Part);
        return 1;
    }

    /// <summary>The longest name first, so that <c>Mo i Rana</c> is not <c>Mo</c> in <c>Rana</c>.</summary>
    private int? TakeName(int at)
    {
        (PlaceTerm Term, int Words)? longest = null;
        var key = "";
        var isCapital = at > 0 && tokens[at].IsCapital;
        for (var next = at; next < Math.Min(at + LongestName, tokens.Count) && tokens[next].IsWord; next++)
        {
            key += tokens[next].Text;
            if (PlaceList.All.Named(key) is { IsEmpty: false } places)
            {
                longest = (new(key, TermKind.Name, places, isCapital), next - at + 1);
            }
            else if (PlaceList.All.TownsOf(key) is { IsEmpty: false } towns)
            {
                longest = (new(key, TermKind.Area, towns, isCapital), next - at + 1);
            }
        }

        if (longest is var (term, _))
        {
            Add(term);
        }

        return longest?.Words;
    }

    private int TakeWord(int at)
    {
        var word = tokens[at].Text;
        if (PlaceVocabulary.Prepositions.Contains(word))
        {
            Begin(PhraseStart.Preposition);
        }
        else if (PlaceVocabulary.Fillers.Contains(word))
        {
            Add(new(word, TermKind.Filler, [], IsCapital: false));
        }
        else
        {
            var places = BeforeEnding(word);
            Add(
                new(
                    word,
                    places.IsEmpty ? TermKind.Other : TermKind.Name,
                    places,
                    IsCapital: at > 0 && tokens[at].IsCapital
                )
            );
        }

        return 1;
    }

    private int TakeNumber(int at)
    {
        var digits = tokens[at].Text;
        var hasWords = current.Terms.Any(it => it.Kind != TermKind.Filler);
        if (
            digits.Length == 4
            && !(at > 0 && PlaceVocabulary.BeforeNumbers.Contains(tokens[at - 1].Text))
            && PlaceList.All.Postcodes.At(int.Parse(digits, CultureInfo.InvariantCulture)) is { } postcode
        )
        {
            Begin(hasWords || current.Postcode is not null ? PhraseStart.Words : current.Start);
            current = current with { Postcode = postcode };
            return 1;
        }

        current = current with { IsStreet = hasWords };
        Begin(hasWords ? PhraseStart.Street : PhraseStart.Words);

        // The letter of an entrance: 47 A.
        return at + 1 < tokens.Count && tokens[at + 1].Text is [>= 'a' and <= 'h'] ? 2 : 1;
    }

    private void Add(PlaceTerm term) => current = current with { Terms = current.Terms.Add(term) };

    /// <summary>Ends the current phrase. A street is still before the next one if only a comma or the N of <c>N-2317</c> came between.</summary>
    private void Begin(PhraseStart start)
    {
        var isEmpty = current.Postcode is null && current.Terms.All(it => it.Kind == TermKind.Filler);
        if (!isEmpty)
        {
            phrases.Add(current);
        }

        current = new(
            isEmpty && current.Start == PhraseStart.Street && start != PhraseStart.Preposition
                ? PhraseStart.Street
                : start,
            Postcode: null,
            Terms: []
        );
    }
}
