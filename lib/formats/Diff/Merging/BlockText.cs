using System.Text;
using System.Text.RegularExpressions;
using NetworkBackend.Html.Reading;

namespace NetworkBackend.Formats.Diff.Merging;

/// <summary>The positions of neighbouring blocks. The end is exclusive.</summary>
internal readonly record struct BlockRange(int Start, int End)
{
    public int Count => End - Start;

    public IEnumerable<int> Positions => Enumerable.Range(Start, Count);

    public static BlockRange Of(int position) => new(position, position + 1);

    public BlockRange Including(BlockRange other) => new(Math.Min(Start, other.Start), Math.Max(End, other.End));

    public BlockRange ShiftedBy(int count) => new(Start + count, End + count);
}

/// <summary>Markdown, divided into blocks. It finds sentences when they are needed, and is not thread-safe.</summary>
internal sealed partial class BlockText
{
    private readonly int[] _starts;
    private readonly BlockRange[] _paragraphs;
    private readonly List<string>?[] _sentences;

    private BlockText(string text)
    {
        Text = text;
        Blocks = ReadBlocks(text);
        _starts = [.. Blocks.Select(it => it.From)];
        _paragraphs = FindParagraphOfEachBlock(Blocks);
        _sentences = new List<string>?[Blocks.Count];
    }

    public string Text { get; }

    public List<MarkdownBlock> Blocks { get; }

    public BlockRange All => new(0, Blocks.Count);

    /// <summary>The positions of the blocks that have a sentence, once for each time that they have it.</summary>
    public ILookup<string, int> PositionsBySentence => field ??= IndexSentences(All.Positions);

    public List<MarkdownBlock> this[BlockRange range] => Blocks[range.Start..range.End];

    public static BlockText Of(string text) => new(text);

    /// <summary>Writes blocks as Markdown, without a final line feed.</summary>
    public static string Join(List<MarkdownBlock> blocks)
    {
        StringBuilder text = new();
        foreach (var (index, block) in blocks.Index())
        {
            var gap = index == 0 ? "" : block.GapAfter(blocks[index - 1]);
            text.Append(gap).Append(block.Marker).Append(block.Body);
        }

        return text.ToString();
    }

    /// <summary>The same without the first block's marker.</summary>
    public static string JoinWithoutMarker(List<MarkdownBlock> blocks) =>
        blocks is [var first, ..] ? Join(blocks)[first.Marker.Length..] : "";

    public string TextOf(BlockRange range) =>
        range.Count == 0 ? "" : Text[Blocks[range.Start].From..Blocks[range.End - 1].To];

    public int OffsetOf(BlockRange range) => range.Count == 0 ? 0 : Blocks[range.Start].From;

    /// <summary>The number of blocks that begin before an offset.</summary>
    public int CountBlocksBefore(int offset)
    {
        var found = Array.BinarySearch(_starts, offset);
        return found < 0 ? ~found : found;
    }

    /// <summary>
    /// The paragraph of a block, or the nearest one. A list and its introduction count as one paragraph.
    /// </summary>
    public BlockRange ParagraphAt(int position) =>
        Blocks.Count == 0 ? All : _paragraphs[Math.Clamp(position, 0, Blocks.Count - 1)];

    /// <summary>The paragraphs that a range of characters touches, and one more on each side.</summary>
    public BlockRange ParagraphsAround(int from, int to)
    {
        var first = ParagraphAt(CountBlocksBefore(from + 1) - 1);
        var last = ParagraphAt(CountBlocksBefore(to + 1) - 1);
        return ParagraphAt(first.Start - 1).Including(ParagraphAt(last.End));
    }

    public List<string> SentencesAt(int position) =>
        _sentences[position] ??= SentenceSplitter.SentencesOf(Blocks[position].Body);

    public ILookup<string, int> IndexSentences(IEnumerable<int> positions) =>
        positions
            .SelectMany(SentencesAt, (position, sentence) => (Position: position, Sentence: sentence))
            .ToLookup(it => it.Sentence, it => it.Position);

    public int CountOf(string sentence) => PositionsBySentence[sentence].Count();

    /// <summary>The text with passages replaced. An emptied passage takes its empty line along.</summary>
    public string With(IEnumerable<Replacement> replacements)
    {
        var text = Replacements.Apply(Text, [.. replacements.Select(WithGapIfEmptied)]).TrimEnd('\n');
        var endsWithLineFeed = text.Length > 0 && Text is "" or [.., '\n'];
        return endsWithLineFeed ? $"{text}\n" : text;
    }

    private Replacement WithGapIfEmptied(Replacement replacement)
    {
        var nextStart = Text.Length - Text.AsSpan(replacement.To).TrimStart('\n').Length;
        return replacement.Text.Length == 0 ? replacement with { To = nextStart } : replacement;
    }

    private static List<MarkdownBlock> ReadBlocks(string text)
    {
        List<MarkdownBlock> blocks = [];
        foreach (var range in text.AsSpan().Split('\n'))
        {
            var content = text[range].TrimEnd();
            if (content.Length == 0)
            {
                continue;
            }

            var from = range.Start.Value;
            var previous = blocks.LastOrDefault();
            var marker = MarkerOf(content);
            var gap = text[(previous?.To ?? 0)..from];
            MarkdownBlock line = new(text, from, from + content.Length, gap, marker, content[marker.Length..]);
            if (previous is null || previous.IsHeading || line.HasEmptyLineBefore || line.IsItem || line.IsHeading)
            {
                blocks.Add(line);
            }
            else
            {
                blocks[^1] = previous with { To = line.To };
            }
        }

        blocks = blocks.ConvertAll(it => it with { Body = text[(it.From + it.Marker.Length)..it.To] });
        ListNumbering.DescribeItems(blocks);
        return blocks;
    }

    private static string MarkerOf(string line)
    {
        var marker = MarkerPattern().Match(line).Value;
        return marker.Length > 0 && ListFilter.StartsWithDate(line.Replace("\\", "", StringComparison.Ordinal))
            ? ""
            : marker;
    }

    private static BlockRange[] FindParagraphOfEachBlock(List<MarkdownBlock> blocks)
    {
        var paragraphs = new BlockRange[blocks.Count];
        var start = 0;
        for (var end = 1; end <= blocks.Count; end++)
        {
            if (end == blocks.Count || BeginsParagraph(blocks[end], blocks[end - 1]))
            {
                paragraphs.AsSpan(start..end).Fill(new BlockRange(start, end));
                start = end;
            }
        }

        return paragraphs;
    }

    private static bool BeginsParagraph(MarkdownBlock block, MarkdownBlock previous)
    {
        var belongsToPrevious = block.IsItem ? !previous.IsHeading : block.IsInList && previous.IsInList;
        return block.HasEmptyLineBefore && !belongsToPrevious;
    }

    /// <summary>Also matches the dashes and letters that people type.</summary>
    [GeneratedRegex(@"\A\s*(?:(?:\\?[-*+–—•]|(?:[0-9]{1,3}|[a-z])\\?[.)])[ \t]+)?")]
    private static partial Regex MarkerPattern();
}
