using NetworkBackend.Formats.DocumentWriters.Pages;
using NetworkBackend.Formats.DocumentWriters.Passages;
using NetworkBackend.Html;
using NetworkBackend.Html.Footnotes;

namespace NetworkBackend.Formats.DocumentWriters;

/// <summary>
/// Renders a document as one self-contained HTML page: no scripts, no external resources, the style sheet included.
/// </summary>
internal static class HtmlExport
{
    public static string Render(ExportedResponse response) => Render(ResponseDocumentModel.Of(response));

    public static string Render(DocumentModel model)
    {
        SanitizedHtmlWriter writer = new();
        WriteHeader(model, writer);
        WriteTableOfContents(model, writer);
        writer.OpenElement("main", []);
        new HtmlBlocks(writer).Write(model.Blocks);
        FootnoteList footnotes = new();
        var text = footnotes.TakeNotesFrom(writer.ToString());
        var notes = footnotes.Render(model.Phrases.FootnotesLabel);
        var styles = notes.Length == 0 ? StyleSheet.Text : $"{StyleSheet.Text}\n{StyleSheet.Footnotes}";
        return $"""
            <!doctype html>
            <html lang="{model.Phrases.LanguageTag}">
            <head>
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <title>{Escape(model.Title)}</title>
            {(
                model.AuthorName.Length == 0 ? "" : $"<meta name=\"author\" content=\"{Escape(model.AuthorName)}\">\n"
            )}<style>
            {styles}
            </style>
            </head>
            <body>
            {text}{notes}</main></body>
            </html>

            """.ReplaceLineEndings(
            "\n"
        );
    }

    private static void WriteHeader(DocumentModel model, SanitizedHtmlWriter writer)
    {
        writer.OpenElement("header", []);
        writer.WriteTextElement("h1", [], model.Title);
        writer.OpenElement("dl", []);
        foreach (var (name, value) in model.HeaderFacts)
        {
            writer.OpenElement("div", []);
            writer.WriteTextElement("dt", [], name);
            writer.WriteTextElement("dd", [], value);
            writer.CloseElement("div");
        }

        writer.CloseElement("dl");
        writer.CloseElement("header");
    }

    private static void WriteTableOfContents(DocumentModel model, SanitizedHtmlWriter writer)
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

        writer.OpenElement("nav", [("aria-labelledby", "contents")]);
        writer.WriteTextElement("h2", [("id", "contents")], model.Phrases.ContentsHeading);
        new HtmlBlocks(writer).Write([list]);
        writer.CloseElement("nav");
    }

    private static void WriteTextElement(
        this SanitizedHtmlWriter writer,
        string name,
        ImmutableArray<(string Name, string Value)> attributes,
        string text
    )
    {
        writer.OpenElement(name, attributes);
        writer.WriteText(text);
        writer.CloseElement(name);
    }

    private static string Escape(string text)
    {
        SanitizedHtmlWriter escaped = new();
        escaped.WriteText(text);
        return escaped.ToString();
    }
}
