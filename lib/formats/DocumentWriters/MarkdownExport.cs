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

    public static string Of(DocumentModel sheet)
    {
        Heading title = new(1, "", [new Words(sheet.Title)]);
        ImmutableArray<Heading> contents = sheet.Contents.IsEmpty
            ? []
            : [new(2, "", [new Words(sheet.Wording.Contents)])];
        var anchors = MarkdownAnchors.Of([title, .. contents, .. sheet.AllHeadings]);
        return MarkdownBlocks.Of([
            title,
            .. sheet.Facts.Select(it => new Paragraph([
                new Marked(Mark.Strong, [new Words($"{it.Name}:")]),
                new Words($" {it.Value}"),
            ])),
            .. contents,
            .. Contents(sheet.Contents, anchors),
            .. sheet.Blocks,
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
