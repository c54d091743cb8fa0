namespace NetworkBackend.Html.Converting;

/// <summary>A paragraph, heading, list item, table or quotation.</summary>
/// <param name="Markdown">The text as Markdown.</param>
/// <param name="Plain">The text without formatting.</param>
internal sealed record TextBlock(string Markdown, string Plain);
