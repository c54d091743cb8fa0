using System.Collections.Frozen;
using NetworkBackend.OpeningHours;

namespace NetworkBackend.Web.Front;

/// <summary>A town on the map of the front page. Towns that the map does not know are left out.</summary>
/// <param name="X">Where it is on the drawing <c>norway.svg</c>, from the left.</param>
/// <param name="Y">The same from the top.</param>
/// <param name="HasOpenCentre">True if people can walk into a centre there now.</param>
internal sealed record TownOnMap(string Name, int X, int Y, bool HasOpenCentre)
{
    /// <summary>More names would hide the land.</summary>
    private const int MaxNames = 12;

    /// <summary>People find their way by these, so a neighbour must not take their room.</summary>
    private static readonly FrozenSet<string> cities = FrozenSet.Create(
        StringComparer.OrdinalIgnoreCase,
        "Oslo",
        "Bergen",
        "Trondheim",
        "Stavanger",
        "Kristiansand",
        "Bodø",
        "Tromsø"
    );

    // csharpier-ignore
    private static readonly FrozenDictionary<string, (int X, int Y)> known = new Dictionary<string, (int, int)>(StringComparer.OrdinalIgnoreCase)
    {
        ["Alta"] = (202, 32), ["Arendal"] = (43, 272), ["Asker"] = (68, 244), ["Bergen"] = (4, 229), ["Bodø"] = (120, 90), ["Borkenes"] = (137, 59),
        ["Brønnøysund"] = (95, 128), ["Drammen"] = (64, 246), ["Egersund"] = (6, 270), ["Elverum"] = (83, 223), ["Fagernes"] = (54, 219),
        ["Fauske"] = (130, 91), ["Finnsnes"] = (154, 50), ["Flekkefjord"] = (15, 274), ["Florø"] = (4, 204), ["Fredrikstad"] = (73, 257),
        ["Førde"] = (14, 208), ["Gjøvik"] = (72, 224), ["Grimstad"] = (41, 274), ["Grue"] = (89, 231), ["Halden"] = (79, 259),
        ["Hamar"] = (77, 224), ["Hammerfest"] = (204, 18), ["Harstad"] = (140, 59), ["Haugesund"] = (0, 250), ["Horten"] = (67, 252),
        ["Hønefoss"] = (66, 237), ["Jessheim"] = (77, 238), ["Karasjok"] = (225, 42), ["Kautokeino"] = (203, 52), ["Kirkenes"] = (266, 33),
        ["Kongsberg"] = (57, 247), ["Kongsvinger"] = (88, 237), ["Kristiansand"] = (32, 278), ["Kristiansund"] = (41, 175), ["Lakselv"] = (218, 30),
        ["Larvik"] = (61, 260), ["Leknes"] = (112, 72), ["Levanger"] = (83, 163), ["Lillehammer"] = (70, 217), ["Lillestrøm"] = (76, 241),
        ["Mandal"] = (25, 280), ["Mo i Rana"] = (117, 110), ["Molde"] = (33, 182), ["Mosjøen"] = (106, 120), ["Moss"] = (70, 252),
        ["Namsos"] = (87, 148), ["Narvik"] = (149, 66), ["Notodden"] = (52, 249), ["Odda"] = (18, 237), ["Oppdal"] = (63, 187),
        ["Orkanger"] = (66, 172), ["Oslo"] = (72, 242), ["Otta"] = (60, 203), ["Porsgrunn"] = (56, 258), ["Risør"] = (50, 266),
        ["Røros"] = (83, 187), ["Sandefjord"] = (64, 258), ["Sandnes"] = (4, 262), ["Sandnessjøen"] = (100, 116), ["Sandvika"] = (69, 243),
        ["Sarpsborg"] = (75, 256), ["Ski"] = (73, 246), ["Skien"] = (56, 256), ["Sogndal"] = (29, 213), ["Sortland"] = (129, 61),
        ["Stavanger"] = (5, 259), ["Steinkjer"] = (86, 158), ["Stjørdal"] = (79, 169), ["Stord"] = (4, 242), ["Svolvær"] = (121, 71),
        ["Tromsø"] = (163, 41), ["Trondheim"] = (73, 169), ["Tynset"] = (75, 193), ["Tønsberg"] = (66, 256), ["Vadsø"] = (262, 26),
        ["Verdal"] = (86, 162), ["Volda"] = (19, 194), ["Voss"] = (18, 225), ["Ålesund"] = (21, 187), ["Ørsta"] = (20, 193),
    }.ToFrozenDictionary(StringComparer.OrdinalIgnoreCase);

    /// <summary>Where its name stands; null if there is no room for it.</summary>
    public MapLabel? Label { get; private init; }

    /// <summary>The towns of these centres, from north to south. Cities and open ones get their name first.</summary>
    public static ImmutableArray<TownOnMap> FromCentres(ImmutableArray<OpeningStatus> doors)
    {
        var towns = doors
            .Where(it => it.Town is not null && known.ContainsKey(it.Town))
            .GroupBy(it => it.Town!, StringComparer.OrdinalIgnoreCase)
            .Select(it => new TownOnMap(it.Key, known[it.Key].X, known[it.Key].Y, it.Any(door => door.CanWalkIn)))
            .OrderByDescending(it => cities.Contains(it.Name))
            .ThenByDescending(it => it.HasOpenCentre)
            .ToArray();
        for (var index = 0; index < Math.Min(towns.Length, MaxNames); index++)
        {
            towns[index] = towns[index] with { Label = towns[index].FindRoomForName(towns) };
        }

        return [.. towns.OrderBy(it => it.Y)];
    }

    /// <summary>A name never covers another name, and only a city's may cover a point.</summary>
    private MapLabel? FindRoomForName(TownOnMap[] towns)
    {
        var free = MapLabel.CandidatesFor(this).Where(label => !towns.Any(it => label.Overlaps(it.Label))).ToArray();
        var clear = free.FirstOrDefault(label => !towns.Any(label.Covers));
        return clear is null && cities.Contains(Name) ? free.FirstOrDefault() : clear;
    }
}
