using NetworkBackend.Sources.Recognising;

namespace NetworkBackend.Activities;

/// <summary>Compares names, e-mail addresses and telephone numbers as people type them.</summary>
internal static class Contact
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
    public static IReadOnlySet<string> Words(string? name) =>
        Fingerprint.Words(name ?? "").ToHashSet(StringComparer.Ordinal);

    /// <summary>
    /// True if two names can be two spellings of one, as "Tor Hansen" and "Thor Hanssen". First names must sound the same, because "Ola" and "Olga" can be a
    /// couple with one address.
    /// </summary>
    public static bool IsRespelled(string one, string other)
    {
        string[] first = [.. Fingerprint.Words(one).Select(Sound)],
            second = [.. Fingerprint.Words(other).Select(Sound)];
        return (first.Except(second).ToArray(), second.Except(first).ToArray()) switch
        {
            ([], []) => true,
            ([], _) or (_, []) => first.FirstOrDefault() == second.FirstOrDefault(),
            ([var was], [var replacement]) => IsSwapped(was, replacement)
                || (first[0] == second[0] && IsOneLetter(was, replacement)),
            _ => false,
        };
    }

    /// <summary>True if two names begin with the same word.</summary>
    public static bool HasSameFirstName(string one, string other) =>
        Fingerprint.Words(one).FirstOrDefault() == Fingerprint.Words(other).FirstOrDefault();

    /// <summary>An e-mail address in one form, however it was typed.</summary>
    public static string Address(string email) => email.Trim().ToLowerInvariant();

    /// <summary>The digits of a telephone number: the country code without 00, and none for Norway.</summary>
    public static string Digits(string phone)
    {
        var typed = string.Concat(phone.Where(char.IsAsciiDigit));
        var digits = typed.StartsWith("00", StringComparison.Ordinal) ? typed[2..] : typed;
        return digits.Length == Norway.Length + NorwegianDigits && digits.StartsWith(Norway, StringComparison.Ordinal)
            ? digits[Norway.Length..]
            : digits;
    }

    /// <summary>The same details, however a spreadsheet program has formatted them.</summary>
    public static RegistrantDetails InOneForm(RegistrantDetails details) =>
        details with
        {
            Email = details.Email is null ? null : Address(details.Email),
            Phone = details.Phone is null || Digits(details.Phone).Length == 0 ? details.Phone : Digits(details.Phone),
            Note = details.Note?.Trim().ReplaceLineEndings("\n"),
        };

    /// <summary>True if the e-mail address is another one, or was added or removed.</summary>
    public static bool HasOtherAddress(RegistrantDetails was, RegistrantDetails corrected) =>
        Address(was.Email ?? "") != Address(corrected.Email ?? "");

    /// <summary>True if a telephone number was replaced or removed. Nothing can have been sent to one that was missing.</summary>
    public static bool HasOtherNumber(RegistrantDetails was, RegistrantDetails corrected) =>
        was.Phone is { } phone && Digits(phone) != Digits(corrected.Phone ?? "");

    /// <summary>The address or number in one form, however it was typed.</summary>
    public static string Normal(RegistrantDetails details) =>
        details.Email is { } email ? Address(email) : Digits(details.Phone ?? "");

    /// <summary>
    /// Couples share an address, and parents sign their children up with their own. "Kari" and "Kari Hansen" with one
    /// address are the same.
    /// </summary>
    public static bool IsSamePerson(RegistrantDetails one, RegistrantDetails other)
    {
        var first = Words(one.Name);
        var second = Words(other.Name);
        return first.IsSubsetOf(second) || second.IsSubsetOf(first);
    }

    private static string Sound(string word)
    {
        var sound = spellings.Aggregate(word, (it, one) =>
            it.Replace(one.Written, one.Sound, StringComparison.Ordinal)
        );
        return string.Concat(sound.Where((letter, i) => i == 0 || letter != sound[i - 1]));
    }

    /// <summary>True if one letter is missing, too many or wrong.</summary>
    private static bool IsOneLetter(string one, string other) =>
        Different(one, other) is ({ Length: <= 1 }, { Length: <= 1 });

    /// <summary>True if two neighbouring letters have changed places.</summary>
    private static bool IsSwapped(string one, string other) =>
        Different(one, other) is ({ Length: 2 } was, { Length: 2 } replacement)
        && was[0] == replacement[1]
        && was[1] == replacement[0];

    /// <summary>What is between the same beginning and the same end.</summary>
    private static (string One, string Other) Different(string one, string other)
    {
        var start = one.Zip(other).TakeWhile(it => it.First == it.Second).Count();
        var end = one[start..].Reverse().Zip(other[start..].Reverse()).TakeWhile(it => it.First == it.Second).Count();
        return (one[start..^end], other[start..^end]);
    }
}
