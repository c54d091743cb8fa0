namespace NetworkBackend.Formats.Diff.Merging;

/// <summary>Finds out whether accepted amendments still stand in one text.</summary>
internal sealed class AcceptedWording(AmendmentMerger merger)
{
    /// <summary>A longer amendment is a rewrite, which its author has to read in the text itself.</summary>
    private const int MaxQuotedSentences = 20;

    private BlockText Current => merger.Current;

    private Dictionary<string, WordSet> WordsBySentence =>
        field ??= Current.PositionsBySentence.ToDictionary(it => it.Key, it => WordSet.Of(it.Key));

    /// <summary>True if what it wrote is changed or gone, what it removed is back, or its move is undone.</summary>
    public bool HasChanged(AmendedExcerpt accepted)
    {
        if (accepted.SentenceGains.Count > 0)
        {
            return FindUndoneSentences(accepted).Any();
        }

        var merged = merger.Merge(accepted);
        return merged.Conflict is not null || merged.Passages.Any(it => it.Text != Current.Text[it.From..it.To]);
    }

    /// <summary>The current sentences that resemble those that have changed; empty if there are none.</summary>
    public string QuoteCurrentSentences(AmendedExcerpt accepted)
    {
        var undone = FindUndoneSentences(accepted).ToList();
        if (undone.Count > MaxQuotedSentences)
        {
            return "";
        }

        var successors = undone.SelectMany(it => FindSuccessors(it, accepted).Take(1));
        return string.Join(' ', successors.Distinct());
    }

    /// <summary>The most similar first. A similar sentence elsewhere in the text is no successor.</summary>
    private IEnumerable<string> FindSuccessors(string sentence, AmendedExcerpt accepted)
    {
        var words = WordSet.Of(sentence);
        return from candidate in WordsBySentence
            where accepted.BasedOn.CountOf(candidate.Key) + accepted.SentenceGains.GetValueOrDefault(candidate.Key) == 0
            where words.Resembles(candidate.Value)
            let positions = Current.PositionsBySentence[candidate.Key]
            where candidate.Key == sentence || positions.Any(it => IsAtPlaceOf(accepted, it))
            orderby words.PercentSharedWith(candidate.Value) descending
            select candidate.Key;
    }

    /// <summary>True if a current block is one that the amendment changed, or a new one beside its change.</summary>
    private bool IsAtPlaceOf(AmendedExcerpt accepted, int position)
    {
        var baseToCurrent = merger.AlignWith(accepted.BasedOn);
        var changed = accepted.FindChangedRange();
        if (OriginalOf(position) is { } original)
        {
            return original.Positions.Intersect(changed.Positions).Any();
        }

        var above = Current.All.Positions.Take(position).Select(OriginalOf).LastOrDefault(it => it is not null);
        var below = Current.All.Positions.Skip(position).Select(OriginalOf).FirstOrDefault(it => it is not null);
        return (above is null || above.Value.End <= changed.End)
            && (below is null || below.Value.Start >= changed.Start);

        // A block that resembles a deleted one is new.
        BlockRange? OriginalOf(int current) =>
            baseToCurrent.PairOfNew(current) is { IsRewritten: false } pair
            && accepted.ProposedFor(pair.Old.Start) is not []
                ? pair.Old
                : null;
    }

    private IEnumerable<string> FindUndoneSentences(AmendedExcerpt accepted) =>
        from gain in accepted.SentenceGains
        let expected = accepted.BasedOn.CountOf(gain.Key) + gain.Value
        let present = Current.CountOf(gain.Key)
        where gain.Value > 0 ? present < expected : present > expected || IsBackInOtherWords(gain.Key, accepted)
        select gain.Key;

    private bool IsBackInOtherWords(string removed, AmendedExcerpt accepted)
    {
        if (accepted.SentenceGains.Count > MaxQuotedSentences)
        {
            return false;
        }

        var words = WordSet.Of(removed);
        var wasReplaced = accepted.SentenceGains.Any(it => it.Value > 0 && words.Resembles(WordSet.Of(it.Key)));
        return !wasReplaced && FindSuccessors(removed, accepted).Any();
    }
}
