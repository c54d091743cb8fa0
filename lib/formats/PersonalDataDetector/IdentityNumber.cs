using System.Globalization;

namespace NetworkBackend.Formats.PersonalDataDetector;

/// <summary>
/// Validates Norwegian identity numbers: day, month and year of birth with two digits each, three individual digits,
/// and two check digits. D-numbers add 40 to the day. H-numbers and NAV's test numbers add 40 to the month, those of
/// Norsk helsenett 65, and those of the population register 80. From 2032 on, the first check digit can have other
/// remainders; such numbers are not recognised yet.
/// </summary>
internal static class IdentityNumber
{
    public static bool IsValid(string digits) =>
        digits.Length == 11 && StartsWithValidDate(digits) && HasValidCheckDigits(digits);

    /// <summary>
    /// An FH-number, which the health service gives to people without another number, or whose number is unknown: 8 or
    /// 9, eight digits, and the same check digits.
    /// </summary>
    public static bool IsFhNumber(string digits) =>
        digits.Length == 11 && digits[0] is '8' or '9' && HasValidCheckDigits(digits);

    /// <summary>The weighted sum of the first digits, modulo 11.</summary>
    public static int WeightedSumModulo11(string digits, ReadOnlySpan<int> weights)
    {
        var sum = 0;
        for (var i = 0; i < weights.Length; i++)
        {
            sum += weights[i] * (digits[i] - '0');
        }

        return sum % 11;
    }

    private static bool HasValidCheckDigits(string digits) =>
        WeightedSumModulo11(digits, [3, 7, 6, 1, 8, 9, 4, 5, 2, 1]) == 0
        && WeightedSumModulo11(digits, [5, 4, 3, 2, 7, 6, 5, 4, 3, 2, 1]) == 0;

    private static bool StartsWithValidDate(string digits)
    {
        var day = TwoDigitsAt(digits, 0);
        var month = TwoDigitsAt(digits, 2);
        var year = TwoDigitsAt(digits, 4);
        day -= day > 40 ? 40 : 0;
        month -= month switch
        {
            > 80 => 80,
            > 65 => 65,
            > 40 => 40,
            _ => 0,
        };

        // The century matters only for year 00, which is read as 2000, a leap year. Nobody born in 1900 is still alive.
        return month is >= 1 and <= 12 && day >= 1 && day <= DateTime.DaysInMonth(2000 + year, month);
    }

    private static int TwoDigitsAt(string digits, int at) => ((digits[at] - '0') * 10) + digits[at + 1] - '0';
}

/// <summary>
/// Validates Norwegian bank account numbers: eleven digits, the last one a check digit (modulus 11, weights 5 4 3 2 7 6
/// 5 4 3 2). The second check digit of an identity number uses the same rule, so every identity number is also a valid
/// account number.
/// </summary>
internal static class BankAccount
{
    public static bool IsValid(string digits) =>
        digits.Length == 11 && IdentityNumber.WeightedSumModulo11(digits, [5, 4, 3, 2, 7, 6, 5, 4, 3, 2, 1]) == 0;
}

/// <summary>
/// DUF-numbers of people who applied for asylum or residence: the year, six digits, and the remainder of their weighted
/// sum modulo 11 as two digits.
/// </summary>
internal static class DufNumber
{
    public const int Length = 12;

    public static bool IsValid(string digits) =>
        digits.Length == Length
        && digits[..2] is "19" or "20"
        && IdentityNumber.WeightedSumModulo11(digits, [4, 6, 3, 2, 4, 6, 3, 2, 7, 5])
            == int.Parse(digits.AsSpan(10), CultureInfo.InvariantCulture);
}
