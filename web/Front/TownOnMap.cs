using System.Collections.Frozen;
using NetworkBackend.OpenDoors;

namespace NetworkBackend.Web.Front;

/// <summary>A town on the map of the front page. Towns that the map does not know are left out.</summary>
/// <param name="X">Where it is on the drawing <c>norway.svg</c>, from the left.</param>
/// <param name="Y">The same from the top.</param>
/// <param name="HasOpenCentre">True if people can walk into a centre there now.</param>
/// <param name="HasRoomForName">True if there is room for its name.</param>
internal sealed record TownOnMap(string Name, int X, int Y, bool HasOpenCentre, bool HasRoomForName)
{
    /// <summary>How far names must be apart, from line to line.</summary>
    private const int LineHeight = 18;

    /// <summary>How far a name reaches from its point.</summary>
    private const int NameWidth = 95;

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

    /// <summary>True if its name stands left of it: in the north there is land on the right.</summary>
    public bool IsNameOnLeft => X > 100;

    /// <summary>The towns of these centres, from north to south. Open ones get their name first.</summary>
    public static ImmutableArray<TownOnMap> FromCentres(ImmutableArray<Door> doors)
    {
        List<TownOnMap> towns = [];
        var candidates = doors
            .Where(it => it.Town is not null && known.ContainsKey(it.Town))
            .GroupBy(it => it.Town!, StringComparer.OrdinalIgnoreCase)
            .Select(it => (Name: it.Key, At: known[it.Key], IsOpen: it.Any(door => door.CanWalkIn)))
            .OrderByDescending(it => it.IsOpen)
            .ThenByDescending(it => cities.Contains(it.Name));
        foreach (var town in candidates)
        {
            var hasRoom = !towns.Any(it => it.HasRoomForName && Math.Abs(it.Y - town.At.Y) < LineHeight);
            if (!town.IsOpen && towns.Any(it => it.IsCloseTo(town.At) || it.NameCoversPoint(town.At)))
            {
                continue; // its point would cover the name or the light beside it
            }

            towns.Add(new TownOnMap(town.Name, town.At.X, town.At.Y, town.IsOpen, hasRoom));
        }

        return [.. towns.OrderBy(it => it.Y)];
    }

    private bool IsCloseTo((int X, int Y) point) => Math.Abs(X - point.X) + Math.Abs(Y - point.Y) < LineHeight * 1.5;

    /// <summary>True if its name would stand on this point.</summary>
    private bool NameCoversPoint((int X, int Y) point) =>
        HasRoomForName
        && Math.Abs(Y - point.Y) < LineHeight
        && (IsNameOnLeft ? X - point.X : point.X - X) is > 0 and < NameWidth;
}
