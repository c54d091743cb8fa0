using System.Globalization;
using System.Text.RegularExpressions;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace NetworkBackend.Html.Reading;

/// <summary>
/// Keeps unambiguous lists and converts all others to the lines that were typed. A numbered list has at least two items
/// with consecutive numbers that are not dates, so that readers see the typed numbers. <c>18. september</c>,
/// <c>3. etasje</c>, <c>+ 50 kr</c> and a footnote's asterisk are text.
/// </summary>
internal sealed partial class ListFilter(string source)
{
    /// <summary>The position of the first word with a footnote's asterisk.</summary>
    private int? _firstFootnote;

    /// <summary>True if a line begins with a date.</summary>
    public static bool StartsWithDate(string line) =>
        DatePattern().IsMatch(line, line.Length - line.AsSpan().TrimStart().Length);

    public void ConvertAmbiguousListsToLines(ContainerBlock within)
    {
        List<Block> read = [];
        foreach (var block in within)
        {
            if (block is ContainerBlock inner)
            {
                ConvertAmbiguousListsToLines(inner);
            }

            if (block is ListBlock numbered && DetachLeadingDates(numbered) is { } dates)
            {
                WriteItemsAsLines(dates, read);
            }

            var paragraphs = block is ListBlock { IsOrdered: true } above ? DetachTrailingParagraphs(above) : null;
            if (block is ListBlock list && !IsUnambiguousList(list))
            {
                WriteItemsAsLines(list, read);
            }
            else
            {
                read.Add(block);
            }

            if (paragraphs is not null)
            {
                WriteItemsAsLines(paragraphs, read);
            }
        }

        if (!read.SequenceEqual(within))
        {
            within.Clear();
            read.ForEach(within.Add);
        }
    }

    private bool IsUnambiguousList(ListBlock list)
    {
        var items = list.OfType<ListItemBlock>().ToArray();
        if (list.IsOrdered)
        {
            return IsNumberedList(items);
        }

        var isSum = list.BulletType == '+' && items.Any(it => PlusNumberPattern().IsMatch(source, it.Span.Start));
        var isFootnote = list.BulletType == '*' && items.Length == 1 && HasFootnoteMarkBefore(list.Span.Start);
        return !isSum && !isFootnote;
    }

    /// <summary>
    /// Markdown joins lines that begin with a date to the numbered list below them. Takes them out of that list.
    /// </summary>
    /// <returns>Those lines; null unless a list from 1 follows them.</returns>
    private ListBlock? DetachLeadingDates(ListBlock list)
    {
        var items = list.OfType<ListItemBlock>().ToArray();
        var dated = items.TakeWhile(IsDate).ToArray();
        var rest = items[dated.Length..];
        if (dated.Length == 0 || rest is not [{ Order: 1 }, ..] || !IsNumberedList(rest))
        {
            return null;
        }

        list.OrderedStart = "1";
        return Detach(list, dated);
    }

    /// <summary>
    /// Markdown joins a paragraph such as <c>3. etasje</c> to the numbered list above it. A blank line ends a list that
    /// has none between its items, if the numbers after it are followed by lower case, as ordinal numbers are.
    /// </summary>
    /// <returns>Those paragraphs; null for none.</returns>
    private ListBlock? DetachTrailingParagraphs(ListBlock list)
    {
        var items = list.OfType<ListItemBlock>().ToArray();
        var listed = items.TakeWhile((item, index) => index == 0 || !FollowsBlankLine(item)).ToArray();
        var rest = items[listed.Length..];
        var areOrdinals = rest.Length > 0 && rest.All(it => OrdinalPattern().IsMatch(source, it.Span.Start));
        return areOrdinals && IsNumberedList(listed) && !HasBlankLineWithin(listed) ? Detach(list, rest) : null;
    }

    /// <summary>Moves some items of a list, but not all, to a new one.</summary>
    private ListBlock Detach(ListBlock list, ListItemBlock[] items)
    {
        ListBlock detached = new(list.Parser!) { Span = list.Span, IsLoose = HasBlankLineWithin(items) };
        foreach (var item in items)
        {
            list.Remove(item);
            detached.Add(item);
        }

        list.IsLoose = HasBlankLineWithin([.. list.OfType<ListItemBlock>()]);
        return detached;
    }

    private bool FollowsBlankLine(ListItemBlock item)
    {
        var before = source.AsSpan(0, item.Span.Start);
        var gap = before[before.TrimEnd(" \t\r\n>").Length..];
        return BlankLinePattern().IsMatch(gap);
    }

    private bool HasBlankLineWithin(ListItemBlock[] items)
    {
        var end = Math.Min(items[^1].Span.End + 1, source.Length);
        var typed = source.AsSpan()[items[0].Span.Start..end];
        return BlankLinePattern().IsMatch(typed.TrimEnd());
    }

    private bool IsDate(ListItemBlock item) => DatePattern().IsMatch(source, item.Span.Start);

    private bool IsNumberedList(ListItemBlock[] items) =>
        items.Length > 1 && !items.Any(IsDate) && AreNumberedConsecutively(items);

    private bool AreNumberedConsecutively(ListItemBlock[] items)
    {
        var expected = items.Select((_, index) => (items[0].Order + index).ToString(CultureInfo.InvariantCulture));
        return items.Select(it => TypedMarkerOf(it)[..^1]).SequenceEqual(expected);
    }

    private bool HasFootnoteMarkBefore(int at)
    {
        _firstFootnote ??= FootnoteMarkPattern().Match(source) is { Success: true } match ? match.Index : int.MaxValue;
        return _firstFootnote < at;
    }

    /// <summary>Returns the typed number or bullet of an item.</summary>
    private string TypedMarkerOf(ListItemBlock item) => TypedMarkerPattern().Match(source, item.Span.Start).Value;

    /// <summary>Writes each item on its own line; items without text between them form one paragraph.</summary>
    private void WriteItemsAsLines(ListBlock list, List<Block> read)
    {
        var line = read is [.., ParagraphBlock before] && IsDirectlyBelow(list, before) ? before : null;
        foreach (var item in list.OfType<ListItemBlock>())
        {
            var blocks = item.ToArray();
            item.Clear();
            var first = blocks is [ParagraphBlock paragraph, ..] ? paragraph : null;
            if (line?.Inline is { } words && !list.IsLoose)
            {
                words.AppendChild(new LineBreakInline { IsHard = true });
            }
            else
            {
                words = new ContainerInline();
                line = new ParagraphBlock
                {
                    Inline = words,
                    Line = item.Line,
                    Span = item.Span,
                };
                read.Add(line);
            }

            words.AppendChild(new LiteralInline($"{TypedMarkerOf(item)}{(blocks.Length == 0 ? "" : " ")}"));
            MoveInlines(first?.Inline, words);
            if (blocks.Length > (first is null ? 0 : 1))
            {
                read.AddRange(blocks.Where(it => it != first));
                line = null;
            }
        }
    }

    private bool IsDirectlyBelow(ListBlock list, ParagraphBlock paragraph) =>
        paragraph.Span.End < list.Span.Start
        && source.AsSpan(paragraph.Span.End + 1, list.Span.Start - paragraph.Span.End - 1).Count('\n') == 1;

    private static void MoveInlines(ContainerInline? from, ContainerInline to)
    {
        while (from?.FirstChild is { } next)
        {
            next.Remove();
            to.AppendChild(next);
        }
    }

    [GeneratedRegex(@"\G(?:[0-9]+[.)]|[-+*])")]
    private static partial Regex TypedMarkerPattern();

    /// <summary>Matches a date in the languages of the centres. Its number is not a list number.</summary>
    [GeneratedRegex(
        @"\G[0-9]{1,2}\.\s+(?:og|til|eller|and|[-–]|\S+\s+(?:og|til|eller)\s+[0-9]|)\s*(?:[0-9]{1,2}\.\s+)?(?:jan|feb|mar|apr|mai|maj|may|jun|jul|aug|sep|okt|oct|nov|des|dec|ođđajag|guovvam|njukčam|cuoŋom|miessem|geassem|suoidnem|borgem|čakčam|golggotm|skábmam|juovlam)",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex DatePattern();

    [GeneratedRegex(@"\G[0-9]+\.[ \t]+\p{Ll}")]
    private static partial Regex OrdinalPattern();

    [GeneratedRegex(@"\n[ \t\r>]*\n")]
    private static partial Regex BlankLinePattern();

    [GeneratedRegex(@"\G\+\s+[0-9]")]
    private static partial Regex PlusNumberPattern();

    [GeneratedRegex(@"[\w)]\*(?=[\s.,;:)]|$)")]
    private static partial Regex FootnoteMarkPattern();
}
