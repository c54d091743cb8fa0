using System.Collections.Immutable;

namespace NetworkBackend.Places;

/// <summary>Where a selection looks: around some places, and in some counties. Pure.</summary>
/// <param name="AroundPlaces">Places, each with all that is within reach of it.</param>
internal sealed record SelectedArea(ImmutableArray<SoughtPlace> AroundPlaces, ImmutableArray<string> InCounties)
{
    private const StringSplitOptions Trimmed = StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries;

    /// <summary>Kilometres around each place; null for the usual reach.</summary>
    public int? Radius { get; init; }

    /// <summary>The place, if there is nothing else.</summary>
    public SoughtPlace? OnlyPlace => this is { AroundPlaces: [var onlyPlace], InCounties: [] } ? onlyPlace : null;

    public string CommaSeparatedNames => string.Join(", ", AroundPlaces.Select(it => it.Name).Concat(InCounties));

    /// <summary>
    /// What a selection's place means; null if it is nowhere in Norway. A visitor sees a guess and can correct it, but
    /// the reader of a feed cannot. So a guess comes last here.
    /// </summary>
    public static SelectedArea? FromText(string text, int? radius = null)
    {
        var sought = PlaceLocator.FindSoughtPlace(text);
        var one = sought is null ? null : new SelectedArea([sought], []);
        var area = sought is { IsGuess: false } || IsDistrictAndTown(text) ? one : FromList(text) ?? one;
        return area is null ? null : area with { Radius = radius };
    }

    /// <summary>What a selection's counties mean; null if it has none.</summary>
    public static SelectedArea? FromCounties(ImmutableArray<string> names) =>
        names.IsEmpty ? null : new([], [.. names.SelectMany(it => Counties.CurrentCountiesForName(it)).Distinct()]);

    public bool Contains(Place? place) =>
        place is not null
        && (
            AroundPlaces.Any(it => it.Place.IsWithin(Radius ?? PlaceLocator.Reach, place))
            || (!InCounties.IsEmpty && InCounties.Contains(PlaceList.Instance.CountyOf(place)))
        );

    /// <summary>
    /// True if the text lists more than this has: a name is unknown, or only says where its neighbour is.
    /// </summary>
    public bool OmitsNamesListedIn(string text) =>
        AroundPlaces.Length + InCounties.Length < SplitIntoNames(text).Distinct().Count();

    /// <summary>
    /// <c>Berg, Trondheim</c>. The list lacks most districts, and has a village of that name elsewhere, or several.
    /// A municipality has no postcode of its own, and its centre has more than one.
    /// </summary>
    private static bool IsDistrictAndTown(string text)
    {
        // An address can go on with the country.
        var parts = text.Split(',', Trimmed)
            .Where(it => PlainKeyOf(it) is not ("norge" or "noreg" or "norway"))
            .ToArray();
        if (parts is not [var first, var second] || !Counties.CurrentCountiesForName(first).IsEmpty)
        {
            return false;
        }

        var list = PlaceList.Instance;
        var namesakes = list.FindByKey(PlaceSpelling.LookupKeyOf(first));
        var isVillage =
            namesakes.Length > 1
            || namesakes.Any(it => list.PostcodeCountOf(it) == 1 || PlainKeyOf(it.Name) != PlainKeyOf(first));
        return isVillage
            && !namesakes.Any(list.IsWellKnownTown)
            && list.FindByKey(PlaceSpelling.LookupKeyOf(second)).Any(list.IsWellKnownTown);
    }

    /// <summary>
    /// Null if the text is no list of counties and places. An unknown name among several known ones is left out.
    /// </summary>
    private static SelectedArea? FromList(string text)
    {
        List<SoughtPlace> places = [];
        List<string> counties = [];
        var hasUnknown = false;
        foreach (var part in SplitIntoNames(text))
        {
            var sought = PlaceLocator.FindSoughtPlace(part);
            var named = sought is { IsGuess: false } ? [] : CountiesNamedBy(part, sought);
            if (!named.IsEmpty)
            {
                counties.AddRange(named);
            }
            else if (sought is not null && (!sought.IsGuess || !part.Any(char.IsDigit)))
            {
                places.Add(sought);
            }
            else
            {
                hasUnknown = true;
            }
        }

        var isList = counties.Count > 0 || places.Count > 1;
        var isStreetAddress = hasUnknown && text.Any(char.IsDigit);
        return isList && !isStreetAddress
            ? new([.. places.DistinctBy(it => it.Place)], [.. counties.Distinct()])
            : null;
    }

    /// <summary>A county after one of its places only says which place is meant: <c>Os, Innlandet</c>.</summary>
    private static IEnumerable<string> SplitIntoNames(string text)
    {
        Queue<string> parts = new(text.Split([',', ';'], Trimmed).SelectMany(SplitAtConjunction));
        while (parts.TryDequeue(out var part))
        {
            var hasCounty =
                parts.TryPeek(out var next)
                && PlaceLocator.FindSoughtPlace(next) is { IsArea: true }
                && PlaceLocator.FindSoughtPlace($"{part}, {next}") is { IsGuess: false };
            yield return hasCounty ? $"{part}, {parts.Dequeue()}" : part;
        }
    }

    /// <summary>Some names have the word themselves: <c>Møre og Romsdal</c>, <c>Evje og Hornnes</c>.</summary>
    private static string[] SplitAtConjunction(string text)
    {
        var halves = text.Split([" og ", " and "], Trimmed);
        var isList = halves.Length > 1 && !IsCountyOrPlaceName(text) && halves.All(IsCountyOrPlaceName);
        return isList ? halves : [text];
    }

    private static bool IsCountyOrPlaceName(string text) =>
        !Counties.CurrentCountiesForName(text).IsEmpty
        || !PlaceList.Instance.FindByKey(PlaceSpelling.LookupKeyOf(text)).IsEmpty;

    /// <summary>The guess for a misspelt county is one of its towns.</summary>
    private static ImmutableArray<string> CountiesNamedBy(string text, SoughtPlace? guess)
    {
        var named = Counties.CurrentCountiesForName(text);
        if (!named.IsEmpty || guess is not { IsArea: false, Place: var town } || town.Name == town.CountyOrMunicipality)
        {
            return named;
        }

        var isMisspelt =
            NearSpellings.EditDistanceIfClose(PlainKeyOf(text), PlainKeyOf(town.CountyOrMunicipality)) is not null
            && NearSpellings.EditDistanceIfClose(PlainKeyOf(text), PlainKeyOf(town.Name)) is null;
        return isMisspelt ? Counties.CurrentCountiesForName(town.CountyOrMunicipality) : [];
    }

    private static string PlainKeyOf(string text) => PlaceSpelling.ToPlainLetters(PlaceSpelling.LookupKeyOf(text));
}
