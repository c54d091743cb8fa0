using NetworkBackend.Html;
using NetworkBackend.Shared.Exports.Pages;
using NetworkBackend.Shared.Exports.Passages;

namespace NetworkBackend.Shared.Exports;

/// <summary>
/// Renders a document as one self-contained HTML page: no scripts, no external resources, the style sheet included.
/// </summary>
internal static class HtmlExport
{
    public static string Render(ExportedResponse response) => Render(ResponseDocumentModel.Of(response));

    public static string Render(DocumentModel model)
    {
        SanitizedHtmlWriter page = new();
        WriteHeader(model, page);
        WriteTableOfContents(model, page);
        page.OpenElement("main", []);
        new HtmlBlocks(page).Write(model.Blocks);
        page.CloseElement("main");
        return $"""
            <!doctype html>
            <html lang="{model.Wording.LanguageTag}">
            <head>
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <title>{Escape(model.Title)}</title>
            {(
                model.AuthorName.Length == 0 ? "" : $"<meta name=\"author\" content=\"{Escape(model.AuthorName)}\">\n"
            )}<style>
            {StyleSheet.Text}
            </style>
            </head>
            <body>
            {page}</body>
            </html>

            """.ReplaceLineEndings(
            "\n"
        );
    }

    private static void WriteHeader(DocumentModel model, SanitizedHtmlWriter page)
    {
        page.OpenElement("header", []);
        page.WriteTextElement("h1", [], model.Title);
        page.OpenElement("dl", []);
        foreach (var (name, value) in model.HeaderFacts)
        {
            page.OpenElement("div", []);
            page.WriteTextElement("dt", [], name);
            page.WriteTextElement("dd", [], value);
            page.CloseElement("div");
        }

        page.CloseElement("dl");
        page.CloseElement("header");
    }

    private static void WriteTableOfContents(DocumentModel model, SanitizedHtmlWriter page)
    {
        if (
            ContentsList.CreateNestedList(model.ContentsHeadings, it =>
                [new Link($"#{it.Anchor}", [new TextInline(PlainText.Of(it.Inlines))])]
            )
            is not { } list
        )
        {
            return;
        }

        page.OpenElement("nav", [("aria-labelledby", "contents")]);
        page.WriteTextElement("h2", [("id", "contents")], model.Wording.ContentsHeading);
        new HtmlBlocks(page).Write([list]);
        page.CloseElement("nav");
    }

    private static void WriteTextElement(
        this SanitizedHtmlWriter page,
        string name,
        ImmutableArray<(string Name, string Value)> attributes,
        string text
    )
    {
        page.OpenElement(name, attributes);
        page.WriteText(text);
        page.CloseElement(name);
    }

    private static string Escape(string text)
    {
        SanitizedHtmlWriter escaped = new();
        escaped.WriteText(text);
        return escaped.ToString();
    }
}
