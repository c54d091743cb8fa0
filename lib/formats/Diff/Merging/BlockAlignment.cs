namespace NetworkBackend.Formats.Diff.Merging;

/// <summary>A block in two versions of a text. One side has several if it was split or joined.</summary>
internal sealed record BlockPair(BlockRange Old, BlockRange New)
{
    /// <summary>True if the two share only their place, so the new one may be about something else.</summary>
    public bool IsRewritten { get; init; }

    public bool IsMoved { get; init; }
}

/// <summary>Finds what has become of each block of a text in a later version, wherever it now stands.</summary>
/// <remarks>
/// Texts have no ids for their paragraphs, because they go to Word and back. So blocks are paired by evidence, the
/// strongest first: equal text, shared sentences, similar words, and their place.
/// </remarks>
internal sealed class BlockAlignment
{
    /// <summary>With more pairs of changed sentences than this, no blocks are paired by similar words.</summary>
    private const int MaxSentencePairs = 250_000;

    private const int MaxStockPhraseLength = 80;
    private const int MinPercentSimilar = 60;
    private const int PercentForSameNeighbour = 5;

    private readonly BlockPair?[] _byOld;
    private readonly BlockPair?[] _byNew;
    private readonly Dictionary<int, List<int>> _lookalikes = [];

    /// <param name="isOneEdit">True if equal blocks at both ends are known to be untouched.</param>
    public BlockAlignment(BlockText before, BlockText after, bool isOneEdit = false)
    {
        Before = before;
        After = after;
        _byOld = new BlockPair?[before.Blocks.Count];
        _byNew = new BlockPair?[after.Blocks.Count];
        if (isOneEdit)
        {
            PairEqualEnds();
        }

        PairUniqueBlocks();
        PairBlocksSharingSentences();
        PairSimilarBlocks();
        PairByPlace();
        MarkMovedPairs();
    }

    public BlockText Before { get; }

    public BlockText After { get; }

    private List<int> UnpairedOld => [.. Before.All.Positions.Where(it => _byOld[it] is null)];

    private List<int> UnpairedNew => [.. After.All.Positions.Where(it => _byNew[it] is null)];

    /// <summary>Null if the block is gone, cannot be told from another, or does not exist.</summary>
    public BlockPair? PairOfOld(int position) => _byOld.ElementAtOrDefault(position);

    /// <summary>Null if the block was added, or does not exist.</summary>
    public BlockPair? PairOfNew(int position) => _byNew.ElementAtOrDefault(position);

    /// <summary>The new blocks, any of which an old block without a pair may have become.</summary>
    public List<int> LookalikesOf(int position) => _lookalikes.GetValueOrDefault(position) ?? [];

    /// <summary>False if nothing but its place or its number in a list differs.</summary>
    public bool IsEdited(BlockPair pair) =>
        After.Blocks[pair.New.Start].HasOtherMarkerThan(Before.Blocks[pair.Old.Start])
        || BlockText.JoinWithoutMarker(Before[pair.Old]) != BlockText.JoinWithoutMarker(After[pair.New]);

    private void PairEqualEnds()
    {
        var bodiesBefore = Before.Blocks.Select(it => it.Body).Index();
        var bodiesAfter = After.Blocks.Select(it => it.Body).Index();
        var start = bodiesBefore.Zip(bodiesAfter).TakeWhile(it => it.First.Item == it.Second.Item);
        var end = bodiesBefore.Reverse().Zip(bodiesAfter.Reverse()).TakeWhile(it => it.First.Item == it.Second.Item);
        foreach (var (old, written) in start.Concat(end))
        {
            PairIfFree(old.Index, written.Index);
        }
    }

    private void PairUniqueBlocks()
    {
        var written = UnpairedNew.ToLookup(it => After.Blocks[it].Body);
        foreach (var old in UnpairedOld.GroupBy(it => Before.Blocks[it].Body))
        {
            if (old.Count() == 1 && written[old.Key].Count() == 1)
            {
                PairIfFree(old.Single(), written[old.Key].Single());
            }
        }
    }

    /// <summary>A stock phrase, such as "Vi støtter forslaget.", is no evidence that a paragraph has moved.</summary>
    private void PairBlocksSharingSentences()
    {
        var sharing = FindBlocksSharingSentences();
        foreach (var (old, written, length) in sharing.OrderByDescending(it => it.Length))
        {
            var isMostOfBlock = 3 * length >= 2 * ShorterLength(old, written);
            if (isMostOfBlock || length > MaxStockPhraseLength || CountSameNeighbours(old, written) > 0)
            {
                PairIfFree(old, written);
            }
        }

        // A pair grows by one neighbour at a time, first downwards and then upwards.
        foreach (var (old, written, _) in sharing.Order().Concat(sharing.OrderDescending()))
        {
            PairIfSplitOrJoined(old, written);
        }
    }

    /// <summary>The blocks whose shared sentences make up at least a quarter of one, with the length of those.</summary>
    private List<(int Old, int New, int Length)> FindBlocksSharingSentences()
    {
        var written = After.IndexSentences(UnpairedNew);
        return
        [
            .. from old in Before.IndexSentences(UnpairedOld)
            where old.Count() == 1 && written[old.Key].Count() == 1
            group old.Key.Length by (Old: old.Single(), New: written[old.Key].Single()) into shared
            where 4 * shared.Sum() >= ShorterLength(shared.Key.Old, shared.Key.New)
            select (shared.Key.Old, shared.Key.New, shared.Sum()),
        ];
    }

    private int ShorterLength(int old, int written) =>
        Math.Min(Before.Blocks[old].Body.Length, After.Blocks[written].Body.Length);

    private void PairIfSplitOrJoined(int old, int written)
    {
        switch (_byOld[old], _byNew[written])
        {
            case ({ } split, null) when IsBeside(split.New, written):
                Store(split with { New = split.New.Including(BlockRange.Of(written)) });
                break;
            case (null, { } joined) when old == joined.Old.End || old == joined.Old.Start - 1:
                Store(joined with { Old = joined.Old.Including(BlockRange.Of(old)) });
                break;
        }
    }

    /// <summary>A paragraph is often split to put a new heading or paragraph between its halves.</summary>
    private bool IsBeside(BlockRange half, int written)
    {
        BlockRange between = written < half.Start ? new(written + 1, half.Start) : new(half.End, written);
        return between.Count <= 1 && between.Positions.All(it => _byNew[it] is null);
    }

    /// <summary>Takes the most similar first. Blocks that are equally similar to one block get no pair.</summary>
    private void PairSimilarBlocks()
    {
        HashSet<int> contested = [];
        foreach (var equallySimilar in FindSimilarBlocks())
        {
            var free = equallySimilar
                .Where(it => _byOld[it.Old] is null && _byNew[it.New] is null && !_lookalikes.ContainsKey(it.Old))
                .ToList();
            contested.UnionWith(free.CountBy(it => it.New).Where(it => it.Value > 1).Select(it => it.Key));
            foreach (var candidates in free.GroupBy(it => it.Old, it => it.New))
            {
                if (candidates.Count() == 1 && !contested.Contains(candidates.Single()))
                {
                    PairIfFree(candidates.Key, candidates.Single());
                }
                else
                {
                    _lookalikes[candidates.Key] = [.. candidates];
                    contested.UnionWith(candidates);
                }
            }
        }
    }

    private List<IGrouping<int, (int Old, int New)>> FindSimilarBlocks()
    {
        var oldSentences = UnpairedOld.Sum(it => (long)Before.SentencesAt(it).Count);
        var newSentences = UnpairedNew.Sum(it => (long)After.SentencesAt(it).Count);
        if (oldSentences * newSentences is 0 or > MaxSentencePairs)
        {
            return [];
        }

        var oldWords = UnpairedOld.ToDictionary(it => it, it => BlockWords.Of(Before, it));
        var newWords = UnpairedNew.ToDictionary(it => it, it => BlockWords.Of(After, it));
        return
        [
            .. from old in oldWords
            from written in newWords
            let forPlace = PercentForSameNeighbour * CountSameNeighbours(old.Key, written.Key)
            let percent = old.Value.PercentSimilarTo(written.Value) + forPlace
            where percent >= MinPercentSimilar
            orderby percent descending
            group (old.Key, written.Key) by percent,
        ];
    }

    /// <summary>A heading counts twice, because it says what the block below it is about.</summary>
    private int CountSameNeighbours(int old, int written)
    {
        var weightOfPrevious = old > 0 && Before.Blocks[old - 1].IsHeading ? 2 : 1;
        var previous = NewEndOf(old - 1) == written ? weightOfPrevious : 0;
        var next = NewStartOf(old + 1) == written + 1 ? 1 : 0;
        return previous + next;
    }

    private void PairByPlace()
    {
        var start = 0;
        foreach (var end in Before.All.Positions.Where(it => _byOld[it] is not null).Append(_byOld.Length).ToList())
        {
            if (start < end && NewEndOf(start - 1) is { } from && NewStartOf(end) is { } to && from < to)
            {
                PairBetweenSameNeighbours(new BlockRange(start, end), new BlockRange(from, to));
            }

            start = end + 1;
        }
    }

    private void PairBetweenSameNeighbours(BlockRange before, BlockRange after)
    {
        var keepsCount = before.Count == after.Count;
        var isAmbiguous = !keepsCount && before.Positions.Any(_lookalikes.ContainsKey);
        if (isAmbiguous || after.Positions.Any(it => _byNew[it] is not null))
        {
            return;
        }

        foreach (var (old, written) in before.Positions.Zip(after.Positions))
        {
            var previousBlock = Before.Blocks[old];
            var current = After.Blocks[written];
            if (previousBlock.IsItem == current.IsItem && previousBlock.IsHeading == current.IsHeading)
            {
                var sharesSentence = Before.SentencesAt(old).Intersect(After.SentencesAt(written)).Any();
                var isSimilar = sharesSentence || WordSet.Of(previousBlock.Body).Resembles(WordSet.Of(current.Body));
                Store(new(BlockRange.Of(old), BlockRange.Of(written)) { IsRewritten = !keepsCount || !isSimilar });
            }
        }
    }

    /// <summary>As few blocks as possible count as moved.</summary>
    private void MarkMovedPairs()
    {
        var pairs = _byOld.OfType<BlockPair>().Distinct().ToList();
        var inOrder = UniquePassages.LongestIncreasingSubsequence(pairs.ConvertAll(it => (it.Old.Start, it.New.Start)));
        foreach (var moved in pairs.ExceptBy(inOrder.Select(it => it.Before), it => it.Old.Start))
        {
            Store(moved with { IsMoved = true });
        }
    }

    private int? NewEndOf(int old) => old < 0 ? 0 : _byOld[old]?.New.End;

    private int? NewStartOf(int old) => old == _byOld.Length ? _byNew.Length : _byOld[old]?.New.Start;

    private void PairIfFree(int old, int written)
    {
        if (_byOld[old] is null && _byNew[written] is null)
        {
            Store(new(BlockRange.Of(old), BlockRange.Of(written)));
        }
    }

    private void Store(BlockPair pair)
    {
        Array.Fill(_byOld, pair, pair.Old.Start, pair.Old.Count);
        Array.Fill(_byNew, pair, pair.New.Start, pair.New.Count);
    }

    private sealed record BlockWords(string Body, WordSet Whole, List<WordSet> Sentences)
    {
        public static BlockWords Of(BlockText text, int position)
        {
            var body = text.Blocks[position].Body;
            return new(body, WordSet.Of(body), text.SentencesAt(position).ConvertAll(WordSet.Of));
        }

        /// <summary>A block stays similar when sentences are added or removed, but less so than without that.</summary>
        public int PercentSimilarTo(BlockWords other)
        {
            if (Body == other.Body)
            {
                return 100;
            }

            var (fewer, more) = Sentences.Count < other.Sentences.Count ? (this, other) : (other, this);
            var bySentence = fewer.Sentences.Average(it => more.Sentences.Max(it.PercentSharedWith));
            return Math.Max(Whole.PercentSharedWith(other.Whole), (int)(0.9 * bySentence));
        }
    }
}
