using NetworkBackend.Consultations;
using NetworkBackend.Formats.Diff.Merging;

namespace NetworkBackend.Formats.Diff.Reviewing;

/// <summary>Divides the edit of a whole text into steps, and writes the text with any choice of them.</summary>
internal sealed class BlockSteps
{
    /// <summary>A gap with more pairs of blocks than this is a rewrite, whose blocks are not compared.</summary>
    private const int MaxPairsInGap = 400;

    private readonly BlockAlignment _alignment;
    private readonly WordingHistory _history;

    /// <summary>The pieces of the result, in order. A moved block has one at each of its places.</summary>
    private readonly List<Piece> _pieces = [];
    private readonly Dictionary<BlockPair, (EditStep Move, Piece Content)> _moves = [];

    public BlockSteps(BlockText before, BlockText after, WordingHistory history)
    {
        _alignment = new(before, after, isOneEdit: true);
        _history = history;
        var staying = after.All.Positions.Select(_alignment.PairOfNew).OfType<BlockPair>().Where(it => !it.IsMoved);
        BlockPair previous = new(new BlockRange(0, 0), new BlockRange(0, 0));
        foreach (var pair in staying.Distinct())
        {
            CompareGap(
                new BlockRange(previous.Old.End, pair.Old.Start),
                new BlockRange(previous.New.End, pair.New.Start)
            );
            _pieces.Add(ComparePair(pair));
            previous = pair;
        }

        CompareGap(new BlockRange(previous.Old.End, before.All.End), new BlockRange(previous.New.End, after.All.End));
    }

    private delegate List<MarkdownBlock> Piece(IReadOnlySet<EditStep> applied);

    public List<EditStep> Steps { get; } = [];

    private BlockText Before => _alignment.Before;

    private BlockText After => _alignment.After;

    public string Apply(IReadOnlySet<EditStep> applied)
    {
        var blocks = _pieces.SelectMany(piece => piece(applied)).ToList();
        ListNumbering.Renumber(blocks, Before.Text);
        return blocks is [] ? "" : $"{BlockText.Join(blocks)}\n";
    }

    /// <summary>Between two blocks that stay, blocks are deleted or moved away, and added or moved here.</summary>
    private void CompareGap(BlockRange old, BlockRange written)
    {
        if (FindEditedBlock(old, written) is { } edited)
        {
            CompareGap(new BlockRange(old.Start, edited.Old.Start), new BlockRange(written.Start, edited.New.Start));
            _pieces.Add(ComparePair(edited));
            CompareGap(new BlockRange(edited.Old.End, old.End), new BlockRange(edited.New.End, written.End));
            return;
        }

        foreach (var position in old.Positions)
        {
            if (_alignment.PairOfOld(position) is not { } pair)
            {
                _pieces.Add(CompareDeletion(BlockRange.Of(position)));
            }
            else if (pair.Old.Start == position)
            {
                var (move, content) = CompareMove(pair);
                _pieces.Add(applied => applied.Contains(move) ? [] : content(applied));
            }
        }

        foreach (var position in written.Positions)
        {
            if (_alignment.PairOfNew(position) is not { } pair)
            {
                _pieces.Add(CompareAddition(BlockRange.Of(position), nextOld: old.End));
            }
            else if (pair.New.Start == position)
            {
                var (move, content) = CompareMove(pair);
                _pieces.Add(applied => applied.Contains(move) ? content(applied) : []);
            }
        }
    }

    /// <summary>
    /// The only two blocks of a gap that resemble each other. Beside somebody's addition, the alignment cannot pair
    /// them by their place, and their deletion and addition would count as a move.
    /// </summary>
    private BlockPair? FindEditedBlock(BlockRange old, BlockRange written)
    {
        if (old.Count * written.Count > MaxPairsInGap)
        {
            return null;
        }

        var similar =
            from deleted in old.Positions.Where(it => _alignment.PairOfOld(it) is null)
            let words = WordSet.Of(Before.Blocks[deleted].Body)
            from added in written.Positions.Where(it => _alignment.PairOfNew(it) is null)
            where words.Resembles(WordSet.Of(After.Blocks[added].Body))
            select new BlockPair(BlockRange.Of(deleted), BlockRange.Of(added));
        return similar.Take(2).ToList() is [var only] ? only : null;
    }

    private (EditStep Move, Piece Content) CompareMove(BlockPair pair)
    {
        if (!_moves.TryGetValue(pair, out var moved))
        {
            var text = Before.TextOf(pair.Old);
            EditStep move = new(removed: "", written: "", ChangeDoubt.MovesText)
            {
                Passage = new(Before.OffsetOf(pair.Old), text, text),
                MovedAfter = After.Blocks.ElementAtOrDefault(pair.New.Start - 1)?.Body ?? "",
            };
            Steps.Add(move);
            moved = (move, ComparePair(pair));
            _moves[pair] = moved;
        }

        return moved;
    }

    private Piece ComparePair(BlockPair pair)
    {
        if (!_alignment.IsEdited(pair))
        {
            return _ => Before[pair.Old];
        }

        if (pair.Old.Count > 1 || pair.New.Count > 1)
        {
            return AddReplacement(pair, CheckSplitOrJoined(pair));
        }

        if (pair.IsRewritten && !HaveSimilarSentences(pair))
        {
            return CompareRewriting(pair);
        }

        var old = Before.Blocks[pair.Old.Start];
        var written = After.Blocks[pair.New.Start];
        SentenceSteps sentences = new(old, written.Body, _history);
        if (sentences.Steps.Any(it => it.KeepingBoth is not null) && ReplacesOnlyNewerSentences(pair))
        {
            return AddRivals(old, written);
        }

        if (written.HasOtherMarkerThan(old))
        {
            var ofMarker = _history.HadMarkerOf(written) ? ChangeDoubt.RestoresEarlierWording : ChangeDoubt.None;
            return AddReplacement(pair, EditStep.FirstOf(sentences.Steps.Select(it => it.Doubt).Append(ofMarker)));
        }

        // A heading's mark belongs to its first sentence, so single sentences would lose or double it.
        if (old.IsHeading || written.IsHeading)
        {
            return AddReplacement(pair, EditStep.FirstOf(sentences.Steps.Select(it => it.Doubt)));
        }

        Steps.AddRange(sentences.Steps);
        return sentences.Apply;
    }

    private bool HaveSimilarSentences(BlockPair pair)
    {
        var old = Before.SentencesAt(pair.Old.Start);
        var written = After.SentencesAt(pair.New.Start);
        if (old is [var one] && written is [var other])
        {
            return SentenceComparison.AreAlike(one, other);
        }

        var oldWords = old.ConvertAll(WordSet.Of);
        return written.Select(WordSet.Of).Any(it => oldWords.Exists(it.Resembles));
    }

    private bool ReplacesOnlyNewerSentences(BlockPair pair) =>
        Before.SentencesAt(pair.Old.Start).TrueForAll(it => _history.CheckDeleted(it) != ChangeDoubt.None)
        && _history.IsWhollyNew(After.Blocks[pair.New.Start].Body);

    /// <summary>If both are kept, they are two items or paragraphs, and not two sentences of one.</summary>
    private Piece AddRivals(MarkdownBlock old, MarkdownBlock written)
    {
        var step = EditStep.OfRivals(old.Body, written.Body);
        step.Passage = new(old.From, old.Marker + old.Body, written.Marker + written.Body);
        Steps.Add(step);
        return new Alternative<MarkdownBlock>(step, [old], [written]).Choose;
    }

    /// <summary>The two blocks share only their place. One can be her own, and the other somebody else's.</summary>
    private Piece CompareRewriting(BlockPair pair)
    {
        var writing = CheckWritten(pair.New);
        var deleting = CheckDeleted(pair.Old);
        var isOnlyOneInDoubt = (deleting == ChangeDoubt.None) != (writing == ChangeDoubt.None);
        if (!isOnlyOneInDoubt || Before.SentencesAt(pair.Old.Start).Exists(_history.HasReplacedAnother))
        {
            var isRestored = writing == ChangeDoubt.RestoresRemovedText;
            var doubt = isRestored ? ChangeDoubt.RestoresEarlierWording : EditStep.FirstOf([writing, deleting]);
            return AddReplacement(pair, doubt);
        }

        var deletion = CompareDeletion(pair.Old);
        var addition = CompareAddition(pair.New, nextOld: pair.Old.End);
        return applied => [.. deletion(applied), .. addition(applied)];
    }

    private Piece CompareDeletion(BlockRange old) =>
        AddStep(Before[old], written: [], Before.OffsetOf(old), CheckDeleted(old));

    /// <param name="nextOld">The position of the old block before which it is added.</param>
    private Piece CompareAddition(BlockRange written, int nextOld)
    {
        var offset = Before.Blocks.ElementAtOrDefault(nextOld - 1)?.To ?? 0;
        return AddStep(old: [], After[written], offset, CheckWritten(written));
    }

    private Piece AddReplacement(BlockPair pair, ChangeDoubt doubt) =>
        AddStep(Before[pair.Old], After[pair.New], Before.OffsetOf(pair.Old), doubt);

    private Piece AddStep(List<MarkdownBlock> old, List<MarkdownBlock> written, int offset, ChangeDoubt doubt)
    {
        EditStep step = new(BlockText.JoinWithoutMarker(old), BlockText.JoinWithoutMarker(written), doubt)
        {
            Passage = new(offset, BlockText.Join(old), BlockText.Join(written)),
        };
        Steps.Add(step);
        return new Alternative<MarkdownBlock>(step, old, written).Choose;
    }

    /// <summary>Splitting or joining moves sentences from one paragraph to another, and can also change them.</summary>
    private ChangeDoubt CheckSplitOrJoined(BlockPair pair)
    {
        var old = pair.Old.Positions.SelectMany(Before.SentencesAt).ToList();
        var written = pair.New.Positions.SelectMany(After.SentencesAt).ToList();
        var deleting = old.Except(written).Select(_history.CheckDeleted);
        var writing = written.Except(old).Select(it => _history.CheckWritten(it, replaced: ""));
        return EditStep.FirstOf([.. deleting, .. writing, ChangeDoubt.MovesText]);
    }

    private ChangeDoubt CheckDeleted(BlockRange old) =>
        EditStep.FirstOf(old.Positions.SelectMany(Before.SentencesAt).Select(_history.CheckDeleted));

    private ChangeDoubt CheckWritten(BlockRange written)
    {
        var sentences = written.Positions.SelectMany(After.SentencesAt);
        var doubts = sentences.Select(it => _history.CheckWritten(it, replaced: "")).Distinct().ToList();

        // A paragraph that returns with a new sentence holds words of her own.
        return doubts is [var only] ? only : ChangeDoubt.BuildsOnEarlierWording;
    }
}
