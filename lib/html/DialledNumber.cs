using System.Text.RegularExpressions;

namespace NetworkBackend.Html;

/// <summary>
/// The number that a telephone dials for what people type into one field: two numbers, an extension, or when to call.
/// </summary>
internal static partial class DialledNumber
{
    private const int Norwegian = 8;
    private const string Abroad = "00";

    /// <summary>
    /// The first number of a text; empty if it has none. A Norwegian one gets the country code, so that it also works
    /// from abroad. Other digits stay as they were typed, because eight of them can be a stranger's number.
    /// </summary>
    public static string ExtractFirstNumber(string written)
    {
        var typed = string.Concat(NumberPattern().Match(written).Value.Where(it => it == '+' || char.IsAsciiDigit(it)));
        var hasAbroadPrefix = typed.StartsWith(Abroad, StringComparison.Ordinal) && typed.Length > Norwegian;
        var number = hasAbroadPrefix ? $"+{typed[Abroad.Length..]}" : typed;
        var norwegian = NorwegianNumbersPattern().Match(number);
        return norwegian.Success ? $"+47{norwegian.Groups["first"].Value}" : number;
    }

    /// <summary>Digits and what groups them. Only a country code can be followed by an opening parenthesis.</summary>
    [GeneratedRegex(@"(?:\+[\s(]*)?[0-9]{1,4}(?:\s*\()?[0-9\s).\u2011-]*")]
    private static partial Regex NumberPattern();

    /// <summary>One or more whole Norwegian numbers, with or without the country code before the first.</summary>
    [GeneratedRegex(@"^(?:\+?47)?(?<first>[1-9][0-9]{7})(?:[0-9]{8})*$")]
    private static partial Regex NorwegianNumbersPattern();
}
