using System.Globalization;
using NetworkBackend.PersonalData;

namespace NetworkBackend.Formats.PersonalDataDetector;

/// <summary>
/// Finds Norwegian telephone numbers: eight digits, the first from 2 to 9, with or without the country code. Eight
/// digits can mean many things, so only the usual groupings count. After the country code or a word like “telefon”, any
/// grouping does.
/// </summary>
internal static class TelephoneNumbers
{
    private const int Length = 8;
    private const string Reason = "Eight digits written as a Norwegian telephone number.";

    private static readonly string[] called =
    [
        "tlf",
        "telefon*",
        "mobil",
        "mobilen",
        "mobiln*",
        "mobilt*",
        "mob",
        "ring",
        "ringe",
        "ringje",
        "sms",
        "nummeret",
    ];

    // csharpier-ignore
    private static readonly string[] counted =
        ["kr", "kroner", "nok", "mill", "milli*", "mrd", "euro", "eur", "usd", "prosent",
            "innbygg*", "person", "personer", "personar", "pasient*", "bruker*", "brukar*", "døgn*", "timer", "timar", "menneske*", "tonn", "km", "årsverk*"];

    // csharpier-ignore
    private static readonly string[] filed =
        ["sak", "saksn*", "arkivsak*", "journaln*", "ref", "referanse*", "doi", "diarie*", "løpen*", "dok",
            "dokumentn*", "prosjektn*", "kid", "faktura*", "artikkel", "id", "nok", "kr"];

    public static IEnumerable<PossibleFinding> FindIn(string text, ImmutableArray<DigitGroup> run)
    {
        for (var first = 0; first < run.Length; first++)
        {
            if (IsCountryCode(text, run[first]))
            {
                continue; // the number begins after it
            }

            var last = first;
            var length = run[first].Length;
            while (length < Length && last + 1 < run.Length)
            {
                length += run[++last].Length;
            }

            if (length == Length && IsTelephoneNumber(text, run, first, last))
            {
                var groups = run.AsSpan()[first..(last + 1)];
                yield return new(
                    FindingKind.TelephoneNumber,
                    run[first].From,
                    run[last].To,
                    Reason,
                    Digits.Concatenate(text, groups)
                );
                first = last;
            }
            else if (run[first].Length is 10 or 12 && FindUnspacedWithCountryCode(text, run[first]) is { } coded)
            {
                yield return coded;
            }
        }
    }

    /// <summary>A number with country code and without separators: +4722334455 or 004722334455.</summary>
    private static PossibleFinding? FindUnspacedWithCountryCode(string text, DigitGroup group)
    {
        var code = group.Length == 10 ? "47" : "0047";
        var digits = text[(group.From + code.Length)..group.To];
        return
            string.CompareOrdinal(text, group.From, code, 0, code.Length) == 0
            && digits[0] is >= '2' and <= '9'
            && (code.Length == 4 || HasCharacterAt(text, group.From - 1, '+'))
            ? new(FindingKind.TelephoneNumber, group.From, group.To, Reason, digits)
            : null;
    }

    private static bool IsTelephoneNumber(string text, ImmutableArray<DigitGroup> run, int first, int last)
    {
        var groups = run.AsSpan()[first..(last + 1)];
        var from = run[first].From;
        var to = run[last].To;
        if (
            text[from] is < '2' or > '9'
            || !Digits.HaveSingleSeparators(text, groups)
            || IsPartOfLongerToken(text, from, to)
        )
        {
            return false;
        }

        var hasCode = HasCountryCode(text, run, first);
        var isAlone =
            (first == 0 || hasCode || !HaveSingleSeparator(text, run[first - 1], run[first]))
            && (last + 1 == run.Length || !HaveSingleSeparator(text, run[last], run[last + 1]));
        var isCalled = hasCode || NeighbouringWords.HasWordBefore(text, from, called);
        return Digits.FormatGroupLengths(groups) switch
        {
            _ when NeighbouringWords.HasWordBefore(text, from, "issn", "isbn", "org", "orgn*", "organisasjonsn*") =>
                false,
            "2-2-2-2" or "3-2-3" => isAlone || isCalled,
            "8" => isCalled
                || (
                    isAlone
                    && !IsDate(text[from..to])
                    && !NeighbouringWords.HasWordBefore(text, from, filed)
                    && !NeighbouringWords.HasWordAfter(text, to, counted)
                ),
            "2-3-3" or "4-4" or "5-3" or "2-6" or "3-5" => isCalled
                && !NeighbouringWords.HasWordAfter(text, to, counted),
            _ => hasCode,
        };
    }

    /// <summary>True if it is part of something longer, such as a URL, a case number or a code.</summary>
    private static bool IsPartOfLongerToken(string text, int from, int to) =>
        (from > 0 && (char.IsLetter(text[from - 1]) || text[from - 1] is '/' or '=' or '_' or '§' or '#'))
        || (to < text.Length && (char.IsLetter(text[to]) || text[to] is '/' or '_' or '%' or '@'));

    private static bool HasCountryCode(string text, ImmutableArray<DigitGroup> run, int first) =>
        first > 0 && HaveSingleSeparator(text, run[first - 1], run[first])
            ? IsCountryCode(text, run[first - 1])
            : FollowsBracketedCountryCode(text, run[first].From);

    private static bool IsCountryCode(string text, DigitGroup group) =>
        text[group.From..group.To] switch
        {
            "0047" => true,
            "47" => HasCharacterAt(text, group.From - 1, '+'),
            _ => false,
        };

    private static bool FollowsBracketedCountryCode(string text, int at)
    {
        var before = text[Math.Max(0, at - 8)..at].Trim();
        return before.EndsWith("+47)", StringComparison.Ordinal)
            || before.EndsWith("(47)", StringComparison.Ordinal)
            || before.EndsWith("(0047)", StringComparison.Ordinal);
    }

    private static bool HaveSingleSeparator(string text, DigitGroup one, DigitGroup next) =>
        Digits.HaveSingleSeparators(text, [one, next]);

    private static bool IsDate(string digits) =>
        DateOnly.TryParseExact(
            digits,
            ["yyyyMMdd", "ddMMyyyy"],
            CultureInfo.InvariantCulture,
            DateTimeStyles.None,
            out var day
        ) && day.Year is > 1800 and < 2200;

    private static bool HasCharacterAt(string text, int at, char character) =>
        at >= 0 && at < text.Length && text[at] == character;
}
