using System.Net;
using System.Text;

namespace NetworkBackend.Formats.FeedParsing.Reading.Markup;

/// <summary>
/// An element of a feed, with its name in lower case. The depth is limited to <see cref="ElementTree.MaxDepth"/>, so
/// recursion is safe.
/// </summary>
/// <param name="parent">The outer element.</param>
/// <param name="space">The usual prefix of its namespace: "" for RSS, "?" for an unknown one.</param>
/// <param name="name">The name without its prefix.</param>
/// <param name="attributes">The attributes with their prefixes.</param>
internal sealed class Element(
    Element? parent,
    string space,
    string name,
    IReadOnlyList<KeyValuePair<string, string>> attributes
)
{
    private readonly List<object> _content = [];

    public Element? Parent => parent;
    public string Namespace { get; set; } = space;
    public string Name => name;

    /// <summary>The namespace prefixes that it declares.</summary>
    public IReadOnlyDictionary<string, string>? NamespacePrefixes { get; init; }

    public IEnumerable<Element> Children => _content.OfType<Element>();

    public string? this[string attribute]
    {
        get
        {
            foreach (var (known, value) in attributes)
            {
                if (known == attribute)
                {
                    return value;
                }
            }

            return null;
        }
    }

    public void Add(string text) => _content.Add(text);

    public void Add(Element child) => _content.Add(child);

    public bool HasName(string space, string name) => Namespace == space && Name == name;

    public IEnumerable<Element> ChildrenNamed(string space, string name) =>
        Children.Where(it => it.HasName(space, name));

    public Element? FirstChildNamed(string space, string name) =>
        Children.FirstOrDefault(it => it.HasName(space, name));

    /// <summary>The trimmed text of the first child with this name that is not empty.</summary>
    public string? ChildText(string space, string name) =>
        ChildrenNamed(space, name).Select(it => it.Text.Trim()).FirstOrDefault(it => it.Length > 0);

    /// <summary>All text in it.</summary>
    public string Text
    {
        get
        {
            if (_content is [string only])
            {
                return only;
            }

            StringBuilder text = new();
            WriteContent(text, asMarkup: false);
            return text.ToString();
        }
    }

    public bool HasChildElements => _content.Exists(it => it is Element);

    /// <summary>The content as HTML. Text is already HTML, and child elements are written as markup.</summary>
    public string ContentAsHtml
    {
        get
        {
            if (!HasChildElements)
            {
                return Text;
            }

            StringBuilder html = new();
            WriteContent(html, asMarkup: true);
            return html.ToString();
        }
    }

    /// <summary>The value of an inherited attribute, from this element or the nearest outer one.</summary>
    public string? InheritedAttribute(string attribute)
    {
        for (var element = this; element is not null; element = element.Parent)
        {
            if (element[attribute] is { } value)
            {
                return value;
            }
        }

        return null;
    }

    private void WriteContent(StringBuilder to, bool asMarkup)
    {
        foreach (var part in _content)
        {
            switch (part)
            {
                case string text:
                    to.Append(asMarkup ? WebUtility.HtmlEncode(text) : text);
                    break;
                case Element child when asMarkup:
                    child.WriteWithTags(to);
                    break;
                case Element child:
                    child.WriteContent(to, asMarkup);
                    break;
            }
        }
    }

    private void WriteWithTags(StringBuilder to)
    {
        to.Append('<').Append(Name);
        foreach (
            var (attribute, value) in attributes.Where(it => !it.Key.StartsWith("xmlns", StringComparison.Ordinal))
        )
        {
            to.Append(' ').Append(attribute).Append("=\"").Append(WebUtility.HtmlEncode(value)).Append('"');
        }

        to.Append('>');
        if (!VoidElements.Contains(Name))
        {
            WriteContent(to, asMarkup: true);
            to.Append("</").Append(Name).Append('>');
        }
    }
}

/// <summary>Elements of HTML without content, as far as feeds contain them.</summary>
internal static class VoidElements
{
    public static bool Contains(string name) => name is "br" or "img" or "hr" or "wbr" or "input";
}
