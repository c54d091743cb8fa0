using System.Text;
using System.Text.RegularExpressions;

namespace NetworkBackend.Html.Converting;

/// <summary>Joins lines that ended only because the page was full, as in text that is copied from a PDF.</summary>
/// <remarks>This happens once, when the text is pasted, because stored texts must keep their looks.</remarks>
internal sealed partial class PrintedLines
{
    /// <summary>In characters: a page with two columns.</summary>
    private const int MinColumnWidth = 40;

    /// <summary>Narrower lines can be verse, and need more evidence.</summary>
    private const int MinPageWidth = 60;

    private const int MaxPageWidth = 160;
    private const int MinWrapsInColumn = 3;

    /// <summary>Letters differ in width, so a full line can have fewer than the longest one.</summary>
    private const double MinShareOfWidth = 0.85;

    private readonly string[] _lines;
    private readonly int _width;

    private PrintedLines(string passage)
    {
        _lines = passage.Split('\n');
        _width = _lines.Max(it => it.Trim().Length);
    }

    /// <param name="text">Plain text with line feeds.</param>
    public static string Unwrap(string text) => string.Join("\n\n", text.Split("\n\n").Select(UnwrapPassage));

    private static string UnwrapPassage(string passage)
    {
        PrintedLines lines = new(passage);
        return lines.IsWrappedProse() ? lines.JoinIntoParagraphs() : passage;
    }

    private bool IsWrappedProse()
    {
        var wraps = _lines.Where((line, index) => BreaksSentence(index) && !line.TrimEnd().EndsWith(',')).Count();
        return _width switch
        {
            < MinColumnWidth or > MaxPageWidth => false,
            < MinPageWidth => wraps >= MinWrapsInColumn && _lines.Any(it => ProsePattern().IsMatch(it)),
            _ => wraps > 0 && _lines.Any(it => it.Contains('.', StringComparison.Ordinal)),
        };
    }

    private string JoinIntoParagraphs()
    {
        StringBuilder text = new();
        foreach (var (index, written) in _lines.Index())
        {
            var line = IsWrapped(index - 1) ? written.TrimStart() : written;
            if (IsWrapped(index))
            {
                text.Append(PrepareToContinue(line.TrimEnd(), _lines[index + 1].TrimStart()));
            }
            else
            {
                text.Append(line).Append(BreakAfter(index));
            }
        }

        return text.ToString();
    }

    private string BreakAfter(int index)
    {
        if (index == _lines.Length - 1)
        {
            return "";
        }

        var isBesideParagraph = IsWrapped(index - 1) || IsWrapped(index + 1);
        return isBesideParagraph && !OwnLinePattern().IsMatch(_lines[index + 1]) ? "\n\n" : "\n";
    }

    /// <summary>Before a capital letter or a digit, a full line goes on only amid others that do.</summary>
    private bool IsWrapped(int index)
    {
        if (!IsFull(index))
        {
            return false;
        }

        return _lines[index].TrimEnd() is [.., '.' or '!' or '?' or ':']
            ? BreaksSentence(index) || BreaksSentence(index + 1)
            : BreaksSentence(index - 1) || BreaksSentence(index) || BreaksSentence(index + 1);
    }

    private bool BreaksSentence(int index) =>
        IsFull(index) && char.IsLower(_lines[index + 1].FirstOrDefault(char.IsLetterOrDigit));

    /// <summary>True if the line had no room for the first word of the next one.</summary>
    private bool IsFull(int index)
    {
        if (index < 0 || index + 1 >= _lines.Length)
        {
            return false;
        }

        var line = _lines[index].Trim();
        var next = _lines[index + 1].Trim();
        var isMarkup = line is ['#' or '|', ..] or [.., '\\'];
        var lengthWithWord = line.Length + 1 + next.Split(' ')[0].Length;
        return !isMarkup && !OwnLinePattern().IsMatch(next) && lengthWithWord > MinShareOfWidth * _width;
    }

    /// <summary>Removes the hyphen of a divided word, but not that of "NAV-kontor" or "rus- og psykiatri".</summary>
    private static string PrepareToContinue(string line, string next)
    {
        if (line is not [.., not ' ', '-' or '\u00AD'] || ConjunctionPattern().IsMatch(next))
        {
            return $"{line} ";
        }

        return DividedWordPattern().IsMatch(line) && char.IsLower(next[0]) ? line[..^1] : line;
    }

    /// <summary>An empty line, an item, a row, a line of a programme, or a web or e-mail address alone.</summary>
    [GeneratedRegex(
        @"^\s*(?:$|[#>|•●▪◦\uF0B7]|[-*+–—·]\s|\(?(?:\d{1,3}|\p{L}|[ivx]{2,6})\)\s|[a-h]\.\s|\d[\d.]*\s\p{Lu}"
            + @"|(?:[Kk]l\.?\s*)?\d\d?[.:]\d\d\b|(?:https?:|www\.|[\w.-]+@)\S+$)|\S\t"
    )]
    private static partial Regex OwnLinePattern();

    /// <summary>A sentence that ends within the line, or a word that is divided at its end.</summary>
    [GeneratedRegex(@"\p{Ll}\. \p{Lu}|\p{Ll}-\s*$")]
    private static partial Regex ProsePattern();

    [GeneratedRegex(@"\p{L}\p{Ll}[-\u00AD]$")]
    private static partial Regex DividedWordPattern();

    [GeneratedRegex(@"^(?:og|eller|and|or)\b")]
    private static partial Regex ConjunctionPattern();
}
