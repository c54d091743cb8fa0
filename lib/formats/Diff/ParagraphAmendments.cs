using NetworkBackend.Formats.Diff.Merging;
using NetworkBackend.Formats.Prose;

namespace NetworkBackend.Formats.Diff;

/// <summary>Splits an edit of a text into amendments that can be accepted one by one, in any order.</summary>
/// <remarks>
/// Changes that are one decision stay together. Accepting half of a move would lose or double a passage, and an item
/// of a list continues the sentence that introduces it.
/// </remarks>
internal static class ParagraphAmendments
{
    /// <summary>Each open amendment is read and merged whenever a party opens the text's page.</summary>
    private const int MaxChanges = 200;

    /// <summary>The amendments in the text's order; none if only the empty lines between paragraphs differ.</summary>
    /// <remarks>An edit beyond the limit above stays one amendment.</remarks>
    /// <param name="before">A stored text, which is normalised.</param>
    public static ImmutableArray<Replacement> SplitEditIntoAmendments(string before, NormalisedText after)
    {
        var changes = ParagraphDifference.ChangesBetween(before, after.Text);
        var text = BlockText.Of(ParagraphDifference.WithFinalEmptyLine(before));
        var groups = changes.Count > MaxChanges ? [changes] : GroupDependentChanges(text, changes);
        return [.. groups.Select(it => ToAmendment(text, it)).OfType<Replacement>()];
    }

    private static Replacement? ToAmendment(BlockText text, List<ParagraphChange> changes)
    {
        var excerpt = SurroundingText.Of(text, changes);
        return Difference.SpanningReplacement(excerpt.With([]), excerpt.With(changes))?.ShiftedBy(excerpt.From);
    }

    private static List<List<ParagraphChange>> GroupDependentChanges(BlockText text, List<ParagraphChange> changes)
    {
        var groups = Enumerable.Range(0, changes.Count).ToArray();
        for (var later = 1; later < changes.Count; later++)
        {
            for (var earlier = 0; earlier < later; earlier++)
            {
                if (changes[earlier].MustBeAcceptedWith(changes[later]))
                {
                    groups.AsSpan().Replace(groups[later], groups[earlier]);
                }
            }
        }

        // A change is placed by its own paragraph or the next one, so only a neighbour can be in its way.
        for (var later = 1; later < changes.Count; later++)
        {
            var one = groups[later - 1];
            var other = groups[later];
            var areNeighbours = changes[later - 1].Replacement.To == changes[later].Replacement.From;
            if (
                one != other
                && areNeighbours
                && !MergeInEitherOrder(text, ChangesToTry(later - 1), ChangesToTry(later))
            )
            {
                groups.AsSpan().Replace(other, one);
            }
        }

        return [.. groups.Distinct().Select(ChangesIn)];

        List<ParagraphChange> ChangesIn(int group) => [.. changes.Where((_, index) => groups[index] == group)];

        // Both ends of a move are tried together. A larger group can span the text, and has many neighbours.
        List<ParagraphChange> ChangesToTry(int index) =>
            ChangesIn(groups[index]) is { Count: <= 2 } both ? both : [changes[index]];
    }

    private static bool MergeInEitherOrder(BlockText text, List<ParagraphChange> one, List<ParagraphChange> other)
    {
        var both = one.Concat(other).OrderBy(it => (it.Replacement.From, it.Replacement.To)).ToList();
        var excerpt = SurroundingText.Of(text, both);
        var basedOn = BlockText.Of(excerpt.With([]));
        return GivesBoth(one, other) && GivesBoth(other, one);

        bool GivesBoth(List<ParagraphChange> first, List<ParagraphChange> second)
        {
            var current = BlockText.Of(excerpt.With(first));
            AmendedExcerpt amendment = new(basedOn, new Replacement(0, basedOn.Text.Length, excerpt.With(second)));
            var merged = new AmendmentMerger(current).Merge(amendment);
            return merged.Conflict is null && current.With(merged.Passages) == excerpt.With(both);
        }
    }

    /// <summary>The range of a text that has some changes and the paragraphs around them.</summary>
    private sealed record SurroundingText(string Text, int From, int To)
    {
        public static SurroundingText Of(BlockText text, List<ParagraphChange> changes)
        {
            var blocks = text.ParagraphsAround(changes[0].Replacement.From, changes[^1].Replacement.To);
            var from = blocks.Start == 0 ? 0 : text.OffsetOf(blocks);
            var to = text.Blocks.ElementAtOrDefault(blocks.End)?.From ?? text.Text.Length;
            return new(text.Text, from, to);
        }

        public string With(List<ParagraphChange> changes)
        {
            var changed = Replacements.Apply(Text, From, To, changes.Select(it => it.Replacement));
            return NormalisedText.Normalise(changed).Text!.Text;
        }
    }
}
