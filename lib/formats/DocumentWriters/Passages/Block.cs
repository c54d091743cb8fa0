using System.Collections.Immutable;

namespace NetworkBackend.Shared.Exports.Passages;

/// <summary>A block of a text, independent of the file format.</summary>
internal abstract record Block;

internal sealed record Paragraph(ImmutableArray<Inline> Words) : Block;

/// <summary>A heading; the document's title has level 1. The anchor is unique within the document.</summary>
internal sealed record Heading(int Level, string Anchor, ImmutableArray<Inline> Words) : Block;

internal sealed record Quote(ImmutableArray<Block> Blocks) : Block;

/// <summary>A list. A loose one has space between its paragraphs.</summary>
internal sealed record Listing(bool Ordered, int Start, bool Loose, ImmutableArray<ImmutableArray<Block>> Items)
    : Block;

internal sealed record CodeBlock(string Text) : Block;

/// <summary>A table. With a caption, the first cell of each row is a row header.</summary>
internal sealed record Grid(string? Caption, ImmutableArray<ImmutableArray<ImmutableArray<Inline>>> Rows) : Block
{
    /// <summary>True if the first row is the header.</summary>
    public bool HasHeader { get; init; } = true;

    public ImmutableArray<ImmutableArray<ImmutableArray<Inline>>> Body => HasHeader ? Rows[1..] : Rows;
}

internal sealed record Rule : Block;

/// <summary>Inline content of a block.</summary>
internal abstract record Inline;

internal sealed record Words(string Text) : Inline;

internal sealed record Marked(Mark Mark, ImmutableArray<Inline> Words) : Inline;

internal sealed record Link(string Address, ImmutableArray<Inline> Words) : Inline;

internal sealed record Code(string Text) : Inline;

internal sealed record LineBreak : Inline;

internal enum Mark
{
    Emphasis,
    Strong,
    Deleted,
    Inserted,
    Highlighted,
    Subscript,
    Superscript,
}
