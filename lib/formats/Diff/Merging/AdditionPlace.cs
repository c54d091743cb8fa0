namespace NetworkBackend.Formats.Diff.Merging;

/// <summary>Where the blocks that an amendment adds belong in the current text.</summary>
/// <param name="EarlierAdditions">What others have added at the same place. The new blocks follow it.</param>
/// <param name="IsCertain">False if what they continue is gone, so that a person must choose.</param>
internal sealed record AdditionPlace(BlockRange EarlierAdditions, bool IsCertain)
{
    /// <param name="baseToCurrent">The amendment's base and the current text.</param>
    /// <param name="previous">The position in the base of the block before the addition; -1 at the start.</param>
    /// <param name="next">That of the block after it.</param>
    public static AdditionPlace Find(BlockAlignment baseToCurrent, int previous, int next, List<MarkdownBlock> added)
    {
        var followsItem = baseToCurrent.Before.Blocks.ElementAtOrDefault(previous) is { IsInList: true };
        var precedesItem = baseToCurrent.Before.Blocks.ElementAtOrDefault(next) is { IsInList: true };
        var belongsToNext = added[^1].IsHeading || (added[0].IsItem && precedesItem && !followsItem);
        if (belongsToNext && baseToCurrent.PairOfOld(next) is { } following)
        {
            return new(AdditionsBefore(baseToCurrent, following.New.Start), IsCertain: true);
        }

        var anchor = LastSurvivorUpTo(baseToCurrent, previous);
        var start = PositionAfter(baseToCurrent, anchor);
        var joinsList = added[0].IsInList && (followsItem || precedesItem);
        var end = start;
        while (end < baseToCurrent.After.Blocks.Count && ComesFirst(end))
        {
            end++;
        }

        // What is added in or after a list belongs to the list, and not to the item above it.
        var staysInList =
            (joinsList || followsItem) && baseToCurrent.Before.ParagraphAt(previous).Positions.Any(IsRemainingItem);
        var isCertain = baseToCurrent.Before.Blocks.ElementAtOrDefault(previous) switch
        {
            null => true,
            var block when !Continues(added[0], block) => staysInList || anchor == previous || added[0].IsHeading,
            var block => baseToCurrent.PairOfOld(previous) is { } pair
                && KeepsEnding(block, baseToCurrent.After[pair.New], added[0]),
        };
        var followsOtherAddition = !joinsList && start < end && baseToCurrent.PairOfNew(end - 1) is null;
        var pointsAtOtherText = followsOtherAddition && !added[0].IsHeading && BackReferences.PointsBack(added[0]);
        return new(new BlockRange(start, end), isCertain && !pointsAtOtherText);

        bool IsRemainingItem(int position) =>
            baseToCurrent.Before.Blocks[position].IsItem && baseToCurrent.PairOfOld(position) is not null;

        bool ComesFirst(int position)
        {
            var block = baseToCurrent.After.Blocks[position];
            var isAdded = baseToCurrent.PairOfNew(position) is null;
            if (joinsList)
            {
                return isAdded && block.IsInList && block.Indent >= added[0].Indent;
            }

            var wouldSplitList = block.IsInList && !precedesItem;
            var beginsOtherChapter = block.IsHeading && !added[0].IsHeading && position > 0;
            return wouldSplitList || (isAdded && !beginsOtherChapter);
        }
    }

    /// <summary>
    /// True if a block depends on the one above it. Headings, items of one list and paragraphs that refer to nothing
    /// stand alone.
    /// </summary>
    public static bool Continues(MarkdownBlock added, MarkdownBlock previous)
    {
        var standsAlone = added.IsHeading || (!added.IsInList && !BackReferences.MayReferBack(added));
        return !standsAlone && (!previous.IsInList || added.Indent > previous.Indent);
    }

    /// <summary>False if a change removes or rewrites the last sentence of a block, or removes a heading.</summary>
    /// <param name="next">The block that follows. If it refers back, one other word can reverse its meaning.</param>
    public static bool KeepsEnding(MarkdownBlock original, List<MarkdownBlock> changed, MarkdownBlock next)
    {
        if (original.IsHeading)
        {
            return changed is not [];
        }

        var ending = SentenceSplitter.SentencesOf(original.Body).LastOrDefault("");
        var sentences = changed.SelectMany(it => SentenceSplitter.SentencesOf(it.Body));
        if (BackReferences.PointsBack(next))
        {
            return sentences.TakeLast(1).Any(it => AddedSentence.HaveSameWords(it, ending));
        }

        if (BackReferences.MayReferBack(next))
        {
            return sentences.Any(it => AddedSentence.HaveSameWords(it, ending));
        }

        var words = WordSet.Of(ending);
        return sentences.Any(it => it == ending || words.Resembles(WordSet.Of(it)));
    }

    /// <summary>The current position after a block of the base, or after the nearest remaining one above it.</summary>
    public static int PositionAfter(BlockAlignment baseToCurrent, int position) =>
        baseToCurrent.PairOfOld(LastSurvivorUpTo(baseToCurrent, position))?.New.End ?? 0;

    private static int LastSurvivorUpTo(BlockAlignment baseToCurrent, int position)
    {
        while (position >= 0 && baseToCurrent.PairOfOld(position) is null)
        {
            position--;
        }

        return position;
    }

    private static BlockRange AdditionsBefore(BlockAlignment baseToCurrent, int end)
    {
        var start = end;
        while (start > 0 && baseToCurrent.PairOfNew(start - 1) is null)
        {
            start--;
        }

        return new(start, end);
    }
}
