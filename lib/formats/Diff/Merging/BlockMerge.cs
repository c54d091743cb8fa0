using NetworkBackend.Consultations;

namespace NetworkBackend.Formats.Diff.Merging;

/// <summary>Applies each change of an amendment where its block stands in the current text.</summary>
internal sealed class BlockMerge
{
    private readonly AmendedExcerpt _mine;
    private readonly BlockAlignment _baseToCurrent;
    private readonly ConflictPolicy _policy;

    /// <summary>The merged blocks that the amendment moves, by their position in its proposal.</summary>
    private readonly Dictionary<int, (BlockPair Current, List<MarkdownBlock> Blocks)> _moved = [];

    /// <param name="baseToCurrent">The amendment's base and the current text.</param>
    public BlockMerge(AmendedExcerpt mine, BlockAlignment baseToCurrent, ConflictPolicy policy)
    {
        _mine = mine;
        _baseToCurrent = baseToCurrent;
        _policy = policy;
        Edits = new(baseToCurrent.After);
        MergeAffectedBlocks();
        PlaceAddedAndMovedBlocks();
    }

    public BlockEdits Edits { get; }

    public List<AmendmentConflict> Conflicts { get; } = [];

    /// <summary>The proposed paragraphs that have lost their place.</summary>
    public List<string> UnplacedTexts { get; } = [];

    private BlockText Current => _baseToCurrent.After;

    private void MergeAffectedBlocks()
    {
        var end = 0;
        foreach (var position in _mine.Range.Positions)
        {
            if (position >= end && _mine.Affects(position))
            {
                var original = WithJoinedBlocks(BlockRange.Of(position));
                MergeBlocks(original);
                end = original.End;
            }
        }
    }

    /// <summary>Blocks that either side has joined are merged as one.</summary>
    private BlockRange WithJoinedBlocks(BlockRange range)
    {
        int[] ends = [range.Start, range.End - 1];
        var pairs = ends.Select(_mine.PairOfOld).Concat(ends.Select(_baseToCurrent.PairOfOld)).OfType<BlockPair>();
        var wider = pairs.Aggregate(range, (all, pair) => all.Including(pair.Old));
        return wider == range ? range : WithJoinedBlocks(wider);
    }

    private void MergeBlocks(BlockRange original)
    {
        var proposed = original.Positions.SelectMany(_mine.ProposedFor).ToList();
        var pairs = original.Positions.Select(_baseToCurrent.PairOfOld).OfType<BlockPair>().Distinct().ToList();
        if (pairs is [])
        {
            ReportMissing(original, proposed);
            return;
        }

        var move = original.Positions.Select(_mine.PairOfOld).FirstOrDefault(it => it is { IsMoved: true });
        var movesOnlyPart = move is not null && move.Old != original;
        if ((movesOnlyPart ? ConflictCause.MovedPassage : FindObstacle(pairs, proposed, move)) is { } cause)
        {
            foreach (var pair in pairs)
            {
                Report(cause, pair);
                var preferred = pair == pairs[0] ? proposed : [];
                Edits.Replace(pair.New, _policy.PrefersAmendment ? preferred : Current[pair.New]);
            }

            return;
        }

        var wholePair = pairs[0] with { Old = original, New = pairs[0].New.Including(pairs[^1].New) };
        if (LeavesAdditionBehind(wholePair, proposed, move))
        {
            Report(ConflictCause.ChangedPassage, wholePair);
            Edits.Include(wholePair.New.End);
            if (!_policy.PrefersAmendment)
            {
                return;
            }
        }

        var merged = MergeSentences(wholePair, proposed);
        Edits.Replace(wholePair.New, merged);
        if (move is not null)
        {
            _moved[move.New.Start] = (wholePair, merged);
        }
    }

    /// <summary>Why the blocks cannot be merged sentence by sentence; null if they can.</summary>
    private ConflictCause? FindObstacle(List<BlockPair> pairs, List<MarkdownBlock> proposed, BlockPair? move)
    {
        var areApart = pairs.Zip(pairs.Skip(1)).Any(it => it.First.New.End != it.Second.New.Start);
        var deletesMovedBlock = proposed is [] && pairs.Exists(it => it.IsMoved);
        if (areApart || deletesMovedBlock)
        {
            return ConflictCause.MovedPassage;
        }

        var wanted = BlockText.JoinWithoutMarker(proposed);
        var isAlreadySo = wanted == BlockText.JoinWithoutMarker(Current[pairs[0].New]);
        var changesOnlyMarker = move is null && wanted == BlockText.JoinWithoutMarker(_mine.BasedOn[pairs[0].Old]);
        var meetsOtherText = pairs.Exists(it => it.IsRewritten) && !isAlreadySo && !changesOnlyMarker;
        return meetsOtherText ? ConflictCause.ChangedPassage : null;
    }

    /// <summary>True if somebody has continued the blocks, and the amendment moves them or removes their end.</summary>
    private bool LeavesAdditionBehind(BlockPair pair, List<MarkdownBlock> proposed, BlockPair? move)
    {
        // Before a rewritten block, an addition can have taken that block's pair.
        var following = new BlockRange(pair.New.End, Current.Blocks.Count).Positions.TakeWhile(IsNew);
        if (following.All(it => _baseToCurrent.PairOfNew(it) is not null))
        {
            return false;
        }

        var next = Current.Blocks[pair.New.End];
        var last = Current.Blocks[pair.New.End - 1];
        var isProposedToo = _mine.After.Blocks.Exists(it => it.Body == next.Body);
        if (isProposedToo || !AdditionPlace.Continues(next, last))
        {
            return false;
        }

        var original = _mine.BasedOn.Blocks[pair.Old.End - 1];
        var removesEnding =
            AdditionPlace.KeepsEnding(original, Current[pair.New], next)
            && !AdditionPlace.KeepsEnding(original, proposed, next);
        return removesEnding || (move is not null && !pair.IsMoved);
    }

    private List<MarkdownBlock> MergeSentences(BlockPair pair, List<MarkdownBlock> proposed)
    {
        var current = Current[pair.New];
        var (text, conflict) = SentenceMerge.MergeThreeWay(
            BlockText.JoinWithoutMarker(_mine.BasedOn[pair.Old]),
            BlockText.JoinWithoutMarker(proposed),
            BlockText.JoinWithoutMarker(current),
            _policy
        );
        if (conflict is not null)
        {
            Conflicts.Add(conflict with { From = current[0].From + current[0].Marker.Length + conflict.From });
        }

        // The changed sentence alone, without the rest of its paragraph, is what nobody has proposed.
        if (conflict is not null && proposed is [] && !_policy.PrefersAmendment)
        {
            return current;
        }

        if (string.IsNullOrWhiteSpace(text))
        {
            return [];
        }

        var first = proposed is [] ? current[0] : MergeMarker(pair, proposed[0]);
        var blocks = BlockText.Of(first.Marker + text).Blocks;
        return [first with { Marker = blocks[0].Marker, Body = blocks[0].Body }, .. blocks.Skip(1)];
    }

    private MarkdownBlock MergeMarker(BlockPair pair, MarkdownBlock proposed)
    {
        var original = _mine.BasedOn.Blocks[pair.Old.Start];
        var current = Current.Blocks[pair.New.Start];
        if (!proposed.HasOtherMarkerThan(original))
        {
            return current;
        }

        var collides = current.HasOtherMarkerThan(original) && proposed.HasOtherMarkerThan(current);
        if (collides)
        {
            Report(ConflictCause.ChangedPassage, pair);
        }

        return collides && !_policy.PrefersAmendment ? current : current.WithMarkerOf(proposed);
    }

    private void PlaceAddedAndMovedBlocks()
    {
        var proposal = _mine.After.All;
        var staying = proposal.Positions.Where(it => _mine.PairOfNew(it) is { IsMoved: false });
        var start = 0;
        foreach (var end in staying.Append(proposal.End))
        {
            if (start < end)
            {
                PlaceBlocks(new BlockRange(start, end));
            }

            start = end + 1;
        }
    }

    private void PlaceBlocks(BlockRange added)
    {
        var previous = (_mine.PairOfNew(added.Start - 1)?.Old.End ?? _mine.Range.Start) - 1;
        var next = _mine.PairOfNew(added.End)?.Old.Start ?? _mine.Range.End;
        var place = AdditionPlace.Find(_baseToCurrent, previous, next, _mine.After[added]);
        var earlier = IndexNewSentencesAt(place);
        List<MarkdownBlock> pending = [];
        foreach (var position in added.Positions)
        {
            if (_mine.PairOfNew(position) is not null)
            {
                pending.AddRange(TakeMovedBlocks(position, place));
            }
            else if (!pending.Exists(it => it.IsHeading) && MergeWithEqualAddition(position, earlier) is { } equal)
            {
                Edits.Insert(equal, pending);
                pending = [];
            }
            else
            {
                pending.AddRange(_policy.WithoutExcludedSentences(_mine.After.Blocks[position]));
            }
        }

        if (place.IsCertain || pending is [])
        {
            Edits.Insert(place.EarlierAdditions.End, pending);
        }
        else
        {
            ReportUnplaced(expected: "", pending, place.EarlierAdditions.End);
        }
    }

    /// <summary>An addition beside a deletion looks like a rewritten block, so those on both sides count too.</summary>
    private ILookup<string, int> IndexNewSentencesAt(AdditionPlace place)
    {
        var start = Math.Max(0, place.EarlierAdditions.Start - 1);
        var near = new BlockRange(start, Current.Blocks.Count).Positions;
        return Current.IndexSentences(near.TakeWhile(it => it < place.EarlierAdditions.End || IsNew(it)).Where(IsNew));
    }

    private bool IsNew(int position) => _baseToCurrent.PairOfNew(position) is null or { IsRewritten: true };

    /// <summary>Keeps the longer of two additions if it contains the other, and returns its position.</summary>
    private int? MergeWithEqualAddition(int position, ILookup<string, int> earlier)
    {
        var sentences = _mine.After.SentencesAt(position).ToHashSet();
        foreach (var other in sentences.SelectMany(it => earlier[it]).Distinct())
        {
            if (sentences.IsSubsetOf(Current.SentencesAt(other)))
            {
                Edits.Include(other);
                return other;
            }

            if (sentences.IsSupersetOf(Current.SentencesAt(other)) && !Edits.IsReplaced(other))
            {
                var longer = Current.Blocks[other] with { Body = _mine.After.Blocks[position].Body };
                Edits.Replace(BlockRange.Of(other), [longer]);
                return other;
            }
        }

        return null;
    }

    /// <summary>Removes blocks from their current place, and returns them; none if they stay there.</summary>
    private List<MarkdownBlock> TakeMovedBlocks(int position, AdditionPlace place)
    {
        if (!_moved.TryGetValue(position, out var moved) || HasArrived(moved.Current, place))
        {
            return [];
        }

        if (moved.Current.IsMoved || !place.IsCertain)
        {
            Report(ConflictCause.MovedPassage, moved.Current);
            Edits.Include(place.EarlierAdditions.End - 1);
            if (!_policy.PrefersAmendment)
            {
                return [];
            }
        }

        Edits.Replace(moved.Current.New, []);
        return moved.Blocks;
    }

    /// <summary>True if somebody else has moved the block to the same place.</summary>
    private bool HasArrived(BlockPair block, AdditionPlace place)
    {
        var between = new BlockRange(place.EarlierAdditions.End, place.EarlierAdditions.End).Including(block.New);
        return between.Positions.All(it => _baseToCurrent.PairOfNew(it) is null or { IsMoved: true });
    }

    private void ReportMissing(BlockRange original, List<MarkdownBlock> proposed)
    {
        var lookalikes = _baseToCurrent.LookalikesOf(original.Start);
        foreach (var position in lookalikes)
        {
            Report(ConflictCause.SimilarParagraphs, new BlockPair(original, BlockRange.Of(position)));
        }

        if (lookalikes is [] && proposed is not [] && !IsOnlyRecounted(original, proposed))
        {
            var position = AdditionPlace.PositionAfter(_baseToCurrent, original.Start);
            ReportUnplaced(_mine.BasedOn.TextOf(original), proposed, position);
        }
    }

    /// <summary>True for an item that is written as before, in a list that now begins with another number.</summary>
    private bool IsOnlyRecounted(BlockRange original, List<MarkdownBlock> proposed) =>
        _mine.PairOfOld(original.Start) is { IsMoved: false }
        && BlockText.Join(proposed) == _mine.BasedOn.TextOf(original);

    private void ReportUnplaced(string expected, List<MarkdownBlock> blocks, int nearestPosition)
    {
        var offset = nearestPosition == 0 ? 0 : Current.Blocks[nearestPosition - 1].To;
        Conflicts.Add(new(expected, CurrentText: "", offset, ConflictCause.MissingParagraph));
        UnplacedTexts.Add(BlockText.Join(blocks));
        if (_policy.PrefersAmendment)
        {
            Edits.Insert(nearestPosition, blocks);
        }
    }

    private void Report(ConflictCause cause, BlockPair pair)
    {
        Conflicts.Add(new(_mine.BasedOn.TextOf(pair.Old), Current.TextOf(pair.New), Current.OffsetOf(pair.New), cause));
        Edits.Include(pair.New.Start);
    }
}
