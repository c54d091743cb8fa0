using System.Collections.Frozen;
using System.Net;
using System.Text.RegularExpressions;
using NetworkBackend.Formats.FeedParsing.Cleaning;

namespace NetworkBackend.Silo.WordPress;

/// <summary>
/// Replaces shortcodes, the commands in square brackets of WordPress and its plugins, by what they show: texts, links
/// and pictures that stand in them. Other text in brackets stays, such as "[sic]" and "[1]".
/// </summary>
internal sealed partial class Shortcodes
{
    /// <summary>Commands that need no value to be recognised.</summary>
    private static readonly FrozenSet<string> known = FrozenSet.Create(
        StringComparer.OrdinalIgnoreCase,
        "audio",
        "caption",
        "embed",
        "gallery",
        "googlemaps",
        "playlist",
        "soundcloud",
        "video",
        "vimeo",
        "wpforms",
        "wpvideo",
        "youtube"
    );

    /// <summary>The beginnings of the commands of page builders, whose titles are texts for readers.</summary>
    private static readonly string[] builders =
    [
        "vc_",
        "et_pb_",
        "fusion_",
        "av_",
        "su_",
        "tabs",
        "tab",
        "toggle",
        "accordion",
    ];

    private static readonly string[] titles = ["title", "heading", "text", "question", "subhead", "caption"];
    private static readonly string[] buttons = ["button_text", "text", "title", "label"];

    /// <summary>The uploads that they show.</summary>
    public ShortcodePictures Galleries { get; } = new();

    /// <summary>The names of commands that show something else, such as a form, a map or a list.</summary>
    public SortedSet<string> UnsupportedShortcodeNames { get; } = new(StringComparer.Ordinal);

    public string ExpandShortcodes(string text)
    {
        text = HtmlCommentPattern().Replace(text, "");
        text = RawCodePattern().Replace(text, it => RecordUnsupportedAndDrop(it.Groups[1].Value));
        text = CaptionedPicturePattern().Replace(text, CaptionToFigureHtml);
        text = WithoutHiddenGalleries(text);
        return ShortcodePattern().Replace(text, RenderShortcode);
    }

    /// <summary>A gallery was shown only if a word in its place would have been, which the HTML decides.</summary>
    private string WithoutHiddenGalleries(string text)
    {
        if (!ShortcodePattern().Matches(text).Any(IsGallery))
        {
            return text;
        }

        var visible = HtmlFigures.VisibleText(ShortcodePattern().Replace(text, MarkerOf));
        return ShortcodePattern()
            .Replace(text, command =>
            {
                var isHidden = IsGallery(command) && !visible.Contains(MarkerOf(command), StringComparison.Ordinal);
                return isHidden ? RecordUnsupportedAndDrop(command.Groups["name"].Value) : command.Value;
            });

        static bool IsGallery(Match command) => ShortcodePictures.IsKnownShortcode(command.Groups["name"].Value);

        static string MarkerOf(Match command) => $"shortcode{command.Index}marker";
    }

    /// <summary>The caption follows the picture. Before WordPress 3.4, it was a value of the command.</summary>
    private string CaptionToFigureHtml(Match captioned)
    {
        var caption =
            ShortcodePattern().Replace(captioned.Groups["command"].Value, RenderShortcode)
            + captioned.Groups["caption"].Value;
        return $"<figure>{captioned.Groups["picture"].Value}<figcaption>{caption.Trim()}</figcaption></figure>";
    }

    private string RenderShortcode(Match command)
    {
        var name = command.Groups["name"].Value;
        var given = command.Groups["given"].Value;
        if (command.Value is ['[', '[', .. var escaped, ']', ']'])
        {
            return $"[{escaped}]";
        }

        if (command.Groups["end"].Length > 0)
        {
            return name == "embed" ? "\n\n" : "";
        }

        if (given.Length == 0 && !known.Contains(name) && !name.Contains('_', StringComparison.Ordinal))
        {
            return command.Value;
        }

        var values = AttributePattern()
            .Matches(given)
            .ToLookup(it => it.Groups["key"].Value.ToLowerInvariant(), it => it.Groups["value"].Value.Trim('"', '\''));
        string? First(IEnumerable<string> keys) =>
            keys.SelectMany(it => values[it]).FirstOrDefault(it => it.Length > 0);
        var namesUploads = ShortcodePictures.RefersToUploads(name, values);
        if (namesUploads && !Galleries.TryAddShortcode(name, values))
        {
            RecordUnsupportedAndDrop(name);
        }

        var isLayout =
            builders.Any(it => name.StartsWith(it, StringComparison.OrdinalIgnoreCase))
            && !DynamicContentPattern().IsMatch(name);
        if (values.SelectMany(it => it).Select(ExtractUrl).FirstOrDefault(it => it is not null) is { } address)
        {
            if (!PictureFilePattern().IsMatch(address))
            {
                return $"\n\n<a href=\"{address}\">{First(buttons) ?? address}</a>\n\n";
            }

            return isLayout
                ? $"\n\n<img src=\"{address}\" alt=\"{First(["alt"])}\">\n\n"
                : RecordUnsupportedAndDrop(name);
        }

        if (name is "caption" or "wp_caption")
        {
            return First(["caption"]) ?? "";
        }

        if (isLayout)
        {
            return First(titles) is { } title ? $"\n\n<h3>{title}</h3>\n\n" : "";
        }

        return name is "embed" || namesUploads ? "\n\n" : RecordUnsupportedAndDrop(name);
    }

    private string RecordUnsupportedAndDrop(string name)
    {
        UnsupportedShortcodeNames.Add(name);
        return "";
    }

    /// <summary>The URL in a value; null if it has none. WPBakery writes <c>url:https%3A%2F%2F…|title:…</c>.</summary>
    private static string? ExtractUrl(string value)
    {
        var plain = value.StartsWith("url:", StringComparison.Ordinal)
            ? WebUtility.UrlDecode(value[4..].Split('|')[0])
            : value;
        return UrlPattern().IsMatch(plain) ? plain : null;
    }

    /// <summary>
    /// A command with its values: <c>[name key="value"]</c>, <c>[name https://…]</c> or <c>[/name]</c>, in two pairs of
    /// brackets to show it as it is.
    /// </summary>
    [GeneratedRegex(
        """
            \[?\[(?<end>/?)(?<name>[A-Za-z][\w-]*)(?<given>(?>(?:\s+[\w-]+\s*=\s*(?:"[^"]*"|'[^']*'|[^\s"'\]]+)|[\s=]\s*https?://[^\s\]"']+)*))\s*/?\]\]?
            """,
        RegexOptions.CultureInvariant | RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex ShortcodePattern();

    [GeneratedRegex(
        """(?:(?<key>[\w-]+)\s*=\s*)?(?<value>"[^"]*"|'[^']*'|[^\s"'=]\S*)""",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex AttributePattern();

    [GeneratedRegex(
        """
            (?<!\[)(?<command>\[(?:wp_)?caption\b[^\]]*\])\s*(?<picture>(?:<a\b[^>]*>\s*)?<img\b[^>]*>(?:\s*</a>)?)
            (?<caption>(?:(?!\[/?(?:wp_)?caption\b).)*)\[/(?:wp_)?caption\]
            """,
        RegexOptions.Singleline | RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex CaptionedPicturePattern();

    /// <summary>Commands whose content is code, and no text.</summary>
    [GeneratedRegex(@"\[(vc_raw_html|vc_raw_js)[^\]]*\][^\[]*\[/\1\]", RegexOptions.CultureInvariant)]
    private static partial Regex RawCodePattern();

    /// <summary>Commands of page builders whose content is made when somebody reads the page.</summary>
    [GeneratedRegex("map|form|grid|posts|blog|portfolio|slider|code|widget|login|search", RegexOptions.IgnoreCase)]
    private static partial Regex DynamicContentPattern();

    /// <summary>
    /// Browsers show nothing of a comment. Those of the block editor are kept, because they have settings.
    /// </summary>
    [GeneratedRegex(@"<!--(?!\s*/?wp:).*?-->", RegexOptions.Singleline)]
    private static partial Regex HtmlCommentPattern();

    [GeneratedRegex(@"^https?://[^\s""<>]+$", RegexOptions.IgnoreCase)]
    private static partial Regex UrlPattern();

    [GeneratedRegex(@"\.(?:jpe?g|png|gif|webp)(?:\?|$)", RegexOptions.IgnoreCase)]
    private static partial Regex PictureFilePattern();
}
