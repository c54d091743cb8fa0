using System.Globalization;
using System.Text;

namespace NetworkBackend.Places;

/// <summary>A word, a number, or a sign that ends a part of an address.</summary>
/// <param name="Text">In lower case, and with no other letters than a to å where a letter has such a form.</param>
/// <param name="IsCapitalised">True if it was written with a capital first.</param>
internal readonly record struct PlaceToken(string Text, bool IsCapitalised)
{
    public bool IsWord => char.IsLetter(Text[0]);

    public bool IsNumber => char.IsAsciiDigit(Text[0]);
}

/// <summary>
/// Removes what differs between ways to write one name: case, accents, blanks, hyphens and full stops.
/// </summary>
internal static class PlaceSpelling
{
    /// <summary>
    /// The words, numbers, commas and slashes of a text. Brackets, dashes and line breaks become commas.
    /// </summary>
    public static List<PlaceToken> Tokenise(string text)
    {
        List<PlaceToken> tokens = [];
        for (var at = 0; at < text.Length; )
        {
            var first = at++;
            if (char.IsLetter(text[first]))
            {
                at = EndOfRun(text, at, IsWordCharacter);
                tokens.Add(new(SimplifyLetters(text.AsSpan(first, at - first)), char.IsUpper(text[first])));
            }
            else if (char.IsAsciiDigit(text[first]))
            {
                at = EndOfRun(text, at, char.IsAsciiDigit);
                tokens.Add(new(text[first..at], IsCapitalised: false));
            }
            else if (text[first] == '/' || EndsAddressPart(text, first))
            {
                tokens.Add(new(text[first] == '/' ? "/" : ",", IsCapitalised: false));
            }
        }

        return tokens;
    }

    /// <summary>The key under which a name is looked up: <c>sthanshaugen</c>.</summary>
    public static string LookupKeyOf(string name) =>
        string.Concat(Tokenise(name).Where(it => it.IsWord).Select(it => it.Text));

    /// <summary>A key, and how it is typed on keyboards without æ, ø and å.</summary>
    public static IEnumerable<string> KeyAndAsciiSpellings(string key) => AsciiFolding.PlainSpellings(key).Prepend(key);

    /// <summary>A key with the closest plain letters.</summary>
    public static string ToPlainLetters(string key) => AsciiFolding.PlainSpellings(key).FirstOrDefault(key);

    private static int EndOfRun(string text, int at, Func<char, bool> belongs)
    {
        while (at < text.Length && belongs(text[at]))
        {
            at++;
        }

        return at;
    }

    /// <summary>
    /// Also rings and accents that follow their letter, as macOS sends them, and invisible signs such as soft hyphens.
    /// </summary>
    private static bool IsWordCharacter(char sign) =>
        char.IsLetter(sign)
        || char.GetUnicodeCategory(sign) is UnicodeCategory.NonSpacingMark or UnicodeCategory.Format;

    /// <summary>A dash without a blank before it is a hyphen, whichever sign the keyboard made of it.</summary>
    private static bool EndsAddressPart(string text, int at) =>
        text[at] is ',' or ';' or '(' or ')' or '|' or '·' or '\n'
        || (text[at] is '-' or '–' or '—' && at > 0 && char.IsWhiteSpace(text[at - 1]));

    private static string SimplifyLetters(ReadOnlySpan<char> word)
    {
        StringBuilder letters = new(word.Length);
        foreach (var sign in word)
        {
            var lower = char.ToLowerInvariant(sign);
            if (char.IsAsciiLetter(lower) || lower is 'æ' or 'ø' or 'å')
            {
                letters.Append(lower);
            }
            else if (char.IsLetter(lower))
            {
                letters.Append(
                    lower is 'ö' or 'ä' ? AsciiFolding.ToNorwegianLetters($"{lower}") : ToPlainLetters($"{lower}")
                );
            }
            else
            {
                letters[^1] = (letters[^1], lower) switch
                {
                    ('a', '\u030a') => 'å',
                    ('a', '\u0308') => 'æ',
                    ('o', '\u0308') => 'ø',
                    (var same, _) => same,
                };
            }
        }

        return letters.ToString();
    }
}
