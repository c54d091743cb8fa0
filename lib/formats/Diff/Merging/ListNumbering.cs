namespace NetworkBackend.Formats.Diff.Merging;

/// <summary>Reads and writes the numbers of lists.</summary>
internal static class ListNumbering
{
    /// <summary>Gives each item the facts about its list, which it needs when it is merged alone.</summary>
    public static void DescribeItems(List<MarkdownBlock> blocks)
    {
        foreach (var items in FindLists(blocks))
        {
            var start = blocks[items[0]].Number;
            var isCounted = items.Index().All(it => blocks[it.Item].Number == start + it.Index);
            var gap = items.Count > 1 ? blocks[items[1]].Gap : null;
            foreach (var item in items)
            {
                blocks[item] = blocks[item] with { ListStart = start, IsCounted = isCounted, ItemGap = gap };
            }
        }
    }

    /// <summary>Numbers each list from the first number that it had in the current text.</summary>
    public static void Renumber(List<MarkdownBlock> blocks, string currentText)
    {
        foreach (var positions in FindLists(blocks))
        {
            var items = positions.ConvertAll(it => blocks[it]);
            var keptBlocks = items.FindAll(it => ReferenceEquals(it.Source, currentText));
            var first = keptBlocks.FirstOrDefault() ?? items[0];
            if (first.ListStart is not { } start || keptBlocks.Exists(it => !it.IsCounted) || HasOutlier(items, start))
            {
                continue;
            }

            foreach (var (index, position) in positions.Index())
            {
                SetNumber(blocks, position, start + index);
            }
        }
    }

    /// <summary>True for "7. trinn" below "3. trinn", but not for a new item whose author did not count on.</summary>
    private static bool HasOutlier(List<MarkdownBlock> items, int start) =>
        items.Exists(it => !it.IsCounted && (it.Number < start || it.Number >= start + items.Count));

    /// <summary>What stands under item 10 must be indented further than under item 9.</summary>
    private static void SetNumber(List<MarkdownBlock> blocks, int position, int number)
    {
        var item = blocks[position];
        blocks[position] = item.WithNumber(number);
        var growth = blocks[position].Marker.Length - item.Marker.Length;
        for (var next = position + 1; growth > 0 && next < blocks.Count && blocks[next].Indent > item.Indent; next++)
        {
            blocks[next] = blocks[next] with { Marker = new string(' ', growth) + blocks[next].Marker };
        }
    }

    /// <summary>The positions of each list's items. A nested list is one of its own.</summary>
    private static List<List<int>> FindLists(List<MarkdownBlock> blocks)
    {
        List<List<int>> lists = [];
        Stack<List<int>> open = [];
        foreach (var (position, block) in blocks.Index())
        {
            while (open.TryPeek(out var innermost) && EndsList(block, blocks[innermost[0]]))
            {
                open.Pop();
            }

            if (!block.IsItem)
            {
                continue;
            }

            if (open.Count == 0 || blocks[open.Peek()[0]].Indent < block.Indent)
            {
                open.Push([]);
                lists.Add(open.Peek());
            }

            open.Peek().Add(position);
        }

        return lists;
    }

    private static bool EndsList(MarkdownBlock block, MarkdownBlock firstItem) =>
        block.Indent <= firstItem.Indent && block.MarkerStyle != firstItem.MarkerStyle;
}
