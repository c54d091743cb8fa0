using System.Globalization;
using System.Text;

namespace NetworkBackend.Places;

/// <summary>Spells words with Norwegian or Sámi letters as they are typed on other keyboards.</summary>
internal static class AsciiFolding
{
    private static readonly string[] pairs = ["oe", "aa", "ae"];
    private static readonly string[] forØ = ["o", "oe"];
    private static readonly string[] forÅ = ["a", "aa"];
    private static readonly string[] forÆ = ["a", "ae", "e"];

    /// <summary>True for a word of ASCII letters only.</summary>
    public static bool IsAscii(string word) => Ascii.IsValid(word);

    /// <summary>
    /// True for a plain word with a pair of letters that may stand for one. Such a word can seem to have an ending:
    /// <c>groet</c> means grøt and is no form of gro.
    /// </summary>
    public static bool HasDigraphs(string word) => pairs.Any(it => word.Contains(it, StringComparison.Ordinal));

    /// <summary>
    /// The plain spellings of a word, with the closest letter or two letters for each special one; empty for a plain
    /// word.
    /// </summary>
    public static IEnumerable<string> PlainSpellings(string word)
    {
        if (IsAscii(word))
        {
            return [];
        }

        var ways = from ø in forØ from å in forÅ from æ in forÆ select ReplaceSpecialLetters(word, ø, å, æ);
        return ways.Distinct().Where(it => it != word);
    }

    /// <summary>
    /// The word with Swedish and German letters replaced by Norwegian ones, and without optional accents.
    /// </summary>
    public static string ToNorwegianLetters(string word) =>
        string.Concat(
            word.Select(character =>
                character switch
                {
                    'ö' => 'ø',
                    'ä' => 'æ',
                    'é' or 'è' or 'ê' => 'e',
                    'ó' or 'ò' or 'ô' => 'o',
                    _ => character,
                }
            )
        );

    private static string ReplaceSpecialLetters(string word, string ø, string å, string æ)
    {
        StringBuilder text = new(word.Length + 4);
        foreach (var letter in word)
        {
            _ = letter switch
            {
                'ø' or 'ö' => text.Append(ø),
                'å' => text.Append(å),
                'æ' or 'ä' => text.Append(æ),
                'đ' => text.Append('d'),
                'ŧ' => text.Append('t'),
                'ŋ' => text.Append('n'),
                < '\u0080' => text.Append(letter),
                _ => text.Append(WithoutDiacritics(letter)),
            };
        }

        return text.ToString();
    }

    private static string WithoutDiacritics(char letter)
    {
        if (char.IsSurrogate(letter))
        {
            return $"{letter}";
        }

        var decomposed = $"{letter}".Normalize(NormalizationForm.FormD);
        return string.Concat(decomposed.Where(it => char.GetUnicodeCategory(it) != UnicodeCategory.NonSpacingMark));
    }
}
