using System.Collections.Immutable;
using NetworkBackend.Html;
using NetworkBackend.Shared.Exports.Pages;
using NetworkBackend.Shared.Exports.Passages;

namespace NetworkBackend.Shared.Exports;

/// <summary>Renders a document as one self-contained HTML page: no scripts, no external resources, the style sheet included.</summary>
internal static class HtmlExport
{
    public static string Of(ExportedResponse response) => Of(ResponseDocumentModel.Of(response));

    public static string Of(DocumentModel model)
    {
        SanitizedHtmlWriter page = new();
        Header(model, page);
        Contents(model, page);
        page.Open("main", []);
        new HtmlBlocks(page).Write(model.Blocks);
        page.Close("main");
        return $"""
            <!doctype html>
            <html lang="{model.Wording.Region}">
            <head>
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <title>{Escaped(model.Title)}</title>
            {(model.Author.Length == 0 ? "" : $"<meta name=\"author\" content=\"{Escaped(model.Author)}\">\n")}<style>
            {StyleSheet.Text}
            </style>
            </head>
            <body>
            {page}</body>
            </html>

            """.ReplaceLineEndings("\n");
    }

    private static void Header(DocumentModel model, SanitizedHtmlWriter page)
    {
        page.Open("header", []);
        page.Line("h1", [], model.Title);
        page.Open("dl", []);
        foreach (var (name, value) in model.Facts)
        {
            page.Open("div", []);
            page.Line("dt", [], name);
            page.Line("dd", [], value);
            page.Close("div");
        }

        page.Close("dl");
        page.Close("header");
    }

    private static void Contents(DocumentModel model, SanitizedHtmlWriter page)
    {
        if (
            ContentsList.Of(model.Contents, it => [new Link($"#{it.Anchor}", [new Words(PlainText.Of(it.Words))])])
            is not { } list
        )
        {
            return;
        }

        page.Open("nav", [("aria-labelledby", "contents")]);
        page.Line("h2", [("id", "contents")], model.Wording.Contents);
        new HtmlBlocks(page).Write([list]);
        page.Close("nav");
    }

    private static void Line(
        this SanitizedHtmlWriter page,
        string name,
        ImmutableArray<(string Name, string Value)> attributes,
        string text
    )
    {
        page.Open(name, attributes);
        page.Text(text);
        page.Close(name);
    }

    private static string Escaped(string text)
    {
        SanitizedHtmlWriter escaped = new();
        escaped.Text(text);
        return escaped.ToString();
    }
}
