namespace NetworkBackend.Html.Converting;

/// <summary>A paragraph, heading, list item, table or quotation.</summary>
/// <param name="Markdown">The text as Markdown.</param>
/// <param name="Plain">The text without formatting.</param>
internal sealed record TextBlock(string Markdown, string Plain)
{
    /// <summary>The level that a heading had in the HTML, from 1; 0 for other blocks.</summary>
    public int HeadingLevel { get; init; }
}
