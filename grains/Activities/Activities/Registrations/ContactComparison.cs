using NetworkBackend.Formats.FeedParsing.Recognising;
using NetworkBackend.Places;

namespace NetworkBackend.Activities;

/// <summary>Compares names, e-mail addresses and telephone numbers as people type them.</summary>
internal static class ContactComparison
{
    private const string Norway = "47";
    private const int NorwegianDigits = 8;

    // csharpier-ignore
    /// <summary>Spellings of one sound in names, such as Thor, Kristian or Haakon.</summary>
    private static readonly (string Written, string Sound)[] spellings =
    [
        ("aa", "å"), ("ae", "æ"), ("ä", "æ"), ("oe", "ø"), ("ö", "ø"), ("é", "e"), ("th", "t"), ("ph", "f"), ("ck", "k"), ("ch", "k"), ("c", "k"), ("w", "v"),
        ("z", "s"), ("hn", "n"), ("hl", "l"),
    ];

    /// <summary>The words of a name.</summary>
    public static IReadOnlySet<string> WordsOfName(string? name) =>
        Fingerprint.SplitIntoWords(name ?? "").ToHashSet(StringComparer.Ordinal);

    /// <summary>
    /// True if two names can be two spellings of one, as "Tor Hansen" and "Thor Hanssen". First names must sound the
    /// same, because "Ola" and "Olga" can be a couple with one address.
    /// </summary>
    public static bool AreSpellingVariants(string one, string other)
    {
        string[] first = [.. Fingerprint.SplitIntoWords(one).Select(PhoneticKey)],
            second = [.. Fingerprint.SplitIntoWords(other).Select(PhoneticKey)];
        return (first.Except(second).ToArray(), second.Except(first).ToArray()) switch
        {
            ([], []) => true,
            ([], _) or (_, []) => first.FirstOrDefault() == second.FirstOrDefault(),
            ([var was], [var replacement]) => EditDistance.IsAtMostOne(was, replacement)
                && (first[0] == second[0] || HasSameLetters(was, replacement)),
            _ => false,
        };
    }

    /// <summary>True if two names begin with the same word.</summary>
    public static bool HasSameFirstName(string one, string other) =>
        Fingerprint.SplitIntoWords(one).FirstOrDefault() == Fingerprint.SplitIntoWords(other).FirstOrDefault();

    /// <summary>An e-mail address in one form, however it was typed.</summary>
    public static string NormaliseEmail(string email) => email.Trim().ToLowerInvariant();

    /// <summary>The digits of a telephone number: the country code without 00, and none for Norway.</summary>
    public static string NormalisePhone(string phone)
    {
        var typed = string.Concat(phone.Where(char.IsAsciiDigit));
        var digits = typed.StartsWith("00", StringComparison.Ordinal) ? typed[2..] : typed;
        return digits.Length == Norway.Length + NorwegianDigits && digits.StartsWith(Norway, StringComparison.Ordinal)
            ? digits[Norway.Length..]
            : digits;
    }

    /// <summary>The same details, however a spreadsheet program has formatted them.</summary>
    public static RegistrantDetails NormaliseDetails(RegistrantDetails details) =>
        details with
        {
            Email = details.Email is null ? null : NormaliseEmail(details.Email),
            Phone =
                details.Phone is null || NormalisePhone(details.Phone).Length == 0
                    ? details.Phone
                    : NormalisePhone(details.Phone),
            Note = details.Note?.Trim().ReplaceLineEndings("\n"),
        };

    /// <summary>True if the e-mail address is another one, or was added or removed.</summary>
    public static bool HasOtherEmail(RegistrantDetails previousDetails, RegistrantDetails corrected) =>
        NormaliseEmail(previousDetails.Email ?? "") != NormaliseEmail(corrected.Email ?? "");

    /// <summary>
    /// True if a telephone number was replaced or removed. Nothing can have been sent to one that was missing.
    /// </summary>
    public static bool HasOtherPhone(RegistrantDetails previousDetails, RegistrantDetails corrected) =>
        previousDetails.Phone is { } phone && NormalisePhone(phone) != NormalisePhone(corrected.Phone ?? "");

    /// <summary>The address or number in one form, however it was typed.</summary>
    public static string NormalisedEmailOrPhone(RegistrantDetails details) =>
        details.Email is { } email ? NormaliseEmail(email) : NormalisePhone(details.Phone ?? "");

    /// <summary>
    /// Couples share an address, and parents sign their children up with their own. "Kari" and "Kari Hansen" with one
    /// address are the same.
    /// </summary>
    public static bool IsSamePerson(RegistrantDetails one, RegistrantDetails other)
    {
        var first = WordsOfName(one.Name);
        var second = WordsOfName(other.Name);
        return first.IsSubsetOf(second) || second.IsSubsetOf(first);
    }

    private static string PhoneticKey(string word)
    {
        var sound = spellings.Aggregate(word, (it, one) =>
            it.Replace(one.Written, one.Sound, StringComparison.Ordinal)
        );
        return string.Concat(sound.Where((letter, i) => i == 0 || letter != sound[i - 1]));
    }

    private static bool HasSameLetters(string one, string other) => one.Order().SequenceEqual(other.Order());
}
