using System.Buffers;
using System.Text.RegularExpressions;

namespace NetworkBackend.Html.Converting;

/// <summary>Applies the <see cref="LinkCleaner"/> to the links in Markdown, plain text or a link field.</summary>
/// <remarks>A link without tracking keeps its spelling, and so does the text around it.</remarks>
internal static partial class TypedLinks
{
    /// <summary>A text without these has no link that names a reader, not even inside a redirect.</summary>
    private static readonly SearchValues<string> readerParameters = SearchValues.Create(
        ["data=", "data%3D", "ovuser", "mc_eid", "ml_subscriber"],
        StringComparison.OrdinalIgnoreCase
    );

    /// <summary>Removes all tracking, for pasted text.</summary>
    public static string Clean(string text) => ReplaceLinks(text, WithoutTracking);

    /// <summary>Removes only what names a reader.</summary>
    public static string RemoveReaders(string text) =>
        text.AsSpan().ContainsAny(readerParameters) ? ReplaceLinks(text, LinkCleaner.RemoveReader) : text;

    /// <param name="replace">Gets a complete address; returns null if the link stays as it is written.</param>
    private static string ReplaceLinks(string text, Func<string, string?> replace)
    {
        return string.Join('|', SplitAtCellBorders(text).Select(cell => LinkPattern().Replace(cell, ReplaceLink)));

        string ReplaceLink(Match link) =>
            replace(AddressOf(link.Value)) is { } target ? EscapeUnpairedBrackets(target) : link.Value;
    }

    /// <summary>Outside of tables, a bar can be part of any link.</summary>
    private static string[] SplitAtCellBorders(string text)
    {
        if (!text.Contains('|', StringComparison.Ordinal))
        {
            return [text];
        }

        var marked = TableRowPattern().Replace(text, row => BarPattern().Replace(row.Value, MarkBorder));
        return text.Contains('\0', StringComparison.Ordinal) ? [text] : marked.Split('\0');

        static string MarkBorder(Match bars) => bars.Groups["border"].Success ? "\0" : bars.Value;
    }

    /// <summary>Null if the link has no tracking.</summary>
    private static string? WithoutTracking(string address) =>
        LinkCleaner.HasTracking(address) ? LinkCleaner.ResolveWithoutTracking(address, baseUrl: null) : null;

    private static string AddressOf(string written)
    {
        var hasScheme =
            written.StartsWith("http://", StringComparison.OrdinalIgnoreCase)
            || written.StartsWith("https://", StringComparison.OrdinalIgnoreCase);
        var complete = hasScheme ? written : $"https://{written}";
        return MarkdownEscapePattern().Replace(complete, "").Replace("&amp;", "&", StringComparison.Ordinal);
    }

    /// <summary>Such a bracket would end the link or the footnote around the address.</summary>
    private static string EscapeUnpairedBrackets(string address) =>
        BracketPattern().Replace(address, it => it.Groups["unpaired"].Success ? Uri.HexEscape(it.Value[0]) : it.Value);

    /// <summary>An address with or without a scheme. Punctuation after it is not part of it.</summary>
    /// <remarks>
    /// It also ends before the next address of a list, and at the last parameter of Safe Links. Text that follows
    /// without a space would otherwise be dropped with the wrapper. Safe Links does not escape its target's
    /// parentheses, so a single one before the reader does not end it.
    /// </remarks>
    [GeneratedRegex(
        """
            (?:https?://|(?<![\w@./-])(?=(?>(?:[\w-]+\.)+)\p{L}{2,}[/?])|\b(?=\w+\.safelinks\.protection\.))
            (?:
                (?![,;]https?://|(?<=[&;]reserved=0)[^&\#\d])
                (?:[^\s<>"`^()\[\]«»“”]|\([^\s<>()]*\)|\[\d*\](?==)|[()](?=[^\s&/?]{0,2000}&(?:amp;)?data=))
            )+
            (?<![.,;:!?…*~'’\\])
            """,
        RegexOptions.IgnoreCase | RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex LinkPattern();

    [GeneratedRegex(@"\\(?=[&_*~|])")]
    private static partial Regex MarkdownEscapePattern();

    /// <summary>A cell's border, or the bars between which Safe Links has its reader.</summary>
    [GeneratedRegex(
        """
            [&;]data=\d\d\\?\|(?:[^\s&]*(?=&(?:amp;)?(?:sdata|reserved)=)|\d\d\\?\|(?=[^\s|]*(?:@|%40)))
            | (?<border>\|)
            """,
        RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex BarPattern();

    [GeneratedRegex(@"\([^()]*\)|\[[^\[\]]*\]|(?<unpaired>[()\[\]])")]
    private static partial Regex BracketPattern();

    [GeneratedRegex(@"^[ \t]*\|.*", RegexOptions.Multiline)]
    private static partial Regex TableRowPattern();
}
