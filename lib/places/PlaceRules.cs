using System.Collections.Immutable;

namespace NetworkBackend.Places;

/// <summary>
/// Decides which place the phrases of a text mean. The rules are tried in order, from the strongest evidence to the
/// weakest.
/// </summary>
internal static class PlaceRules
{
    /// <summary>
    /// A name lies in the town or municipality after it if they are closer than this, in kilometres:
    /// <c>Sandvika, Bærum</c>.
    /// </summary>
    private const int Within = 30;

    /// <summary>Among other words, shorter names are too often something else.</summary>
    private const int MinTownNameLength = 4;

    /// <summary>The same for small places, of which there are many more.</summary>
    private const int MinVillageNameLength = 5;

    private static PlaceList AllPlaces => PlaceList.Instance;

    /// <summary>What the phrases say as they are spelt.</summary>
    public static PlaceMatch ChoosePlace(ImmutableArray<PlacePhrase> phrases) =>
        MatchPostcodeWithTown(phrases)
        ?? MatchPostcodeAfterStreet(phrases)
        ?? MatchStandaloneNames(phrases)
        ?? MatchPostcodeAlone(phrases)
        ?? MatchNameAmongWords(phrases, PlaceCertainty.Likely, IsTownOrPublicBuilding)
        ?? MatchArea(phrases)
        ?? MatchNameAmongWords(phrases, PlaceCertainty.Possible, IsAcceptablePlaceName)
        ?? PlaceMatch.None;

    /// <summary>
    /// The one of the places that is nearest to another; null if it is farther away than people travel.
    /// </summary>
    public static Place? NearestWithinTravelDistance(ImmutableArray<Place> places, Place other) =>
        places.MinBy(other.DistanceTo) is { } nearest && nearest.DistanceTo(other) <= PlaceLocator.Reach
            ? nearest
            : null;

    /// <summary><c>8469 Bø</c>, whatever stands around it.</summary>
    private static PlaceMatch? MatchPostcodeWithTown(ImmutableArray<PlacePhrase> phrases)
    {
        foreach (var phrase in phrases.Reverse())
        {
            if (
                phrase is { Postcode: { } code, Terms: [{ Kind: not PlaceTermKind.Area } town, ..] }
                && NearestWithinTravelDistance(town.Places, code.Place) is { } place
            )
            {
                return new(
                    [place],
                    PlaceCertainty.Postal,
                    IsOnlyNameOrPostcode: phrase == phrases[0] || phrase.PrecededBy == PhraseStart.Preposition
                );
            }
        }

        return null;
    }

    /// <summary>
    /// Storgata 1, 2406, also with a misspelt town. A venue that is called like a place does not count against it.
    /// </summary>
    private static PlaceMatch? MatchPostcodeAfterStreet(ImmutableArray<PlacePhrase> phrases) =>
        phrases.LastOrDefault(it =>
            it is { PrecededBy: PhraseStart.Street, Postcode: not null, HasStandaloneName: false }
        )
            is { Postcode: { } code } phrase
            ? new(
                [code.Place],
                code.IsExactMatch && phrase.HasOnlyPlaces ? PlaceCertainty.Postal : PlaceCertainty.Likely
            )
            : null;

    /// <summary>The last names that stand by themselves, as the town does in an address.</summary>
    private static PlaceMatch? MatchStandaloneNames(ImmutableArray<PlacePhrase> phrases)
    {
        if (phrases.LastOrDefault(it => it.HasStandaloneName) is not { } last)
        {
            return null;
        }

        var end = phrases.IndexOf(last) + 1;
        var start = end - phrases[..end].Reverse().TakeWhile(it => it.HasOnlyPlaces).Count();
        PlacePhrase[] run = [.. phrases.Skip(start).TakeWhile(it => it.HasOnlyPlaces)];
        var (places, agrees) = NarrowCandidates(
            [.. run.SelectMany(it => it.Terms)],
            run.Select(it => it.Postcode).LastOrDefault(it => it is not null)
        );

        var endsSentence = run[0].PrecededBy == PhraseStart.Preposition && start + run.Length == phrases.Length;
        var isUnderstood =
            endsSentence || run.Length == phrases.Length || phrases.Any(it => it.IsFollowedByHouseNumber);
        return new(
            places,
            agrees && isUnderstood ? PlaceCertainty.Certain : PlaceCertainty.Likely,
            IsOnlyNameOrPostcode: start == 0 || endsSentence
        );
    }

    /// <summary>
    /// Lets later names, areas and the postcode choose between places of the first name. Of two names far apart, the
    /// later wins.
    /// </summary>
    private static (ImmutableArray<Place> Places, bool Agrees) NarrowCandidates(PlaceTerm[] terms, Postcode? postcode)
    {
        var places = terms.First(it => it.Kind == PlaceTermKind.Name).Places;
        var agrees = true;
        foreach (var town in terms.Where(it => it.Kind == PlaceTermKind.Name).Skip(1))
        {
            var nearest = places
                .Select(it => (Place: it, Distance: town.Places.Min(it.DistanceTo)))
                .MinBy(it => it.Distance);
            var isNear = nearest.Distance <= Within;
            places = isNear ? [nearest.Place] : town.Places;
            agrees &= isNear;
        }

        foreach (var area in terms.Where(it => it.Kind == PlaceTermKind.Area))
        {
            // The list lacks many small namesakes, so the area says more than a small place outside it: "Å i Lofoten".
            var inside = AllPlaces.FilterToCountiesOfTowns(area.Places, places);
            agrees &= !inside.IsEmpty;
            if (!inside.IsEmpty)
            {
                places = inside;
            }
            else if (!AllPlaces.IsWellKnownTown(places[0]))
            {
                places = [area.Places[0], .. places];
            }
        }

        return postcode is not null && NearestWithinTravelDistance(places, postcode.Place) is { } there
            ? ([there], agrees)
            : (places, agrees && postcode is null);
    }

    /// <summary>
    /// <c>2406</c>. Beside other words, four digits are more often a year, and beside four more a telephone number.
    /// </summary>
    private static PlaceMatch? MatchPostcodeAlone(ImmutableArray<PlacePhrase> phrases)
    {
        if (
            phrases.RemoveAll(it => it.Postcode is null)
            is not [{ Postcode: { } code, PrecededBy: not PhraseStart.Words } phrase]
        )
        {
            return null;
        }

        if (phrases.Length == 1 && phrase.HasOnlyPlaces)
        {
            return new(
                [code.Place],
                code.IsExactMatch ? PlaceCertainty.Certain : PlaceCertainty.Likely,
                IsOnlyNameOrPostcode: true
            );
        }

        var town = PlaceSpelling.ToPlainLetters(PlaceSpelling.LookupKeyOf(code.Place.Name));
        var typed = PlaceSpelling.ToPlainLetters(phrase.LookupKey);
        if (
            typed.Length > 0
            && (
                NearSpellings.EditDistanceIfClose(typed, town) is not null
                || town.StartsWith(typed, StringComparison.Ordinal)
            )
        )
        {
            return new([code.Place], PlaceCertainty.Likely);
        }

        // A single word with a capital may be a post town that has another name now.
        return typed.Length == 0 || phrase.Terms is [{ IsCapitalised: true }]
            ? MatchNameAmongWords(phrases, PlaceCertainty.Likely, IsTownOrPublicBuilding)
                ?? new([code.Place], PlaceCertainty.Possible)
            : null;
    }

    /// <summary>The last name beside other words that counts, and is not that of a street or a room.</summary>
    private static PlaceMatch? MatchNameAmongWords(
        ImmutableArray<PlacePhrase> phrases,
        PlaceCertainty certainty,
        Func<PlaceTerm, string?, bool> counts
    )
    {
        foreach (var phrase in phrases.Reverse())
        {
            for (var at = phrase.Terms.Length - 1; at >= 0; at--)
            {
                var term = phrase.Terms[at];
                var next = phrase.Terms.ElementAtOrDefault(at + 1)?.LookupKey;
                var isStreet = next is null
                    ? phrase.IsFollowedByHouseNumber && certainty > PlaceCertainty.Possible
                    : PlaceVocabulary.WordsAfterStreetNames.Contains(next);
                var isRoom = at > 0 && PlaceVocabulary.WordsBeforeRoomNames.Contains(phrase.Terms[at - 1].LookupKey);
                var namesPlace = term is { Kind: not PlaceTermKind.Area, Places.IsEmpty: false };
                if (namesPlace && !isStreet && !isRoom && counts(term, next))
                {
                    return new(term.Places, certainty);
                }
            }
        }

        return null;
    }

    /// <summary><c>Scandic Hamar</c> and <c>Tynset rådhus</c>, but not <c>Villa Granli</c>.</summary>
    private static bool IsTownOrPublicBuilding(PlaceTerm term, string? next) =>
        (next is not null && PlaceVocabulary.PublicBuildingWords.Contains(next))
        || (
            term.LookupKey.Length >= MinTownNameLength
            && !PlaceVocabulary.NamesThatAreEverydayWords.Contains(term.LookupKey)
            && AllPlaces.IsWellKnownTown(term.Places[0])
        );

    private static bool IsAcceptablePlaceName(PlaceTerm term, string? next) =>
        term is { Kind: PlaceTermKind.Name, LookupKey.Length: >= MinVillageNameLength }
        || IsTownOrPublicBuilding(term, next);

    private static PlaceMatch? MatchArea(ImmutableArray<PlacePhrase> phrases) =>
        phrases.SelectMany(it => it.Terms).FirstOrDefault(it => it.Kind == PlaceTermKind.Area) is { } area
            ? new(area.Places, PlaceCertainty.Possible, IsArea: true)
            : null;
}
