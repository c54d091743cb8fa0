namespace NetworkBackend.Formats.DocumentWriters.Office;

/// <summary>
/// The position of a block: its indentation, and the quotations and lists around it. Distances are in twentieths of a
/// point.
/// </summary>
/// <param name="Indent">The indentation.</param>
/// <param name="QuoteIndent">The indentation of the enclosing quotation; null outside of one.</param>
/// <param name="ListDepth">The number of enclosing lists.</param>
/// <param name="ListNumberingId">
/// The number of the list whose item starts here; null for later blocks of the item.
/// </param>
/// <param name="IsOrdered">True if that list is numbered.</param>
/// <param name="IsTight">True if there is no space between the list's paragraphs.</param>
internal sealed record BlockNesting(
    int Indent,
    int? QuoteIndent,
    int ListDepth,
    int? ListNumberingId,
    bool IsOrdered,
    bool IsTight
)
{
    /// <summary>The maximum indentation: half the page, so that deeply nested blocks stay readable.</summary>
    private const int MaxIndent = 4_500;

    public static BlockNesting TopLevel { get; } =
        new(0, QuoteIndent: null, 0, ListNumberingId: null, IsOrdered: false, IsTight: false);

    public BlockNesting IndentedBy(int step) => this with { Indent = Math.Min(Indent + step, MaxIndent) };

    /// <summary>The position within a quotation here.</summary>
    public BlockNesting InQuote()
    {
        var inside = IndentedBy(OfficeLists.Step) with { ListNumberingId = null };
        return inside with { QuoteIndent = inside.Indent };
    }
}
