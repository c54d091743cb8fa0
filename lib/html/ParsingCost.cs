namespace NetworkBackend.Html;

/// <summary>
/// The estimated cost of parsing a Markdown text. Links and tables end at an empty line, so each paragraph is measured
/// separately.
/// </summary>
/// <param name="InlineMarkCount">The number of characters that can start a link or emphasis.</param>
/// <param name="MostMarksInParagraph">The highest number of these in one paragraph.</param>
/// <param name="MostTableCells">The number of table cells if every paragraph were a table.</param>
internal sealed record ParsingCost(int InlineMarkCount, int MostMarksInParagraph, long MostTableCells)
{
    public static ParsingCost Of(string markdown)
    {
        ParsingCost all = new(0, 0, 0);
        var marks = 0;
        var pipes = 0;
        var lines = 0;
        foreach (var line in markdown.AsSpan().EnumerateLines())
        {
            if (line.IsWhiteSpace())
            {
                all = all.WithParagraph(marks, pipes, lines);
                marks = 0;
                pipes = 0;
                lines = 0;
            }
            else
            {
                marks += CountMarks(line);
                pipes = Math.Max(pipes, line.Count('|'));
                lines++;
            }
        }

        return all.WithParagraph(marks, pipes, lines);
    }

    private ParsingCost WithParagraph(int marks, int pipes, int lines) =>
        new(
            InlineMarkCount + marks,
            Math.Max(MostMarksInParagraph, marks),
            MostTableCells + (pipes == 0 ? 0 : (pipes + 1L) * lines)
        );

    private static int CountMarks(ReadOnlySpan<char> line)
    {
        var marks = line.Count("www.") + line.Count("://"); // The parser compares each URL with the tags before it.
        foreach (var letter in line)
        {
            marks += letter is '[' or '*' or '_' or '~' or '^' or '+' or '=' or '<' or '`' or '!' ? 1 : 0;
        }

        return marks;
    }
}
