namespace NetworkBackend.Shared.Exports.Office;

/// <summary>The position of a block: its indentation, and the quotations and lists around it. Distances are in twentieths of a point.</summary>
/// <param name="Right">The indentation.</param>
/// <param name="Quoted">The indentation of the enclosing quotation; null outside of one.</param>
/// <param name="Depth">The number of enclosing lists.</param>
/// <param name="Number">The number of the list whose item starts here; null for later blocks of the item.</param>
/// <param name="Ordered">True if that list is numbered.</param>
/// <param name="Tight">True if there is no space between the list's paragraphs.</param>
internal sealed record BlockLayout(int Right, int? Quoted, int Depth, int? Number, bool Ordered, bool Tight)
{
    /// <summary>The maximum indentation: half the page, so that deeply nested blocks stay readable.</summary>
    private const int MostRight = 4_500;

    public static BlockLayout Outside { get; } = new(0, Quoted: null, 0, Number: null, Ordered: false, Tight: false);

    public BlockLayout Further(int step) => this with { Right = Math.Min(Right + step, MostRight) };

    /// <summary>The position within a quotation here.</summary>
    public BlockLayout InQuote()
    {
        var inside = Further(OfficeLists.Step) with { Number = null };
        return inside with { Quoted = inside.Right };
    }
}
