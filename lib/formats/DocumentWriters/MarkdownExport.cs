using System.Collections.Immutable;
using NetworkBackend.Shared.Exports.Markup;
using NetworkBackend.Shared.Exports.Passages;

namespace NetworkBackend.Shared.Exports;

/// <summary>
/// Renders a document as CommonMark with pipe tables and LF line endings. Texts are parsed and written again, so that none can affect another: open code blocks
/// are closed, reference links become inline links, and raw HTML becomes text.
/// </summary>
internal static class MarkdownExport
{
    public static string Of(ExportedResponse response) => Of(ResponseDocumentModel.Of(response));

    public static string Of(DocumentModel model)
    {
        Heading title = new(1, "", [new Words(model.Title)]);
        ImmutableArray<Heading> contents = model.Contents.IsEmpty
            ? []
            : [new(2, "", [new Words(model.Wording.Contents)])];
        var anchors = MarkdownAnchors.Of([title, .. contents, .. model.AllHeadings]);
        return MarkdownBlocks.Of([
            title,
            .. model.Facts.Select(fact => new Paragraph([
                new Marked(Mark.Strong, [new Words($"{fact.Name}:")]),
                new Words($" {fact.Value}"),
            ])),
            .. contents,
            .. Contents(model.Contents, anchors),
            .. model.Blocks,
        ]);
    }

    private static IEnumerable<Block> Contents(
        ImmutableArray<Heading> headings,
        IReadOnlyDictionary<Heading, string> anchors
    ) =>
        ContentsList.Of(headings, it => [new Link($"#{anchors[it]}", [new Words(PlainText.Of(it.Words))])]) is { } list
            ? [list]
            : [];
}
