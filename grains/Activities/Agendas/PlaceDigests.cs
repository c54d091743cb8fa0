using System.Text.RegularExpressions;
using NetworkBackend.Formats.Prose;
using NetworkBackend.Offerings;

namespace NetworkBackend.Agendas;

/// <summary>Compares lines with an offering's place, of which only digests are kept. Pure.</summary>
internal static partial class PlaceDigests
{
    public const int DigestLength = 12;

    public static WatchedFacts WithPlace(this WatchedFacts facts, OfferingPlace place) =>
        facts with
        {
            Place = place.ToWatchedPlace(),
            Streets = StreetDigests.ForPlace(place),
        };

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

    private static IEnumerable<string> DigestsOfParts(string? line)
    {
        var parts = (line ?? "").Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        var spellings = parts.Select(it => PostcodePattern().Replace(it, "").ToLowerInvariant());
        return spellings.Distinct().Select(it => Digest.Of(it, DigestLength));
    }

    [GeneratedRegex(@"^\d{4}\s+")]
    private static partial Regex PostcodePattern();
}
