namespace NetworkBackend.Shared.Exports.Office;

/// <summary>
/// The position of a block: its indentation, and the quotations and lists around it. Distances are in twentieths of a
/// point.
/// </summary>
/// <param name="Indent">The indentation.</param>
/// <param name="QuoteIndent">The indentation of the enclosing quotation; null outside of one.</param>
/// <param name="ListDepth">The number of enclosing lists.</param>
/// <param name="ListNumber">The number of the list whose item starts here; null for later blocks of the item.</param>
/// <param name="IsOrdered">True if that list is numbered.</param>
/// <param name="IsTight">True if there is no space between the list's paragraphs.</param>
internal sealed record BlockLayout(
    int Indent,
    int? QuoteIndent,
    int ListDepth,
    int? ListNumber,
    bool IsOrdered,
    bool IsTight
)
{
    /// <summary>The maximum indentation: half the page, so that deeply nested blocks stay readable.</summary>
    private const int MostRight = 4_500;

    public static BlockLayout TopLevel { get; } =
        new(0, QuoteIndent: null, 0, ListNumber: null, IsOrdered: false, IsTight: false);

    public BlockLayout IndentedBy(int step) => this with { Indent = Math.Min(Indent + step, MostRight) };

    /// <summary>The position within a quotation here.</summary>
    public BlockLayout InQuote()
    {
        var inside = IndentedBy(OfficeLists.Step) with { ListNumber = null };
        return inside with { QuoteIndent = inside.Indent };
    }
}
