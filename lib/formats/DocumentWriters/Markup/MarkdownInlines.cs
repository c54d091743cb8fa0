using System.Collections.Immutable;
using System.Text;
using System.Text.RegularExpressions;
using NetworkBackend.Html;
using NetworkBackend.Shared.Exports.Passages;

namespace NetworkBackend.Shared.Exports.Markup;

/// <summary>Renders inline content as Markdown.</summary>
internal static partial class MarkdownInlines
{
    /// <summary>The lines of a paragraph, escaped so that none starts another kind of block.</summary>
    public static IEnumerable<string> Lines(ImmutableArray<Inline> words) => Apart(Faithful(words));

    /// <summary>Removes line breaks before the round-trip check, because emphasis can be valid next to a line break but not next to a space.</summary>
    public static string OnOneLine(ImmutableArray<Inline> words) =>
        Faithful(WithoutBreaks(words)).Replace('\n', ' ').Trim(' ', '\t');

    public static string InACell(ImmutableArray<Inline> words) => OnOneLine(WithoutPipesInCode(words));

    public static int LongestRunOfTicks(string text) =>
        Ticks().Matches(text).Select(it => it.Length).DefaultIfEmpty(0).Max();

    /// <summary>
    /// Checks by a round trip that emphasis is parsed correctly. Some combinations of markers and letters are not; then the text is written without emphasis.
    /// </summary>
    private static string Faithful(ImmutableArray<Inline> words)
    {
        var written = Written(words);
        return !words.Any(PlainInlines.HasMarks) || ReadsBack(written, words)
            ? written
            : Written(Line.Trimmed(PlainInlines.Of(words)));
    }

    private static bool ReadsBack(string written, ImmutableArray<Inline> words) =>
        Passage.Of(string.Join('\n', Apart(written)), 2, "") is [Paragraph read]
        && PlainText.Of(read.Words) == PlainText.Of(words);

    private static IEnumerable<string> Apart(string written) =>
        written
            .Split('\n')
            .Select(it => it.Trim(' ', '\t'))
            .Where(it => it.Length > 0)
            .Select(it => Beginning().Replace(it, @"${before}\${mark}", 1));

    private static string Written(ImmutableArray<Inline> words) =>
        string.Concat(words.Select((it, index) => Written(it, index < words.Length - 1 ? words[index + 1] : null)));

    private static string Written(Inline inline, Inline? next) =>
        inline switch
        {
            Words words when next is Link && words.Text.EndsWith('!') => $@"{MarkdownEscapes.Of(words.Text[..^1])}\!",

            // A backtick directly before code would count as part of its opening run, even if it is escaped.
            Words words when next is Code && words.Text.EndsWith('`') => $"{MarkdownEscapes.Of(words.Text[..^1])}&#96;",
            Code code when next is Code => Written(new Words(code.Text), next),
            Words words => MarkdownEscapes.Of(words.Text),
            Code code => Ticked(code.Text),
            Link link => link.Words is [Words { Text: var text }]
            && (text == link.Address || IsMailbox(text, link.Address))
                ? $"<{text}>"
                : $"[{Written(link.Words)}]({Address(link.Address)})",
            Marked marked => Marked(marked),
            _ => "\\\n",
        };

    private static bool IsMailbox(string text, string address) =>
        address == $"mailto:{text}"
        && Ascii.IsValid(text)
        && EmailAddressFinder.In(text).SequenceEqual([(0, text.Length)]);

    private static string Marked(Marked marked)
    {
        var mark = marked.Mark switch
        {
            Mark.Emphasis => "*",
            Mark.Strong => "**",
            Mark.Deleted => "~~",
            Mark.Inserted => "++",
            Mark.Highlighted => "==",
            Mark.Subscript => "~",
            _ => "^",
        };
        return $"{mark}{Written(marked.Words)}{mark}";
    }

    /// <summary>Uses more backticks than any run in the code, and a space where the code itself begins or ends with one.</summary>
    private static string Ticked(string text)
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

    private static string Address(string address)
    {
        var safe = address
            .Replace(@"\", @"\\", StringComparison.Ordinal)
            .Replace("&", "&amp;", StringComparison.Ordinal);
        return safe.AsSpan().ContainsAny("() ") ? $"<{safe}>" : safe;
    }

    private static ImmutableArray<Inline> WithoutBreaks(ImmutableArray<Inline> words) =>
        [
            .. words.Select(inline =>
                inline switch
                {
                    LineBreak => new Words(" "),
                    Marked marked => marked with { Words = WithoutBreaks(marked.Words) },
                    Link link => link with { Words = WithoutBreaks(link.Words) },
                    _ => inline,
                }
            ),
        ];

    /// <summary>A pipe ends a table cell even within code, where it cannot be escaped. Such code becomes plain text.</summary>
    private static ImmutableArray<Inline> WithoutPipesInCode(ImmutableArray<Inline> words) =>
        [
            .. words.Select(inline =>
                inline switch
                {
                    Code { Text: var text } when text.Contains('|', StringComparison.Ordinal) => new Words(text),
                    Marked marked => marked with { Words = WithoutPipesInCode(marked.Words) },
                    Link link => link with { Words = WithoutPipesInCode(link.Words) },
                    _ => inline,
                }
            ),
        ];

    /// <summary>Characters that would start a heading, a list item or a quotation, or turn the line before into a heading.</summary>
    [GeneratedRegex(
        @"^(?<before>\s*)(?<mark>#{1,6}(?=\s|$)|[-+](?=\s|$)|-[- \t]*$|=+[ \t]*$|>)|^(?<before>\s*[0-9]{1,9})(?<mark>[.)])(?=\s|$)",
        RegexOptions.ExplicitCapture | RegexOptions.CultureInvariant
    )]
    private static partial Regex Beginning();

    [GeneratedRegex("`+")]
    private static partial Regex Ticks();
}
