using System.Globalization;
using System.Text.RegularExpressions;

namespace NetworkBackend.Silo.WordPress;

/// <summary>A stored text as the HTML that visitors saw.</summary>
/// <param name="PictureIds">The ids of pictures that are shown without an HTML element, in order.</param>
/// <param name="ShowsAllPictures">True if a gallery shows all pictures that were uploaded for the text.</param>
/// <param name="UnsupportedShortcodesAndBlocks">
/// The names of shortcodes and blocks whose content is not in the text, such as forms and maps.
/// </param>
internal sealed partial record WordPressText(
    string Html,
    ImmutableArray<long> PictureIds,
    bool ShowsAllPictures,
    ImmutableArray<string> UnsupportedShortcodesAndBlocks
)
{
    /// <summary>Reusable blocks can contain others, and also themselves.</summary>
    private const int MaxBlockDepth = 5;

    /// <summary>The ids of the pictures that a gallery of all pictures leaves out.</summary>
    public ImmutableArray<long> ExcludedPictureIds { get; private init; } = [];

    /// <summary>Why not everybody may have seen all of it; null without a sign of that.</summary>
    public string? RestrictionReason { get; private init; }

    /// <summary>Elements before and after which WordPress begins a paragraph.</summary>
    private const string Blocks =
        "address|article|aside|blockquote|center|dd|details|div|dl|dt|fieldset|figcaption|figure|footer|form|h[1-6]|header|hr|li|main|nav|ol|p|pre|section|summary|table|tbody|td|tfoot|th|thead|tr|ul";

    /// <summary>
    /// Renders a text as WordPress does. In texts of the older editor, blank lines separate paragraphs, and a line
    /// break is one for readers.
    /// </summary>
    /// <param name="stored">The stored text.</param>
    /// <param name="reused">Returns the stored text of a reusable block; null if there is none.</param>
    public static WordPressText Render(string stored, Func<long, string?> reused)
    {
        var text = ExpandReusedBlocks(stored.ReplaceLineEndings("\n"), reused, 0);
        Shortcodes shortcodes = new();
        SortedSet<string> missing = new(StringComparer.Ordinal);
        var html = MediaElementPattern()
            .Replace(
                shortcodes.ExpandShortcodes(DynamicBlockPattern().Replace(text, it => DynamicBlockToLink(it, missing))),
                MediaToLink
            );
        html = CoverBlockPattern().Replace(html, "$0<img src=\"$1\">");
        var galleries = shortcodes.Galleries;
        html = text.Contains("<!-- wp:", StringComparison.Ordinal) ? html : AddParagraphTags(html);
        return new(
            html,
            [.. galleries.PictureIds],
            galleries.ShowsAllPictures,
            [.. shortcodes.UnsupportedShortcodeNames, .. missing]
        )
        {
            ExcludedPictureIds = [.. galleries.ExcludedIds],
            RestrictionReason = WordPress.AccessRestrictions.FindRestrictionInText(stored)
                ?? WordPress.AccessRestrictions.FindRestrictionInText(text),
        };
    }

    private static string ExpandReusedBlocks(string text, Func<long, string?> reused, int depth)
    {
        return depth == MaxBlockDepth ? text : ReusedBlockPattern().Replace(text, Expand);

        string Expand(Match reference)
        {
            var id = long.Parse(reference.Groups[1].ValueSpan, CultureInfo.InvariantCulture);
            return reused(id) is { } block ? ExpandReusedBlocks(block.ReplaceLineEndings("\n"), reused, depth + 1) : "";
        }
    }

    /// <summary>
    /// The link in a block without a text, such as that to a social network. Another one is missing here.
    /// </summary>
    private static string DynamicBlockToLink(Match block, SortedSet<string> missing)
    {
        if (UrlSettingPattern().Match(block.Value) is { Success: true } target)
        {
            var address = target.Groups[1].Value.Replace("\\/", "/", StringComparison.Ordinal);
            return $"<p><a href=\"{address}\">{address}</a></p>";
        }

        if (block.Groups[1].Value is not ("nextpage" or "more" or "spacer" or "separator" or "block"))
        {
            missing.Add(block.Groups[1].Value);
        }

        return "";
    }

    /// <summary>A link to a film or a recording, because texts cannot contain them.</summary>
    private static string MediaToLink(Match media)
    {
        if (MediaSourcePattern().Match(media.Value) is not { Success: true } source)
        {
            return "";
        }

        var address = YouTubeEmbedPattern().Replace(source.Groups[1].Value, "https://www.youtube.com/watch?v=$1");
        var scheme = address.StartsWith("//", StringComparison.Ordinal) ? "https:" : "";
        return $"\n\n<a href=\"{address}\">{scheme}{address}</a>\n\n";
    }

    private static string AddParagraphTags(string text)
    {
        text = HtmlCommentPattern().Replace(text, "");
        text = MultilineTagPattern().Replace(text, it => it.Value.Replace('\n', ' '));
        text = PreElementPattern().Replace(text, it => it.Value.Replace("\n", "<br>", StringComparison.Ordinal));
        text = BlockEndPattern().Replace(BlockStartPattern().Replace(text, "\n\n$0"), "$0\n\n");
        return string.Join(
            '\n',
            BlankLinePattern().Split(text).Select(it => it.Trim()).Where(it => it.Length > 0).Select(WrapParagraph)
        );
    }

    private static string WrapParagraph(string lines)
    {
        var text = LineBreakPattern().Replace(lines, "<br>\n");
        return LeadingBlockTagPattern().IsMatch(text) ? text : $"<p>{text}";
    }

    [GeneratedRegex("""<!--\s+wp:block\s+\{[^}]*"ref"\s*:\s*([0-9]{1,18})[^}]*\}\s*/?-->""")]
    private static partial Regex ReusedBlockPattern();

    /// <summary>A block whose content WordPress makes when somebody reads the page.</summary>
    [GeneratedRegex(@"<!--\s+wp:([a-z0-9/-]+)(?:\s+\{[^\n]*?\})?\s+/-->")]
    private static partial Regex DynamicBlockPattern();

    [GeneratedRegex(
        """
            "url"\s*:\s*"(https?:[^"\s<>]+)"
            """,
        RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex UrlSettingPattern();

    [GeneratedRegex(
        @"<(iframe|audio|video|object|embed)\b[^>]*>(?:(?:(?!<\1\b).)*?</\1\s*>)?",
        RegexOptions.IgnoreCase | RegexOptions.Singleline
    )]
    private static partial Regex MediaElementPattern();

    [GeneratedRegex("""\s(?:src|data)\s*=\s*["']?((?:https?:)?/[^"'\s>]+)""", RegexOptions.IgnoreCase)]
    private static partial Regex MediaSourcePattern();

    [GeneratedRegex(@"^(?:https?:)?//(?:www\.)?youtube(?:-nocookie)?\.com/embed/([\w-]+).*$", RegexOptions.IgnoreCase)]
    private static partial Regex YouTubeEmbedPattern();

    /// <summary>A cover block that shows its picture as a background.</summary>
    [GeneratedRegex("""<div\b[^<>]*\bwp-block-cover[^<>]*background-image:\s*url\('?([^\s"'()<>]+)[^<>]*>""")]
    private static partial Regex CoverBlockPattern();

    [GeneratedRegex("<!--.*?-->", RegexOptions.Singleline)]
    private static partial Regex HtmlCommentPattern();

    [GeneratedRegex(@"</?[A-Za-z][^<>]*\n[^<>]*>")]
    private static partial Regex MultilineTagPattern();

    [GeneratedRegex(@"<pre\b.*?</pre\s*>", RegexOptions.IgnoreCase | RegexOptions.Singleline)]
    private static partial Regex PreElementPattern();

    [GeneratedRegex($@"<(?:{Blocks})\b", RegexOptions.IgnoreCase)]
    private static partial Regex BlockStartPattern();

    [GeneratedRegex($@"</(?:{Blocks})\s*>|<hr\b[^>]*>", RegexOptions.IgnoreCase)]
    private static partial Regex BlockEndPattern();

    [GeneratedRegex(@"\n\s*\n")]
    private static partial Regex BlankLinePattern();

    /// <summary>Line breaks, without those beside the beginning or end of a block.</summary>
    [GeneratedRegex($@"(?<!<(?:{Blocks})\b[^<>]*>\s*)[ \t]*\n(?!\s*</(?:{Blocks})\b)", RegexOptions.IgnoreCase)]
    private static partial Regex LineBreakPattern();

    [GeneratedRegex($@"\A</?(?:{Blocks})\b", RegexOptions.IgnoreCase)]
    private static partial Regex LeadingBlockTagPattern();
}
