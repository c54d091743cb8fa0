using System.Text.RegularExpressions;

namespace NetworkBackend.Formats.Diff;

/// <summary>
/// What an edit has made of each sentence of a text. The text has a slot for each of its segments, and an empty one
/// before, between and after them, so that two edits can be compared slot by slot.
/// </summary>
internal sealed partial class SentenceDifference
{
    /// <summary>A changed passage with more pairs of segments than this is compared by position.</summary>
    private const int MaxPairs = 10_000;

    private readonly List<SentenceOrLineBreak> _before;
    private readonly HashSet<string> _added;

    public SentenceDifference(List<SentenceOrLineBreak> before, List<SentenceOrLineBreak> after)
    {
        _before = before;
        SegmentsBySlot =
        [
            .. Enumerable.Range(0, SlotIndexOfSegment(before.Count)).Select(_ => new List<SentenceOrLineBreak>()),
        ];
        var unchanged = UnchangedPairs(before, after);
        var keptSegments = unchanged.Select(it => after[it.New]);
        _added = [.. after.Except(keptSegments).Where(it => !it.IsLineBreak).Select(it => it.Text)];

        var oldStart = 0;
        var newStart = 0;
        foreach (var (old, current) in unchanged)
        {
            AlignIntoSlots(oldStart, old, after[newStart..current]);
            SegmentsBySlot[SlotIndexOfSegment(old)].Add(after[current]);
            oldStart = old + 1;
            newStart = current + 1;
        }

        AlignIntoSlots(oldStart, before.Count, after[newStart..]);
    }

    /// <summary>The segments of the edited text, by slot.</summary>
    public List<SentenceOrLineBreak>[] SegmentsBySlot { get; }

    /// <summary>The slots whose sentence was not deleted, but moved or joined with another one.</summary>
    public HashSet<int> MovedSlots { get; } = [];

    private HashSet<string> OriginalTexts => field ??= [.. _before.Select(it => it.Text)];

    public static bool IsBetweenSegments(int slot) => slot % 2 == 0;

    /// <summary>The text of a slot before the edit.</summary>
    public string OriginalAt(int slot) => IsBetweenSegments(slot) ? "" : _before[slot / 2].Text;

    /// <summary>True if the edit has moved one of the old sentences into an empty slot.</summary>
    public bool HasMovedSentenceAt(int slot) =>
        SegmentsBySlot[slot].Exists(it => !it.IsLineBreak && OriginalTexts.Contains(it.Text));

    private static int SlotIndexOfSegment(int segment) => (2 * segment) + 1;

    /// <summary>The positions of the sentences that both texts have, in order.</summary>
    public static (int Old, int New)[] UnchangedPairs(List<SentenceOrLineBreak> before, List<SentenceOrLineBreak> after)
    {
        var numbers = before
            .Concat(after)
            .Select(it => it.Text)
            .Distinct()
            .Index()
            .ToDictionary(it => it.Item, it => it.Index);
        int[] old = [.. Enumerable.Range(0, before.Count).Where(it => !before[it].IsLineBreak)];
        int[] current = [.. Enumerable.Range(0, after.Count).Where(it => !after[it].IsLineBreak)];
        EditScript script = new(
            [.. old.Select(it => numbers[before[it].Text])],
            [.. current.Select(it => numbers[after[it].Text])]
        );
        script.MarkDifferencesIn(new EditGraphBox(0, old.Length, 0, current.Length));
        var kept = old.Where((_, i) => !script.Removed[i]).Zip(current.Where((_, i) => !script.Added[i])).ToArray();

        // Of several equal sentences, the unchanged one is most likely the one that has kept its place.
        var inPlace = old.Zip(current).Where(it => before[it.First].Text == after[it.Second].Text).ToArray();
        return old.Length == current.Length && inPlace.Length >= kept.Length ? inPlace : kept;
    }

    /// <summary>Puts the segments that replace a passage into its slots.</summary>
    private void AlignIntoSlots(int from, int to, List<SentenceOrLineBreak> writtenSegments)
    {
        var replaced = _before[from..to];
        var next = 0;
        var freeSlot = SlotIndexOfSegment(from) - 1;
        foreach (var (old, current) in PairSimilarSentences(replaced, writtenSegments))
        {
            SegmentsBySlot[freeSlot].AddRange(writtenSegments[next..current]);
            SegmentsBySlot[SlotIndexOfSegment(from + old)].Add(writtenSegments[current]);
            freeSlot = SlotIndexOfSegment(from + old) + 1;
            next = current + 1;
        }

        SegmentsBySlot[freeSlot].AddRange(writtenSegments[next..]);
        MarkMovedSentences(from, to, writtenSegments);
    }

    private void MarkMovedSentences(int from, int to, List<SentenceOrLineBreak> writtenSegments)
    {
        var byRemoval = Enumerable
            .Range(from, to - from)
            .ToLookup(it => SegmentsBySlot[SlotIndexOfSegment(it)].Count == 0);
        var wordsOfOthers = byRemoval[false].SelectMany(it => WordsOf(_before[it])).ToHashSet();
        var newWords = writtenSegments.SelectMany(WordsOf).ToHashSet();
        foreach (var removed in byRemoval[true])
        {
            var words = WordsOf(_before[removed]).Where(it => !wordsOfOthers.Contains(it)).ToList();
            if (_added.Contains(_before[removed].Text) || 2 * words.Count(newWords.Contains) > words.Count)
            {
                MovedSlots.Add(SlotIndexOfSegment(removed));
            }
        }
    }

    /// <summary>Pairs as many old sentences as possible with new ones, in order, and prefers similar ones.</summary>
    private static List<(int Old, int New)> PairSimilarSentences(
        List<SentenceOrLineBreak> old,
        List<SentenceOrLineBreak> writtenSegments
    )
    {
        if ((long)old.Count * writtenSegments.Count > MaxPairs)
        {
            return [.. Enumerable.Range(0, Math.Min(old.Count, writtenSegments.Count)).Select(it => (it, it))];
        }

        var oldWords = old.ConvertAll(WordsOf);
        var newWords = writtenSegments.ConvertAll(WordsOf);
        var best = Enumerable.Range(0, old.Count + 1).Select(_ => new int[writtenSegments.Count + 1]).ToArray();
        for (var x = old.Count - 1; x >= 0; x--)
        {
            for (var y = writtenSegments.Count - 1; y >= 0; y--)
            {
                best[x][y] = Math.Max(ScoreIfPaired(x, y), Math.Max(best[x + 1][y], best[x][y + 1]));
            }
        }

        List<(int, int)> pairs = [];
        for (int x = 0, y = 0; x < old.Count && y < writtenSegments.Count; )
        {
            if (best[x][y] == ScoreIfPaired(x, y))
            {
                pairs.Add((x++, y++));
            }
            else if (best[x][y] == best[x + 1][y])
            {
                x++;
            }
            else
            {
                y++;
            }
        }

        return pairs;

        int ScoreIfPaired(int x, int y) =>
            (old[x].IsLineBreak, writtenSegments[y].IsLineBreak) switch
            {
                (false, false) => best[x + 1][y + 1] + 100_000 + PercentOfWordsShared(oldWords[x], newWords[y]),
                (true, true) => best[x + 1][y + 1] + 20,
                _ => -1,
            };
    }

    private static int PercentOfWordsShared(HashSet<string> one, HashSet<string> other)
    {
        var shared = one.Count < other.Count ? one.Count(other.Contains) : other.Count(one.Contains);
        return 200 * shared / Math.Max(1, one.Count + other.Count);
    }

    private static HashSet<string> WordsOf(SentenceOrLineBreak segment) =>
        [.. WordPattern().Matches(segment.Text).Select(it => it.Value.ToUpperInvariant())];

    [GeneratedRegex(@"\w+")]
    private static partial Regex WordPattern();
}
