using System.Globalization;
using System.Text.RegularExpressions;

namespace NetworkBackend.Agendas;

/// <summary>Compares prices as staff write them, such as "150 kr, 50 kr for medlemmer". Pure.</summary>
public static partial class PriceComparison
{
    private const string Number = @"(?<kroner>[0-9]{1,3}[\s.,][0-9]{3}|[0-9]{1,6})([.,][0-9]{2})?(?![0-9])";

    /// <summary>True if one of the amounts has risen, or if a new one is above all the earlier ones.</summary>
    public static bool IsHigher(string? before, string? after)
    {
        var earlier = AmountsIn(before);
        var highest = earlier.DefaultIfEmpty().Max();
        var later = AmountsIn(after);
        return later.Length == earlier.Length
            ? later.Order().Zip(earlier.Order()).Any(it => it.First > it.Second)
            : later.Any(it => it > highest);
    }

    /// <summary>A price that compares in the same way, and has no words that staff may want to erase.</summary>
    public static string KeepOnlyAmounts(string? price) =>
        string.Join(" / ", AmountsIn(price).Select(it => FormattableString.Invariant($"{it} kr")));

    private static long[] AmountsIn(string? price) =>
        [
            .. from match in AmountPattern().Matches(price ?? "")
            let digits = string.Concat(match.Groups["kroner"].Value.Where(char.IsAsciiDigit))
            select long.Parse(digits, CultureInfo.InvariantCulture),
        ];

    /// <summary>A number at the start or beside the currency. Others are ages, dates or numbers to pay to.</summary>
    [GeneratedRegex(
        $@"(?<![0-9])((?<=(^|\bkr\.?|\bnok)\s*){Number}|{Number}(?=\s*(kr|nok|[,.]-)))",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex AmountPattern();
}
