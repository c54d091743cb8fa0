using System.Text;
using System.Text.RegularExpressions;
using NetworkBackend.Formats.DocumentWriters.Passages;
using NetworkBackend.Html;
using NetworkBackend.Html.Footnotes;

namespace NetworkBackend.Formats.DocumentWriters.Markup;

/// <summary>Renders inline content as Markdown.</summary>
internal static partial class MarkdownInlines
{
    /// <summary>The lines of a paragraph, escaped so that none starts another kind of block.</summary>
    public static IEnumerable<string> RenderLines(ImmutableArray<Inline> inlines) =>
        SplitAndEscapeLines(RenderOrDropBrokenEmphasis(inlines));

    /// <summary>
    /// Removes line breaks before the round-trip check, because emphasis can be valid next to a line break but not next
    /// to a space.
    /// </summary>
    public static string RenderOnOneLine(ImmutableArray<Inline> inlines) =>
        RenderOrDropBrokenEmphasis(WithoutLineBreaks(inlines)).Replace('\n', ' ').Trim(' ', '\t');

    public static string RenderInCell(ImmutableArray<Inline> inlines) => RenderOnOneLine(WithoutPipesInCode(inlines));

    /// <summary>For a cell or a footnote, where only a tag can break a line.</summary>
    public static string RenderWithBreakTags(ImmutableArray<Inline> inlines) =>
        string.Join("<br>", SplitAtLineBreaks(inlines).Select(it => RenderInCell([.. it])));

    public static int LongestRunOfTicks(string text) =>
        BacktickRunPattern().Matches(text).Select(it => it.Length).DefaultIfEmpty(0).Max();

    /// <summary>
    /// Checks by a round trip that emphasis is parsed correctly. Some combinations of markers and letters are not; then
    /// the text is written without emphasis.
    /// </summary>
    private static string RenderOrDropBrokenEmphasis(ImmutableArray<Inline> inlines)
    {
        var written = Render(inlines);
        return !inlines.Any(PlainInlines.HasEmphasis) || SurvivesRoundTrip(written, inlines)
            ? written
            : Render(InlineConverter.TrimBlankEnds(PlainInlines.RemoveEmphasis(inlines)));
    }

    private static bool SurvivesRoundTrip(string written, ImmutableArray<Inline> inlines) =>
        PassageParser.Parse(string.Join('\n', SplitAndEscapeLines(written)), 2, "", inlines.Any(HasFootnote))
            is [Paragraph read]
        && PlainText.Of(read.Inlines) == PlainText.Of(inlines);

    private static bool HasFootnote(Inline inline) =>
        inline is FootnoteInline || (inline is EmphasisedInline emphasised && emphasised.Inlines.Any(HasFootnote));

    private static List<List<Inline>> SplitAtLineBreaks(ImmutableArray<Inline> inlines)
    {
        List<List<Inline>> lines =
        [
            [],
        ];
        foreach (var inline in inlines)
        {
            if (inline is LineBreak)
            {
                lines.Add([]);
            }
            else
            {
                lines[^1].Add(inline);
            }
        }

        return lines;
    }

    private static IEnumerable<string> SplitAndEscapeLines(string written) =>
        written
            .Split('\n')
            .Select(it => it.Trim(' ', '\t'))
            .Where(it => it.Length > 0)
            .Select(it => BlockStartPattern().Replace(it, @"${before}\${mark}", 1));

    private static string Render(ImmutableArray<Inline> inlines) =>
        string.Concat(
            inlines.Select((it, index) => Render(it, index < inlines.Length - 1 ? inlines[index + 1] : null))
        );

    private static string Render(Inline inline, Inline? next) =>
        inline switch
        {
            TextInline text when next is Link && text.Text.EndsWith('!') =>
                $@"{MarkdownEscapes.Escape(text.Text[..^1])}\!",

            // A backtick directly before code would count as part of its opening run, even if it is escaped.
            TextInline text when next is Code && text.Text.EndsWith('`') =>
                $"{MarkdownEscapes.Escape(text.Text[..^1])}&#96;",
            Code code when next is Code => Render(new TextInline(code.Text), next),
            TextInline text => MarkdownEscapes.Escape(text.Text),
            Code code => RenderCodeSpan(code.Text),
            Link link => link.Inlines is [TextInline { Text: var text }]
            && (text == link.Url || IsEmailAutolink(text, link.Url))
                ? $"<{text}>"
                : $"[{Render(link.Inlines)}]({EscapeLinkDestination(link.Url)})",
            EmphasisedInline emphasised => RenderEmphasis(emphasised),
            FootnoteInline note => FootnoteSyntax.Format(RenderWithBreakTags(note.Inlines)),
            _ => "\\\n",
        };

    private static bool IsEmailAutolink(string text, string address) =>
        address == $"mailto:{text}"
        && Ascii.IsValid(text)
        && EmailAddressFinder.FindIn(text).SequenceEqual([(0, text.Length)]);

    private static string RenderEmphasis(EmphasisedInline emphasised)
    {
        var mark = emphasised.Emphasis switch
        {
            EmphasisKind.Emphasis => "*",
            EmphasisKind.Strong => "**",
            EmphasisKind.Deleted => "~~",
            EmphasisKind.Inserted => "++",
            EmphasisKind.Highlighted => "==",
            EmphasisKind.Subscript => "~",
            _ => "^",
        };
        return $"{mark}{Render(emphasised.Inlines)}{mark}";
    }

    /// <summary>
    /// Uses more backticks than any run in the code, and a space where the code itself begins or ends with one.
    /// </summary>
    private static string RenderCodeSpan(string text)
    {
        var fence = new string('`', LongestRunOfTicks(text) + 1);
        var room =
            text.StartsWith('`')
            || text.EndsWith('`')
            || (text.StartsWith(' ') && text.EndsWith(' ') && text.Trim(' ').Length > 0)
                ? " "
                : "";
        return $"{fence}{room}{text}{room}{fence}";
    }

    private static string EscapeLinkDestination(string address)
    {
        var safe = address
            .Replace(@"\", @"\\", StringComparison.Ordinal)
            .Replace("&", "&amp;", StringComparison.Ordinal);
        return safe.AsSpan().ContainsAny("() ") ? $"<{safe}>" : safe;
    }

    private static ImmutableArray<Inline> WithoutLineBreaks(ImmutableArray<Inline> inlines) =>
        [
            .. inlines.Select(inline =>
                inline switch
                {
                    LineBreak => new TextInline(" "),
                    EmphasisedInline emphasised => emphasised with { Inlines = WithoutLineBreaks(emphasised.Inlines) },
                    Link link => link with { Inlines = WithoutLineBreaks(link.Inlines) },
                    _ => inline,
                }
            ),
        ];

    /// <summary>
    /// A pipe ends a table cell even within code, where it cannot be escaped. Such code becomes plain text.
    /// </summary>
    private static ImmutableArray<Inline> WithoutPipesInCode(ImmutableArray<Inline> inlines) =>
        [
            .. inlines.Select(inline =>
                inline switch
                {
                    Code { Text: var text } when text.Contains('|', StringComparison.Ordinal) => new TextInline(text),
                    EmphasisedInline emphasised => emphasised with { Inlines = WithoutPipesInCode(emphasised.Inlines) },
                    Link link => link with { Inlines = WithoutPipesInCode(link.Inlines) },
                    _ => inline,
                }
            ),
        ];

    /// <summary>
    /// Characters that would start a heading, a list item or a quotation, or turn the line before into a heading.
    /// </summary>
    [GeneratedRegex(
        @"^(?<before>\s*)(?<mark>#{1,6}(?=\s|$)|[-+](?=\s|$)|-[- \t]*$|=+[ \t]*$|>)|^(?<before>\s*[0-9]{1,9})(?<mark>[.)])(?=\s|$)",
        RegexOptions.ExplicitCapture | RegexOptions.CultureInvariant
    )]
    private static partial Regex BlockStartPattern();

    [GeneratedRegex("`+")]
    private static partial Regex BacktickRunPattern();
}
