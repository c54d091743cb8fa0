using System.Text;

namespace NetworkBackend.Html;

/// <summary>
/// The number that a telephone dials for what people type into one field: two numbers, an extension, or when to call.
/// All digits together would call somebody else.
/// </summary>
internal static class DialledNumber
{
    private const int Norwegian = 8;
    private const string Country = "+47";
    private const string Abroad = "00";

    /// <summary>The longest number in the world, with its country code (E.164).</summary>
    private const int MaxDigits = 15;

    /// <summary>
    /// The first number of a text, with the country code so that it also works from abroad; empty if it has none. Short
    /// numbers stay.
    /// </summary>
    public static string ExtractFirstNumber(string written)
    {
        StringBuilder digits = new();
        var isInternational = false;
        foreach (var sign in written)
        {
            if (sign == '+' && digits.Length == 0)
            {
                isInternational = true;
            }
            else if (char.IsAsciiDigit(sign))
            {
                digits.Append(sign);
                if (IsCompleteNumber(digits.ToString(), isInternational))
                {
                    break;
                }
            }
            else if (digits.Length > 0 && !(sign is '(' or ')' or '-' or '.' or '\u2011' || char.IsWhiteSpace(sign)))
            {
                break;
            }
        }

        var number = digits.ToString();
        if (isInternational)
        {
            return $"+{number}";
        }

        if (number.StartsWith(Abroad, StringComparison.Ordinal) && number.Length > Norwegian)
        {
            return $"+{number[Abroad.Length..]}";
        }

        return number.Length == Norwegian ? $"{Country}{number}" : number;
    }

    /// <summary>
    /// True for a whole Norwegian number, after which another one or an extension may follow, and for the longest
    /// number of other countries.
    /// </summary>
    private static bool IsCompleteNumber(string digits, bool isInternational)
    {
        if (!isInternational && !digits.StartsWith(Abroad, StringComparison.Ordinal))
        {
            return digits[0] != '0' && digits.Length == Norwegian;
        }

        var number = isInternational ? $"+{digits}" : $"+{digits[Abroad.Length..]}";
        var isNorwegian = number.StartsWith(Country, StringComparison.Ordinal);
        return number.Length == (isNorwegian ? Country.Length + Norwegian : 1 + MaxDigits);
    }
}
