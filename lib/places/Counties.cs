using System.Collections.Immutable;

namespace NetworkBackend.Places;

/// <summary>The counties of Norway, and the names that stand for some of them.</summary>
internal static class Counties
{
    // csharpier-ignore
    /// <summary>
    /// Former counties and parts of the country. areas.txt has a town in each county that they stand for.
    /// </summary>
    private static readonly ImmutableArray<string> otherNames =
    [
        "Aust-Agder", "Hedmark", "Hordaland", "Nord-Trøndelag", "Oppland", "Sogn og Fjordane", "Sør-Trøndelag",
        "Troms og Finnmark", "Vest-Agder", "Vestfold og Telemark", "Viken",
        "Midt-Norge", "Nord-Norge", "Sørlandet", "Vestlandet", "Østlandet",
    ];

    // csharpier-ignore
    /// <summary>Those of 2024, and Svalbard.</summary>
    public static ImmutableArray<string> All { get; } =
    [
        "Agder", "Akershus", "Buskerud", "Finnmark", "Innlandet", "Møre og Romsdal", "Nordland", "Oslo", "Rogaland",
        "Svalbard", "Telemark", "Troms", "Trøndelag", "Vestfold", "Vestland", "Østfold",
    ];

    private static ILookup<string, string> NamesByKey { get; } =
        All.Concat(otherNames)
            .SelectMany(
                name => PlaceSpelling.KeyAndAsciiSpellings(PlaceSpelling.LookupKeyOf(name)),
                (name, key) => (Name: name, Key: key)
            )
            .ToLookup(it => it.Key, it => it.Name);

    /// <summary>Today's counties for a name; empty if it is none.</summary>
    public static ImmutableArray<string> CurrentCountiesForName(string text)
    {
        var words = text.Split(' ').Where(it => !it.StartsWith("fylke", StringComparison.OrdinalIgnoreCase));
        return NamesByKey[PlaceSpelling.LookupKeyOf(string.Join(' ', words))].FirstOrDefault() switch
        {
            null => [],
            var name when All.Contains(name) => [name],
            var name =>
            [
                .. PlaceList
                    .Instance.TownsInArea(PlaceSpelling.LookupKeyOf(name))
                    .Select(it => it.CountyOrMunicipality)
                    .Distinct(),
            ],
        };
    }
}
