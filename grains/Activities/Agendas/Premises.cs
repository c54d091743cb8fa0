using System.Text.RegularExpressions;
using NetworkBackend.Activities;
using NetworkBackend.Offerings;
using NetworkBackend.OpenDoors;
using NetworkBackend.Places;

namespace NetworkBackend.Agendas;

/// <summary>Decides whether something takes place in a centre's own house, from addresses as staff write them. Pure.</summary>
internal static partial class Premises
{
    /// <summary>Two places that are closer than this, in kilometres, can have the same house: a town, its district, and the municipality around it.</summary>
    private const double SameTown = 15;

    /// <summary>Where something of a centre is. Of several places with its name, it is in the one nearest to the centre.</summary>
    public static Place? Locate(CentreWithHours? house, string? town, string? address)
    {
        if (house?.Place is not { } centre)
        {
            return Whereabouts.Of(town, address, house?.Profile.Region);
        }

        return address is null && town is not null && IsNamed(house, town)
            ? centre
            : Whereabouts.Candidates(town, address, null).MinBy(centre.DistanceTo);
    }

    /// <summary>An offering is at the centre if it has the centre's address, or none and the centre's town.</summary>
    public static bool Contain(CentreWithHours house, OfferingPlace place, Place? onMap) =>
        place switch
        {
            { Address: { } address } => HasAddress(house, address, onMap),
            { Town: { } town } => IsTown(house, town, onMap),
            _ => false,
        };

    /// <summary>
    /// An activity has one line for its place. It is at a centre if the line has the centre's address, or no address and the centre's town.
    /// </summary>
    public static bool Contain(CentreWithHours house, string line, Place? onMap) =>
        HasStreet(line) ? HasAddress(house, line, onMap) : IsTown(house, line, onMap);

    /// <summary>True if a line has a street with a number.</summary>
    public static bool HasStreet(string line) => StreetsIn(line).Any();

    /// <summary>The same, but "høringssal 1" and "Auditorium 2" do not count.</summary>
    public static bool HasStreetBesidesRooms(string line) => StreetsIn(line).Any(it => !NumberedRoom().IsMatch(it));

    /// <summary>True if a name follows the street, as in "Nyhavn 17, København". That may be a town abroad.</summary>
    public static bool EndsWithName(string line) => NameAfterComma().IsMatch(line);

    /// <summary>True if an activity's line has the street address of a house.</summary>
    public static bool HasAddress(CentreWithHours house, string? line) =>
        line is not null && HasStreet(line) && HasAddress(house, line, Locate(house, null, line));

    /// <summary>True if a line names another town or street than that of a house. "Studio 2" is a room.</summary>
    public static bool LeadsAway(CentreWithHours house, string line)
    {
        var onMap = Locate(house, null, line);
        var streets = StreetAndNumber().Matches(line.ToLowerInvariant()).Select(it => it.Groups["street"].Value);
        return (onMap is not null || streets.Any(KindOfStreet().IsMatch)) && !Contain(house, line, onMap);
    }

    /// <summary>The line with a new address. What stands before the old one stays, such as the name of a room.</summary>
    public static string WithAddress(string line, string oldAddress, string address)
    {
        var parts = line.Split(',', StringSplitOptions.TrimEntries);
        var room = parts.TakeWhile(it => !StreetsIn(it).Intersect(StreetsIn(oldAddress)).Any());
        var oneLine = address.ReplaceLineEndings(", ");
        var moved = string.Join(
            ", ",
            room.Where(it => !oldAddress.Contains(it, StringComparison.OrdinalIgnoreCase)).Append(oneLine)
        );
        return moved.Length <= ActivityProfileLimits.Place ? moved : oneLine;
    }

    private static bool IsTown(CentreWithHours house, string town, Place? onMap) =>
        (onMap, house.Place) is ({ } here, { } there)
            ? here == there || (IsNamed(house, town) && here.DistanceTo(there) < SameTown)
            : IsNamed(house, town);

    private static bool IsNamed(CentreWithHours house, string town) =>
        town.Trim().Equals(house.Profile.Place?.Trim(), StringComparison.OrdinalIgnoreCase);

    /// <summary>Many towns have a Storgata 1. Where the centre's two stored addresses differ, either counts.</summary>
    public static bool HasAddress(CentreWithHours house, string address, Place? onMap) =>
        !(onMap is not null && house.Place?.DistanceTo(onMap) > SameTown)
        && new[] { house.Address, house.Profile.Contact?.Address }
            .OfType<string>()
            .Any(own => Plain(own) == Plain(address) || StreetsIn(own).Intersect(StreetsIn(address)).Any());

    /// <summary>Each street with its number in one spelling: <c>Storgt. 12 B</c> and <c>storgata 12b</c> are both <c>storg12b</c>.</summary>
    private static IEnumerable<string> StreetsIn(string line) =>
        from Match found in StreetAndNumber().Matches(line.ToLowerInvariant())
        let street = Plain(found.Groups["street"].Value)
        where
            street
                is not ("rom" or "sal" or "etasje" or "postboks" or "pb" or "inngang" or "bygg" or "møterom" or "hus")
        select KindOfStreet().Replace(street, it => it.Value[..1]) + Plain(found.Groups["number"].Value);

    private static string Plain(string text) => string.Concat(text.ToLowerInvariant().Where(char.IsLetterOrDigit));

    /// <summary>The word before a house number, and the one before that if the first only says "gate" or "vei". Four digits are a postcode.</summary>
    [GeneratedRegex(
        @"(?<street>\p{L}+(?:\.?\s+(?:gate|gata|gaten|gt|vei|veien|veg|vegen|vn|v|plass|allé))?)\.?\s*(?<number>\d{1,3}(?!\d)(?:\s?[a-h]\b)?)"
    )]
    private static partial Regex StreetAndNumber();

    [GeneratedRegex("(?:gaten|gata|gate|gt|veien|vegen|vei|veg|vn)$")]
    private static partial Regex KindOfStreet();

    [GeneratedRegex(@"(?:rom|rommet|room|sal|salen|hall|auditorium|studio|etg|plan|avdeling|post)\d")]
    private static partial Regex NumberedRoom();

    [GeneratedRegex(@",[\d\s]*\p{Lu}[\p{L} -]+$")]
    private static partial Regex NameAfterComma();
}
