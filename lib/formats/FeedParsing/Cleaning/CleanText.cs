using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using NetworkBackend.Formats.FeedParsing.Reading;
using NetworkBackend.Formats.FeedParsing.Reading.Markup;
using NetworkBackend.Formats.FeedParsing.Recognising;
using NetworkBackend.Html.Converting;

namespace NetworkBackend.Formats.FeedParsing.Cleaning;

/// <summary>A cleaned text.</summary>
/// <param name="Markdown">The text for display.</param>
/// <param name="Plain">The text for comparisons.</param>
/// <param name="PictureDescriptions">
/// The alternative texts of its pictures, which are in neither of the other texts.
/// </param>
internal sealed record CleanText(
    string Markdown,
    string Plain,
    ImmutableArray<string> PictureUrls,
    ImmutableArray<TextBlock> PictureDescriptions
)
{
    private static readonly CleanText nothing = new("", "", PictureUrls: [], PictureDescriptions: []);

    /// <summary>In characters of HTML. The rest of a longer text is ignored.</summary>
    public const int MaxHtmlLength = 400_000;

    /// <summary>The maximum length of an update's text.</summary>
    public const int MaxBodyLength = 200_000;

    public bool IsEmpty => Plain.Length == 0;

    /// <summary>True if the end of the text is missing, because it was too long.</summary>
    public bool IsTruncated { get; private init; }

    /// <summary>True if the source said that the text goes on. Neither of the texts shows that.</summary>
    public bool IsExcerpt { get; private init; }

    /// <summary>The sound and films that played within it.</summary>
    public ImmutableArray<FeedMedia> EmbeddedMedia { get; init; } = [];

    /// <summary>Converts HTML to Markdown. What Markdown cannot express is lost, which keeps the result safe.</summary>
    /// <param name="baseUrl">The base URL of relative links.</param>
    /// <param name="item">The URL of the item that the text belongs to.</param>
    /// <param name="layout">Arranges the HTML first; null to convert it as it is.</param>
    public static CleanText FromHtml(string? html, Uri? baseUrl, string? item, PostLayout? layout = null)
    {
        if (string.IsNullOrWhiteSpace(html))
        {
            return nothing;
        }

        var body = ParseBody(html.Length > MaxHtmlLength ? html[..MaxHtmlLength] : html);
        layout?.ApplyTo(body);

        var players = Enclosures.FindEmbeddedMedia(body, baseUrl);
        FeedBoilerplate.RemoveFetchRssFooter(body);
        var isExcerpt = FeedBoilerplate.TryRemoveExcerptEnding(body, item);
        HtmlToMarkdownConverter markdown = new(baseUrl);
        markdown.AppendBlocksFrom(body);
        var blocks = markdown.Blocks;
        var text = string.Join("\n\n", blocks.Select(it => it.Markdown));
        if (text.Length > MaxBodyLength || markdown.Conversion.HasRefusedTable)
        {
            return TruncateToFit(blocks, markdown) with { EmbeddedMedia = players };
        }

        var plain = string.Join('\n', blocks.Select(it => it.Plain));
        return new(text, plain, markdown.PictureUrls, markdown.PictureDescriptions)
        {
            IsTruncated = html.Length > MaxHtmlLength,
            IsExcerpt = isExcerpt,
            EmbeddedMedia = players,
        };
    }

    /// <summary>True if another text is part of this one.</summary>
    public bool ContainsText(CleanText other) =>
        Fingerprint.Normalise(Plain).Contains(Fingerprint.Normalise(other.Plain), StringComparison.Ordinal);

    /// <summary>
    /// The text with the alternative texts of its pictures, except those that repeat the title or the text.
    /// </summary>
    public string MarkdownWithAltTexts(string title)
    {
        var normalText = Fingerprint.Normalise($"{title}\n{Plain}");
        List<string> all = [Markdown];
        foreach (var block in PictureDescriptions)
        {
            var normal = Fingerprint.Normalise(block.Plain);
            if (
                !normalText.Contains(normal, StringComparison.Ordinal)
                && all.Sum(text => text.Length + 2) + block.Markdown.Length <= MaxBodyLength
            )
            {
                all.Add(block.Markdown);
            }
        }

        return string.Join("\n\n", all.Where(it => it.Length > 0));
    }

    /// <summary>The text with only those alternative texts that are links, as of a button or a poster.</summary>
    public CleanText WithLinkedAltTextsOnly() =>
        this with
        {
            PictureDescriptions = PictureDescriptions.RemoveAll(it => !it.Markdown.StartsWith('[')),
        };

    /// <summary>
    /// Parses HTML like a browser. Extremely nested HTML would take too long, and is reduced to its text.
    /// </summary>
    private static IElement ParseBody(string html)
    {
        var parser = new HtmlParser();
        var body = parser.ParseDocument("").Body!;
        if (HtmlNestingDepth.IsTooDeep(html))
        {
            body.TextContent = FeedTitleText.HtmlToPlainLine(html) ?? "";
            return body;
        }

        foreach (var node in parser.ParseFragment(html, body).ToArray())
        {
            body.AppendChild(node);
        }

        return body;
    }

    /// <summary>Shortens the text after the last block that fits.</summary>
    private static CleanText TruncateToFit(IReadOnlyList<TextBlock> blocks, HtmlToMarkdownConverter markdown)
    {
        var kept = 0;
        var length = 0;
        while (kept < blocks.Count)
        {
            length += blocks[kept].Markdown.Length + 2;
            if (length > MaxBodyLength - 2)
            {
                break;
            }

            kept++;
        }

        return new(
            $"{string.Join("\n\n", blocks.Take(kept).Select(it => it.Markdown))}\n\n…",
            string.Join('\n', blocks.Take(kept).Select(it => it.Plain)),
            markdown.PictureUrls,
            markdown.PictureDescriptions
        )
        {
            IsTruncated = true,
        };
    }
}
