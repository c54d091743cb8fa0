using System.Text;

namespace NetworkBackend.Shared.Texts;

/// <summary>A passage that both an amendment and somebody else have changed.</summary>
/// <param name="ExpectedText">The text that the amendment replaces.</param>
/// <param name="CurrentText">The current text in its place.</param>
/// <param name="From">Its start in the current text.</param>
internal sealed record AmendmentConflict(string ExpectedText, string CurrentText, int From);

/// <summary>An amendment, merged with the current text.</summary>
/// <param name="Text">The text with the changes of both. In a conflict it has the sentence of the amendment.</param>
/// <param name="Conflict">The first conflict; null if there is none.</param>
internal sealed record MergedAmendment(string Text, AmendmentConflict? Conflict);

/// <summary>
/// An amendment is the changes that it makes to one version of a text, whatever range it was sent as.
/// </summary>
internal static class Amendment
{
    /// <summary>Merges three ways, by whole sentences. Words of two people in one sentence can reverse it.</summary>
    /// <param name="basedOn">The text that the amendment is based on.</param>
    /// <param name="proposed">That text with the amendment.</param>
    /// <param name="current">The current text.</param>
    public static MergedAmendment MergeThreeWay(string basedOn, string proposed, string current)
    {
        if (current == basedOn)
        {
            return new(proposed, Conflict: null);
        }

        var baseSegments = SentenceSplitter.Split(basedOn);
        var mySegments = SentenceSplitter.Split(proposed);
        var theirSegments = SentenceSplitter.Split(current);
        SentenceDifference unedited = new(baseSegments, baseSegments);
        SentenceDifference mine = new(baseSegments, mySegments);
        SentenceDifference theirs = new(baseSegments, theirSegments);

        List<SentenceOrLineBreak> merged = [];
        AmendmentConflict? conflict = null;
        var end = 0;
        foreach (var (slot, original) in unedited.SegmentsBySlot.Index())
        {
            var amendedSlot = theirs.SegmentsBySlot[slot];
            var start = amendedSlot.FirstOrDefault()?.From ?? end;
            end = amendedSlot.LastOrDefault()?.To ?? end;

            var result = MergeSlot(original, mine.SegmentsBySlot[slot], amendedSlot);
            var isGoneInBoth = amendedSlot.Count == 0 && mine.SegmentsBySlot[slot].Count == 0;
            if (result is null || (isGoneInBoth && mine.MovedSlots.Contains(slot) != theirs.MovedSlots.Contains(slot)))
            {
                conflict ??= new(JoinSegments(original), current[start..end], start);
            }

            merged.AddRange(result ?? mine.SegmentsBySlot[slot]);
        }

        var text = JoinSegments(merged);
        return new(
            text,
            conflict
                ?? FindDuplicatedSentence(text, mySegments, theirSegments)
                ?? FindListIntroductionConflict(text, proposed, current)
        );
    }

    /// <summary>The range from the first change to the last, as an amendment is stored; null for equal texts.</summary>
    public static Replacement? SpanningReplacement(string before, string after)
    {
        var changes = Difference.ReplacementsBetween(before, after);
        if (changes.IsEmpty)
        {
            return null;
        }

        var from = changes[0].From;
        var to = changes[^1].To;
        return new(from, to, Replacements.Apply(before, from, to, changes));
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
            _ => null,
        };

    /// <summary>Where both have deleted sentences, the line breaks around these can meet, or begin the text.</summary>
    private static string JoinSegments(List<SentenceOrLineBreak> segments)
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

    /// <summary>
    /// Finds a sentence that the result has more often than either text. Both may have added it at different places,
    /// or words without a full stop have run into their new neighbour.
    /// </summary>
    private static AmendmentConflict? FindDuplicatedSentence(
        string merged,
        List<SentenceOrLineBreak> proposed,
        List<SentenceOrLineBreak> current
    )
    {
        var mine = proposed.ToLookup(it => it.Text);
        var theirs = current.ToLookup(it => it.Text);
        var surplus = SentenceSplitter
            .Split(merged)
            .Where(it => !it.IsLineBreak)
            .CountBy(it => it.Text)
            .FirstOrDefault(it => it.Value > Math.Max(mine[it.Key].Count(), theirs[it.Key].Count()))
            .Key;
        if (surplus is null)
        {
            return null;
        }

        var passage = current.Find(it => !it.IsLineBreak && surplus.Contains(it.Text, StringComparison.Ordinal));
        return new(ExpectedText: "", passage?.Text ?? "", passage?.From ?? 0);
    }

    private static AmendmentConflict? FindListIntroductionConflict(string merged, string proposed, string current)
    {
        if (IntroducedList.FindWithMismatchedIntroduction(merged, proposed, current).FirstOrDefault() is not { } mixed)
        {
            return null;
        }

        var passage = IntroducedList.FindAllIn(current).FirstOrDefault(mixed.SharesIntroductionOrItem)?.Passage;
        return new(ExpectedText: "", passage?.Text ?? "", passage?.From ?? 0);
    }
}
