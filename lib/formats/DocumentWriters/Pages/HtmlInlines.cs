using NetworkBackend.Html;
using NetworkBackend.Shared.Exports.Passages;

namespace NetworkBackend.Shared.Exports.Pages;

/// <summary>Renders inline content as HTML.</summary>
internal sealed class HtmlInlines(SanitizedHtmlWriter page)
{
    public void Write(ImmutableArray<Inline> words)
    {
        foreach (var inline in words)
        {
            Write(inline);
        }
    }

    private void Write(Inline inline)
    {
        switch (inline)
        {
            case TextInline words:
                page.WriteText(words.Text);
                break;
            case Code code:
                WriteElement("code", [], [new TextInline(code.Text)]);
                break;
            case Link link:
                WriteElement("a", [("href", link.Url)], link.Inlines);
                break;
            case EmphasisedInline marked:
                WriteElement(TagNameOf(marked.Emphasis), [], marked.Inlines);
                break;
            default:
                page.OpenElement("br", []);
                break;
        }
    }

    private void WriteElement(string name, (string Name, string Value)[] attributes, ImmutableArray<Inline> words)
    {
        page.OpenElement(name, attributes);
        Write(words);
        page.CloseElement(name);
    }

    private static string TagNameOf(EmphasisKind mark) =>
        mark switch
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
