using System.Text;
using System.Text.RegularExpressions;

namespace NetworkBackend.Html.Converting;

/// <summary>Escapes plain text, so that Markdown displays it unchanged.</summary>
internal static partial class MarkdownSyntax
{
    /// <summary>Escapes all special characters.</summary>
    public static string Escape(string text) => SpecialCharacterPattern().Replace(text, @"\$0");

    /// <summary>The URLs in a text, each with its place and its cleaned target.</summary>
    public static IEnumerable<(Range Place, string Address)> FindUrls(string text) =>
        from match in UrlInTextPattern().Matches(text)
        let clean = LinkCleaner.RemoveTracking(LinkCleaner.AddMissingScheme(match.Value))
        where clean is not null
        select (match.Index..(match.Index + match.Length), clean);

    /// <summary>A link. If its text is a URL, the cleaned target is displayed instead.</summary>
    /// <param name="text">The link's text as Markdown.</param>
    /// <param name="shown">The link's text as plain text.</param>
    /// <param name="address">The target.</param>
    public static string FormatLink(string text, string shown, string address)
    {
        var marked = address
            .Replace("<", "%3C", StringComparison.Ordinal)
            .Replace(">", "%3E", StringComparison.Ordinal)
            .Replace("\\", "%5C", StringComparison.Ordinal);
        return WholeUrlPattern().IsMatch(shown)
            ? $"<{marked}>"
            : $"[{text.Trim().Replace("\\\n", " ", StringComparison.Ordinal)}](<{marked}>)";
    }

    /// <summary>
    /// Appends a link. An exclamation mark before it is escaped, because it would make the link an image.
    /// </summary>
    public static void AppendLink(StringBuilder to, string link)
    {
        if (to.Length > 0 && to[^1] == '!' && link.StartsWith('['))
        {
            to.Insert(to.Length - 1, '\\');
        }

        to.Append(link);
    }

    /// <summary>Escapes the beginning of a line that would make it a heading or a list item.</summary>
    public static string EscapeLineStart(string line) =>
        NumberedLinePattern().Replace(LineStartPattern().Replace(line, @"$1\$2"), @"$1\$2");

    [GeneratedRegex(@"[\\`*_\[\]<>~^|]|&(?=#?\w{1,32};)|==|\+\+|""""|!(?=\[)|(?<=\w)@(?=\w)")]
    private static partial Regex SpecialCharacterPattern();

    [GeneratedRegex(@"^(\s*)((?:#{1,6}|[-+=:]+)(?=\s|$))", RegexOptions.Multiline)]
    private static partial Regex LineStartPattern();

    [GeneratedRegex(@"^(\s*\d{1,9})([.)])(?=\s|$)", RegexOptions.Multiline)]
    private static partial Regex NumberedLinePattern();

    [GeneratedRegex(@"^https?://\S+$", RegexOptions.IgnoreCase)]
    private static partial Regex WholeUrlPattern();

    [GeneratedRegex(
        @"(?:https?://[^\s<>""'()\[\]]|(?<![\w@./-])www(?:\.[\w-]+){2,}(?=[/?#]))[^\s<>""'()\[\]]*[^\s<>""'()\[\].,;:!?…]|(?<![\w@./-])www(?:\.[\w-]+){2,}",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex UrlInTextPattern();
}
