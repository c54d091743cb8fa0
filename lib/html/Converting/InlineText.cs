using System.Text;

namespace NetworkBackend.Html.Converting;

/// <summary>
/// Formatting of a part of a text. The character of each value begins it, and the next character ends it. Texts never
/// contain these characters.
/// </summary>
internal enum InlineMark
{
    Bold = 0xE000,
    Italic = 0xE002,
    Struck = 0xE004,
    Link = 0xE006,
}

/// <summary>
/// The text of a block while it is parsed, with formatting marks in it. They are converted to Markdown at the end, when
/// their neighbours are known.
/// </summary>
internal sealed class InlineText
{
    /// <summary>Replaces a removed mark.</summary>
    public const char Nothing = '\0';

    private const char FirstMark = (char)InlineMark.Bold;
    private const char LastMark = (char)(InlineMark.Link + 1);

    private readonly List<char> _characters = [];
    private readonly List<string> _addresses = [];

    /// <summary>True for a character that begins or ends formatting.</summary>
    public static bool IsFormattingMark(char c) => c is >= FirstMark and <= LastMark;

    /// <summary>The last character of the text; a line feed if it is empty.</summary>
    public char LastCharacter { get; private set; } = '\n';

    /// <summary>True while there is only white space.</summary>
    public bool IsEmpty { get; private set; } = true;

    /// <summary>Adds text. A line feed is a line break.</summary>
    public void Add(string text)
    {
        foreach (var c in text.Where(c => c != Nothing && !IsFormattingMark(c)))
        {
            _characters.Add(c);
            LastCharacter = c;
            IsEmpty &= char.IsWhiteSpace(c);
        }
    }

    /// <summary>Adds text, and turns the URLs in it into links.</summary>
    public void AddAndLinkUrls(string text)
    {
        var from = 0;
        foreach (var (place, address) in MarkdownSyntax.FindUrls(text))
        {
            Add(text[from..place.Start.Value]);
            BeginMark(InlineMark.Link);
            Add(text[place]);
            EndLink(address);
            from = place.End.Value;
        }

        Add(text[from..]);
    }

    /// <summary>Begins formatting, and returns its index.</summary>
    public int BeginMark(InlineMark mark)
    {
        _characters.Add((char)mark);
        return _characters.Count - 1;
    }

    public void EndMark(InlineMark mark) => _characters.Add((char)(mark + 1));

    /// <summary>Ends a link.</summary>
    public void EndLink(string address)
    {
        _addresses.Add(address);

        // A link's text loses its last space or line break, which must still separate it from the next word.
        var end = _characters.FindLastIndex(it => !char.IsWhiteSpace(it)) + 1;
        _characters.Insert(end, (char)(InlineMark.Link + 1));
    }

    /// <summary>Removes the beginning of formatting at an index.</summary>
    public void RemoveMarkAt(int place) => _characters[place] = Nothing;

    /// <summary>The text from an index on, without marks.</summary>
    public string ToPlainText(int from = 0) => ToPlainText(_characters, from, _characters.Count);

    /// <summary>The text as Markdown, with a backslash at each line break.</summary>
    /// <param name="isNested">True in a cell or a footnote, where no line can begin a list.</param>
    public string ToMarkdown(bool isNested = false)
    {
        RemoveUnclosedLinks();
        EmphasisMarks.RepositionOrRemoveMarks(_characters);
        var markdown = Render();
        if (!_characters.Any(IsBoldOrItalic) || RendersSameVisibleText(WithoutLastBreak(markdown), isNested))
        {
            return markdown;
        }

        // Emphasis inside of a word with other formatting can be impossible in Markdown. Then all emphasis is removed,
        // so that readers see no asterisks.
        for (var i = 0; i < _characters.Count; i++)
        {
            _characters[i] = IsBoldOrItalic(_characters[i]) ? Nothing : _characters[i];
        }

        return Render();
    }

    private string Render()
    {
        StringBuilder markdown = new();
        WriteMarkdown(markdown, 0, _characters.Count, new Queue<string>(_addresses));
        return markdown.ToString();
    }

    /// <summary>True if the rendered Markdown shows exactly the plain text.</summary>
    private bool RendersSameVisibleText(string markdown, bool isNested)
    {
        var lines = isNested
            ? $"<br>{markdown.Replace("\\\n", "<br>", StringComparison.Ordinal)}"
            : string.Join('\n', markdown.Split('\n').Select(MarkdownSyntax.EscapeLineStart));
        var shown = HtmlSanitizer.RenderMarkdownAsPlainText(lines);
        return WithoutWhiteSpace(shown).SequenceEqual(WithoutWhiteSpace(ToPlainText()));
    }

    private static IEnumerable<char> WithoutWhiteSpace(string text) => text.Where(it => !char.IsWhiteSpace(it));

    private static bool IsBoldOrItalic(char c) => c is >= (char)InlineMark.Bold and <= (char)(InlineMark.Italic + 1);

    /// <summary>Removes links that do not end in this block.</summary>
    private void RemoveUnclosedLinks()
    {
        var isEnded = false;
        for (var i = _characters.Count - 1; i >= 0; i--)
        {
            if (_characters[i] == (char)(InlineMark.Link + 1))
            {
                isEnded = true;
            }
            else if (_characters[i] == (char)InlineMark.Link)
            {
                _characters[i] = isEnded ? _characters[i] : Nothing;
                isEnded = false;
            }
        }
    }

    private static string ToPlainText(List<char> characters, int from, int to)
    {
        StringBuilder plain = new();
        for (var i = from; i < to; i++)
        {
            if (characters[i] != Nothing && !IsFormattingMark(characters[i]))
            {
                plain.Append(characters[i]);
            }
        }

        return plain.ToString().Trim();
    }

    /// <param name="to">The result.</param>
    /// <param name="from">The first index.</param>
    /// <param name="end">The index after the last one.</param>
    /// <param name="addresses">The URLs of the remaining links; null inside of a link.</param>
    private void WriteMarkdown(StringBuilder to, int from, int end, Queue<string>? addresses)
    {
        StringBuilder text = new();
        for (var i = from; i < end; i++)
        {
            var c = _characters[i];
            if (c != '\n' && !IsFormattingMark(c))
            {
                if (c != Nothing)
                {
                    text.Append(c);
                }

                continue;
            }

            to.Append(MarkdownSyntax.Escape(text.ToString()));
            text.Clear();
            if (c != (char)InlineMark.Link)
            {
                to.Append(Render(c));
                continue;
            }

            var close = _characters.IndexOf((char)(InlineMark.Link + 1), i);
            StringBuilder within = new();
            WriteMarkdown(within, i + 1, close, null);
            MarkdownSyntax.AppendLink(
                to,
                MarkdownSyntax.FormatLink(
                    WithoutLastBreak(within.ToString()),
                    ToPlainText(_characters, i, close),
                    addresses!.Dequeue()
                )
            );
            i = close;
        }

        to.Append(MarkdownSyntax.Escape(text.ToString()));
    }

    /// <summary>
    /// Removes final line breaks. Their backslash would show, or escape the closing bracket of a link.
    /// </summary>
    private static string WithoutLastBreak(string markdown)
    {
        while (markdown.EndsWith("\\\n", StringComparison.Ordinal))
        {
            markdown = markdown[..^2];
        }

        return markdown;
    }

    private static string Render(char mark)
    {
        if (mark == '\n')
        {
            return "\\\n";
        }

        return (InlineMark)(mark & ~1) switch
        {
            InlineMark.Bold => "**",
            InlineMark.Italic => "*",
            InlineMark.Struck => "~~",
            _ => "",
        };
    }
}
