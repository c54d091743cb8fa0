using System.Text.RegularExpressions;

namespace NetworkBackend.Web.Words;

/// <summary>Tells English from Norwegian in a text that is stored without its language, such as a profile.</summary>
/// <remarks>
/// The result only chooses the voice of a screen reader. Nearly all texts are Norwegian, so that is the answer in
/// doubt. Rejected alternative: A language field beside each such text. Staff would have to fill it in on every form.
/// </remarks>
internal static partial class LanguageGuess
{
    /// <summary>The language shows early, so the cost does not grow with the text.</summary>
    private const int LettersRead = 300;

    public static bool IsEnglish(ReadOnlySpan<char> text)
    {
        var beginning = text[..Math.Min(text.Length, LettersRead)];
        return EnglishSigns().Count(beginning) > NorwegianSigns().Count(beginning);
    }

    /// <summary>Common words and endings that Norwegian lacks. "For", "at", "to" and "by" are in both.</summary>
    [GeneratedRegex(
        @"\b(?:[Tt]he|an?|and|of|[Ii]n|on|or|with|from|about|[Ww]e|us|[Yy]our?|[Oo]ur|[Ii]t|are|will|not|that|"
            + @"[Tt]his|[Hh]ealth|[Ww]h(?:at|o|en|ere))\b|\p{Ll}{2}(?:tions?|sions?|ness|ity|ices?|ills|ly)\b",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex EnglishSigns();

    /// <summary>Common words, and words with Norwegian letters. Names such as Mjøsa also occur in English.</summary>
    [GeneratedRegex(
        @"\b(?:(?i:og|til|fr[aå]|av|med|som|det|den|er|ikkj?e|har|kan|deg|du|vi|eller|om|hos|en|ei|et)\b"
            + @"|i\b|\p{Ll}*[æøå])",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex NorwegianSigns();
}
