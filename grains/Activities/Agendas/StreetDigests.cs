using System.Text.RegularExpressions;
using NetworkBackend.Formats.Prose;
using NetworkBackend.Offerings;

namespace NetworkBackend.Agendas;

/// <summary>Recognises an offering's street in a line that spells it otherwise, by digests alone. Pure.</summary>
/// <remarks>
/// A street is one word, with its house number or without any. So "Skjulvn. nr. 7 B" and "Skjulveien" are in
/// Skjulveien 7, but "Skjulveien 70" is not.
/// </remarks>
internal static partial class StreetDigests
{
    /// <summary>As <see cref="WatchedFacts.Streets"/>.</summary>
    public static string? ForPlace(OfferingPlace place)
    {
        var parts = $"{place.Venue},{place.Address}".Split(',');
        var numbered = parts.SelectMany(part => WordsIn(part).Where(it => it.IsStreetAndNumber).Take(1));
        var streets = StreetsOf(place).SelectMany(it => new[] { it, it with { Number = "" } });
        var digests = numbered.Concat(streets).Select(DigestOf).Distinct().ToList();
        return digests.Count == 0 ? null : string.Join(' ', digests);
    }

    /// <summary>True if a line has a street that the offering no longer names, whatever else it says.</summary>
    public static bool RemovesStreetIn(this WatchedChange change, string? line)
    {
        var before = change.Before?.Streets?.Split(' ') ?? [];
        var after = change.After?.Streets?.Split(' ') ?? [];
        return before.Except(after).Intersect(WordsIn(line).Select(DigestOf)).Any();
    }

    /// <summary>
    /// The words that give the place away also without a number. An address without "gate" or "vei", such as "Gamle
    /// Solgården", is known by its longest word before any comma.
    /// </summary>
    private static List<Word> StreetsOf(OfferingPlace place)
    {
        var town = WordsIn(place.Town).Select(it => it.Name).ToList();
        var words = WordsIn($"{place.Venue},{place.Address}").Where(it => !town.Contains(it.Name));
        var streets = words.Where(it => CentrePremisesMatching.HasStreetSuffix(it.Name)).ToList();
        if (streets.Count > 0)
        {
            return streets;
        }

        var firstPart = WordsIn(place.Address?.Split(',')[0]).Where(it => !town.Contains(it.Name));
        return [.. firstPart.OrderByDescending(it => it.Name.Length).Take(1)];
    }

    private static IEnumerable<Word> WordsIn(string? line) =>
        from Match word in WordAndNumberPattern().Matches((line ?? "").ToLowerInvariant().Replace('é', 'e'))
        select new Word(word.Groups["name"].Value, word.Groups["number"].Value);

    private static string DigestOf(Word word) =>
        Digest.Of(CentrePremisesMatching.NormaliseStreetName(word.Name) + word.Number, PlaceDigests.DigestLength);

    /// <summary>A word that only says "gate" or "vei" belongs to the one before it. A postcode is no house number.</summary>
    [GeneratedRegex(
        @"(?<name>\p{L}+(?:\.?\s+(?:gaten|gata|gate|gt|veien|vegen|vei|veg|vn|v|plass|alle)\b)?)(?:\.?\s*(?:nr\.?\s*)?(?<number>\d{1,3})(?!\d))?"
    )]
    private static partial Regex WordAndNumberPattern();

    /// <param name="Number">The house number that follows it, without its letter; empty for none.</param>
    private sealed record Word(string Name, string Number)
    {
        public bool IsStreetAndNumber => CentrePremisesMatching.HasStreetBesidesRooms($"{Name} {Number}");
    }
}
