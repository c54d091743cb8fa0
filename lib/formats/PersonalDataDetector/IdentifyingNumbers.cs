using NetworkBackend.PersonalData;

namespace NetworkBackend.Formats.PersonalDataDetector;

/// <summary>Finds numbers that identify a person.</summary>
internal static class IdentifyingNumbers
{
    private const int OfOnePerson = 11;
    private const string Identity =
        "Eleven digits with a date of birth and both check digits of a Norwegian identity number.";
    private const string Help =
        "Eleven digits with the first digit and both check digits of the health service's FH-numbers.";
    private const string Immigration =
        "Twelve digits with the year and the check digits of the immigration authorities' DUF-numbers.";
    private const string Account = "Eleven digits with the check digit of a Norwegian bank account.";

    public static IEnumerable<PossibleFinding> FindIn(string text) =>
        Digits
            .FindGroupSequences(text)
            .SelectMany(run =>
                SequencesWithDigitCount(OfOnePerson, run)
                    .Select(it => FindIdentityOrAccountNumber(text, it))
                    .Concat(SequencesWithDigitCount(DufNumber.Length, run).Select(it => FindDufNumber(text, it)))
                    .OfType<PossibleFinding>()
                    .Concat(TelephoneNumbers.FindIn(text, run))
            );

    /// <summary>
    /// The identity numbers as they are written, with their digits. Some accounts have the same check digits, such as
    /// one in eleven that begin with 1503, so a number in the groups of an account is left out.
    /// </summary>
    public static IEnumerable<(string Passage, string Digits)> FindIdentityNumbers(string text) =>
        from found in FindIn(text)
        where found.Kind == FindingKind.IdentityNumber
        let passage = text[found.From..found.To]
        where !IsGroupedAsAccount(passage, Digits.FindGroupSequences(passage).Single())
        select (passage, found.CanonicalForm!);

    private static IEnumerable<ImmutableArray<DigitGroup>> SequencesWithDigitCount(
        int wanted,
        ImmutableArray<DigitGroup> run
    )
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

    private static PossibleFinding? FindIdentityOrAccountNumber(string text, ImmutableArray<DigitGroup> groups)
    {
        var digits = Digits.Concatenate(text, groups.AsSpan());
        if (IdentityNumber.IsValid(digits))
        {
            return CreateFinding(FindingKind.IdentityNumber, groups, Identity, digits);
        }

        if (IdentityNumber.IsFhNumber(digits) && !IsSurelyAccount(text, groups))
        {
            return CreateFinding(FindingKind.IdentityNumber, groups, Help, digits);
        }

        if (BankAccount.IsValid(digits) && (groups.Length == 1 || IsSurelyAccount(text, groups)))
        {
            return CreateFinding(FindingKind.BankAccount, groups, Account, digits);
        }

        return null;
    }

    /// <summary>
    /// Case and invoice numbers look alike, and one in a hundred has valid check digits by chance, so a number in
    /// groups must be labelled.
    /// </summary>
    private static PossibleFinding? FindDufNumber(string text, ImmutableArray<DigitGroup> groups)
    {
        var digits = Digits.Concatenate(text, groups.AsSpan());
        return
            DufNumber.IsValid(digits)
            && (groups.Length == 1 || NeighbouringWords.HasWordBefore(text, groups[0].From, "duf", "dufn*"))
            ? CreateFinding(FindingKind.IdentityNumber, groups, Immigration, digits)
            : null;
    }

    private static PossibleFinding CreateFinding(
        FindingKind kind,
        ImmutableArray<DigitGroup> groups,
        string reason,
        string digits
    ) => new(kind, groups[0].From, groups[^1].To, reason, digits);

    /// <summary>
    /// One in eleven numbers has a valid check digit by chance, so the number must also be formatted or labelled as an
    /// account.
    /// </summary>
    private static bool IsSurelyAccount(string text, ImmutableArray<DigitGroup> groups) =>
        IsGroupedAsAccount(text, groups)
        || NeighbouringWords.HasWordBefore(text, groups[0].From, "konto", "kontoen", "konton*");

    private static bool IsGroupedAsAccount(string text, ImmutableArray<DigitGroup> groups) =>
        Digits.FormatGroupLengths(groups.AsSpan()) is "4-2-5" or "4-4-3"
        && Digits.HaveSingleSeparators(text, groups.AsSpan());
}
