using System.Collections.Immutable;

namespace NetworkBackend.Places;

/// <summary>Decides which place the phrases of a text mean. The rules are tried in order, from the strongest evidence to the weakest.</summary>
internal static class PlaceRules
{
    /// <summary>A name lies in the town or municipality after it if they are closer than this, in kilometres: <c>Sandvika, Bærum</c>.</summary>
    private const int Within = 30;

    /// <summary>Among other words, shorter names are too often something else.</summary>
    private const int ShortestTown = 4;

    /// <summary>The same for small places, of which there are many more.</summary>
    private const int ShortestVillage = 5;

    private static PlaceList List => PlaceList.All;

    /// <summary>What the phrases say as they are spelt.</summary>
    public static PlaceMatch Apply(ImmutableArray<PlacePhrase> phrases) =>
        PostcodeWithTown(phrases)
        ?? PostcodeAfterStreet(phrases)
        ?? Names(phrases)
        ?? PostcodeAlone(phrases)
        ?? AmongWords(phrases, Certainty.Likely, IsTownOrItsHouse)
        ?? Area(phrases)
        ?? AmongWords(phrases, Certainty.Possible, IsAnyPlace)
        ?? PlaceMatch.None;

    /// <summary>The one of the places that is nearest to another; null if it is farther away than people travel.</summary>
    public static Place? Near(ImmutableArray<Place> places, Place other) =>
        places.MinBy(other.DistanceTo) is { } nearest && nearest.DistanceTo(other) <= Whereabouts.Reach
            ? nearest
            : null;

    /// <summary><c>8469 Bø</c>, whatever stands around it.</summary>
    private static PlaceMatch? PostcodeWithTown(ImmutableArray<PlacePhrase> phrases)
    {
        foreach (var phrase in phrases.Reverse())
        {
            if (
                phrase is { Postcode: { } code, Terms: [{ Kind: not TermKind.Area } town, ..] }
                && Near(town.Places, code.Place) is { } place
            )
            {
                return new(
                    [place],
                    Certainty.Postal,
                    IsName: phrase == phrases[0] || phrase.Start == PhraseStart.Preposition
                );
            }
        }

        return null;
    }

    /// <summary><c>Storgata 1, 2406</c>, also with a misspelt town. A house that is called like a place does not count against it.</summary>
    private static PlaceMatch? PostcodeAfterStreet(ImmutableArray<PlacePhrase> phrases) =>
        phrases.LastOrDefault(it => it is { Start: PhraseStart.Street, Postcode: not null, IsName: false })
            is { Postcode: { } code } phrase
            ? new([code.Place], code.IsKnown && phrase.IsOnlyPlaces ? Certainty.Postal : Certainty.Likely)
            : null;

    /// <summary>The last names that stand by themselves, as the town does in an address.</summary>
    private static PlaceMatch? Names(ImmutableArray<PlacePhrase> phrases)
    {
        if (phrases.LastOrDefault(it => it.IsName) is not { } last)
        {
            return null;
        }

        var end = phrases.IndexOf(last) + 1;
        var start = end - phrases[..end].Reverse().TakeWhile(it => it.IsOnlyPlaces).Count();
        PlacePhrase[] run = [.. phrases.Skip(start).TakeWhile(it => it.IsOnlyPlaces)];
        var (places, agrees) = Narrowed(
            [.. run.SelectMany(it => it.Terms)],
            run.Select(it => it.Postcode).LastOrDefault(it => it is not null)
        );

        var endsSentence = run[0].Start == PhraseStart.Preposition && start + run.Length == phrases.Length;
        var isUnderstood = endsSentence || run.Length == phrases.Length || phrases.Any(it => it.IsStreet);
        return new(
            places,
            agrees && isUnderstood ? Certainty.Certain : Certainty.Likely,
            IsName: start == 0 || endsSentence
        );
    }

    /// <summary>Lets later names, areas and the postcode choose between places of the first name. Of two names far apart, the later wins.</summary>
    private static (ImmutableArray<Place> Places, bool Agrees) Narrowed(PlaceTerm[] terms, Postcode? postcode)
    {
        var places = terms.First(it => it.Kind == TermKind.Name).Places;
        var agrees = true;
        foreach (var town in terms.Where(it => it.Kind == TermKind.Name).Skip(1))
        {
            var nearest = places
                .Select(it => (Place: it, Distance: town.Places.Min(it.DistanceTo)))
                .MinBy(it => it.Distance);
            var isNear = nearest.Distance <= Within;
            places = isNear ? [nearest.Place] : town.Places;
            agrees &= isNear;
        }

        foreach (var area in terms.Where(it => it.Kind == TermKind.Area))
        {
            // The list lacks many small namesakes, so the area says more than a small place outside it: "Å i Lofoten".
            var inside = List.InCountiesOf(area.Places, places);
            agrees &= !inside.IsEmpty;
            if (!inside.IsEmpty)
            {
                places = inside;
            }
            else if (!List.IsTown(places[0]))
            {
                places = [area.Places[0], .. places];
            }
        }

        return postcode is not null && Near(places, postcode.Place) is { } there
            ? ([there], agrees)
            : (places, agrees && postcode is null);
    }

    /// <summary><c>2406</c>. Beside other words, four digits are more often a year, and beside four more a telephone number.</summary>
    private static PlaceMatch? PostcodeAlone(ImmutableArray<PlacePhrase> phrases)
    {
        if (
            phrases.RemoveAll(it => it.Postcode is null)
            is not [{ Postcode: { } code, Start: not PhraseStart.Words } phrase]
        )
        {
            return null;
        }

        if (phrases.Length == 1 && phrase.IsOnlyPlaces)
        {
            return new([code.Place], code.IsKnown ? Certainty.Certain : Certainty.Likely, IsName: true);
        }

        var town = PlaceSpelling.PlainOf(PlaceSpelling.KeyOf(code.Place.Name));
        var typed = PlaceSpelling.PlainOf(phrase.Key);
        if (
            typed.Length > 0
            && (NearSpellings.Between(typed, town) is not null || town.StartsWith(typed, StringComparison.Ordinal))
        )
        {
            return new([code.Place], Certainty.Likely);
        }

        // A single word with a capital may be a post town that has another name now.
        return typed.Length == 0 || phrase.Terms is [{ IsCapital: true }]
            ? AmongWords(phrases, Certainty.Likely, IsTownOrItsHouse) ?? new([code.Place], Certainty.Possible)
            : null;
    }

    /// <summary>The last name beside other words that counts, and is not that of a street or a room.</summary>
    private static PlaceMatch? AmongWords(
        ImmutableArray<PlacePhrase> phrases,
        Certainty certainty,
        Func<PlaceTerm, string?, bool> counts
    )
    {
        foreach (var phrase in phrases.Reverse())
        {
            for (var at = phrase.Terms.Length - 1; at >= 0; at--)
            {
                var term = phrase.Terms[at];
                var next = phrase.Terms.ElementAtOrDefault(at + 1)?.Key;
                var isStreet = next is null
                    ? phrase.IsStreet && certainty > Certainty.Possible
                    : PlaceVocabulary.AfterStreetNames.Contains(next);
                var isRoom = at > 0 && PlaceVocabulary.BeforeRoomNames.Contains(phrase.Terms[at - 1].Key);
                var namesPlace = term is { Kind: not TermKind.Area, Places.IsEmpty: false };
                if (namesPlace && !isStreet && !isRoom && counts(term, next))
                {
                    return new(term.Places, certainty);
                }
            }
        }

        return null;
    }

    /// <summary><c>Scandic Hamar</c> and <c>Tynset rådhus</c>, but not <c>Villa Granli</c>.</summary>
    private static bool IsTownOrItsHouse(PlaceTerm term, string? next) =>
        (next is not null && PlaceVocabulary.PublicHouses.Contains(next))
        || (
            term.Key.Length >= ShortestTown
            && !PlaceVocabulary.EverydayWords.Contains(term.Key)
            && List.IsTown(term.Places[0])
        );

    private static bool IsAnyPlace(PlaceTerm term, string? next) =>
        term is { Kind: TermKind.Name, Key.Length: >= ShortestVillage } || IsTownOrItsHouse(term, next);

    private static PlaceMatch? Area(ImmutableArray<PlacePhrase> phrases) =>
        phrases.SelectMany(it => it.Terms).FirstOrDefault(it => it.Kind == TermKind.Area) is { } area
            ? new(area.Places, Certainty.Possible, IsArea: true)
            : null;
}
