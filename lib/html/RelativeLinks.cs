using System.Text.RegularExpressions;
using NetworkBackend.Html.Converting;

namespace NetworkBackend.Html;

/// <summary>Makes the links in a text from another website absolute, and changes nothing else.</summary>
internal static partial class RelativeLinks
{
    /// <param name="text">Markdown or HTML.</param>
    /// <param name="address">The URL of the page that has the text; null if it is unknown.</param>
    public static string MakeAbsolute(string text, string? address)
    {
        if (!Uri.TryCreate(address, UriKind.Absolute, out var page) || !LinkCleaner.IsWebUrl(page))
        {
            return text;
        }

        return LinkPattern()
            .Replace(text, it => it.Groups["before"].Value + ToAbsoluteUrl(it.Groups["target"].Value, page));
    }

    private static string ToAbsoluteUrl(string target, Uri page)
    {
        var isRelative = !NonPathTargetPattern().IsMatch(target) && LinkTarget.Normalise(target) is null;
        return isRelative && Uri.TryCreate(page, target, out var absolute) ? absolute.AbsoluteUri : target;
    }

    /// <summary>
    /// An HTML link, a Markdown link, or a Markdown definition. Without a slash, that may be a footnote.
    /// </summary>
    [GeneratedRegex(
        """
            (?<before><a\s(?:[^<>]*?\s)?href\s*=\s*["']?)(?<target>[^\s"'<>]+)
            |(?<before>\]\(<?)(?<target>[^\s()<>]+)
            |(?<before>^\[[^\]\n]+\]:[ ]*)(?<target>\.*/\S*)
            """,
        RegexOptions.IgnoreCase | RegexOptions.Multiline | RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex LinkPattern();

    /// <summary>A scheme, a place in the same text, or the beginning of a telephone number.</summary>
    [GeneratedRegex(@"^(?:[A-Za-z][A-Za-z0-9+.-]*:|#|\+?[0-9]+$)")]
    private static partial Regex NonPathTargetPattern();
}
