using System.Collections.Immutable;
using System.Globalization;

namespace NetworkBackend.Places;

/// <summary>
/// The places of places.txt and names.txt, and the areas of areas.txt, by the keys of <see cref="PlaceSpelling"/>.
/// </summary>
internal sealed class PlaceList
{
    /// <summary>
    /// Two entries of one name and county that are closer than this, in kilometres, are one place: a town and the
    /// municipality around it.
    /// </summary>
    private const double SamePlace = 30;

    /// <summary>With this many postcodes, a town is known all over the country.</summary>
    private const int CodesOfTown = 5;

    /// <summary>With this many, its short name means it rather than a village with just that name: <c>Mo</c>.</summary>
    private const int CodesOfCity = 15;

    private static readonly Lazy<PlaceList> all = new(() => new());

    private readonly List<Place> _places = [];
    private readonly ILookup<string, Place> _inFile;
    private readonly Dictionary<Place, int> _sizes;
    private readonly Dictionary<string, ImmutableArray<Place>> _names;
    private readonly Dictionary<string, ImmutableArray<Place>> _areas;

    private PlaceList()
    {
        var series = LoadPlacesAndPostcodeSeries();
        Postcodes = new(series);
        _sizes = series
            .GroupBy(it => it.Place)
            .ToDictionary(it => it.Key, it => it.Sum(one => one.LastCode - one.FirstCode + 1));
        _inFile = _places.ToLookup(it => it.Name, StringComparer.Ordinal);

        _places.AddRange(ReadNamePairs(';').Select(it => PlaceNamedInDataFile(it.Other) with { Name = it.Name }));
        var written = _places
            .Select(it => (it.Name, Place: it))
            .Concat(_places.SelectMany(it => ShortForms(it.Name).Select(name => (Name: name, Place: it))))
            .Concat(ReadNamePairs('=').Select(it => (it.Name, Place: _places.First(place => place.Name == it.Other))));
        var byName = written
            .GroupBy(it => PlaceSpelling.LookupKeyOf(it.Name), it => it.Place)
            .ToDictionary(it => it.Key, MergeDuplicates);
        var byArea = ReadLines("areas.txt")
            .Select(it => it.Split(';'))
            .ToDictionary(
                it => PlaceSpelling.LookupKeyOf(it[0]),
                it => it.Skip(1).Select(PlaceNamedInDataFile).ToImmutableArray()
            );

        _names = WithPlainSpellings(byName);
        _areas = WithPlainSpellings(byArea);
        PlacesWithAsciiKeys =
        [
            .. byName.SelectMany(it => it.Value.Select(place => (PlaceSpelling.ToPlainLetters(it.Key), place))),
            .. byArea.Select(it => (PlaceSpelling.ToPlainLetters(it.Key), it.Value[0])),
        ];
    }

    /// <summary>The one list, which is read at its first use.</summary>
    public static PlaceList Instance => all.Value;

    public IReadOnlyList<Place> Places => _places;

    public Postcodes Postcodes { get; }

    /// <summary>All keys without Norwegian letters. An area stands there with its first town.</summary>
    public ImmutableArray<(string Key, Place Place)> PlacesWithAsciiKeys { get; }

    /// <summary>The places of a name, the largest first; empty for none.</summary>
    public ImmutableArray<Place> FindByKey(string key) => _names.GetValueOrDefault(key, []);

    /// <summary>Some towns in a county or a part of the country; empty for no such area.</summary>
    public ImmutableArray<Place> TownsInArea(string key) => _areas.GetValueOrDefault(key, []);

    /// <summary>The places that lie in the county of one of these towns.</summary>
    public ImmutableArray<Place> FilterToCountiesOfTowns(
        ImmutableArray<Place> towns,
        ImmutableArray<Place> candidates
    ) => candidates.RemoveAll(it => !towns.Any(town => town.CountyOrMunicipality == CountyOf(it)));

    /// <summary>The area of namesakes in one county is their municipality, which is a place itself.</summary>
    public string CountyOf(Place place) =>
        Counties.All.Contains(place.CountyOrMunicipality)
            ? place.CountyOrMunicipality
            : _inFile[place.CountyOrMunicipality].FirstOrDefault()?.CountyOrMunicipality ?? place.CountyOrMunicipality;

    /// <summary>About how many postcodes a place has, which says how large it is.</summary>
    public int PostcodeCountOf(Place place) => _sizes.GetValueOrDefault(place);

    /// <summary>True if people all over the country think of this place when they hear its name.</summary>
    public bool IsWellKnownTown(Place place) => PostcodeCountOf(place) >= CodesOfTown;

    private static IEnumerable<string> ReadLines(string file)
    {
        using StreamReader reader = new(typeof(PlaceList).Assembly.GetManifestResourceStream($"places.{file}")!);
        while (reader.ReadLine() is { } line)
        {
            if (line.Length > 0 && line[0] != '#')
            {
                yield return line;
            }
        }
    }

    private static IEnumerable<(string Name, string Other)> ReadNamePairs(char separator) =>
        ReadLines("names.txt")
            .Select(it => it.Split(separator))
            .Where(it => it.Length == 2)
            .Select(it => (it[0], it[1]));

    /// <summary>
    /// People say <c>Bø</c> for <c>Bø i Telemark</c>, and leave out the letter in <c>Kristiansund N</c>.
    /// </summary>
    private static string[] ShortForms(string name) =>
        name.Split(' ') is [_, "i" or "på", _] or [_, "N" or "S"] ? [name.Split(' ')[0]] : [];

    /// <summary>Adds the keys as they are typed without æ, ø and å, unless another name is written that way.</summary>
    private static Dictionary<string, ImmutableArray<Place>> WithPlainSpellings(
        Dictionary<string, ImmutableArray<Place>> written
    ) =>
        written
            .SelectMany(it => PlaceSpelling.KeyAndAsciiSpellings(it.Key).Select(key => (Key: key, Places: it.Value)))
            .GroupBy(it => it.Key)
            .ToDictionary(
                it => it.Key,
                it => written.TryGetValue(it.Key, out var exact) ? exact : [.. it.SelectMany(one => one.Places)],
                StringComparer.Ordinal
            );

    private List<PostcodeSeries> LoadPlacesAndPostcodeSeries()
    {
        List<PostcodeSeries> series = [];
        foreach (var fields in ReadLines("places.txt").Select(it => it.Split(';')))
        {
            var latitude = double.Parse(fields[2], CultureInfo.InvariantCulture);
            var longitude = double.Parse(fields[3], CultureInfo.InvariantCulture);
            Place place = new(fields[0], fields[1], latitude, longitude);
            _places.Add(place);
            series.AddRange(
                fields.Skip(4).SelectMany(it => it.Split(' ')).Select(it => PostcodeSeries.Parse(it, place))
            );
        }

        return series;
    }

    /// <summary>
    /// The place of places.txt that another file names, e.g. <c>Hamar</c> or <c>Leknes, Nordland</c>.
    /// </summary>
    private Place PlaceNamedInDataFile(string name) =>
        _inFile[name.Split(',')[0]].Single(it => it.Name == name || it.FullName == name);

    /// <summary>
    /// Joins the entries that are one place. The first of them stays, and counts as large as the largest.
    /// </summary>
    private ImmutableArray<Place> MergeDuplicates(IEnumerable<Place> entries)
    {
        List<Place> distinct = [];
        foreach (var entry in entries)
        {
            if (distinct.Find(it => CountyOf(it) == CountyOf(entry) && it.DistanceTo(entry) <= SamePlace) is { } same)
            {
                _sizes[same] = Math.Max(PostcodeCountOf(same), PostcodeCountOf(entry));
            }
            else
            {
                distinct.Add(entry);
            }
        }

        return [.. distinct.OrderBy(it => PostcodeCountOf(it) < CodesOfCity)];
    }
}
