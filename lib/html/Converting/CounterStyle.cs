using System.Globalization;

namespace NetworkBackend.Html.Converting;

/// <summary>Writes the number of a list item as browsers do (CSS Counter Styles 3, section 6).</summary>
internal static class CounterStyle
{
    private const string Latin = "abcdefghijklmnopqrstuvwxyz";
    private const string Greek = "αβγδεζηθικλμνξοπρστυφχψω";
    private const int LargestRoman = 3999;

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
            "decimal" => Digits(number),
            "decimal-leading-zero" => Digits(number).PadLeft(2, '0'),
            "lower-alpha" or "lower-latin" => Alphabetic(number, Latin),
            "upper-alpha" or "upper-latin" => Alphabetic(number, Latin).ToUpperInvariant(),
            "lower-greek" => Alphabetic(number, Greek),
            "lower-roman" => Roman(number),
            "upper-roman" => Roman(number).ToUpperInvariant(),
            _ => null,
        };

    private static string Digits(int number) => number.ToString(CultureInfo.InvariantCulture);

    private static string Alphabetic(int number, string alphabet)
    {
        var letters = "";
        for (var rest = number; rest > 0; rest = (rest - 1) / alphabet.Length)
        {
            letters = alphabet[(rest - 1) % alphabet.Length] + letters;
        }

        return number > 0 ? letters : Digits(number);
    }

    private static string Roman(int number)
    {
        if (number is < 1 or > LargestRoman)
        {
            return Digits(number);
        }

        var (value, letters) = numerals.First(it => it.Value <= number);
        return number == value ? letters : letters + Roman(number - value);
    }
}
