using System.Globalization;

namespace NetworkBackend.Html.Converting;

/// <summary>Writes the number of a list item as browsers do (CSS Counter Styles 3, section 6).</summary>
internal static class CounterStyle
{
    private const string Latin = "abcdefghijklmnopqrstuvwxyz";
    private const string Greek = "αβγδεζηθικλμνξοπρστυφχψω";
    private const int MaxRomanNumeral = 3999;

    // csharpier-ignore
    private static readonly (int Value, string Letters)[] numerals =
    [
        (1000, "m"), (900, "cm"), (500, "d"), (400, "cd"), (100, "c"), (90, "xc"), (50, "l"), (40, "xl"),
        (10, "x"), (9, "ix"), (5, "v"), (4, "iv"), (1, "i"),
    ];

    /// <summary>The counter without its suffix; null for a style that does not count.</summary>
    public static string? Format(int number, string style) =>
        style switch
        {
            "decimal" => FormatDecimal(number),
            "decimal-leading-zero" => FormatDecimal(number).PadLeft(2, '0'),
            "lower-alpha" or "lower-latin" => FormatAlphabetic(number, Latin),
            "upper-alpha" or "upper-latin" => FormatAlphabetic(number, Latin).ToUpperInvariant(),
            "lower-greek" => FormatAlphabetic(number, Greek),
            "lower-roman" => FormatRoman(number),
            "upper-roman" => FormatRoman(number).ToUpperInvariant(),
            _ => null,
        };

    private static string FormatDecimal(int number) => number.ToString(CultureInfo.InvariantCulture);

    private static string FormatAlphabetic(int number, string alphabet)
    {
        var letters = "";
        for (var rest = number; rest > 0; rest = (rest - 1) / alphabet.Length)
        {
            letters = alphabet[(rest - 1) % alphabet.Length] + letters;
        }

        return number > 0 ? letters : FormatDecimal(number);
    }

    private static string FormatRoman(int number)
    {
        if (number is < 1 or > MaxRomanNumeral)
        {
            return FormatDecimal(number);
        }

        var (value, letters) = numerals.First(it => it.Value <= number);
        return number == value ? letters : letters + FormatRoman(number - value);
    }
}
