using System.Buffers;
using System.Globalization;
using System.Text;

namespace NetworkBackend.Formats.WordForms;

/// <summary>A word in a text.</summary>
/// <param name="Word">
/// The word in lower case and composed form, letters and digits only, up to <see cref="SearchWords.MaxWordLength"/>
/// characters.
/// </param>
/// <param name="Start">The start of the word, in UTF-16 code units.</param>
/// <param name="Length">The length in the text, in UTF-16 code units.</param>
/// <param name="Parts">
/// The number of preceding words that are its parts: 2 for <c>epost</c> after <c>e</c> and <c>post</c>; otherwise 0.
/// </param>
internal readonly record struct FoundWord(string Word, int Start, int Length, int Parts = 0);

/// <summary>Splits a text into words, in linear time.</summary>
internal static class SearchWords
{
    /// <summary>The maximum length of a word. Longer ones are truncated.</summary>
    public const int MaxWordLength = 64;

    private static readonly SearchValues<char> usualLetters = SearchValues.Create(
        "abcdefghijklmnopqrstuvwxyzæøåABCDEFGHIJKLMNOPQRSTUVWXYZÆØÅ0123456789"
    );

    /// <summary>The words in order. A word with hyphens gives its parts first, then the whole.</summary>
    public static IEnumerable<FoundWord> Split(string text)
    {
        List<FoundWord> joined = [];
        for (var at = 0; at < text.Length; )
        {
            var word = ReadWordAt(text, at);
            if (word.Length == 0)
            {
                at += RuneAt(text, at).Utf16SequenceLength;
                continue;
            }

            at = word.Start + word.Length;
            if (word.Word.Length > 0)
            {
                yield return word;
                joined.Add(word);
            }

            var goesOn = at + 1 < text.Length && IsHyphen(text[at]) && IsWordCharacter(RuneAt(text, at + 1));
            if (goesOn)
            {
                at++;
                continue;
            }

            if (joined.Count > 1)
            {
                var whole = string.Concat(joined.Select(it => it.Word));
                yield return new(
                    whole.Length <= MaxWordLength ? whole : whole[..MaxWordLength],
                    joined[0].Start,
                    at - joined[0].Start,
                    joined.Count
                );
            }

            joined.Clear();
        }
    }

    /// <summary>The word that starts at a position; with length 0 if there is none.</summary>
    private static FoundWord ReadWordAt(string text, int start)
    {
        // Nearly all words of a text are of these letters, and end at a blank or at punctuation. They need no
        // normalising.
        var length = text.AsSpan(start).IndexOfAnyExcept(usualLetters) is >= 0 and var end ? end : text.Length - start;
        if (
            start + length == text.Length
            || (char.IsAscii(text[start + length]) && !IsApostrophe(text[start + length]))
        )
        {
            return new(text.Substring(start, Math.Min(length, MaxWordLength)).ToLowerInvariant(), start, length);
        }

        StringBuilder letters = new();
        var at = start;
        while (at < text.Length)
        {
            var rune = RuneAt(text, at);
            if (IsWordCharacter(rune) || (at > start && IsCombiningMark(rune)))
            {
                if (letters.Length < 2 * MaxWordLength)
                {
                    letters.Append(rune);
                }
            }
            else if (at == start || !IsJoinerWithinWord(text, at))
            {
                break;
            }

            at += rune.Utf16SequenceLength;
        }

        return new(Normalise(letters.ToString()), start, at - start);
    }

    private static bool IsJoinerWithinWord(string text, int at) =>
        IsInvisible(text[at])
        || (IsApostrophe(text[at]) && at + 1 < text.Length && IsWordCharacter(RuneAt(text, at + 1)));

    private static string Normalise(string letters)
    {
        if (Ascii.IsValid(letters))
        {
            return Truncate(letters.ToLowerInvariant());
        }

        // Normalises compatibility characters, such as ligatures and full-width letters, to ordinary letters.
        StringBuilder plain = new(letters.Length);
        foreach (
            var rune in letters
                .Normalize(NormalizationForm.FormKC)
                .ToLowerInvariant()
                .Normalize(NormalizationForm.FormKC)
                .EnumerateRunes()
        )
        {
            if (IsWordCharacter(rune))
            {
                plain.Append(rune);
            }
        }

        return Truncate(plain.ToString());
    }

    private static string Truncate(string word) =>
        word.Length <= MaxWordLength
            ? word
            : word[..(char.IsHighSurrogate(word[MaxWordLength - 1]) ? MaxWordLength - 1 : MaxWordLength)];

    private static Rune RuneAt(string text, int at) =>
        Rune.TryGetRuneAt(text, at, out var rune) ? rune : Rune.ReplacementChar;

    private static bool IsWordCharacter(Rune rune) => Rune.IsLetterOrDigit(rune);

    private static bool IsCombiningMark(Rune rune) =>
        Rune.GetUnicodeCategory(rune)
            is UnicodeCategory.NonSpacingMark
                or UnicodeCategory.SpacingCombiningMark
                or UnicodeCategory.EnclosingMark;

    private static bool IsHyphen(char character) => character is '-' or '\u2010' or '\u2011';

    private static bool IsApostrophe(char character) => character is '\'' or '’' or 'ʼ';

    /// <summary>True for soft hyphens and other invisible characters within a word.</summary>
    private static bool IsInvisible(char character) =>
        character is '\u00AD' or '\u200B' or '\u200C' or '\u200D' or '\u2060' or '\uFEFF';
}
