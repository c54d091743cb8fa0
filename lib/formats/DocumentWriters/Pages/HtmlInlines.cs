using System.Collections.Immutable;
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
            case Words words:
                page.Text(words.Text);
                break;
            case Code code:
                Within("code", [], [new Words(code.Text)]);
                break;
            case Link link:
                Within("a", [("href", link.Address)], link.Words);
                break;
            case Marked marked:
                Within(NameOf(marked.Mark), [], marked.Words);
                break;
            default:
                page.Open("br", []);
                break;
        }
    }

    private void Within(string name, (string Name, string Value)[] attributes, ImmutableArray<Inline> words)
    {
        page.Open(name, attributes);
        Write(words);
        page.Close(name);
    }

    private static string NameOf(Mark mark) =>
        mark switch
        {
            Mark.Emphasis => "em",
            Mark.Strong => "strong",
            Mark.Deleted => "del",
            Mark.Inserted => "ins",
            Mark.Highlighted => "mark",
            Mark.Subscript => "sub",
            _ => "sup",
        };
}
