using System.Globalization;
using System.Text;

namespace NetworkBackend.Formats.Diff;

/// <summary>
/// A text split into words, white space and other single characters, never within a grapheme. Each distinct token has a
/// number.
/// </summary>
/// <param name="TokenIds">The tokens' numbers, in order.</param>
/// <param name="StartOffsets">The start of each token, followed by the length of the text.</param>
internal sealed record Tokens(int[] TokenIds, int[] StartOffsets)
{
    private enum TokenKind
    {
        Word,
        Space,
        Single,
    }

    /// <summary>Splits two texts, with the same numbers for equal tokens.</summary>
    public static (Tokens Before, Tokens After) Tokenise(string before, string after)
    {
        Dictionary<string, int> numbers = new(StringComparer.Ordinal);
        return (Tokenise(before, numbers), Tokenise(after, numbers));
    }

    private static Tokens Tokenise(string text, Dictionary<string, int> known)
    {
        var bySpan = known.GetAlternateLookup<ReadOnlySpan<char>>();
        var starts = FindTokenStarts(text);
        var numbers = new int[starts.Count - 1];
        for (var i = 0; i < numbers.Length; i++)
        {
            var token = text.AsSpan(starts[i]..starts[i + 1]);
            if (!bySpan.TryGetValue(token, out numbers[i]))
            {
                bySpan[token] = numbers[i] = known.Count;
            }
        }

        return new(numbers, [.. starts]);
    }

    private static List<int> FindTokenStarts(string text)
    {
        List<int> starts = [];
        var last = TokenKind.Single;
        for (var at = 0; at < text.Length; at += StringInfo.GetNextTextElementLength(text, at))
        {
            var kind = IsInsideANumber(text, at) ? TokenKind.Word : TokenKindAt(text, at);
            if (kind == TokenKind.Single || kind != last)
            {
                starts.Add(at);
            }

            last = kind;
        }

        starts.Add(text.Length);
        return starts;
    }

    /// <summary>
    /// "1,5", "10.30", "3-1" and "20 000" are one word each. Merged by their parts, they would become a number that
    /// nobody wrote.
    /// </summary>
    private static bool IsInsideANumber(string text, int at)
    {
        var isSeparator =
            at > 0
            && at + 1 < text.Length
            && text[at] is ',' or '.' or ':' or '/' or '-' or '–' or ' ' or '\u00A0' or '\u202F';
        var separatesDigits = isSeparator && char.IsAsciiDigit(text[at - 1]) && char.IsAsciiDigit(text[at + 1]);
        return separatesDigits && (text[at] != ' ' || IsGroupOfThree(text.AsSpan(at + 1)));
    }

    private static bool IsGroupOfThree(ReadOnlySpan<char> rest) =>
        rest.Length - rest.TrimStart("0123456789").Length == 3;

    /// <summary>A line break is a token of its own, so that empty lines are compared one by one.</summary>
    private static TokenKind TokenKindAt(string text, int at)
    {
        if (text[at] is '\n' or '\r' || !Rune.TryGetRuneAt(text, at, out var first))
        {
            return TokenKind.Single;
        }

        if (Rune.IsLetterOrDigit(first))
        {
            return TokenKind.Word;
        }

        return Rune.IsWhiteSpace(first) ? TokenKind.Space : TokenKind.Single;
    }
}
