using NetworkBackend.Formats.Prose;

namespace NetworkBackend.Formats.Diff.Merging;

/// <summary>
/// The paragraphs that an amendment changes, with one more on each side, before and after it. Work on an amendment
/// uses only these, so its cost does not grow with the text.
/// </summary>
internal sealed class AmendedExcerpt
{
    /// <param name="amendment">Only its changes count, whatever range it was sent as.</param>
    public AmendedExcerpt(BlockText basedOn, Replacement amendment)
    {
        var change = amendment.WithoutUnchangedEnds(basedOn.Text);
        BasedOn = basedOn;
        Range = basedOn.ParagraphsAround(change.From, change.To);
        Before = BlockText.Of(basedOn.TextOf(Range));

        var from = Math.Min(basedOn.OffsetOf(Range), change.From);
        var to = Math.Max(basedOn.OffsetOf(Range) + Before.Text.Length, change.To);
        var proposed = Replacements.Apply(basedOn.Text, from, to, [change]);
        var normalised = NormalisedText.Normalise(proposed).Text?.Text ?? proposed;
        After = BlockText.Of(normalised.TrimEnd('\n'));
        Replacement = new(from, to, After.Text);
    }

    /// <summary>The whole version that the amendment is based on.</summary>
    public BlockText BasedOn { get; }

    /// <summary>The excerpt's blocks in that version.</summary>
    public BlockRange Range { get; }

    /// <summary>The amendment as a replacement of the whole excerpt in that version.</summary>
    public Replacement Replacement { get; }

    public BlockText Before { get; }

    public BlockText After { get; }

    /// <summary>Its positions count from the start of the excerpt.</summary>
    public BlockAlignment Alignment => field ??= new(Before, After, isOneEdit: true);

    public Dictionary<string, int> SentenceGains => field ??= CountSentenceGains(Before.Blocks, After.Blocks);

    /// <summary>How many more times each sentence occurs after a change. Unchanged counts are left out.</summary>
    public static Dictionary<string, int> CountSentenceGains(
        IEnumerable<MarkdownBlock> before,
        IEnumerable<MarkdownBlock> after
    )
    {
        var bodies = SumByText(before.Select(it => (it.Body, -1)).Concat(after.Select(it => (it.Body, 1))));
        return SumByText(
            from body in bodies
            from sentence in SentenceSplitter.SentencesOf(body.Key)
            select (sentence, body.Value)
        );
    }

    /// <summary>The pair of a block, with its old positions in the whole version; null outside the excerpt.</summary>
    public BlockPair? PairOfOld(int position) => InWholeVersion(Alignment.PairOfOld(position - Range.Start));

    /// <inheritdoc cref="PairOfOld"/>
    public BlockPair? PairOfNew(int position) => InWholeVersion(Alignment.PairOfNew(position));

    /// <summary>True if the amendment edits, moves or deletes a block of the excerpt.</summary>
    public bool Affects(int position) =>
        Alignment.PairOfOld(position - Range.Start) is not { IsMoved: false } pair || Alignment.IsEdited(pair);

    /// <summary>From the first changed block of the whole version to the last; empty for an addition.</summary>
    public BlockRange FindChangedRange()
    {
        var before = Before.Blocks.ConvertAll(it => it.Body);
        var after = After.Blocks.ConvertAll(it => it.Body);
        var leading = CountEqual(before, after);
        var trailing = CountEqual(before.Skip(leading).Reverse(), after.Skip(leading).Reverse());
        return new(Range.Start + leading, Range.End - trailing);

        static int CountEqual(IEnumerable<string> one, IEnumerable<string> other) =>
            one.Zip(other).TakeWhile(it => it.First == it.Second).Count();
    }

    /// <summary>What the amendment makes of a block of the whole version.</summary>
    public List<MarkdownBlock> ProposedFor(int position)
    {
        if (position < Range.Start || position >= Range.End)
        {
            return [BasedOn.Blocks[position]];
        }

        var pair = PairOfOld(position);
        return pair?.Old.Start == position ? After[pair.New] : [];
    }

    private BlockPair? InWholeVersion(BlockPair? pair) =>
        pair is null ? null : pair with { Old = pair.Old.ShiftedBy(Range.Start) };

    private static Dictionary<string, int> SumByText(IEnumerable<(string Text, int Count)> counts) =>
        counts.AggregateBy(it => it.Text, 0, (sum, it) => sum + it.Count).Where(it => it.Value != 0).ToDictionary();
}
