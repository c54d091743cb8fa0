namespace NetworkBackend.Formats.FeedParsing.Reading.Markup;

/// <summary>Builds a tree of elements from markup with missing, wrong or superfluous tags.</summary>
internal sealed class ElementTree(FlawList flaws)
{
    /// <summary>The maximum depth. Inner elements are read as text.</summary>
    public const int MaxDepth = 64;

    private const int MaxElements = 500_000;

    private readonly List<(Element Element, string Tag)> _open =
    [
        (new Element(parent: null, "", "", attributes: []), ""),
    ];
    private readonly Dictionary<string, int> _openTags = new(StringComparer.Ordinal);

    /// <summary>The number of open elements beyond the maximum depth, by tag.</summary>
    private readonly Dictionary<string, int> _tooDeep = new(StringComparer.Ordinal);

    private int _count;

    private Element InnermostOpenElement => _open[^1].Element;

    /// <summary>An element without a name that contains all top-level elements.</summary>
    public static Element Parse(string text, FlawList flaws)
    {
        ElementTree tree = new(flaws);
        MarkupReader reader = new(text, flaws, asHtml: false);
        while (reader.ReadToken() is { } token)
        {
            if (!tree.AddTokenWithinElementLimit(token))
            {
                flaws.Add(
                    FlawCodes.TooManyElements,
                    $"The feed has more than {MaxElements} elements; the others were ignored."
                );
                break;
            }
        }

        return tree.FinishTree();
    }

    private bool AddTokenWithinElementLimit(MarkupToken token)
    {
        switch (token.Kind)
        {
            case MarkupKind.Text:
                InnermostOpenElement.Add(token.Value);
                return true;
            case MarkupKind.End:
                CloseElement(token.Value);
                return true;
            default:
                OpenElement(token);
                return _count++ < MaxElements;
        }
    }

    private Element FinishTree()
    {
        if (_open.Count > 1)
        {
            flaws.Add(FlawCodes.CutOff, "The feed ends before its end; what there is was read.");
        }

        return _open[0].Element;
    }

    private void OpenElement(MarkupToken token)
    {
        CloseElementsThatCannotContain(token.Value);
        if (_open.Count > MaxDepth)
        {
            flaws.Add(
                FlawCodes.TooDeep,
                $"The feed is nested deeper than {MaxDepth} elements; what is deeper was read as text."
            );
            if (!token.IsSelfClosing)
            {
                _tooDeep[token.Value] = _tooDeep.GetValueOrDefault(token.Value) + 1;
            }

            return;
        }

        var element = FeedNamespaces.CreateElement(InnermostOpenElement, token, flaws);
        InnermostOpenElement.Add(element);
        if (!token.IsSelfClosing && !VoidElements.Contains(element.Name))
        {
            _open.Add((element, token.Value));
            _openTags[token.Value] = _openTags.GetValueOrDefault(token.Value) + 1;
        }
    }

    private void CloseElement(string tag)
    {
        if (_tooDeep.TryGetValue(tag, out var deep) && deep > 0)
        {
            _tooDeep[tag] = deep - 1;
            return;
        }

        if (_openTags.GetValueOrDefault(tag) == 0)
        {
            if (!VoidElements.Contains(tag))
            {
                flaws.Add(FlawCodes.Unclosed, "The feed closes an element that is not open.");
            }

            return;
        }

        _tooDeep.Clear();
        if (_open[^1].Tag != tag)
        {
            flaws.Add(FlawCodes.Unclosed, "An element of the feed is not closed; it was closed with what it is in.");
        }

        while (PopOpenTag() != tag) { }
    }

    /// <summary>
    /// Closes elements that cannot contain the next one: items are never nested, and neither are the text elements of
    /// an item.
    /// </summary>
    private void CloseElementsThatCannotContain(string tag)
    {
        if (tag is "item" or "entry" && _openTags.GetValueOrDefault(tag) > 0)
        {
            CloseElement(tag);
        }
        else if (IsItemField(tag) && HoldsOnlyText(_open[^1].Tag) && !_open[^1].Element.HasChildElements)
        {
            flaws.Add(FlawCodes.Unclosed, "An element of the feed is not closed; it was closed where the next begins.");
            PopOpenTag();
        }
    }

    private static bool HoldsOnlyText(string tag) =>
        tag
            is "title"
                or "link"
                or "guid"
                or "pubdate"
                or "id"
                or "updated"
                or "published"
                or "category"
                or "description"
                or "summary";

    private string PopOpenTag()
    {
        var tag = _open[^1].Tag;
        _open.RemoveAt(_open.Count - 1);
        _openTags[tag]--;
        return tag;
    }

    private static bool IsItemField(string tag) =>
        tag
            is "title"
                or "link"
                or "guid"
                or "pubdate"
                or "description"
                or "id"
                or "updated"
                or "published"
                or "summary"
                or "content"
                or "author"
                or "category"
                or "enclosure"
                or "content:encoded"
                or "dc:creator"
                or "dc:date"
                or "item"
                or "entry";
}
