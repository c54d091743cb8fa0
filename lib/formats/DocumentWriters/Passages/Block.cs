namespace NetworkBackend.Formats.DocumentWriters.Passages;

/// <summary>A block of a text, independent of the file format.</summary>
internal abstract record Block;

internal sealed record Paragraph(ImmutableArray<Inline> Inlines) : Block;

/// <summary>A heading; the document's title has level 1. The anchor is unique within the document.</summary>
internal sealed record Heading(int Level, string Anchor, ImmutableArray<Inline> Inlines) : Block
{
    /// <summary>Its level in the Markdown, which can skip levels.</summary>
    public int WrittenLevel { get; init; }
}

internal sealed record Quote(ImmutableArray<Block> Blocks) : Block;

/// <summary>A list. A loose one has space between its paragraphs.</summary>
internal sealed record ItemListBlock(
    bool IsOrdered,
    int StartNumber,
    bool IsLoose,
    ImmutableArray<ImmutableArray<Block>> Items
) : Block;

internal sealed record CodeBlock(string Text) : Block;

/// <summary>A table. With a caption, the first cell of each row is a row header.</summary>
internal sealed record TableBlock(string? Caption, ImmutableArray<ImmutableArray<ImmutableArray<Inline>>> Rows) : Block
{
    /// <summary>True if the first row is the header.</summary>
    public bool HasHeader { get; init; } = true;

    /// <summary>True if cells keep their lines in Markdown, and a long row can go on on the next page in Word.</summary>
    public bool AllowsLongCells { get; init; }

    public ImmutableArray<ImmutableArray<ImmutableArray<Inline>>> BodyRows => HasHeader ? Rows[1..] : Rows;
}

internal sealed record HorizontalRule : Block;

/// <summary>Inline content of a block.</summary>
internal abstract record Inline;

internal sealed record TextInline(string Text) : Inline;

internal sealed record EmphasisedInline(EmphasisKind Emphasis, ImmutableArray<Inline> Inlines) : Inline;

internal sealed record Link(string Url, ImmutableArray<Inline> Inlines) : Inline;

internal sealed record Code(string Text) : Inline;

internal sealed record FootnoteInline(ImmutableArray<Inline> Inlines) : Inline;

internal sealed record LineBreak : Inline;

internal enum EmphasisKind
{
    Emphasis,
    Strong,
    Deleted,
    Inserted,
    Highlighted,
    Subscript,
    Superscript,
}
