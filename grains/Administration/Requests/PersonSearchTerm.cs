using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using NetworkBackend.Activities;
using NetworkBackend.Html;

namespace NetworkBackend.Requests;

/// <summary>What somebody is looked for by: parts of a name, an e-mail address or a telephone number.</summary>
internal sealed partial record PersonSearchTerm
{
    private const int MinNumberLength = 5;
    private readonly string[] _parts = [];
    private readonly string? _email;
    private readonly string? _number;
    private readonly bool _matchesWholeWords;

    /// <param name="words">What was typed.</param>
    /// <param name="needsFullName">
    /// True if a name counts only with two or more whole words. Among all centres, a part of a name would
    /// show who else comes to them.
    /// </param>
    public PersonSearchTerm(string words, bool needsFullName = false)
    {
        _matchesWholeWords = needsFullName;
        var typed = words.Trim();
        if (typed.Contains('@', StringComparison.Ordinal))
        {
            _email = typed;
        }
        else if (!typed.Any(char.IsLetter) && PhoneNumbersIn(typed) is [var one])
        {
            _number = one;
        }
        else
        {
            // "Anne-Lise" is one name, although it also matches "Anne Lise".
            var isFullName = typed.Split(' ', ',', '.').Count(it => SplitIntoWords(it).Length > 0) > 1;
            _parts = needsFullName && !isFullName ? [] : SplitIntoWords(typed);
        }
    }

    /// <summary>True if there is nothing to look for.</summary>
    public bool IsEmpty => !IsEmailOrPhone && _parts.Length == 0;

    private bool IsEmailOrPhone => _email is not null || _number is not null;

    public bool Matches(string? name, string? address, string? phone)
    {
        if (_email is not null)
        {
            return EqualsIgnoringCase(address, _email);
        }

        if (_number is not null)
        {
            return phone is not null && PhoneNumbersIn(phone).Contains(_number);
        }

        return _parts.Length > 0 && name is not null && MatchesName(name);
    }

    /// <summary>The same text for the same name, whatever its letter case, accents and spaces.</summary>
    public static string NormaliseName(string name)
    {
        StringBuilder folded = new();
        foreach (var letter in name.NormalizeLeniently(NormalizationForm.FormC).ToLowerInvariant().EnumerateRunes())
        {
            // These are letters of their own in Norwegian, and not an a or an o with something above it.
            folded.Append(
                letter.Value switch
                {
                    < 128 or 'æ' or 'ø' or 'å' => letter.ToString(),
                    'ä' => "æ",
                    'ö' => "ø",
                    _ => WithoutAccent(letter),
                }
            );
        }

        return string.Join(' ', folded.ToString().Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
    }

    /// <summary>The telephone numbers in a text as digits. Norwegian ones have no country code.</summary>
    public static string[] PhoneNumbersIn(string text) =>
        [
            .. PhoneNumberPattern()
                .Matches(text)
                .Select(it => ContactComparison.NormalisePhone(it.Value))
                .Where(it => it.Length >= MinNumberLength),
        ];

    private bool MatchesName(string name)
    {
        if (!_matchesWholeWords)
        {
            var folded = NormaliseName(name);
            return _parts.All(it => folded.Contains(it, StringComparison.Ordinal));
        }

        // Each word of the name matches once, so that "Kari Kari" does not find every Kari.
        List<string> unmatched = [.. SplitIntoWords(name)];
        return _parts.All(unmatched.Remove);
    }

    private static string[] SplitIntoWords(string name) =>
        NormaliseName(name).Split((char[])[' ', ',', '.', '-', '(', ')'], StringSplitOptions.RemoveEmptyEntries);

    private static bool EqualsIgnoringCase(string? one, string other) =>
        string.Equals(one?.Trim(), other, StringComparison.OrdinalIgnoreCase);

    private static string WithoutAccent(Rune letter) =>
        string.Concat(
            letter
                .ToString()
                .NormalizeLeniently(NormalizationForm.FormD)
                .Where(it => CharUnicodeInfo.GetUnicodeCategory(it) != UnicodeCategory.NonSpacingMark)
        );

    [GeneratedRegex(@"\+?\(?\+?\d[\d\s().\-\u2010-\u2013]*", RegexOptions.CultureInvariant)]
    private static partial Regex PhoneNumberPattern();
}
