using System.Globalization;

namespace NetworkBackend.Html.Converting;

/// <summary>
/// Places emphasis marks where Markdown recognises them (CommonMark, 6.2). Between a letter and punctuation, a mark
/// would be displayed as a character. So punctuation at the edges moves out of the emphasis, and where that is not
/// enough, the marks are removed.
/// </summary>
internal static class EmphasisMarks
{
    /// <summary>
    /// The maximum distance to search for the neighbour of a mark. Beyond it a letter is assumed, which is the critical
    /// case.
    /// </summary>
    private const int MaxNeighbourDistance = 50;

    public static void RepositionOrRemoveMarks(List<char> characters)
    {
        Stack<int> open = new();
        for (var i = 0; i < characters.Count; i++)
        {
            if (!IsEmphasisMark(characters[i]))
            {
                continue;
            }

            if (IsOpeningMark(characters[i]))
            {
                open.Push(i);
            }
            else if (open.TryPop(out var begin))
            {
                var isWithinTheSame = open.Any(it => characters[it] == characters[begin]);
                RepositionOrRemoveMarks(characters, begin, i, isWithinTheSame);
            }
        }

        foreach (var unended in open)
        {
            characters[unended] = InlineText.Nothing;
        }
    }

    private static void RepositionOrRemoveMarks(List<char> characters, int begin, int end, bool isWithinTheSame)
    {
        var mark = characters[begin];
        while (begin + 1 < end && MovesOutOfEmphasis(characters[begin + 1], CharacterBeside(characters, begin, -1)))
        {
            (characters[begin], characters[begin + 1]) = (characters[begin + 1], characters[begin]);
            begin++;
        }

        while (end - 1 > begin && MovesOutOfEmphasis(characters[end - 1], CharacterBeside(characters, end, 1)))
        {
            (characters[end], characters[end - 1]) = (characters[end - 1], characters[end]);
            end--;
        }

        var before = FindAdjacentEndMark(characters, begin);
        if (before is { } same && characters[same] == mark + 1 && !isWithinTheSame)
        {
            // Joins two adjacent emphases of the same kind.
            characters[same] = InlineText.Nothing;
            characters[begin] = InlineText.Nothing;
        }
        else if (
            isWithinTheSame
            || begin + 1 == end
            || before is not null
            || IsMarkBesideLetter(characters, begin, end)
        )
        {
            characters[begin] = InlineText.Nothing;
            characters[end] = InlineText.Nothing;
        }
    }

    /// <summary>
    /// True for a character that moves out of the emphasis: white space always, punctuation only next to a letter
    /// outside.
    /// </summary>
    private static bool MovesOutOfEmphasis(char inside, char outside) =>
        inside == InlineText.Nothing
        || char.IsWhiteSpace(inside)
        || (
            !IsWordCharacter(inside)
            && !InlineText.IsFormattingMark(inside)
            && (IsWordCharacter(outside) || char.IsSurrogate(outside))
        );

    /// <summary>
    /// True for another mark at the edge, next to a letter outside. Marks count as punctuation and do not move out.
    /// </summary>
    private static bool IsMarkBesideLetter(List<char> characters, int begin, int end) =>
        (
            UsesOtherDelimiter(characters[begin + 1], characters[begin])
            && IsWordCharacter(CharacterBeside(characters, begin, -1))
        )
        || (
            UsesOtherDelimiter(characters[end - 1], characters[begin])
            && IsWordCharacter(CharacterBeside(characters, end, 1))
        );

    /// <summary>
    /// The index of a mark that ends directly before this one begins, because adjacent asterisks would be read as one.
    /// Ignores blanks between marks of the same kind.
    /// </summary>
    private static int? FindAdjacentEndMark(List<char> characters, int begin)
    {
        var isBeside = true;
        for (var i = begin - 1; i >= 0 && i > begin - MaxNeighbourDistance; i--)
        {
            var c = characters[i];
            if (IsEmphasisMark(c) && !IsOpeningMark(c))
            {
                return
                    c == characters[begin] + 1
                    || (isBeside && c != (char)(InlineMark.Struck + 1) && characters[begin] != (char)InlineMark.Struck)
                    ? i
                    : null;
            }

            if (c is not (InlineText.Nothing or ' '))
            {
                return null;
            }

            isBeside &= c == InlineText.Nothing;
        }

        return null;
    }

    /// <summary>
    /// The character beside a mark, ignoring other emphasis marks; a blank at either end of the text.
    /// </summary>
    private static char CharacterBeside(List<char> characters, int place, int step)
    {
        for (var i = place + step; i >= 0 && i < characters.Count; i += step)
        {
            if (Math.Abs(i - place) > MaxNeighbourDistance)
            {
                return 'x';
            }

            if (characters[i] != InlineText.Nothing && !IsEmphasisMark(characters[i]))
            {
                return characters[i];
            }
        }

        return ' ';
    }

    private static bool IsWordCharacter(char c) =>
        char.IsLetterOrDigit(c)
        || CharUnicodeInfo.GetUnicodeCategory(c)
            is UnicodeCategory.NonSpacingMark
                or UnicodeCategory.SpacingCombiningMark;

    private static bool IsEmphasisMark(char c) => InlineText.IsFormattingMark(c) && !IsLinkMark(c);

    private static bool IsLinkMark(char c) => c is (char)InlineMark.Link or (char)(InlineMark.Link + 1);

    /// <summary>True for a mark that is written with another character.</summary>
    private static bool UsesOtherDelimiter(char inside, char mark) =>
        InlineText.IsFormattingMark(inside)
        && (IsLinkMark(inside) || IsStrikethroughMark(inside) != IsStrikethroughMark(mark));

    private static bool IsStrikethroughMark(char c) => c is (char)InlineMark.Struck or (char)(InlineMark.Struck + 1);

    private static bool IsOpeningMark(char mark) => (mark & 1) == 0;
}
