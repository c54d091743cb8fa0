using System.Collections.Immutable;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using NetworkBackend.Html.Converting;
using NetworkBackend.Sources.Reading;
using NetworkBackend.Sources.Reading.Markup;
using NetworkBackend.Sources.Recognising;

namespace NetworkBackend.Sources.Cleaning;

/// <summary>A cleaned text.</summary>
/// <param name="Markdown">The text for display.</param>
/// <param name="Plain">The text for comparisons.</param>
/// <param name="Pictures">The URLs of its pictures.</param>
/// <param name="Descriptions">The alternative texts of its pictures, which are in neither of the other texts.</param>
internal sealed record CleanText(
    string Markdown,
    string Plain,
    ImmutableArray<string> Pictures,
    ImmutableArray<TextBlock> Descriptions
)
{
    private static readonly CleanText nothing = new("", "", Pictures: [], Descriptions: []);

    /// <summary>In characters of HTML. The rest of a longer text is ignored.</summary>
    private const int Longest = 400_000;

    /// <summary>The maximum length of an update's text.</summary>
    public const int LongestBody = 200_000;

    public bool IsEmpty => Plain.Length == 0;

    /// <summary>True if the end of the text is missing, because it was too long.</summary>
    public bool IsCut { get; private init; }

    /// <summary>The sound and films that played within it.</summary>
    public ImmutableArray<FeedMedia> Players { get; init; } = [];

    /// <summary>Converts HTML to Markdown. What Markdown cannot express is lost, which keeps the result safe.</summary>
    /// <param name="at">The base URL of relative links.</param>
    /// <param name="item">The URL of the item that the text belongs to.</param>
    public static CleanText Of(string? html, Uri? at, string? item)
    {
        if (string.IsNullOrWhiteSpace(html))
        {
            return nothing;
        }

        var body = Body(html.Length > Longest ? html[..Longest] : html);

        var players = Enclosures.PlayersIn(body, at);
        Boilerplate.RemoveFooter(body);
        Boilerplate.RemoveEnd(body, item);
        MarkdownText markdown = new(at);
        markdown.Write(body);
        var blocks = markdown.Blocks;
        var text = string.Join("\n\n", blocks.Select(it => it.Markdown));
        if (text.Length > LongestBody)
        {
            return Cut(blocks, markdown) with { Players = players };
        }

        var plain = string.Join('\n', blocks.Select(it => it.Plain));
        return new(text, plain, markdown.Pictures, markdown.Descriptions)
        {
            IsCut = html.Length > Longest,
            Players = players,
        };
    }

    /// <summary>True if another text is part of this one.</summary>
    public bool Has(CleanText other) =>
        Fingerprint.Normal(Plain).Contains(Fingerprint.Normal(other.Plain), StringComparison.Ordinal);

    /// <summary>The text with the alternative texts of its pictures, except those that repeat the title or the text.</summary>
    public string WithDescriptions(string title)
    {
        var normalText = Fingerprint.Normal($"{title}\n{Plain}");
        List<string> all = [Markdown];
        foreach (var block in Descriptions)
        {
            var normal = Fingerprint.Normal(block.Plain);
            if (
                !normalText.Contains(normal, StringComparison.Ordinal)
                && all.Sum(text => text.Length + 2) + block.Markdown.Length <= LongestBody
            )
            {
                all.Add(block.Markdown);
            }
        }

        return string.Join("\n\n", all.Where(it => it.Length > 0));
    }

    /// <summary>Parses HTML like a browser. Extremely nested HTML would take too long, and is reduced to its text.</summary>
    private static INode Body(string html)
    {
        var parser = new HtmlParser();
        var body = parser.ParseDocument("").Body!;
        if (Nesting.IsDeep(html))
        {
            body.TextContent = FeedHeading.OfHtml(html) ?? "";
            return body;
        }

        foreach (var node in parser.ParseFragment(html, body).ToArray())
        {
            body.AppendChild(node);
        }

        return body;
    }

    /// <summary>Shortens the text after the last block that fits.</summary>
    private static CleanText Cut(IReadOnlyList<TextBlock> blocks, MarkdownText markdown)
    {
        var kept = 0;
        var length = 0;
        while (kept < blocks.Count)
        {
            length += blocks[kept].Markdown.Length + 2;
            if (length > LongestBody - 2)
            {
                break;
            }

            kept++;
        }

        return new(
            $"{string.Join("\n\n", blocks.Take(kept).Select(it => it.Markdown))}\n\n…",
            string.Join('\n', blocks.Take(kept).Select(it => it.Plain)),
            markdown.Pictures,
            markdown.Descriptions
        )
        {
            IsCut = true,
        };
    }
}
