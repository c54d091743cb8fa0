using System.Collections.Frozen;
using System.Collections.Immutable;
using System.Text.RegularExpressions;
using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using NetworkBackend.Html.Converting.Tables;
using NetworkBackend.Html.Footnotes;

namespace NetworkBackend.Html.Converting;

/// <summary>
/// Converts HTML to Markdown, block by block. Hidden elements, trackers and scripts are left out, and pictures are
/// collected.
/// </summary>
internal sealed partial class HtmlToMarkdownConverter
{
    /// <summary>Deeper elements are reduced to their text.</summary>
    private const int MaxDepth = 60;

    /// <summary>The maximum number of alternative texts, because each is searched for in the text.</summary>
    private const int MaxDescriptions = 100;

    // csharpier-ignore
    private static readonly FrozenSet<string> nothingToRead = FrozenSet.Create(
        StringComparer.Ordinal,
        "applet", "audio", "canvas", "embed", "frame", "frameset", "head", "iframe", "math", "noembed", "noframes", "noscript", "object", "plaintext", "script",
        "select", "style", "svg", "template", "textarea", "title", "video", "xmp", "button", "form", "input", "dialog");

    // csharpier-ignore
    private static readonly FrozenSet<string> blocks = FrozenSet.Create(
        StringComparer.Ordinal,
        "p", "div", "section", "article", "header", "footer", "main", "aside", "nav", "figure", "figcaption", "address", "dl", "dt", "dd", "table", "thead",
        "tbody", "tfoot", "tr", "center",
        "fieldset", "details", "summary", "body", "html");

    private readonly ImmutableArray<TextBlock>.Builder _blocks = ImmutableArray.CreateBuilder<TextBlock>();
    private readonly ListNumbers _numbers = new();
    private InlineText _text = new();

    /// <summary>The beginning of each line of the current block, for quotations and lists.</summary>
    private string _prefix = "";

    /// <summary>
    /// The items that the next one can stand below, although it is not within them. Any other block ends them.
    /// </summary>
    private Stack<(IElement Item, int Level, string Prefix)> _openItems = new();

    private string? _mark;
    private int _headingLevel;
    private int _struck;

    /// <summary>True within preformatted text, whose line breaks readers see.</summary>
    private bool _hasLines;

    private bool _isInLink;

    /// <summary>The <see cref="HtmlStyle.SupOrSubTagName"/> of the current text.</summary>
    private string? _shift;

    /// <summary>True for the converter of a cell or a footnote.</summary>
    private bool _isNested;

    private bool _isInFootnote;

    /// <param name="baseUrl">The base URL. Without it, relative links are removed.</param>
    public HtmlToMarkdownConverter(Uri? baseUrl, bool allowsFootnotes = false) =>
        Conversion = new(baseUrl) { AllowsFootnotes = allowsFootnotes };

    private HtmlToMarkdownConverter(HtmlConversion conversion) => Conversion = conversion;

    public HtmlConversion Conversion { get; }

    public IReadOnlyList<TextBlock> Blocks
    {
        get
        {
            EndBlock();
            return _blocks;
        }
    }

    public ImmutableArray<string> PictureUrls => [.. Conversion.Pictures.Urls.Distinct()];

    /// <summary>The alternative texts of the pictures, one block each.</summary>
    public ImmutableArray<TextBlock> PictureDescriptions =>
        [.. Conversion.Pictures.AltTextBlocks.DistinctBy(it => it.Plain).Take(MaxDescriptions)];

    public void AppendBlocksFrom(INode body) => WriteChildren(body, 0);

    private static bool IsReadable(IElement element) =>
        (!nothingToRead.Contains(element.LocalName) || HtmlStyle.IsHeadingButton(element))
        && !HtmlStyle.IsHidden(element);

    private void WriteNode(INode node, int depth)
    {
        switch (node)
        {
            case IText text:
                WriteText(ShiftedDigits.ToSuperscriptOrSubscript(text.Data, _shift));
                break;
            case IElement element when depth >= MaxDepth:
                WriteText(element.TextContent);
                break;
            case IElement element when IsReadable(element):
                var outer = _shift;
                _shift = HtmlStyle.SupOrSubTagName(element) ?? outer;
                WriteWithStrikethrough(element, depth);
                _shift = outer;
                break;
        }
    }

    /// <summary>
    /// Struck-out text is no longer valid, so its marks continue in the next block. Other emphasis does not.
    /// </summary>
    private void WriteWithStrikethrough(IElement element, int depth)
    {
        if (!HtmlStyle.IsStruckOut(element))
        {
            WriteElement(element, depth);
            return;
        }

        _struck++;
        _text.BeginMark(InlineMark.Struck);
        WriteElement(element, depth);
        _text.EndMark(InlineMark.Struck);
        _struck--;
    }

    private void WriteElement(IElement element, int depth)
    {
        switch (element.LocalName)
        {
            case "br":
                WriteLineBreak();
                break;
            case "hr":
                EndBlock();
                break;
            case "img":
                WriteText(Conversion.Pictures.Add(element));
                break;
            case "a":
                WriteLink(element, depth);
                break;
            case "b" or "strong":
                WriteEmphasis(InlineMark.Bold, element, depth);
                break;
            case "i" or "em":
                WriteEmphasis(InlineMark.Italic, element, depth);
                break;
            case "h1" or "h2" or "h3" or "h4" or "h5" or "h6":
            case "p" or "div" when HtmlStyle.IsHeading(element):
                EndBlock();
                _headingLevel = HtmlStyle.HeadingLevel(element);
                WriteBlock(element, "### ", depth);
                break;
            case "p" when ListLabels.HasLabelInText(element) && _mark is null:
                WriteBlock(element, _prefix + ListLabels.IndentBeforeLabel(element), depth);
                break;
            case "pre":
                WritePreformatted(element, depth);
                break;
            case "blockquote":
                WriteWithLinePrefix("> ", null, element, depth);
                _openItems.Clear();
                break;
            case "ul" or "ol":
                WriteListItems(element, level: 1, depth);
                break;
            case "li":
                WriteWithLinePrefix("  ", "- ", element, depth);
                break;
            case "table" when element is IHtmlTableElement table:
                WriteTable(table, depth);
                break;
            case FootnoteHtml.Element when FootnoteHtml.IsFootnote(element):
                WriteFootnote(element, depth);
                break;
            case "td" or "th":
                WriteChildren(element, depth);
                WriteText(" ");
                break;
            case var name when blocks.Contains(name):
                WriteBlock(element, null, depth);
                break;
            default:
                WriteChildren(element, depth);
                break;
        }
    }

    private void WriteChildren(INode node, int depth)
    {
        foreach (var child in node.ChildNodes)
        {
            WriteNode(child, depth + 1);
        }
    }

    private void WriteBlock(IElement element, string? mark, int depth)
    {
        EndBlock();
        _mark = mark ?? _mark;
        WriteChildren(element, depth);
        EndBlock();
        _mark = mark is null ? _mark : null;
    }

    private void WriteTable(IHtmlTableElement table, int depth)
    {
        EndBlock();
        if (Conversion.HasRefusedTable)
        {
            return;
        }

        if (!LayoutTables.IsLayout(table))
        {
            WriteDataTable(table, depth);
            return;
        }

        if (LayoutTables.CountRowsWithSeveralTexts(table) > 0)
        {
            Conversion.Losses.Add(ConversionLoss.LayoutTable);
        }

        WriteBlock(table, null, depth);
    }

    private void WriteDataTable(IHtmlTableElement table, int depth)
    {
        if (table.Caption is { } caption)
        {
            WriteBlock(caption, null, depth);
        }

        if (_isNested)
        {
            Conversion.Losses.Add(ConversionLoss.NestedTable);
        }

        var converted = new MarkdownTable(Conversion, cell => ConvertNested(cell, depth + 1)).Convert(table, _isNested);
        if (converted is null)
        {
            Conversion.Losses.Add(ConversionLoss.RefusedTable);
        }
        else if (converted.Plain.Length > 0)
        {
            Add(converted.Markdown.Split('\n'), converted.Plain);
        }
    }

    private void WriteFootnote(IElement element, int depth)
    {
        if (!Conversion.AllowsFootnotes || _isInFootnote)
        {
            Conversion.Losses.Add(ConversionLoss.FootnoteAsText);
            WriteText(" (");
            WriteChildren(element, depth);
            WriteText(")");
        }
        else if (ConvertNested(element, depth) is { Plain.Length: > 0 } note)
        {
            Conversion.Footnotes.Add(note);
            _text.Add($"{HtmlConversion.FootnoteMark}");
        }
    }

    /// <summary>Converts the content of a cell or a footnote to one line.</summary>
    private TextBlock ConvertNested(IElement element, int depth)
    {
        var isStruckOut =
            _struck > 0 || HtmlStyle.IsStruckOut(element) || HtmlStyle.IsStruckOut(element.ParentElement!);
        HtmlToMarkdownConverter nested = new(Conversion)
        {
            _isNested = true,
            _isInFootnote = _isInFootnote || FootnoteHtml.IsFootnote(element),
            _struck = isStruckOut ? 1 : 0,
        };
        if (!HtmlStyle.IsHidden(element))
        {
            nested.WriteBlock(element, null, depth);
        }

        return TextBlock.JoinAsLines(nested.Blocks);
    }

    private void WritePreformatted(IElement element, int depth)
    {
        var outer = _hasLines;
        _hasLines = true;
        WriteBlock(element, null, depth);
        _hasLines = outer;
    }

    private void WriteListItems(IElement list, int level, int depth)
    {
        EndBlock();
        foreach (var child in list.ChildNodes)
        {
            switch (child)
            {
                case IElement { LocalName: "li" } item when !HtmlStyle.IsHidden(item):
                    WriteListItem(list, item, HtmlStyle.ListLevel(item) ?? level, depth + 1);
                    break;

                // Google Docs and mail programs put a list beside the item that it belongs to.
                case IElement { LocalName: "ul" or "ol" } inner
                    when depth < MaxDepth && !HtmlStyle.IsHidden(inner) && !HtmlStyle.IsStruckOut(inner):
                    WriteListItems(inner, level + 1, depth + 1);
                    break;
                default:
                    WriteNode(child, depth + 1);
                    break;
            }
        }
    }

    /// <summary>Writes an item below the last one of a lower level.</summary>
    private void WriteListItem(IElement list, IElement item, int level, int depth)
    {
        EndBlock();
        while (_openItems.TryPeek(out var last) && (last.Level >= level || ListLabels.IsNumberedHeading(item)))
        {
            _openItems.Pop();
        }

        var outer = _prefix;
        var blocksBefore = _blocks.Count;
        _prefix = _openItems.TryPeek(out var parent) ? parent.Prefix : outer;
        var mark = list.LocalName == "ol" ? _numbers.NumberingOf(list, parent.Item, _prefix).NextMarker(item) : "- ";
        string indent = new(' ', mark.Length);
        if (ListLabels.HasLabelInText(item))
        {
            mark = ListLabels.IndentBeforeLabel(item);
            indent = "";
        }

        WriteWithLinePrefix(indent, mark, item, depth);
        if (_blocks.Count > blocksBefore && _prefix.Length < MaxDepth)
        {
            _openItems.Push((item, level, _prefix + indent));
        }

        _prefix = outer;
    }

    private void WriteWithLinePrefix(string prefix, string? mark, IElement element, int depth)
    {
        EndBlock();
        var outer = _prefix;
        if (outer.Length < 2 * MaxDepth)
        {
            _mark = mark is null ? null : outer + mark;
            _prefix = outer + prefix;
        }

        var outerItems = _openItems;
        _openItems = new();
        WriteChildren(element, depth);
        EndBlock();
        _prefix = outer;
        _mark = null;
        _openItems = outerItems;
    }

    /// <summary>Marks emphasis, unless it continues in another block, which Markdown does not support.</summary>
    private void WriteEmphasis(InlineMark mark, IElement element, int depth)
    {
        var text = _text;
        text.BeginMark(mark);
        WriteChildren(element, depth);
        if (_text == text)
        {
            text.EndMark(mark);
        }
    }

    private void WriteLink(IElement link, int depth)
    {
        var reference = link.GetAttribute("href");
        if (LinkCleaner.IsShareButton(reference))
        {
            return;
        }

        var address = _isInLink ? null : LinkCleaner.ResolveWithoutTracking(reference, Conversion.BaseUrl);
        var text = _text;
        var place = _text.BeginMark(InlineMark.Link);
        var pictures = Conversion.Pictures.Count;
        var isInLink = _isInLink;
        _isInLink |= address is not null;
        WriteChildren(link, depth);
        _isInLink = isInLink;
        if (address is null || _text != text || text.ToPlainText(place).Length == 0)
        {
            text.RemoveMarkAt(place);
            Conversion.Pictures.LinkAltTextsFromIndex(pictures, address);
            return;
        }

        text.EndLink(address);
    }

    private void WriteText(string data)
    {
        if (!_hasLines)
        {
            WriteCollapsedText(data);
            return;
        }

        foreach (var (i, line) in data.Split('\n').Index())
        {
            if (i > 0)
            {
                WriteLineBreak();
            }

            WriteCollapsedText(line);
        }
    }

    private void WriteCollapsedText(string data)
    {
        var text = WhiteSpacePattern()
            .Replace(new string([.. data.Where(c => !char.IsControl(c) || c is '\n' or '\r' or '\t')]), " ");
        text = text.Replace(HtmlConversion.FootnoteMark, '¶'); // a rare form of the same sign
        text = TypedLinks.RemoveReaders(text);
        text = char.IsWhiteSpace(_text.LastCharacter) ? text.TrimStart(' ') : text;
        if (_isInLink)
        {
            _text.Add(text);
        }
        else
        {
            _text.AddAndLinkUrls(text);
        }
    }

    /// <summary>One break is a new line, two are a new paragraph.</summary>
    private void WriteLineBreak()
    {
        if (_text.IsEmpty)
        {
            return;
        }

        if (_text.LastCharacter == '\n')
        {
            EndBlock();
        }
        else
        {
            _text.Add("\n");
        }
    }

    /// <summary>Ends the current block and begins the next one.</summary>
    private void EndBlock()
    {
        var text = _text;
        _text = new();
        for (var i = 0; i < _struck; i++)
        {
            text.EndMark(InlineMark.Struck);
            _text.BeginMark(InlineMark.Struck);
        }

        if (text.IsEmpty || Conversion.HasRefusedTable)
        {
            return;
        }

        var markdown = text.ToMarkdown(_isNested).Trim();
        while (markdown.EndsWith('\\') && !markdown.EndsWith(@"\\", StringComparison.Ordinal))
        {
            markdown = markdown[..^1].TrimEnd();
        }

        var isHeading = _mark == "### ";
        var lines = isHeading ? [markdown.Replace("\\\n", " ", StringComparison.Ordinal)] : markdown.Split('\n');
        Add([.. lines.Select(it => MarkdownSyntax.EscapeLineStart(it.TrimStart()))], text.ToPlainText());
    }

    private void Add(string[] lines, string plain)
    {
        var first = _mark switch
        {
            null => _prefix,
            "### " => _prefix + _mark,
            _ => _mark,
        };
        _blocks.Add(
            new(first + string.Join($"\n{_prefix}", lines), plain)
            {
                HeadingLevel = _mark == "### " ? _headingLevel : 0,
            }
        );
        _openItems.Clear();
        _mark = null;
    }

    [GeneratedRegex(@"[\s\u200B\u2028\u2029]+")]
    private static partial Regex WhiteSpacePattern();
}
