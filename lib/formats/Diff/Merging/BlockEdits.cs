namespace NetworkBackend.Formats.Diff.Merging;

/// <summary>Collects changes to the blocks of a text, and writes the paragraphs that they affect.</summary>
internal sealed class BlockEdits(BlockText current)
{
    private readonly Dictionary<int, List<MarkdownBlock>> _replaced = [];
    private readonly Dictionary<int, List<MarkdownBlock>> _inserted = [];
    private readonly HashSet<BlockRange> _paragraphs = [];

    /// <summary>Counts a block's paragraph as affected, even if it does not change.</summary>
    public void Include(int position) => _paragraphs.Add(current.ParagraphAt(position));

    public bool IsReplaced(int position) => _replaced.ContainsKey(position);

    public void Replace(BlockRange range, List<MarkdownBlock> blocks)
    {
        foreach (var position in range.Positions)
        {
            _replaced[position] = position == range.Start ? blocks : [];
            Include(position);
        }
    }

    /// <summary>Inserts before a position, and after what was inserted there earlier.</summary>
    public void Insert(int position, List<MarkdownBlock> blocks)
    {
        if (blocks is [])
        {
            return;
        }

        _inserted.TryAdd(position, []);
        _inserted[position].AddRange(blocks);
        Include(position - 1);
        if (current.Blocks.ElementAtOrDefault(position) is { IsItem: true })
        {
            Include(position);
        }
    }

    /// <summary>Replaces the blocks in a range of characters. An empty range inserts between two blocks.</summary>
    public void Rewrite(Replacement replacement)
    {
        BlockRange range = new(current.CountBlocksBefore(replacement.From), current.CountBlocksBefore(replacement.To));
        var blocks = BlockText.Of(replacement.Text).Blocks;
        if (range.Count > 0)
        {
            Replace(range, blocks);
        }
        else
        {
            Insert(range.Start, blocks);
        }
    }

    /// <summary>The affected passages in order, with their new texts. Neighbouring paragraphs form one.</summary>
    public ImmutableArray<Replacement> ToPassages()
    {
        List<BlockRange> passages = [];
        foreach (var paragraph in _paragraphs.OrderBy(it => it.Start))
        {
            if (passages is [.., var last] && last.End == paragraph.Start)
            {
                passages[^1] = last.Including(paragraph);
            }
            else
            {
                passages.Add(paragraph);
            }
        }

        return [.. passages.Select(WritePassage)];
    }

    private Replacement WritePassage(BlockRange passage)
    {
        List<MarkdownBlock> blocks = passage.Start == 0 ? [.. InsertedBefore(0)] : [];
        foreach (var position in passage.Positions)
        {
            blocks.AddRange(_replaced.GetValueOrDefault(position) ?? [current.Blocks[position]]);
            blocks.AddRange(InsertedBefore(position + 1));
        }

        ListNumbering.Renumber(blocks, current.Text);
        var from = current.OffsetOf(passage);
        return new(from, from + current.TextOf(passage).Length, BlockText.Join(blocks));
    }

    private List<MarkdownBlock> InsertedBefore(int position) => _inserted.GetValueOrDefault(position) ?? [];
}
