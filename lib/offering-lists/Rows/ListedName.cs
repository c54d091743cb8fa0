using System.Text.RegularExpressions;
using NetworkBackend.Lists.Times;

namespace NetworkBackend.Lists.Rows;

/// <summary>
/// A name without the conditions after it, as in "Musikk, starter 4. februar" and "Sorggruppe (påmelding)". A week plan
/// has no other cell for them.
/// </summary>
internal sealed partial record ListedName(string Name)
{
    /// <summary>A longer text is no name, and gets a question.</summary>
    private const int MaxLength = 400;

    private const string AccessPhrase =
        "påmelding|meld deg på|henvisning|tilvising|ring først|ta kontakt|etter avtale|lukk(?:et|a) gruppe";

    /// <summary>The words about its first and last day.</summary>
    public ImmutableArray<string> Period { get; init; } = [];

    /// <summary>The words about how people come; null for none.</summary>
    public string? Access { get; init; }

    /// <param name="text">The name's cell, with its line breaks.</param>
    public static ListedName Parse(string text)
    {
        ListedName listed = new(text);
        while (text.Length <= MaxLength && LastPartPattern().Match(listed.Name) is { Success: true } match)
        {
            var part = match.Groups["part"].Value.Trim();
            var before = match.Groups["before"].Value.TrimEnd(',', ';', ' ', '\n');
            if (IsFirstOrLastDay(part))
            {
                listed = listed with { Name = before, Period = listed.Period.Insert(0, part) };
            }
            else if (listed.Access is null && OnlyAccessPattern().IsMatch(part))
            {
                listed = listed with { Name = before, Access = part };
            }
            else
            {
                break;
            }
        }

        var lostBracket = listed.Name != text && listed.Name.Count('(') > listed.Name.Count(')');
        var name = lostBracket ? $"{listed.Name})" : listed.Name;
        return listed with { Name = name.Replace('\n', ' ') };
    }

    /// <summary>The words within a name which say that people cannot just come; null if it has none.</summary>
    public static string? FindAccessPhrase(string name) =>
        AccessPattern().Match(name) is { Success: true } match ? match.Value : null;

    /// <summary>"Lunsj, fra 11.10" is rather about a time.</summary>
    private static bool IsFirstOrLastDay(string part)
    {
        var text = part.ToLowerInvariant();
        var prefix = DatePrefixPattern().Match(text);
        return prefix.Success
            && TypedDateParser.ReadDateAt(text, prefix.Length) is { MayBeTime: false } date
            && prefix.Length + date.Text.Length == text.Length;
    }

    [GeneratedRegex(
        @"^(?<before>.*[\p{L}0-9].*)(?:[,;(\n]|\s[-–]\s)(?<part>[^,;()\n]+)\)?$",
        RegexOptions.CultureInvariant | RegexOptions.Singleline
    )]
    private static partial Regex LastPartPattern();

    [GeneratedRegex(
        @"^(?:starter|startar|oppstart|(?:fra|frå|til)(?: og med)?|[ft]\.?o\.?m\.?):? ",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex DatePrefixPattern();

    [GeneratedRegex($"^(?:{AccessPhrase})[.!]?$", RegexOptions.CultureInvariant | RegexOptions.IgnoreCase)]
    private static partial Regex OnlyAccessPattern();

    [GeneratedRegex(
        $@"(?<!\b(?:ut[ea]n|ingen|ikkj?e) (?:\w+ )?)\b(?:{AccessPhrase})\b(?!:? (?:er |trengs )?(?:ikkj?e|nei))",
        RegexOptions.CultureInvariant | RegexOptions.IgnoreCase
    )]
    private static partial Regex AccessPattern();
}
