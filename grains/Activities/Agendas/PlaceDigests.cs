using System.Text.RegularExpressions;
using NetworkBackend.Formats.Prose;
using NetworkBackend.Offerings;

namespace NetworkBackend.Agendas;

/// <summary>Compares lines with an offering's place, of which only digests are kept. Pure.</summary>
internal static partial class PlaceDigests
{
    private const int DigestLength = 12;

    public static WatchedFacts WithPlace(this WatchedFacts facts, OfferingPlace place)
    {
        var streets = string.Join(' ', DigestsOfStreets($"{place.Venue},{place.Address}"));
        return facts with { Place = place.ToWatchedPlace(), Streets = streets.Length == 0 ? null : streets };
    }

    public static WatchedPlace ToWatchedPlace(this OfferingPlace place) =>
        new(
            string.Join(' ', DigestsOfParts(place.Venue)),
            string.Join(' ', DigestsOfParts($"{place.Address},{place.Town}")),
            IsOnline: place.Town is null,
            place.Location
        );

    /// <summary>True if a line says nothing that the place does not. It may leave parts out, or add a postcode.</summary>
    public static bool Covers(this WatchedPlace place, string? line) =>
        !DigestsOfParts(line).Except($"{place.Venue} {place.Address}".Split(' ')).Any();

    /// <summary>True if it has an address besides its town.</summary>
    public static bool HasStreet(this WatchedPlace place) => place.Address.Split(' ').Length > 1;

    /// <summary>True if a line has a street and number that the offering no longer names, whatever else it says.</summary>
    public static bool RemovesStreetIn(this WatchedChange change, string? line)
    {
        var before = change.Before?.Streets?.Split(' ') ?? [];
        var after = change.After?.Streets?.Split(' ') ?? [];
        return before.Except(after).Intersect(DigestsOfStreets(line ?? "")).Any();
    }

    private static IEnumerable<string> DigestsOfStreets(string line) =>
        CentrePremisesMatching.StreetsBesidesRooms(line).Distinct().Select(it => Digest.Of(it, DigestLength));

    private static IEnumerable<string> DigestsOfParts(string? line)
    {
        var parts = (line ?? "").Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        var spellings = parts.Select(it => PostcodePattern().Replace(it, "").ToLowerInvariant());
        return spellings.Distinct().Select(it => Digest.Of(it, DigestLength));
    }

    [GeneratedRegex(@"^\d{4}\s+")]
    private static partial Regex PostcodePattern();
}
