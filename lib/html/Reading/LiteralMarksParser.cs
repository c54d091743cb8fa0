using Markdig.Helpers;
using Markdig.Parsers;
using Markdig.Syntax.Inlines;

namespace NetworkBackend.Html.Reading;

/// <summary>
/// Keeps characters that are not meant as Markdown: <c>~50 kr</c>, <c>10~12</c>, <c>10*15 cm</c>, <c>student*er</c>. A
/// single tilde or caret makes subscript or superscript only for a short text next to a letter, as in <c>H~2~O</c> and
/// <c>m^2^</c>.
/// </summary>
internal sealed class LiteralMarksParser : InlineParser
{
    /// <summary>The maximum length of a subscript or superscript.</summary>
    private const int MaxIndexLength = 12;

    private const int MaxWordLength = 60;

    public LiteralMarksParser() => OpeningCharacters = ['*', '~', '^', '+', '='];

    public override bool Match(InlineProcessor processor, ref StringSlice slice)
    {
        var text = slice.Text;
        var from = slice.Start;
        var mark = slice.CurrentChar;
        var to = from;
        while (to <= slice.End && text[to] == mark)
        {
            to++;
        }

        if (mark is '~' or '^' && to == from + 1)
        {
            return TryReadSubscriptOrSuperscript(processor, ref slice);
        }

        if (!IsLiteralMark(text, from, to, slice.End))
        {
            return false;
        }

        processor.Inline = new LiteralInline(new StringSlice(text, from, to - 1));
        slice.Start = to;
        return true;
    }

    /// <summary>True between two numbers, and inside a word without an earlier mark of the same kind.</summary>
    private static bool IsLiteralMark(string text, int from, int to, int end)
    {
        if (from == 0 || to > end || !char.IsLetterOrDigit(text[from - 1]) || !char.IsLetterOrDigit(text[to]))
        {
            return false;
        }

        if (to == from + 1 && char.IsDigit(text[from - 1]) && char.IsDigit(text[to]))
        {
            return true;
        }

        var before = from - 1;
        while (before > 0 && from - before < MaxWordLength && char.IsLetterOrDigit(text[before]))
        {
            before--;
        }

        return text[before] != text[from] && (to == from + 1 || char.IsDigit(text[to]));
    }

    private static bool TryReadSubscriptOrSuperscript(InlineProcessor processor, ref StringSlice slice)
    {
        var text = slice.Text;
        var from = slice.Start;
        var mark = slice.CurrentChar;
        var to = from + 1;
        while (
            to <= slice.End
            && to - from <= MaxIndexLength
            && (char.IsLetterOrDigit(text[to]) || text[to] is '+' or '-' or '−' or '(' or ')')
        )
        {
            to++;
        }

        var isClosed = to > from + 1 && to <= slice.End && text[to] == mark;
        if (isClosed && from > 0 && CanTakeSubscriptOrSuperscript(text[from - 1], mark))
        {
            EmphasisInline index = new()
            {
                DelimiterChar = mark,
                DelimiterCount = 1,
                IsClosed = true,
            };
            processor.Inline = index.AppendChild(new LiteralInline(new StringSlice(text, from + 1, to - 1)));
            slice.Start = to + 1;
        }
        else
        {
            processor.Inline = new LiteralInline(new StringSlice(text, from, from));
            slice.Start = from + 1;
        }

        return true;
    }

    private static bool CanTakeSubscriptOrSuperscript(char before, char mark) =>
        mark == '^' ? char.IsLetterOrDigit(before) || before == ')' : char.IsLetter(before);
}
