using NetworkBackend.Consultations;

namespace NetworkBackend.Formats.Diff.Merging;

/// <summary>Merges amendments with one text. It compares each version that they are based on only once.</summary>
internal sealed class AmendmentMerger(BlockText current)
{
    private readonly Dictionary<BlockText, BlockAlignment> _alignments = [];

    public BlockText Current => current;

    /// <remarks>
    /// The rules of the merge are frozen, because programs rely on what it accepts and refuses. Add no word list and no
    /// rule about meaning. A doubtful case is shown to the lead instead, who reads the result before accepting it.
    /// </remarks>
    public MergedAmendment Merge(AmendedExcerpt amendment)
    {
        if (amendment.BasedOn.Text == current.Text)
        {
            return new([amendment.Replacement], Conflict: null);
        }

        var baseToCurrent = AlignWith(amendment.BasedOn);
        if (
            ReplaceUntouchedExcerpt(amendment, baseToCurrent) is { } exact
            && !FindWrongSentences(amendment, [exact]).Any()
        )
        {
            return new([exact], Conflict: null);
        }

        BlockMerge merge = new(amendment, baseToCurrent, ConflictPolicy.PreferAmendment);
        var replacements = merge.Edits.ToPassages();
        var wrongSentences = FindWrongSentences(amendment, replacements).ToList();
        List<AmendmentConflict> conflicts =
        [
            .. merge.Conflicts,
            .. wrongSentences.Select(it => ConflictAbout(it, amendment, replacements)),
            .. replacements.Select(it => FindListConflict(amendment, it)).OfType<AmendmentConflict>(),
        ];
        if (conflicts is [])
        {
            return new(replacements, Conflict: null);
        }

        BlockMerge draft = new(
            amendment,
            baseToCurrent,
            new ConflictPolicy(PrefersAmendment: false, [.. wrongSentences])
        );
        BlockMerge proposal = new(
            amendment,
            baseToCurrent,
            new ConflictPolicy(PrefersAmendment: true, [.. wrongSentences])
        );
        return new(replacements, conflicts[0])
        {
            Proposals = proposal.Edits.ToPassages(),
            Drafts = WriteDrafts(amendment, draft.Edits, conflicts),
            UnplacedTexts = [.. draft.UnplacedTexts],
        };
    }

    public BlockAlignment AlignWith(BlockText basedOn)
    {
        if (!_alignments.TryGetValue(basedOn, out var alignment))
        {
            alignment = new(basedOn, current);
            _alignments[basedOn] = alignment;
        }

        return alignment;
    }

    /// <summary>Where nobody else has changed anything, the amendment applies to the letter, numbers and all.</summary>
    private Replacement? ReplaceUntouchedExcerpt(AmendedExcerpt amendment, BlockAlignment baseToCurrent)
    {
        var old = amendment.Range;
        if (baseToCurrent.PairOfOld(old.Start) is not { IsMoved: false } first)
        {
            return null;
        }

        var range = old.ShiftedBy(first.New.Start - old.Start);
        var isPaired = old
            .Positions.Zip(range.Positions)
            .All(it => baseToCurrent.PairOfOld(it.First)?.New.Start == it.Second);
        var isWhole = current.ParagraphAt(range.Start).Including(current.ParagraphAt(range.End - 1)) == range;
        var keepsStart = old.Start > 0 || range.Start == 0;
        var keepsEnd = old.End < amendment.BasedOn.Blocks.Count || range.End == current.Blocks.Count;
        if (!isPaired || !isWhole || !keepsStart || !keepsEnd || current.TextOf(range) != amendment.Before.Text)
        {
            return null;
        }

        var from = current.OffsetOf(range);
        return new Replacement(from, from + amendment.Before.Text.Length, amendment.After.Text);
    }

    /// <summary>
    /// Finds sentences that the result has too often. Both sides may have added one at different places, or one has
    /// moved what the other deleted, or words without a full stop have run into their new neighbour.
    /// </summary>
    private IEnumerable<string> FindWrongSentences(AmendedExcerpt amendment, ImmutableArray<Replacement> replacements)
    {
        var gains = CountSentenceGains(replacements);
        var unremoved = amendment.SentenceGains.Where(it => it.Value < 0 && !gains.ContainsKey(it.Key));
        var movedAway = unremoved.Where(it => current.CountOf(it.Key) >= amendment.BasedOn.CountOf(it.Key));
        return gains.Where(it => IsSurplus(amendment, it.Key, it.Value)).Concat(movedAway).Select(it => it.Key);
    }

    private Dictionary<string, int> CountSentenceGains(ImmutableArray<Replacement> replacements) =>
        AmendedExcerpt.CountSentenceGains(
            replacements.SelectMany(it => current[BlocksOf(it)]),
            replacements.SelectMany(it => BlockText.Of(it.Text).Blocks)
        );

    private bool IsSurplus(AmendedExcerpt amendment, string sentence, int gain)
    {
        if (gain <= 0)
        {
            return false;
        }

        var intended = amendment.SentenceGains.GetValueOrDefault(sentence);
        var present = current.CountOf(sentence);
        return gain > intended || (present > 0 && present + gain > amendment.BasedOn.CountOf(sentence) + intended);
    }

    private AmendmentConflict ConflictAbout(
        string sentence,
        AmendedExcerpt amendment,
        ImmutableArray<Replacement> replacements
    )
    {
        var cause = amendment.SentenceGains.GetValueOrDefault(sentence) switch
        {
            > 0 => ConflictCause.RepeatedSentence,
            _ when amendment.Before.CountOf(sentence) > 0 => ConflictCause.MovedPassage,
            _ => ConflictCause.ChangedPassage,
        };
        var near = current.PositionsBySentence[sentence].Concat(replacements.SelectMany(it => BlocksOf(it).Positions));
        var parts =
            from position in near
            from part in current.SentencesAt(position)
            where sentence.Contains(part, StringComparison.Ordinal)
            let offset = current.Text.IndexOf(part, current.Blocks[position].From, StringComparison.Ordinal)
            select new AmendmentConflict(ExpectedText: "", part, offset, cause);
        return parts.FirstOrDefault() ?? new(ExpectedText: "", CurrentText: "", replacements[0].From, cause);
    }

    private AmendmentConflict? FindListConflict(AmendedExcerpt amendment, Replacement replacement)
    {
        // A list that loses its introduction continues the paragraph above it.
        var from = Math.Min(replacement.From, current.OffsetOf(current.ParagraphAt(BlocksOf(replacement).Start - 1)));
        var before = current.Text[from..replacement.To];
        var merged = Replacements.Apply(current.Text, from, replacement.To, [replacement]);
        var mixed = IntroducedList.FindWithMismatchedIntroduction(merged, amendment.After.Text, before);
        if (mixed.FirstOrDefault() is not { } list)
        {
            return null;
        }

        var segment = IntroducedList.FindAllIn(before).FirstOrDefault(list.SharesIntroductionOrItem)?.Passage;
        var offset = segment is null ? replacement.From : from + segment.From;
        return new(ExpectedText: "", segment?.Text ?? "", offset, ConflictCause.ListIntroduction);
    }

    private ImmutableArray<Replacement> WriteDrafts(
        AmendedExcerpt amendment,
        BlockEdits edits,
        List<AmendmentConflict> conflicts
    )
    {
        foreach (var conflict in conflicts.Where(it => it.CurrentText.Length > 0))
        {
            edits.Include(current.CountBlocksBefore(conflict.From + 1) - 1);
        }

        var drafts = edits.ToPassages().Select(it => FindListConflict(amendment, it) is null ? it : Unchanged(it));
        ImmutableArray<Replacement> replacements = [.. drafts];

        // Half of a move would lose or double a sentence.
        var isSound = CountSentenceGains(replacements).All(it => IsIntended(it.Key, it.Value));
        return isSound ? replacements : [.. replacements.Select(Unchanged)];

        bool IsIntended(string sentence, int gain) =>
            Math.Sign(gain) == Math.Sign(amendment.SentenceGains.GetValueOrDefault(sentence));

        Replacement Unchanged(Replacement replacement) =>
            replacement with
            {
                Text = current.Text[replacement.From..replacement.To],
            };
    }

    private BlockRange BlocksOf(Replacement replacement) =>
        new(current.CountBlocksBefore(replacement.From), current.CountBlocksBefore(replacement.To));
}
