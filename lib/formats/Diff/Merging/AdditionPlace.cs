namespace NetworkBackend.Shared.Texts.Merging;

/// <summary>Where the blocks that an amendment adds belong in the current text.</summary>
/// <param name="EarlierAdditions">What others have added at the same place. The new blocks follow it.</param>
/// <param name="IsCertain">False if the paragraph that they belong to is gone, so that a person must choose.</param>
internal sealed record AdditionPlace(BlockRange EarlierAdditions, bool IsCertain)
{
    /// <param name="theirs">The amendment's base and the current text.</param>
    /// <param name="previous">The position in the base of the block before the addition; -1 at the start.</param>
    /// <param name="next">That of the block after it.</param>
    public static AdditionPlace Find(BlockAlignment theirs, int previous, int next, List<MarkdownBlock> added)
    {
        var followsItem = theirs.Before.Blocks.ElementAtOrDefault(previous) is { IsInList: true };
        var precedesItem = theirs.Before.Blocks.ElementAtOrDefault(next) is { IsInList: true };
        var belongsToNext = added[^1].IsHeading || (added[0].IsItem && precedesItem && !followsItem);
        if (belongsToNext && theirs.PairOfOld(next) is { } following)
        {
            return new(AdditionsBefore(theirs, following.New.Start), IsCertain: true);
        }

        var anchor = LastSurvivorUpTo(theirs, previous);
        var start = PositionAfter(theirs, anchor);
        var joinsList = added[0].IsInList && (followsItem || precedesItem);
        var end = start;
        while (end < theirs.After.Blocks.Count && ComesFirst(end))
        {
            end++;
        }

        // What is added in or after a list belongs to the list, and not to the item above it.
        var staysInList =
            (joinsList || followsItem) && theirs.Before.ParagraphAt(previous).Positions.Any(IsRemainingItem);
        return new(new BlockRange(start, end), IsCertain: anchor == previous || staysInList || added[0].IsHeading);

        bool IsRemainingItem(int position) =>
            theirs.Before.Blocks[position].IsItem && theirs.PairOfOld(position) is not null;

        bool ComesFirst(int position)
        {
            var block = theirs.After.Blocks[position];
            var isAdded = theirs.PairOfNew(position) is null;
            if (joinsList)
            {
                return isAdded && block.IsInList && block.Indent >= added[0].Indent;
            }

            var wouldSplitList = block.IsInList && !precedesItem;
            var beginsOtherChapter = block.IsHeading && !added[0].IsHeading && position > 0;
            return wouldSplitList || (isAdded && !beginsOtherChapter);
        }
    }

    /// <summary>The current position after a block of the base, or after the nearest remaining one above it.</summary>
    public static int PositionAfter(BlockAlignment theirs, int position) =>
        theirs.PairOfOld(LastSurvivorUpTo(theirs, position))?.New.End ?? 0;

    private static int LastSurvivorUpTo(BlockAlignment theirs, int position)
    {
        while (position >= 0 && theirs.PairOfOld(position) is null)
        {
            position--;
        }

        return position;
    }

    private static BlockRange AdditionsBefore(BlockAlignment theirs, int end)
    {
        var start = end;
        while (start > 0 && theirs.PairOfNew(start - 1) is null)
        {
            start--;
        }

        return new(start, end);
    }
}
