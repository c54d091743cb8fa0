namespace NetworkBackend.Formats.FeedParsing.Reading.Markup;

internal enum MarkupKind
{
    Text,
    Start,
    End,
}

/// <summary>A part of the markup.</summary>
/// <param name="Value">The text, or the name of the element in lower case with its prefix.</param>
/// <param name="Attributes">The attributes in order. A name may occur twice.</param>
/// <param name="IsSelfClosing">True for a tag that also ends its element.</param>
internal readonly record struct MarkupToken(
    MarkupKind Kind,
    string Value,
    IReadOnlyList<KeyValuePair<string, string>> Attributes,
    bool IsSelfClosing
)
{
    public static MarkupToken ForText(string text) => new(MarkupKind.Text, text, Attributes: [], IsSelfClosing: false);

    public static MarkupToken ForEndTag(string name) => new(MarkupKind.End, name, Attributes: [], IsSelfClosing: false);

    /// <summary>The value of an attribute by its name in lower case.</summary>
    public string? AttributeValue(string name)
    {
        foreach (var (known, value) in Attributes)
        {
            if (known == name)
            {
                return value;
            }
        }

        return null;
    }
}
