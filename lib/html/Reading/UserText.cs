using System.Text.RegularExpressions;
using Markdig;
using Markdig.Extensions.AutoLinks;
using Markdig.Extensions.EmphasisExtras;
using Markdig.Parsers;
using Markdig.Parsers.Inlines;
using Markdig.Renderers;

namespace NetworkBackend.Html.Reading;

/// <summary>
/// Parses user-written text into blocks and lines: as Markdown if it is Markdown, else as typed. Its output is not
/// sanitised; <see cref="HtmlSanitizer"/> does that. Most people who write news do not know Markdown, and most texts
/// contain both, so nobody is asked which it is. The stored text never changes, because signatures are bound to it:
/// these rules apply when it is shown, to texts of any age.
/// </summary>
internal static partial class UserText
{
    private static readonly MarkdownPipeline pipeline = CreatePipelineBuilder()
        .UsePipeTables()
        .Use<TypedTextExtension>()
        .Build();
    private static readonly MarkdownPipeline withoutTables = CreatePipelineBuilder().Use<TypedTextExtension>().Build();

    /// <summary>Converts a typed text to Markdown with the same meaning.</summary>
    public static string AsMarkdown(string text)
    {
        var read = PastedHtml.RemoveUndisplayed(PastedControlCharacters.Replace(text));
        return LineNormalizer.AsMarkdown(
            TelephoneLinkPattern()
                .Replace(read, it =>
                    $"]({it.Groups["scheme"].Value}{string.Concat(it.Groups["number"].Value.Where(letter => letter == '+' || char.IsAsciiDigit(letter)))})"
                )
        );
    }

    /// <summary>Renders that Markdown as unsanitised HTML.</summary>
    /// <exception cref="ArgumentException">The nesting is deeper than Markdig supports.</exception>
    public static string RenderUnsanitisedHtml(string markdown, bool mayHaveTables)
    {
        var reading = mayHaveTables ? pipeline : withoutTables;
        var document = Markdown.Parse(markdown, reading);
        new LineBreakDetector(markdown).MarkTypedBreaksAsHard(document);
        new ListFilter(markdown).ConvertAmbiguousListsToLines(document);
        return document.ToHtml(reading);
    }

    /// <summary>Matches a telephone link whose number contains spaces, which are invalid in a URL.</summary>
    [GeneratedRegex(
        @"\]\(\s*(?<scheme>tel:|sms:|)(?<number>\+?[0-9][0-9 \u00A0-]{3,20})\)",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture | RegexOptions.CultureInvariant
    )]
    private static partial Regex TelephoneLinkPattern();

    private static MarkdownPipelineBuilder CreatePipelineBuilder() =>
        new MarkdownPipelineBuilder()
            .UsePreciseSourceLocation()
            .UseAutoLinks(new AutoLinkOptions { UseHttpsForWWWLinks = true })
            .UseEmphasisExtras(
                EmphasisExtraOptions.Strikethrough | EmphasisExtraOptions.Inserted | EmphasisExtraOptions.Marked
            );

    /// <summary>
    /// Disables Markdown features that misread plain text: indented code blocks, and underlined headings, which
    /// <see cref="LineNormalizer"/> handles.
    /// </summary>
    private sealed class TypedTextExtension : IMarkdownExtension
    {
        public void Setup(MarkdownPipelineBuilder pipeline)
        {
            pipeline.BlockParsers.TryRemove<IndentedCodeBlockParser>();
            pipeline.BlockParsers.Find<ParagraphBlockParser>()!.ParseSetextHeadings = false;
            pipeline.BlockParsers.ReplaceOrAdd<HtmlBlockParser>(new PastedBlockParser());
            pipeline.InlineParsers.Find<AutolinkInlineParser>()!.Options.EnableHtmlParsing = false;
            pipeline.InlineParsers.InsertBefore<AutolinkInlineParser>(new PastedTagParser());
            pipeline.InlineParsers.InsertBefore<EmphasisInlineParser>(new LiteralMarksParser());
            pipeline.InlineParsers.InsertBefore<EscapeInlineParser>(new EscapedAddressParser());
        }

        public void Setup(MarkdownPipeline pipeline, IMarkdownRenderer renderer) { }
    }
}
