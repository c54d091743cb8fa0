using System.Collections.Immutable;
using NetworkBackend.PersonalData;

namespace NetworkBackend.Shared.PersonalData;

/// <summary>Finds numbers that identify a person.</summary>
internal static class Numbers
{
    private const int OfOnePerson = 11;
    private const string Identity =
        "Eleven digits with a date of birth and both check digits of a Norwegian identity number.";
    private const string Help =
        "Eleven digits with the first digit and both check digits of the health service's FH-numbers.";
    private const string Immigration =
        "Twelve digits with the year and the check digits of the immigration authorities' DUF-numbers.";
    private const string Account = "Eleven digits with the check digit of a Norwegian bank account.";

    public static IEnumerable<PossibleFinding> In(string text) =>
        Digits
            .Runs(text)
            .SelectMany(run =>
                OfLength(OfOnePerson, run)
                    .Select(it => OfEleven(text, it))
                    .Concat(OfLength(DufNumber.Length, run).Select(it => OfTwelve(text, it)))
                    .OfType<PossibleFinding>()
                    .Concat(TelephoneNumbers.In(text, run))
            );

    private static IEnumerable<ImmutableArray<DigitGroup>> OfLength(int wanted, ImmutableArray<DigitGroup> run)
    {
        for (var first = 0; first < run.Length; first++)
        {
            var last = first;
            var length = run[first].Length;
            while (length < wanted && last + 1 < run.Length)
            {
                length += run[++last].Length;
            }

            if (length == wanted)
            {
                yield return run[first..(last + 1)];
            }
        }
    }

    private static PossibleFinding? OfEleven(string text, ImmutableArray<DigitGroup> groups)
    {
        var digits = Digits.Of(text, groups.AsSpan());
        if (IdentityNumber.IsValid(digits))
        {
            return Found(FindingKind.IdentityNumber, groups, Identity, digits);
        }

        if (IdentityNumber.IsFhNumber(digits) && !IsSurelyAccount(text, groups))
        {
            return Found(FindingKind.IdentityNumber, groups, Help, digits);
        }

        if (BankAccount.IsValid(digits) && (groups.Length == 1 || IsSurelyAccount(text, groups)))
        {
            return Found(FindingKind.BankAccount, groups, Account, digits);
        }

        return null;
    }

    /// <summary>Case and invoice numbers look alike, and one in a hundred has valid check digits by chance, so a number in groups must be labelled.</summary>
    private static PossibleFinding? OfTwelve(string text, ImmutableArray<DigitGroup> groups)
    {
        var digits = Digits.Of(text, groups.AsSpan());
        return DufNumber.IsValid(digits) && (groups.Length == 1 || TextContext.Before(text, groups[0].From, "duf*"))
            ? Found(FindingKind.IdentityNumber, groups, Immigration, digits)
            : null;
    }

    private static PossibleFinding Found(
        FindingKind kind,
        ImmutableArray<DigitGroup> groups,
        string reason,
        string digits
    ) => new(kind, groups[0].From, groups[^1].To, reason, digits);

    /// <summary>One in eleven numbers has a valid check digit by chance, so the number must also be formatted or labelled as an account.</summary>
    private static bool IsSurelyAccount(string text, ImmutableArray<DigitGroup> groups) =>
        (Digits.Shape(groups.AsSpan()) is "4-2-5" or "4-4-3" && Digits.AreClose(text, groups.AsSpan()))
        || TextContext.Before(text, groups[0].From, "konto*");
}
