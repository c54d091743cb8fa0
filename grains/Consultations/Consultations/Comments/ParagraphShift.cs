using NetworkBackend.Formats.Diff.Merging;

namespace NetworkBackend.Consultations;

/// <summary>How far an edit has moved the paragraphs from one offset up to that of the next shift.</summary>
/// <remarks>
/// Each version records its shifts. A comment so follows its paragraph without any earlier text, which may be erased,
/// and a page compares no versions to place its comments.
/// </remarks>
/// <param name="From">An offset in the text before the edit.</param>
/// <param name="By">The distance in UTF-16 code units; null if the paragraphs are gone.</param>
internal sealed record ParagraphShift(int From, int? By)
{
    public static ImmutableArray<ParagraphShift> Between(string before, string after)
    {
        BlockAlignment alignment = new(BlockText.Of(before), BlockText.Of(after), isOneEdit: true);
        List<ParagraphShift> shifts = [];
        foreach (var paragraph in alignment.Before.All.Positions.Select(alignment.Before.ParagraphAt).Distinct())
        {
            // A list stays the same list when it loses an item.
            var startOfRest = paragraph.Positions.Select(it => FindNewStart(alignment, it)).Min();
            foreach (var position in paragraph.Positions)
            {
                var from = alignment.Before.Blocks[position].From;
                var distance = (FindNewStart(alignment, position) ?? startOfRest) - from;
                if (shifts is [] || shifts[^1].By != distance)
                {
                    shifts.Add(new(from, distance));
                }
            }
        }

        return [.. shifts];
    }

    /// <summary>Where a paragraph begins after an edit; null if it is gone.</summary>
    public static int? Follow(int start, ImmutableArray<ParagraphShift> shifts) =>
        start + shifts.LastOrDefault(it => it.From <= start)?.By;

    private static int? FindNewStart(BlockAlignment alignment, int position) =>
        alignment.PairOfOld(position) is { IsRewritten: false } pair ? alignment.After.OffsetOf(pair.New) : null;
}
