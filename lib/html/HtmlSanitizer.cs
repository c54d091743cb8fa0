using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using NetworkBackend.Html.Converting;
using NetworkBackend.Html.Reading;

namespace NetworkBackend.Html;

/// <summary>
/// Renders user-written text as sanitised HTML that is safe in any page. <see cref="UserText"/> parses the text; the
/// output is rebuilt from allowlisted elements, attributes and URL schemes. Images are replaced with their alternative
/// text, so that no third party can track readers.
/// </summary>
internal static class HtmlSanitizer
{
    /// <summary>The maximum nesting depth. Deeper elements are reduced to their text.</summary>
    private const int MaxDepth = 60;

    /// <summary>
    /// The maximum number of table cells. Rows are padded to the widest one, so a short text could expand to millions
    /// of cells. A longer text may have one cell for every two characters.
    /// </summary>
    private const int MaxCells = 5_000;

    /// <summary>
    /// The maximum number of characters that can start a link or emphasis. Parsing compares each with many others of
    /// its paragraph.
    /// </summary>
    private const int MaxMarks = 4_000;

    /// <summary>
    /// The maximum number of such characters per paragraph in a text that exceeds <see cref="MaxMarks"/>. Few per
    /// paragraph are cheap, however long the text is.
    /// </summary>
    private const int MaxMarksOfLongTexts = 500;

    [ThreadStatic]
    private static HtmlParser? parser;

    /// <summary>The context element of fragments. It stays empty.</summary>
    [ThreadStatic]
    private static IElement? body;

    /// <summary>
    /// Renders Markdown as sanitised HTML. Text that is too expensive to parse is returned as plain paragraphs.
    /// </summary>
    public static string RenderMarkdown(string written)
    {
        if (written.Length == 0)
        {
            return "";
        }

        var markdown = UserText.AsMarkdown(written);
        var cost = ParsingCost.Of(markdown);
        if (HasTooManyMarks(cost))
        {
            return RenderAsEscapedParagraph(written);
        }

        try
        {
            return SanitizeHtml(
                UserText.RenderUnsanitisedHtml(markdown, !HasTooManyCells(cost, markdown)),
                linksAddresses: true
            );
        }
        catch (ArgumentException)
        {
            return RenderAsEscapedParagraph(written); // The nesting is deeper than Markdig supports.
        }
    }

    /// <summary>Renders Markdown as plain text, with one line for each visible line.</summary>
    public static string RenderMarkdownAsPlainText(string written) => PlainTextRenderer.Render(RenderMarkdown(written));

    /// <summary>The same for excerpts: it ends with "…" before the first line with struck-out words.</summary>
    public static string RenderMarkdownUntilStruckOut(string written) =>
        PlainTextRenderer.RenderUntilStruckOut(RenderMarkdown(written));

    /// <summary>
    /// Renders text that is no Markdown. Only its web and e-mail addresses change: they become links.
    /// </summary>
    public static string RenderTextWithLinks(string text)
    {
        SanitizedHtmlWriter writer = new();
        WriteWithLinks(text, writer);
        return writer.ToString();
    }

    /// <summary>Sanitises HTML. Idempotent.</summary>
    public static string SanitizeHtml(string html) => SanitizeHtml(html, linksAddresses: false);

    /// <summary>False if the text is so expensive to parse that its tables would be shown as they are typed.</summary>
    public static bool CanRenderTables(string markdown)
    {
        var cost = ParsingCost.Of(markdown);
        return !HasTooManyMarks(cost) && !HasTooManyCells(cost, markdown);
    }

    private static bool HasTooManyMarks(ParsingCost cost) =>
        cost.InlineMarkCount > MaxMarks && cost.MostMarksInParagraph > MaxMarksOfLongTexts;

    private static bool HasTooManyCells(ParsingCost cost, string markdown) =>
        cost.MostTableCells > Math.Max(MaxCells, markdown.Length / 2);

    private static string RenderAsEscapedParagraph(string written) =>
        SanitizeHtml(
            $"<p>{System.Net.WebUtility.HtmlEncode(PastedControlCharacters.Replace(written)).ReplaceLineEndings("<br>")}</p>"
        );

    private static string SanitizeHtml(string html, bool linksAddresses)
    {
        // Creating a parser takes several times as long as parsing a short text.
        var htmlParser = parser ??= new();
        SanitizedHtmlWriter writer = new();
        foreach (var node in htmlParser.ParseFragment(html, body ??= htmlParser.ParseDocument("").Body!))
        {
            WriteSanitised(node, writer, 0, linksAddresses);
        }

        return writer.ToString();
    }

    private static void WriteSanitised(INode node, SanitizedHtmlWriter writer, int depth, bool linksAddresses)
    {
        switch (node)
        {
            case IText text when linksAddresses:
                WriteWithLinks(text.Data, writer);
                break;
            case IText text:
                writer.WriteText(text.Data);
                break;
            case IElement element when depth >= MaxDepth:
                writer.WriteText(element.TextContent);
                break;
            case IElement { LocalName: "thead" } header when IsBlank(header):
                break; // Markdown can only write a table without a header by leaving the header empty.
            case IElement element when HtmlAllowlist.IsDisallowedBlockElement(element):
                writer.QueueLineBreak();
                WriteSanitised(element, writer, depth, linksAddresses);
                writer.QueueLineBreak();
                break;
            case IElement { LocalName: not ("sup" or "sub") } element
                when HtmlStyle.SupOrSubTagName(element) is { } shift:
                writer.OpenElement(shift, attributes: []);
                WriteSanitised(element, writer, depth + 1, linksAddresses);
                writer.CloseElement(shift);
                break;
            case IElement element when !HtmlAllowlist.IsDroppedWithContent(element):
                WriteSanitised(element, writer, depth, linksAddresses);
                break;
        }
    }

    private static void WriteSanitised(IElement element, SanitizedHtmlWriter writer, int depth, bool linksAddresses)
    {
        if (element.LocalName == "img")
        {
            writer.QueueWordSeparator();
            writer.WriteText(element.GetAttribute("alt") ?? "");
            writer.QueueWordSeparator();
            return;
        }

        var attributes = HtmlAllowlist.AllowedAttributesOf(element).ToArray();
        var leadsNowhere = element.LocalName == "a" && attributes.Length == 0;
        var isKnown = HtmlAllowlist.IsAllowed(element) && !leadsNowhere;
        if (isKnown)
        {
            writer.OpenElement(element.LocalName, attributes);
        }

        foreach (var child in element.ChildNodes)
        {
            WriteSanitised(
                child,
                writer,
                depth + 1,
                linksAddresses && element.LocalName is not ("a" or "code" or "pre")
            );
        }

        if (isKnown)
        {
            writer.CloseElement(element.LocalName);
        }
        else if (
            leadsNowhere
            && LinkTarget.InvalidTargetAsText(element.GetAttribute("href")) is { } address
            && address != element.TextContent.Trim()
        )
        {
            writer.WriteText($" ({address})");
        }
    }

    private static bool IsBlank(IElement element) =>
        string.IsNullOrWhiteSpace(element.TextContent) && element.QuerySelector("img, a") is null;

    private static void WriteWithLinks(string text, SanitizedHtmlWriter writer)
    {
        var from = 0;
        foreach (var (start, length) in WebAddressFinder.FindIn(text))
        {
            var written = text.Substring(start, length);
            if (LinkTarget.Normalise(written) is not { } address)
            {
                continue;
            }

            WriteWithEmailLinks(text[from..start], writer);
            writer.OpenElement("a", HtmlAllowlist.LinkAttributes(address));
            writer.WriteText(written);
            writer.CloseElement("a");
            from = start + length;
        }

        WriteWithEmailLinks(text[from..], writer);
    }

    private static void WriteWithEmailLinks(string text, SanitizedHtmlWriter writer)
    {
        var from = 0;
        foreach (var (start, length) in EmailAddressFinder.FindIn(text))
        {
            var mailbox = text.Substring(start, length);
            if (LinkTarget.Normalise(mailbox) is not { } address)
            {
                continue;
            }

            writer.WriteText(text[from..start]);
            writer.OpenElement("a", HtmlAllowlist.LinkAttributes(address));
            writer.WriteText(mailbox);
            writer.CloseElement("a");
            from = start + length;
        }

        writer.WriteText(text[from..]);
    }
}
