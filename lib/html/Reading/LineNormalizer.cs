using System.Text.RegularExpressions;

namespace NetworkBackend.Html.Reading;

/// <summary>
/// Rewrites typed lines so that Markdown parses them as intended: bullets from Word and e-mail become list items,
/// indented lines stay lines, underlined lines become headings, and marks that are also common in plain text
/// (<c>&gt;18 år</c>, <c>~~~~~</c>, <c>[NB]: husk</c>) are escaped. Fenced code is unchanged. One instance per text.
/// </summary>
internal sealed partial class LineNormalizer
{
    /// <summary>The indentation, in columns, at which Markdown starts a code block.</summary>
    private const int CodeIndent = 4;

    private const int MaxHeadingLength = 120;

    private readonly List<string> _written = [];
    private readonly string[] _lines;
    private readonly LinkDefinitions _definitions;

    /// <summary>The closing fence of the current code block; null outside of one.</summary>
    private string? _fence;

    private ListMarker? _list;

    /// <summary>The indentation of the whole list, which is removed from its lines.</summary>
    private int _listIndent;

    private LineNormalizer(string text)
    {
        _lines = text.Split('\n');
        _definitions = new(text);
    }

    /// <summary>Converts a text to Markdown with LF line endings.</summary>
    public static string AsMarkdown(string text)
    {
        LineNormalizer normalizer = new(text.ReplaceLineEndings("\n"));
        for (var i = 0; i < normalizer._lines.Length; i++)
        {
            normalizer.NormaliseAndAppendLine(i);
        }

        return string.Join('\n', normalizer._written);
    }

    private void NormaliseAndAppendLine(int at)
    {
        var line = _lines[at];
        if (_fence is not null)
        {
            var marks = line.Trim(' ', '\t', '>');
            if (marks.Length >= _fence.Length && marks.All(it => it == '`'))
            {
                _fence = null;
            }

            _written.Add(line);
        }
        else if (CodeFencePattern().Match(line) is { Success: true } opening)
        {
            _fence = opening.Groups["ticks"].Value;
            _written.Add(line);
        }
        else if (string.IsNullOrWhiteSpace(line))
        {
            _written.Add("");
        }
        else if (!TryConvertUnderlinedHeading(at))
        {
            _written.Add(NormaliseIndentAndMarks(line, at));
        }
    }

    /// <summary>
    /// Converts a single line that is fully underlined to a heading. Two hyphens, or a few below a long line, are a
    /// signature or a separator instead.
    /// </summary>
    private bool TryConvertUnderlinedHeading(int at)
    {
        var line = _lines[at].AsSpan().Trim();
        var isUnderline = line.Length >= 3 && line[0] is '=' or '-' && !line.ContainsAnyExcept(line[0]);
        if (at == 0 || !isUnderline || (at > 1 && !string.IsNullOrWhiteSpace(_lines[at - 2])))
        {
            return false;
        }

        var title = _written[^1];
        var isWhole = line[0] == '=' || line.Length >= title.Length - 2;
        if (
            !isWhole
            || title.Length is 0 or > MaxHeadingLength
            || !char.IsLetterOrDigit(title[0])
            || ListMarker.NumberedItemPattern().IsMatch(title)
            || title.Contains('|', StringComparison.Ordinal)
        )
        {
            return false;
        }

        _written[^1] = $"{(line[0] == '=' ? "#" : "##")} {title}";
        return true;
    }

    /// <summary>
    /// Returns a line with the indentation that Markdown expects: list items by the level of their bullets, and
    /// indented lines outside of lists at the margin.
    /// </summary>
    private string NormaliseIndentAndMarks(string line, int at)
    {
        var indent = IndentWidth(line);
        if (DateRangePattern().Match(line) is { Success: true } range)
        {
            return line.Insert(range.Length, @"\");
        }

        if (ListMarker.Parse(line) is { } bullet)
        {
            _listIndent = _list is null ? indent : _listIndent;
            _list ??= bullet;
            return bullet.IsNonMarkdownBullet ? bullet.ToMarkdownItem(_list) : RemoveListIndent(line, indent);
        }

        if (_list is not null && indent == 0 && EndsListItem(line, at))
        {
            _written.Add("");
            _list = null;
        }

        var continuesItem =
            _list is not null && (indent >= 2 || (at > 0 && !string.IsNullOrWhiteSpace(_lines[at - 1])));
        if (continuesItem)
        {
            return EscapeLiteralMarks(RemoveListIndent(line, indent), at);
        }

        _list = null;
        return EscapeLiteralMarks(indent < CodeIndent ? line : line.TrimStart(), at);
    }

    /// <summary>
    /// True if a line directly below a list item starts a new paragraph. Markdown would append it to the item.
    /// </summary>
    private bool EndsListItem(string line, int at) =>
        at > 0
        && ListMarker.Parse(_lines[at - 1]) is not null
        && !ListFilter.StartsWithDate(_lines[at - 1])
        && !char.IsLower(line.FirstOrDefault(char.IsLetterOrDigit));

    private string RemoveListIndent(string line, int indent) =>
        _listIndent < CodeIndent ? line : new string(' ', Math.Max(0, indent - _listIndent)) + line.TrimStart();

    /// <summary>Escapes marks that are used as plain text.</summary>
    private string EscapeLiteralMarks(string line, int at)
    {
        if (GreaterThanNumberPattern().IsMatch(line) && !IsBlockQuoteLine(at - 1) && !IsBlockQuoteLine(at + 1))
        {
            return line.Replace(">", @"\>", StringComparison.Ordinal);
        }

        if (TildesPattern().IsMatch(line))
        {
            return line.Replace("~", @"\~", StringComparison.Ordinal);
        }

        return _definitions.IsTextResemblingDefinition(line)
            ? line.Insert(line.IndexOf('[', StringComparison.Ordinal), @"\")
            : line;
    }

    private bool IsBlockQuoteLine(int at) =>
        at >= 0
        && at < _lines.Length
        && _lines[at].AsSpan().TrimStart().StartsWith(">")
        && !GreaterThanNumberPattern().IsMatch(_lines[at]);

    private static int IndentWidth(string line)
    {
        var column = 0;
        foreach (var letter in line)
        {
            if (letter is not (' ' or '\t' or '\u00A0'))
            {
                break;
            }

            column += letter == '\t' ? CodeIndent - (column % CodeIndent) : 1;
        }

        return column;
    }

    [GeneratedRegex(
        @"^\s*(?:>\s*|[-*+]\s+|[0-9]{1,9}[.)]\s+)*(?<ticks>`{3,})[^`]*$",
        RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking
    )]
    private static partial Regex CodeFencePattern();

    /// <summary>Matches a range of dates, which is not a nested list.</summary>
    [GeneratedRegex(@"^\s*[0-9]{1,2}(?=\.\s+[-+*]\s+[0-9])")]
    private static partial Regex DateRangePattern();

    /// <summary>Matches "more than" before a number, which is not a quotation.</summary>
    [GeneratedRegex(
        @"^\s*>(?:[0-9]|=|\s?[0-9]+\s*(?:år|kr|%|pers|stk|timer|min|dager|,-))",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex GreaterThanNumberPattern();

    [GeneratedRegex(@"^\s*~{3,}")]
    private static partial Regex TildesPattern();
}
