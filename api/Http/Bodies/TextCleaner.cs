using System.Globalization;
using System.Text;
using NetworkBackend.Html;
using NetworkBackend.Html.Reading;

namespace NetworkBackend.Api.Http.Bodies;

/// <summary>
/// Cleans text that people type or paste into forms: special blanks, line breaks and invisible characters.
/// </summary>
internal static class TextCleaner
{
    /// <summary>A title, with the dashes and quotation marks that older programs write as control characters.</summary>
    public static string ReplacePastedControlCharacters(string text) => PastedControlCharacters.Replace(text);

    /// <summary>
    /// A name in one line with single blanks and composed letters. Joiners inside of a word stay, because some scripts
    /// need them.
    /// </summary>
    public static string NormaliseName(string text)
    {
        StringBuilder name = new(text.Length);
        var isBlank = false;
        foreach (var letter in PastedControlCharacters.Replace(text).NormalizeLeniently(NormalizationForm.FormC))
        {
            if (char.IsWhiteSpace(letter) || char.IsControl(letter))
            {
                isBlank = name.Length > 0;
            }
            else if (letter is '\u200C' or '\u200D' || char.GetUnicodeCategory(letter) != UnicodeCategory.Format)
            {
                name.Append(isBlank ? " " : "").Append(letter);
                isBlank = false;
            }
        }

        return name.ToString().Trim('\u200C', '\u200D');
    }

    /// <summary>The digits of a number with separators.</summary>
    public static string KeepDigits(string text) => string.Concat(text.Where(char.IsAsciiDigit));
}
