using System.Collections.Immutable;

namespace NetworkBackend.Places;

/// <summary>Where a selection looks: around some places, and in some counties. Pure.</summary>
/// <param name="Around">Places, each with all that is within reach of it.</param>
/// <param name="InCounties">Counties.</param>
internal sealed record SelectedArea(ImmutableArray<SoughtPlace> Around, ImmutableArray<string> InCounties)
{
    /// <summary>The place, if there is nothing else.</summary>
    public SoughtPlace? OnlyPlace => this is { Around: [var only], InCounties: [] } ? only : null;

    public string Name => string.Join(", ", Around.Select(it => it.Name).Concat(InCounties));

    /// <summary>
    /// What a selection's place means; null if it is nowhere in Norway. A visitor sees a guess and can correct it, but the
    /// reader of a feed cannot. So a guess comes last here.
    /// </summary>
    public static SelectedArea? Of(string text)
    {
        var sought = Whereabouts.Sought(text);
        var one = sought is null ? null : new SelectedArea([sought], []);
        return sought is { IsGuess: false } ? one : OfList(text) ?? one;
    }

    /// <summary>What a selection's counties mean; null if it has none.</summary>
    public static SelectedArea? OfCounties(ImmutableArray<string> names) =>
        names.IsEmpty ? null : new([], [.. names.SelectMany(it => Counties.Named(it)).Distinct()]);

    public bool Contains(Place? place) => place is not null
        && (Around.Any(it => it.Place.DistanceTo(place) <= Whereabouts.Reach)
            || (!InCounties.IsEmpty && InCounties.Contains(PlaceList.All.CountyOf(place))));

    /// <summary>Null unless every part is a county or a place.</summary>
    private static SelectedArea? OfList(string text)
    {
        List<SoughtPlace> places = [];
        List<string> counties = [];
        foreach (var part in Parts(text))
        {
            var sought = Whereabouts.Sought(part);
            var named = sought is { IsGuess: false } ? [] : CountiesOf(part, sought);
            if (!named.IsEmpty)
            {
                counties.AddRange(named);
            }
            else if (sought is { IsArea: false } && (!sought.IsGuess || part.All(char.IsLetter)))
            {
                places.Add(sought);
            }
            else
            {
                return null;
            }
        }

        return places.Count + counties.Count == 0 ? null : new([.. places.DistinctBy(it => it.Place)], [.. counties.Distinct()]);
    }

    /// <summary>A county after one of its places only says which place is meant: <c>Os, Innlandet</c>.</summary>
    private static IEnumerable<string> Parts(string text)
    {
        Queue<string> parts = new(text.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries));
        while (parts.TryDequeue(out var part))
        {
            var hasCounty = parts.TryPeek(out var next) && Whereabouts.Sought(next) is { IsArea: true }
                && Whereabouts.Sought($"{part}, {next}") is { IsGuess: false };
            yield return hasCounty ? $"{part}, {parts.Dequeue()}" : part;
        }
    }

    /// <summary>The guess for a misspelt county is one of its towns.</summary>
    private static ImmutableArray<string> CountiesOf(string text, SoughtPlace? guess)
    {
        var named = Counties.Named(text);
        if (!named.IsEmpty || guess is not { IsArea: false, Place: var town } || town.Name == town.Area)
        {
            return named;
        }

        var isMisspelt = NearSpellings.Between(Plain(text), Plain(town.Area)) is not null
            && NearSpellings.Between(Plain(text), Plain(town.Name)) is null;
        return isMisspelt ? Counties.Named(town.Area) : [];
    }

    private static string Plain(string text) => PlaceSpelling.PlainOf(PlaceSpelling.KeyOf(text));
}
