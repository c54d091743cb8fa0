using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using NetworkBackend.Html.Converting;
using NetworkBackend.Html.Reading;

namespace NetworkBackend.Html;

/// <summary>
/// Renders user-written text as sanitised HTML that is safe in any page. <see cref="UserText"/> parses the text; the output is rebuilt from allowlisted
/// elements, attributes and URL schemes. Images are replaced with their alternative text, so that no third party can track readers.
/// </summary>
internal static class HtmlSanitizer
{
    /// <summary>The maximum nesting depth. Deeper elements are reduced to their text.</summary>
    private const int Deepest = 60;

    /// <summary>
    /// The maximum number of table cells. Rows are padded to the widest one, so a short text could expand to millions of cells. A longer text may have one cell
    /// for every two characters.
    /// </summary>
    private const int MostCells = 5_000;

    /// <summary>The maximum number of characters that can start a link or emphasis. Parsing compares each with many others of its paragraph.</summary>
    private const int MostMarks = 4_000;

    /// <summary>
    /// The maximum number of such characters per paragraph in a text that exceeds <see cref="MostMarks"/>. Few per paragraph are cheap, however long the text
    /// is.
    /// </summary>
    private const int MostMarksOfLongTexts = 500;

    [ThreadStatic]
    private static HtmlParser? parser;

    /// <summary>The context element of fragments. It stays empty.</summary>
    [ThreadStatic]
    private static IElement? body;

    /// <summary>Renders Markdown as sanitised HTML. Text that is too expensive to parse is returned as plain paragraphs.</summary>
    public static string OfMarkdown(string written)
    {
        var markdown = UserText.AsMarkdown(written);
        var weight = ParsingCost.Of(markdown);
        if (weight.Marks > MostMarks && weight.MostMarks > MostMarksOfLongTexts)
        {
            return AsWritten(written);
        }

        try
        {
            return OfHtml(
                UserText.Html(markdown, weight.Cells <= Math.Max(MostCells, markdown.Length / 2)),
                linksAddresses: true
            );
        }
        catch (ArgumentException)
        {
            return AsWritten(written); // The nesting is deeper than Markdig supports.
        }
    }

    /// <summary>Renders Markdown as plain text, with one line for each visible line.</summary>
    public static string PlainOfMarkdown(string written) => PlainTextRenderer.Of(OfMarkdown(written));

    /// <summary>Sanitises HTML. Idempotent.</summary>
    public static string OfHtml(string html) => OfHtml(html, linksAddresses: false);

    private static string AsWritten(string written) =>
        OfHtml(
            $"<p>{System.Net.WebUtility.HtmlEncode(OlderCharacters.Replaced(written)).ReplaceLineEndings("<br>")}</p>"
        );

    private static string OfHtml(string html, bool linksAddresses)
    {
        // Creating a parser takes several times as long as parsing a short text.
        var htmlParser = parser ??= new();
        SanitizedHtmlWriter writer = new();
        foreach (var node in htmlParser.ParseFragment(html, body ??= htmlParser.ParseDocument("").Body!))
        {
            Write(node, writer, 0, linksAddresses);
        }

        return writer.ToString();
    }

    private static void Write(INode node, SanitizedHtmlWriter writer, int depth, bool linksAddresses)
    {
        switch (node)
        {
            case IText text when linksAddresses:
                WriteWithLinks(text.Data, writer);
                break;
            case IText text:
                writer.Text(text.Data);
                break;
            case IElement element when depth >= Deepest:
                writer.Text(element.TextContent);
                break;
            case IElement { LocalName: "thead" } header when IsBlank(header):
                break; // Markdown can only write a table without a header by leaving the header empty.
            case IElement element when HtmlAllowlist.IsRemovedBlock(element):
                writer.SeparateLines();
                Write(element, writer, depth, linksAddresses);
                writer.SeparateLines();
                break;
            case IElement { LocalName: not ("sup" or "sub") } element when HtmlStyle.Shift(element) is { } shift:
                writer.Open(shift, attributes: []);
                Write(element, writer, depth + 1, linksAddresses);
                writer.Close(shift);
                break;
            case IElement element when !HtmlAllowlist.IsDroppedWhole(element):
                Write(element, writer, depth, linksAddresses);
                break;
        }
    }

    private static void Write(IElement element, SanitizedHtmlWriter writer, int depth, bool linksAddresses)
    {
        if (element.LocalName == "img")
        {
            writer.SeparateWords();
            writer.Text(element.GetAttribute("alt") ?? "");
            writer.SeparateWords();
            return;
        }

        var attributes = HtmlAllowlist.AttributesOf(element).ToArray();
        var leadsNowhere = element.LocalName == "a" && attributes.Length == 0;
        var isKnown = HtmlAllowlist.IsKnown(element) && !leadsNowhere;
        if (isKnown)
        {
            writer.Open(element.LocalName, attributes);
        }

        foreach (var child in element.ChildNodes)
        {
            Write(child, writer, depth + 1, linksAddresses && element.LocalName is not ("a" or "code" or "pre"));
        }

        if (isKnown)
        {
            writer.Close(element.LocalName);
        }
        else if (
            leadsNowhere
            && LinkTarget.Shown(element.GetAttribute("href")) is { } address
            && address != element.TextContent.Trim()
        )
        {
            writer.Text($" ({address})");
        }
    }

    private static bool IsBlank(IElement element) =>
        string.IsNullOrWhiteSpace(element.TextContent) && element.QuerySelector("img, a") is null;

    private static void WriteWithLinks(string text, SanitizedHtmlWriter writer)
    {
        var from = 0;
        foreach (var (start, length) in WebAddressFinder.In(text))
        {
            var written = text.Substring(start, length);
            if (LinkTarget.Of(written) is not { } address)
            {
                continue;
            }

            WriteWithMailboxes(text[from..start], writer);
            writer.Open("a", HtmlAllowlist.Link(address));
            writer.Text(written);
            writer.Close("a");
            from = start + length;
        }

        WriteWithMailboxes(text[from..], writer);
    }

    private static void WriteWithMailboxes(string text, SanitizedHtmlWriter writer)
    {
        var from = 0;
        foreach (var (start, length) in EmailAddressFinder.In(text))
        {
            var mailbox = text.Substring(start, length);
            if (LinkTarget.Of(mailbox) is not { } address)
            {
                continue;
            }

            writer.Text(text[from..start]);
            writer.Open("a", HtmlAllowlist.Link(address));
            writer.Text(mailbox);
            writer.Close("a");
            from = start + length;
        }

        writer.Text(text[from..]);
    }
}
