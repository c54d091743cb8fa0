using System.Text;

namespace NetworkBackend.Formats.Diff.Merging;

/// <summary>Merges a paragraph by whole sentences. Words of two people in one sentence can reverse it.</summary>
internal static class SentenceMerge
{
    /// <summary>The paragraph with the changes of both, and the first conflict.</summary>
    /// <param name="basedOn">The paragraph that the amendment is based on.</param>
    /// <param name="proposed">That paragraph with the amendment.</param>
    /// <param name="current">The current paragraph.</param>
    public static (string Text, AmendmentConflict? Conflict) MergeThreeWay(
        string basedOn,
        string proposed,
        string current,
        ConflictPolicy policy
    )
    {
        if (current == basedOn && policy.ExcludedSentences.IsEmpty)
        {
            return (proposed, Conflict: null);
        }

        var baseSegments = SentenceSplitter.Split(basedOn);
        var mySegments = SentenceSplitter.Split(proposed);
        var theirSegments = SentenceSplitter.Split(current);
        SentenceDifference unedited = new(baseSegments, baseSegments);
        SentenceDifference mine = new(baseSegments, mySegments);
        SentenceDifference theirs = new(baseSegments, theirSegments);

        var separations = FindSeparations(mine, theirs);
        List<SentenceOrLineBreak> merged = [];
        AmendmentConflict? conflict = null;
        var end = 0;
        foreach (var (slot, original) in unedited.SegmentsBySlot.Index())
        {
            var amendedSlot = theirs.SegmentsBySlot[slot];
            var start = amendedSlot.FirstOrDefault()?.From ?? end;
            end = amendedSlot.LastOrDefault()?.To ?? end;

            var wantedSegments = WithoutExcludedSentences(mine.SegmentsBySlot[slot], original, policy);
            var result = MergeSlot(original, wantedSegments, amendedSlot);
            var isGoneInBoth = amendedSlot.Count == 0 && wantedSegments.Count == 0;
            if (result is null || (isGoneInBoth && mine.MovedSlots.Contains(slot) != theirs.MovedSlots.Contains(slot)))
            {
                conflict ??= new(JoinSegments(original), current[start..end], start);
            }

            if (separations.TryGetValue(slot, out var otherSlot))
            {
                var slots = Math.Min(slot, otherSlot)..(Math.Max(slot, otherSlot) + 1);
                conflict ??= ConflictIn(slots, unedited, theirs, current);
                result = policy.PrefersAmendment ? result : null;
            }

            merged.AddRange(result ?? (policy.PrefersAmendment ? wantedSegments : amendedSlot));
        }

        return (JoinSegments(merged), conflict);
    }

    /// <summary>
    /// Finds where one side adds a sentence and the other takes its neighbour away. It maps the slot that the amendment
    /// changes to the one that the others have changed.
    /// </summary>
    private static Dictionary<int, int> FindSeparations(SentenceDifference mine, SentenceDifference theirs)
    {
        Dictionary<int, int> separations = [];
        foreach (var added in AddedSentence.FindAllIn(mine))
        {
            if (added.FindLostNeighbour(mine, theirs) is { } neighbour)
            {
                separations.TryAdd(added.Slot, neighbour);
            }
        }

        foreach (var added in AddedSentence.FindAllIn(theirs))
        {
            if (added.FindLostNeighbour(theirs, mine) is { } neighbour)
            {
                separations.TryAdd(neighbour, added.Slot);
            }
        }

        return separations;
    }

    private static AmendmentConflict ConflictIn(
        Range slots,
        SentenceDifference unedited,
        SentenceDifference theirs,
        string current
    )
    {
        var expected = unedited.SegmentsBySlot[slots].SelectMany(it => it).ToList();
        var present = theirs.SegmentsBySlot[slots].SelectMany(it => it).ToList();
        var previous = theirs.SegmentsBySlot[..slots.Start].SelectMany(it => it).LastOrDefault();
        var start = present.FirstOrDefault()?.From ?? previous?.To ?? 0;
        var end = present.LastOrDefault()?.To ?? start;
        return new(JoinSegments(expected), current[start..end], start);
    }

    private static List<SentenceOrLineBreak> WithoutExcludedSentences(
        List<SentenceOrLineBreak> proposed,
        List<SentenceOrLineBreak> original,
        ConflictPolicy policy
    )
    {
        var allowed = proposed.FindAll(it => !policy.ExcludedSentences.Contains(it.Text));
        return allowed.Count < proposed.Count && original is not [] ? original : allowed;
    }

    private static bool HaveSameTexts(List<SentenceOrLineBreak> one, List<SentenceOrLineBreak> other) =>
        one.Select(it => it.Text).SequenceEqual(other.Select(it => it.Text));

    /// <summary>True if an insertion has all sentences of a shorter one.</summary>
    private static bool IncludesAllSentences(List<SentenceOrLineBreak> longer, List<SentenceOrLineBreak> shorter)
    {
        var sentences = longer.Select(it => it.Text).ToHashSet();
        return longer.Count > shorter.Count && shorter.TrueForAll(it => it.IsLineBreak || sentences.Contains(it.Text));
    }

    /// <summary>What a slot has after both edits; null if they collide.</summary>
    private static List<SentenceOrLineBreak>? MergeSlot(
        List<SentenceOrLineBreak> original,
        List<SentenceOrLineBreak> mine,
        List<SentenceOrLineBreak> theirs
    ) =>
        original switch
        {
            [var old]
                when mine is [var same] && HaveSameTexts(theirs, original) && same.LeadingSpace != old.LeadingSpace =>
                mine,
            _ when HaveSameTexts(mine, original) || HaveSameTexts(mine, theirs) => theirs,
            _ when HaveSameTexts(theirs, original) => mine,
            [] when IncludesAllSentences(theirs, mine) => theirs,
            [] when IncludesAllSentences(mine, theirs) => mine,
            [] => [.. theirs, .. mine],
            _ => null,
        };

    /// <summary>Where both have deleted sentences, the line breaks around these can meet, or begin the text.</summary>
    public static string JoinSegments(List<SentenceOrLineBreak> segments)
    {
        StringBuilder text = new();
        List<string> breaks = [];
        foreach (var segment in segments)
        {
            if (segment.IsLineBreak)
            {
                breaks.Add(segment.Text);
                continue;
            }

            if (text.Length > 0)
            {
                text.Append(breaks.MaxBy(it => it.AsSpan().Count('\n')) ?? segment.LeadingSpace);
            }

            text.Append(segment.Text);
            breaks.Clear();
        }

        return text.Append(breaks.LastOrDefault()).ToString();
    }
}
