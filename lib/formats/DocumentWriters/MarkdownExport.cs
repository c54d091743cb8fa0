using NetworkBackend.Formats.DocumentWriters.Markup;
using NetworkBackend.Formats.DocumentWriters.Passages;

namespace NetworkBackend.Formats.DocumentWriters;

/// <summary>
/// Renders a document as CommonMark with pipe tables and LF line endings. Texts are parsed and written again, so that
/// none can affect another: open code blocks are closed, reference links become inline links, and raw HTML becomes
/// text.
/// </summary>
internal static class MarkdownExport
{
    public static string Render(ExportedResponse response) => Render(ResponseDocumentModel.Of(response));

    public static string Render(DocumentModel model)
    {
        Heading title = new(1, "", [new TextInline(model.Title)]);
        ImmutableArray<Heading> contents = model.ContentsHeadings.IsEmpty
            ? []
            : [new(2, "", [new TextInline(model.Phrases.ContentsHeading)])];
        var anchors = MarkdownAnchors.AssignAnchors([title, .. contents, .. model.AllHeadings]);
        return MarkdownBlocks.Render([
            title,
            .. model.HeaderFacts.Select(fact => new Paragraph([
                new EmphasisedInline(EmphasisKind.Strong, [new TextInline($"{fact.Name}:")]),
                new TextInline($" {fact.Value}"),
            ])),
            .. contents,
            .. TableOfContents(model.ContentsHeadings, anchors),
            .. model.Blocks,
        ]);
    }

    private static IEnumerable<Block> TableOfContents(
        ImmutableArray<Heading> headings,
        IReadOnlyDictionary<Heading, string> anchors
    ) =>
        ContentsList.CreateNestedList(headings, it =>
            [new Link($"#{anchors[it]}", [new TextInline(PlainText.Of(it.Inlines))])]
        )
            is { } list
            ? [list]
            : [];
}
