using NetworkBackend.Formats.DocumentWriters.Passages;
using NetworkBackend.Html;
using NetworkBackend.Html.Footnotes;

namespace NetworkBackend.Formats.DocumentWriters.Pages;

/// <summary>Renders inline content as HTML.</summary>
internal sealed class HtmlInlines(SanitizedHtmlWriter writer)
{
    public void Write(ImmutableArray<Inline> inlines)
    {
        foreach (var inline in inlines)
        {
            Write(inline);
        }
    }

    private void Write(Inline inline)
    {
        switch (inline)
        {
            case TextInline text:
                writer.WriteText(text.Text);
                break;
            case Code code:
                WriteElement("code", [], [new TextInline(code.Text)]);
                break;
            case FootnoteInline note:
                WriteElement(FootnoteHtml.Element, [(FootnoteHtml.Attribute, "")], note.Inlines);
                break;
            case Link link:
                WriteElement("a", [("href", link.Url)], link.Inlines);
                break;
            case EmphasisedInline emphasised:
                WriteElement(TagNameOf(emphasised.Emphasis), [], emphasised.Inlines);
                break;
            default:
                writer.OpenElement("br", []);
                break;
        }
    }

    private void WriteElement(string name, (string Name, string Value)[] attributes, ImmutableArray<Inline> inlines)
    {
        writer.OpenElement(name, attributes);
        Write(inlines);
        writer.CloseElement(name);
    }

    private static string TagNameOf(EmphasisKind emphasis) =>
        emphasis switch
        {
            EmphasisKind.Emphasis => "em",
            EmphasisKind.Strong => "strong",
            EmphasisKind.Deleted => "del",
            EmphasisKind.Inserted => "ins",
            EmphasisKind.Highlighted => "mark",
            EmphasisKind.Subscript => "sub",
            _ => "sup",
        };
}
