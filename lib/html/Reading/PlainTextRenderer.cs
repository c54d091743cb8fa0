using System.Globalization;
using System.Net;
using System.Text;

namespace NetworkBackend.Html.Reading;

/// <summary>
/// Converts sanitised HTML to plain text, line by line. List items keep their numbers; struck-out text is removed,
/// because it would read as valid. Supports only the output of <see cref="SanitizedHtmlWriter"/>. One instance per
/// text.
/// </summary>
internal sealed class PlainTextRenderer
{
    private readonly StringBuilder _text = new();

    /// <summary>The number of the next item in each open list; null for unordered lists.</summary>
    private readonly Stack<int?> _lists = new();

    private int _struckOut;

    /// <summary>The open <c>sup</c> or <c>sub</c>. Null after a letter, so that the search finds "CO2".</summary>
    private string? _shift;

    /// <summary>
    /// The position after the number of the current item; the item's text continues on the same line.
    /// </summary>
    private int _item = -1;

    private int _lineStart;

    /// <summary>Where the first line with struck-out words begins; null if there is none.</summary>
    private int? _firstStruckOutLine;

    private PlainTextRenderer() { }

    public static string Render(string safeHtml) => Read(safeHtml)._text.ToString();

    /// <summary>
    /// Ends with "…" before the first line with struck-out words. Without them, a remark such as "cancelled" would seem
    /// to be about the line above.
    /// </summary>
    public static string RenderUntilStruckOut(string safeHtml)
    {
        var renderer = Read(safeHtml);
        var text = renderer._text.ToString();
        return renderer._firstStruckOutLine is { } end ? $"{text[..end]}…" : text;
    }

    private static PlainTextRenderer Read(string safeHtml)
    {
        PlainTextRenderer renderer = new();
        for (var at = 0; at < safeHtml.Length; )
        {
            var isTag = safeHtml[at] == '<';
            var end = safeHtml.IndexOf(isTag ? '>' : '<', at);
            if (end < 0)
            {
                end = safeHtml.Length;
            }
            else if (isTag)
            {
                end++;
            }

            if (isTag)
            {
                renderer.ApplyTag(safeHtml.AsSpan(at + 1, end - at - 2));
            }
            else
            {
                renderer.AppendText(
                    ShiftedDigits.ToSuperscriptOrSubscript(WebUtility.HtmlDecode(safeHtml[at..end]), renderer._shift)
                );
            }

            at = end;
        }

        return renderer;
    }

    private void ApplyTag(ReadOnlySpan<char> tag)
    {
        var space = tag.IndexOf(' ');
        switch (space < 0 ? tag : tag[..space])
        {
            case "del" or "s":
                _struckOut++;
                break;
            case "/del" or "/s":
                _struckOut--;
                break;
            case "sup" or "sub" when _text.Length == 0 || !char.IsLetter(_text[^1]):
                _shift = tag.ToString();
                break;
            case "/sup" or "/sub":
                _shift = null;
                break;
            case "ol":
                EndLine();
                _lists.Push(
                    tag.IndexOf("start=\"") is >= 0 and var start
                        ? int.Parse(tag[(start + 7)..^1], CultureInfo.InvariantCulture)
                        : 1
                );
                break;
            case "ul":
                EndLine();
                _lists.Push(null);
                break;
            case "/ol" or "/ul":
                _lists.TryPop(out _);
                break;
            case "li":
                EndLine();
                if (_lists.TryPop(out var number))
                {
                    AppendText(
                        number is { } ordinal ? string.Create(CultureInfo.InvariantCulture, $"{ordinal}. ") : ""
                    );
                    _lists.Push(number + 1);
                    _item = _text.Length;
                }

                break;
            case "/td" or "/th":
                AppendText(" ");
                break;
            case "br" or "hr" or "p" or "table" or "pre" or "blockquote":
            case "/p" or "/li" or "/tr" or "/pre" or "/dt" or "/dd" or "/blockquote" or ['/', 'h', _]:
                EndLine();
                break;
        }
    }

    private void AppendText(string words)
    {
        if (_struckOut == 0)
        {
            _text.Append(_text.Length == 0 || _text[^1] == '\n' ? words.TrimStart('\n') : words);
        }
        else if (!string.IsNullOrWhiteSpace(words))
        {
            _firstStruckOutLine ??= _lineStart;
        }
    }

    private void EndLine()
    {
        if (_text.Length == 0 || _text.Length == _item)
        {
            return;
        }

        if (_text[^1] != '\n')
        {
            _text.Append('\n');
        }

        _lineStart = _text.Length;
    }
}
