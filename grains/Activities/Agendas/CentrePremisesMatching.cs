using System.Text.RegularExpressions;
using NetworkBackend.Activities;
using NetworkBackend.Offerings;
using NetworkBackend.OpeningHours;
using NetworkBackend.Places;

namespace NetworkBackend.Agendas;

/// <summary>
/// Decides whether something takes place on a centre's own premises, from addresses as staff write them. Pure.
/// </summary>
internal static partial class CentrePremisesMatching
{
    /// <summary>
    /// Two places that are closer than this, in kilometres, can have the same house: a town, its district, and the
    /// municipality around it.
    /// </summary>
    private const double SameTown = 15;

    /// <summary>
    /// Where something of a centre is. Of several places with its name, it is in the one nearest to the centre.
    /// </summary>
    public static Place? LocateOnMap(CentreWithHours? centreWithHours, string? town, string? address)
    {
        if (centreWithHours?.Location is not { } centre)
        {
            return PlaceLocator.Locate(town, address, centreWithHours?.Profile.Region);
        }

        return address is null && town is not null && IsCentresTownName(centreWithHours, town)
            ? centre
            : PlaceLocator.FindCandidates(town, address, null).MinBy(centre.DistanceTo);
    }

    /// <summary>An offering is at the centre if it has the centre's address, or none and the centre's town.</summary>
    public static bool IsAtCentre(CentreWithHours centre, OfferingPlace place, Place? onMap) =>
        place switch
        {
            { Address: { } address } => MatchesCentreAddress(centre, address, onMap),
            { Town: { } town } => IsInCentresTown(centre, town, onMap),
            _ => false,
        };

    /// <summary>
    /// An activity has one line for its place. It is at a centre if the line has the centre's address, or no address
    /// and the centre's town.
    /// </summary>
    public static bool IsAtCentre(CentreWithHours centre, string line, Place? onMap) =>
        ContainsStreetAndNumber(line)
            ? MatchesCentreAddress(centre, line, onMap)
            : IsInCentresTown(centre, line, onMap);

    /// <summary>True if a line has a street with a number.</summary>
    public static bool ContainsStreetAndNumber(string line) => NormalisedStreetAddressesIn(line).Any();

    /// <summary>The same, but "høringssal 1" and "Auditorium 2" do not count.</summary>
    public static bool HasStreetBesidesRooms(string line) =>
        NormalisedStreetAddressesIn(line).Any(it => !NumberedRoomPattern().IsMatch(it));

    /// <summary>True if a name in lower case ends in "gate" or "vei", in any spelling.</summary>
    public static bool HasStreetSuffix(string name) => StreetSuffixPattern().IsMatch(name);

    /// <summary>A street's name in one spelling: <c>Storgt.</c> and <c>storgata</c> are both <c>storg</c>.</summary>
    public static string NormaliseStreetName(string name) =>
        StreetSuffixPattern().Replace(LowerCaseLettersAndDigits(name), it => it.Value[..1]);

    /// <summary>True if a name follows the street, as in "Nyhavn 17, København". That may be a town abroad.</summary>
    public static bool EndsWithPossibleTown(string line) => NameAfterCommaPattern().IsMatch(line);

    /// <summary>True if an activity's line has the street address of a house.</summary>
    public static bool MatchesCentreAddress(CentreWithHours centre, string? line) =>
        line is not null
        && ContainsStreetAndNumber(line)
        && MatchesCentreAddress(centre, line, LocateOnMap(centre, null, line));

    /// <summary>True if a line names another town or street than that of a centre. "Studio 2" is a room.</summary>
    public static bool NamesOtherPlace(CentreWithHours centre, string line)
    {
        var onMap = LocateOnMap(centre, null, line);
        var streets = StreetAndNumberPattern().Matches(line.ToLowerInvariant()).Select(it => it.Groups["street"].Value);
        return (onMap is not null || streets.Any(StreetSuffixPattern().IsMatch)) && !IsAtCentre(centre, line, onMap);
    }

    /// <summary>
    /// The line with a new address. What stands before the old one stays, such as the name of a room.
    /// </summary>
    public static string ReplaceAddress(string line, string oldAddress, string address)
    {
        var parts = line.Split(',', StringSplitOptions.TrimEntries);
        var room = parts.TakeWhile(it =>
            !NormalisedStreetAddressesIn(it).Intersect(NormalisedStreetAddressesIn(oldAddress)).Any()
        );
        var oneLine = address.ReplaceLineEndings(", ");
        var moved = string.Join(
            ", ",
            room.Where(it => !oldAddress.Contains(it, StringComparison.OrdinalIgnoreCase)).Append(oneLine)
        );
        return moved.Length <= ActivityProfileLimits.Place ? moved : oneLine;
    }

    private static bool IsInCentresTown(CentreWithHours centre, string town, Place? onMap) =>
        (onMap, centre.Location) is ({ } here, { } there)
            ? here == there || (IsCentresTownName(centre, town) && here.DistanceTo(there) < SameTown)
            : IsCentresTownName(centre, town);

    private static bool IsCentresTownName(CentreWithHours centre, string town) =>
        town.Trim().Equals(centre.Profile.Place?.Trim(), StringComparison.OrdinalIgnoreCase);

    /// <summary>Many towns have a Storgata 1. Where the centre's two stored addresses differ, either counts.</summary>
    public static bool MatchesCentreAddress(CentreWithHours centre, string address, Place? onMap) =>
        !(onMap is not null && centre.Location?.DistanceTo(onMap) > SameTown)
        && new[] { centre.Address, centre.Profile.Contact?.Address }
            .OfType<string>()
            .Any(own =>
                LowerCaseLettersAndDigits(own) == LowerCaseLettersAndDigits(address)
                || NormalisedStreetAddressesIn(own).Intersect(NormalisedStreetAddressesIn(address)).Any()
            );

    /// <summary>
    /// Each street with its number in one spelling: <c>Storgt. 12 B</c> and <c>storgata 12b</c> are both
    /// <c>storg12b</c>.
    /// </summary>
    private static IEnumerable<string> NormalisedStreetAddressesIn(string line) =>
        from Match match in StreetAndNumberPattern().Matches(line.ToLowerInvariant())
        let street = LowerCaseLettersAndDigits(match.Groups["street"].Value)
        where
            street
                is not ("rom" or "sal" or "etasje" or "postboks" or "pb" or "inngang" or "bygg" or "møterom" or "hus")
        select NormaliseStreetName(street) + LowerCaseLettersAndDigits(match.Groups["number"].Value);

    private static string LowerCaseLettersAndDigits(string text) =>
        string.Concat(text.ToLowerInvariant().Where(char.IsLetterOrDigit));

    /// <summary>
    /// The word before a house number, and the one before that if the first only says "gate" or "vei". Four digits are
    /// a postcode.
    /// </summary>
    [GeneratedRegex(
        @"(?<street>\p{L}+(?:\.?\s+(?:gate|gata|gaten|gt|vei|veien|veg|vegen|vn|v|plass|allé))?)\.?\s*(?<number>\d{1,3}(?!\d)(?:\s?[a-h]\b)?)"
    )]
    private static partial Regex StreetAndNumberPattern();

    [GeneratedRegex("(?:gaten|gata|gate|gt|veien|vegen|vei|veg|vn)$")]
    private static partial Regex StreetSuffixPattern();

    [GeneratedRegex(@"(?:rom|rommet|room|sal|salen|hall|auditorium|studio|etg|plan|avdeling|post)\d")]
    private static partial Regex NumberedRoomPattern();

    [GeneratedRegex(@",[\d\s]*\p{Lu}[\p{L} -]+$")]
    private static partial Regex NameAfterCommaPattern();
}
