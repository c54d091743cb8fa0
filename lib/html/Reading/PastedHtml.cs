using System.Text;
using System.Text.RegularExpressions;
using Markdig.Helpers;
using Markdig.Parsers;
using Markdig.Syntax.Inlines;

namespace NetworkBackend.Html.Reading;

/// <summary>
/// Recognises HTML tags in text pasted from web pages or newsletters. Only common elements count, and inline elements
/// only in pairs: <c>Vi &lt;3 dere</c>, <c>&lt;50 kr&gt;</c> and <c>&lt;navn&gt;</c> are text.
/// <see cref="HtmlSanitizer"/> sanitises the result.
/// </summary>
internal static partial class PastedHtml
{
    /// <summary>The maximum distance between the tags of a pair, in characters.</summary>
    private const int MaxTagDistance = 10_000;

    private static readonly (string Opening, string Closing)[] unread =
    [
        ("<!--", "-->"),
        ("<script", "</script>"),
        ("<style", "</style>"),
        ("<iframe", "</iframe>"),
    ];

    /// <summary>Removes what browsers do not display: comments, scripts, styles and frames.</summary>
    public static string RemoveUndisplayed(string text)
    {
        foreach (var (opening, closing) in text.Contains('<', StringComparison.Ordinal) ? unread : [])
        {
            text = RemoveBetween(text, opening, closing);
        }

        return text;
    }

    /// <summary>Returns the length of the tag at a position; 0 if there is none.</summary>
    public static int TagLengthAt(string text, int at, int end)
    {
        var lengthAhead = Math.Min(end + 1 - at, MaxTagDistance);
        var tag = TagPattern().Match(text, at, lengthAhead);
        if (!tag.Success)
        {
            return 0;
        }

        if (tag.Groups["pair"] is not { Success: true } name)
        {
            return tag.Length;
        }

        var isEndTag = tag.Groups["end"].Success;
        var counterpart = isEndTag ? $"<{name.Value}" : $"</{name.Value}";
        var nearby = isEndTag ? text.AsSpan(Math.Max(0, at - MaxTagDistance)..at) : text.AsSpan(at, lengthAhead);
        return nearby.Contains(counterpart, StringComparison.OrdinalIgnoreCase) ? tag.Length : 0;
    }

    private static string RemoveBetween(string text, string opening, string closing)
    {
        StringBuilder? rest = null;
        var from = 0;
        var searchFrom = 0;
        while (text.IndexOf(opening, searchFrom, StringComparison.OrdinalIgnoreCase) is >= 0 and var at)
        {
            if (at > 0 && text[at - 1] is '\\' or '`')
            {
                searchFrom = at + 1;
                continue;
            }

            var end = text.IndexOf(closing, at + opening.Length, StringComparison.OrdinalIgnoreCase);
            if (end < 0)
            {
                break;
            }

            rest ??= new();
            rest.Append(text, from, at - from);
            from = end + closing.Length;
            searchFrom = from;
        }

        return rest is null ? text : rest.Append(text, from, text.Length - from).ToString();
    }

    [GeneratedRegex(
        """
            \G<(?<end>/)?(?:(?<pair>a|abbr|b|big|cite|del|em|font|i|ins|mark|q|s|small|span|strike|strong|sub|sup|u)|address|article|aside|blockquote|br|center|dd|div|dl|dt|figcaption|figure|footer
            |h[1-6]|header|hr|img|li|main|nav|o:p|ol|p|section|table|tbody|td|tfoot|th|thead|tr|ul|wbr)(?:\s[^<>]*)?/?>
            """,
        RegexOptions.IgnoreCase
            | RegexOptions.CultureInvariant
            | RegexOptions.ExplicitCapture
            | RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex TagPattern();
}

/// <summary>Parses a pasted tag within a line.</summary>
internal sealed class PastedTagParser : InlineParser
{
    public PastedTagParser() => OpeningCharacters = ['<'];

    public override bool Match(InlineProcessor processor, ref StringSlice slice)
    {
        var length = PastedHtml.TagLengthAt(slice.Text, slice.Start, slice.End);
        if (length == 0)
        {
            return false;
        }

        processor.Inline = new HtmlInline(slice.Text.Substring(slice.Start, length));
        slice.Start += length;
        return true;
    }
}

/// <summary>Parses a block that starts with a pasted block-level tag and ends at the next empty line.</summary>
internal sealed partial class PastedBlockParser : HtmlBlockParser
{
    public override BlockState TryOpen(BlockProcessor processor) =>
        BlockTagPattern().IsMatch(processor.Line.Text, processor.Line.Start)
        && PastedHtml.TagLengthAt(processor.Line.Text, processor.Line.Start, processor.Line.End) > 0
            ? base.TryOpen(processor)
            : BlockState.None;

    [GeneratedRegex(
        @"\G</?(?:address|article|aside|blockquote|center|dd|div|dl|dt|figcaption|figure|footer|h[1-6]|header|hr|li|main|nav|ol|p|section|table|tbody|td|tfoot|th|thead|tr|ul)[\s/>]",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex BlockTagPattern();
}
