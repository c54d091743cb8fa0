using System.Text.RegularExpressions;

namespace NetworkBackend.Formats.FeedParsing.Cleaning;

/// <summary>The "[…]" that tells readers that an imported text goes on at its source.</summary>
internal static partial class ExcerptMark
{
    private const string Mark = "[…]";

    public static string AppendTo(string markdown)
    {
        // Within the last row of a table, the mark would not be shown.
        var separator = markdown.EndsWith('|') ? "\n\n" : " ";
        var marked = markdown + separator + Mark;
        return markdown.Length == 0 || marked.Length > CleanText.MaxBodyLength ? markdown : marked;
    }

    /// <summary>
    /// The body as releases before 0.11.0 imported it. Of a text that was erased then, only that hash is left.
    /// </summary>
    public static string RemoveFrom(string markdown) => MarkPattern().Replace(markdown, "");

    /// <summary>Brackets that people wrote are escaped, so this matches only the mark.</summary>
    [GeneratedRegex(@"(?: |\n\n)\[…\](?=\n\n|\z)")]
    private static partial Regex MarkPattern();
}
