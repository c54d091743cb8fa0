using NetworkBackend.Formats.DocumentWriters.Passages;

namespace NetworkBackend.Formats.DocumentWriters;

/// <summary>
/// A document before it is rendered in a file format. Title, author and facts are plain text of one line. Facts are
/// name-value pairs below the title.
/// </summary>
internal sealed record DocumentModel(
    DocumentPhrases Phrases,
    string Title,
    string AuthorName,
    DateTimeOffset DocumentDate,
    ImmutableArray<(string Name, string Value)> HeaderFacts,
    ImmutableArray<Block> Blocks
)
{
    /// <summary>The deepest heading level in the table of contents.</summary>
    private const int MaxListedLevel = 3;

    /// <summary>The headings in the table of contents; empty for a document without one.</summary>
    public ImmutableArray<Heading> ContentsHeadings { get; init; } =
    [.. Blocks.SelectMany(HeadingsIn).Where(it => it.Level <= MaxListedLevel)];

    /// <summary>False for a Word file that has its title only among its properties.</summary>
    public bool PrintsTitle { get; init; } = true;

    /// <summary>All headings, in order.</summary>
    public IEnumerable<Heading> AllHeadings => Blocks.SelectMany(HeadingsIn);

    /// <summary>Creates a document, converts names and values to plain text, and drops empty facts.</summary>
    public static DocumentModel Of(
        DocumentPhrases phrases,
        string title,
        string author,
        DateTimeOffset at,
        IEnumerable<(string Name, string Value)> facts,
        ImmutableArray<Block> blocks
    ) =>
        new(
            phrases,
            PlainText.ToCleanSingleLine(title),
            PlainText.ToCleanSingleLine(author),
            at.ToUniversalTime(),
            [.. facts.Select(it => (it.Name, PlainText.ToCleanSingleLine(it.Value))).Where(it => it.Item2.Length > 0)],
            blocks
        );

    private static IEnumerable<Heading> HeadingsIn(Block block) =>
        block switch
        {
            Heading heading => [heading],
            Quote quote => quote.Blocks.SelectMany(HeadingsIn),
            ItemListBlock listing => listing.Items.SelectMany(it => it.SelectMany(HeadingsIn)),
            _ => [],
        };
}
