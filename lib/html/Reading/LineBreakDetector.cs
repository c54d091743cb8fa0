using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace NetworkBackend.Html.Reading;

/// <summary>
/// Distinguishes typed line breaks, which are kept, from those of automatic wrapping. A paragraph counts as wrapped if
/// its width is typical, no line had room for the first word of the next one, and most lines continue a sentence. In a
/// list item, indented continuation lines count as wrapped too.
/// </summary>
internal sealed class LineBreakDetector(string source)
{
    private const int MinWrapWidth = 60;
    private const int MaxWrapWidth = 160;

    private readonly string[] _lines = source.Split('\n');

    public void MarkTypedBreaksAsHard(MarkdownDocument document)
    {
        foreach (var paragraph in document.Descendants<ParagraphBlock>().Where(it => it.Inline is not null))
        {
            var breaks = paragraph
                .Inline!.Descendants<LineBreakInline>()
                .Where(it =>
                    !it.IsHard && it.PreviousSibling is not HtmlInline { Tag: ['<', 'b' or 'B', 'r' or 'R', ..] }
                )
                .ToArray();
            if (breaks.Length > 0 && !IsAutomaticallyWrapped(breaks, paragraph.Parent is ListItemBlock))
            {
                foreach (var typed in breaks)
                {
                    typed.IsHard = true;
                }
            }
        }
    }

    private bool IsAutomaticallyWrapped(LineBreakInline[] breaks, bool isItem)
    {
        var pairs = breaks
            .Where(it => it.Line + 1 < _lines.Length)
            .Select(it => (Ended: _lines[it.Line].Trim(), Next: _lines[it.Line + 1]))
            .ToArray();
        var width = pairs.Select(it => Math.Max(it.Ended.Length, it.Next.Trim().Length)).DefaultIfEmpty().Max();
        var goOn = pairs.Count(it => ContinuesSentence(it.Next));
        return (isItem && goOn == pairs.Length && pairs.All(it => it.Next.StartsWith(' ')))
            || (
                width is >= MinWrapWidth and <= MaxWrapWidth
                && goOn * 2 >= pairs.Length
                && pairs.All(it => it.Ended.Length + 1 + FirstWordLength(it.Next.Trim()) > width)
            );
    }

    /// <summary>True if a line starts in the middle of a sentence.</summary>
    private static bool ContinuesSentence(string line) => char.IsLower(line.FirstOrDefault(char.IsLetterOrDigit));

    private static int FirstWordLength(string line) =>
        line.IndexOf(' ', StringComparison.Ordinal) is >= 0 and var end ? end : line.Length;
}
