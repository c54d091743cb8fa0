using System.Text.RegularExpressions;
using NetworkBackend.Html.Footnotes;

namespace NetworkBackend.Formats.Diff;

/// <summary>A sentence that an edit adds to a paragraph, with the old sentences that it stands between.</summary>
/// <remarks>"Det må ikke skje." says something else after another sentence. No comparison can tell what.</remarks>
/// <param name="Slot">Its slot in the edit's <see cref="SentenceDifference"/>.</param>
/// <param name="PreviousSlot">Null at the start of its paragraph.</param>
/// <param name="NextSlot">Null at the end of its paragraph.</param>
internal sealed partial record AddedSentence(string Text, int Slot, int? PreviousSlot, int? NextSlot)
{
    /// <param name="endsWithLine">True if each line stands alone, as in a form's list.</param>
    public static List<AddedSentence> FindAllIn(SentenceDifference edit, bool endsWithLine = false)
    {
        var added = SplitIntoParagraphs(edit, endsWithLine).SelectMany(FindInParagraph);
        return [.. added.Where(it => !it.IsSplitFrom(it.PreviousSlot, edit) && !it.IsSplitFrom(it.NextSlot, edit))];
    }

    /// <summary>True if two sentences differ at most in figures, punctuation, emphasis and footnotes.</summary>
    public static bool HaveSameWords(string one, string other) =>
        one == other || WordsOf(one).SequenceEqual(WordsOf(other), StringComparer.OrdinalIgnoreCase);

    /// <summary>
    /// The slot of the previous sentence if another edit rewords, removes or reorders it, or of the next one if it
    /// removes that. Null if the addition still fits.
    /// </summary>
    /// <param name="own">The edit that adds the sentence.</param>
    public int? FindLostNeighbour(SentenceDifference own, SentenceDifference other)
    {
        if (other.SegmentsBySlot[Slot].Exists(it => it.Text == Text))
        {
            return null;
        }

        if (PreviousSlot is { } previous && (!IsKept(previous) || other.HasMovedSentenceAt(Slot)))
        {
            return previous;
        }

        return NextSlot is { } next && other.SegmentsBySlot[next] is [] ? next : null;

        bool IsKept(int slot) =>
            other.SegmentsBySlot[slot] is [var theirs]
            && (HaveSameWords(theirs.Text, own.OriginalAt(slot)) || theirs.Text == own.SegmentsBySlot[slot][0].Text);
    }

    /// <summary>Half of a divided sentence is an edit of that sentence, and no addition.</summary>
    private bool IsSplitFrom(int? neighbour, SentenceDifference edit) =>
        neighbour is { } slot
        && edit.SegmentsBySlot[slot][0].Text.Length < edit.OriginalAt(slot).Length
        && WordSet.Of(Text).Resembles(WordSet.Of(edit.OriginalAt(slot)));

    private static List<List<SentenceInSlot>> SplitIntoParagraphs(SentenceDifference edit, bool endsWithLine)
    {
        List<List<SentenceInSlot>> paragraphs =
        [
            [],
        ];
        var lineFeeds = 0;
        foreach (var (slot, segments) in edit.SegmentsBySlot.Index())
        {
            foreach (var segment in segments)
            {
                if (segment.IsLineBreak)
                {
                    lineFeeds += segment.Text.AsSpan().Count('\n');
                    continue;
                }

                // A table's row, an item and a heading begin with a mark.
                var standsAlone = endsWithLine || !char.IsLetter(segment.Text[0]);
                if (lineFeeds > 1 || (lineFeeds == 1 && standsAlone))
                {
                    paragraphs.Add([]);
                }

                paragraphs[^1].Add(new(segment.Text, slot));
                lineFeeds = 0;
            }
        }

        return paragraphs;
    }

    private static IEnumerable<AddedSentence> FindInParagraph(List<SentenceInSlot> paragraph)
    {
        Queue<int?> following = new(paragraph.Where(it => !it.IsAdded).Select(it => (int?)it.Slot));
        int? previous = null;
        foreach (var sentence in paragraph)
        {
            if (sentence.IsAdded)
            {
                yield return new(sentence.Text, sentence.Slot, previous, following.FirstOrDefault());
            }
            else
            {
                previous = following.Dequeue();
            }
        }
    }

    private static IEnumerable<string> WordsOf(string sentence) =>
        WordPattern().Matches(FootnoteSyntax.RemoveFrom(sentence)).Select(it => it.Value);

    /// <summary>The mark that strikes words out counts as a word.</summary>
    [GeneratedRegex(@"\p{L}+|~~")]
    private static partial Regex WordPattern();

    private sealed record SentenceInSlot(string Text, int Slot)
    {
        public bool IsAdded => SentenceDifference.IsBetweenSegments(Slot);
    }
}
