using NetworkBackend.Consultations;

namespace NetworkBackend.Formats.Diff.Merging;

/// <summary>Shows a person what others have changed at the place of an amendment.</summary>
internal static class ChangesSinceBase
{
    /// <summary>The amendment's paragraphs in its base and in the current text; null if they read the same.</summary>
    public static PassageChange? Find(AmendmentMerger merger, AmendedExcerpt amendment)
    {
        var alignment = merger.AlignWith(amendment.BasedOn);
        var original = FindParagraphs(amendment);
        var pairs = original.Positions.Select(alignment.PairOfOld).OfType<BlockPair>().ToList();
        var start = AdditionPlace.PositionAfter(alignment, original.Start - 1);
        var additions = pairs.Select(it => it.New.End).Prepend(start).SelectMany(it => AdditionsFrom(alignment, it));
        var positions = pairs.SelectMany(it => it.New.Positions).Union(additions).Order();

        var before = amendment.BasedOn.TextOf(original);
        var after = BlockText.Join([.. positions.Select(it => merger.Current.Blocks[it])]);
        return before == after ? null : new(amendment.BasedOn.OffsetOf(original), before, after);
    }

    /// <summary>An addition belongs to the paragraph above it.</summary>
    private static BlockRange FindParagraphs(AmendedExcerpt amendment)
    {
        var changed = amendment.FindChangedRange();
        var first = changed.Count == 0 ? changed.Start - 1 : changed.Start;
        return amendment.BasedOn.ParagraphAt(first).Including(amendment.BasedOn.ParagraphAt(changed.End - 1));
    }

    private static IEnumerable<int> AdditionsFrom(BlockAlignment alignment, int start) =>
        alignment.After.All.Positions.Skip(start).TakeWhile(it => alignment.PairOfNew(it) is null);
}
