using System.Text.RegularExpressions;
using NetworkBackend.Formats.Prose;
using NetworkBackend.Offerings;

namespace NetworkBackend.Agendas;

/// <summary>Recognises an offering's street in a line that spells it otherwise, by digests alone. Pure.</summary>
/// <remarks>
/// A street is its last word, with its house number or without any. So "Skjulvn. nr. 7 B" and "Skjulveien" are in
/// Skjulveien 7, but "Skjulveien 70" is not. In doubt, a line has the street, because a leak cannot be taken back.
/// </remarks>
internal static partial class StreetDigests
{
    /// <summary>As <see cref="WatchedFacts.Streets"/>.</summary>
    public static string? ForPlace(OfferingPlace place)
    {
        var streets = NumberedStreetsIn(place.Venue).Concat(StreetsInAddress(place));
        var digests = streets.SelectMany(it => new[] { DigestOf(it), DigestOf(it with { Number = "" }) }).ToList();
        return digests.Count == 0 ? null : string.Join(' ', digests.Distinct());
    }

    /// <summary>True if a line has a street that the offering no longer names, whatever else it says.</summary>
    public static bool RemovesStreetIn(this WatchedChange change, string? line)
    {
        var before = change.Before?.Streets?.Split(' ') ?? [];
        var after = change.After?.Streets?.Split(' ') ?? [];
        return before.Except(after).Intersect(WordsIn(line).Select(DigestOf)).Any();
    }

    /// <summary>An address without a number, such as "Gamle Solgården", is known by the last word before any comma.</summary>
    private static IEnumerable<StreetWord> StreetsInAddress(OfferingPlace place)
    {
        var numbered = NumberedStreetsIn(place.Address).ToList();
        var firstPart = place.Address?.Split(',')[0];
        return numbered.Count > 0 ? numbered : WordsIn(firstPart).Except(WordsIn(place.Town)).TakeLast(1);
    }

    private static IEnumerable<StreetWord> NumberedStreetsIn(string? line) =>
        WordsIn(line).Where(it => it.Number.Length > 0 && CentrePremisesMatching.MayBeStreetName(it.Name));

    private static IEnumerable<StreetWord> WordsIn(string? line) =>
        from Match word in WordAndNumberPattern().Matches((line ?? "").ToLowerInvariant().Replace('é', 'e'))
        select new StreetWord(word.Groups["name"].Value, word.Groups["number"].Value);

    private static string DigestOf(StreetWord word) =>
        Digest.Of(CentrePremisesMatching.NormaliseStreetName(word.Name) + word.Number, PlaceDigests.DigestLength);

    /// <summary>A word that only says "gate" or "vei" belongs to the one before it.</summary>
    [GeneratedRegex(
        @"(?<name>\p{L}+(?:\.?\s+(?:gaten|gata|gate|gt|veien|vegen|vei|veg|vn|v|plass|alleen|alle)\b)?)(?:\.?\s*(?:nr\.?\s*)?(?<number>\d+))?"
    )]
    private static partial Regex WordAndNumberPattern();

    /// <param name="Number">The digits that follow the word; empty for none.</param>
    private sealed record StreetWord(string Name, string Number);
}
