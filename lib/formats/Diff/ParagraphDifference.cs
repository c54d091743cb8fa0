using NetworkBackend.Formats.Diff.Merging;

namespace NetworkBackend.Formats.Diff;

/// <summary>Compares two normalised texts by paragraphs. A list and its introduction count as one paragraph.</summary>
internal static class ParagraphDifference
{
    /// <summary>In a changed passage with more pairs of paragraphs than this, none are paired by their words.</summary>
    private const int MaxPairs = 40_000;

    /// <summary>The changes in order. Their ranges refer to the first text <see cref="WithFinalEmptyLine"/>.</summary>
    public static List<ParagraphChange> ChangesBetween(string before, string after)
    {
        var old = SplitIntoParagraphs(before);
        var written = SplitIntoParagraphs(after);
        return
        [
            .. FindChangedRanges(old, written)
                .Select(it => new ParagraphChange(
                    old[..it.Left].Sum(paragraph => paragraph.Length),
                    string.Concat(old[it.Left..it.Right]),
                    string.Concat(written[it.Top..it.Bottom])
                )),
        ];
    }

    /// <summary>Where two lists of passages differ, in order. A passage and its counterpart are a range of their own.</summary>
    public static IEnumerable<EditGraphBox> FindChangedRanges(List<string> old, List<string> written) =>
        RangesAroundPairs(new EditGraphBox(0, old.Count, 0, written.Count), UnchangedPairs(old, written))
            .SelectMany(box => SplitIntoParagraphPairs(box, old, written));

    /// <summary>Makes the last paragraph end like the others, so that any paragraph can follow it.</summary>
    public static string WithFinalEmptyLine(string text) => text.Length == 0 ? "" : $"{text}\n";

    /// <summary>The paragraphs, each with the empty lines after it.</summary>
    private static List<string> SplitIntoParagraphs(string normalised)
    {
        var text = BlockText.Of(WithFinalEmptyLine(normalised));
        var paragraphs = text.All.Positions.Select(text.ParagraphAt).Distinct();
        List<int> starts = [.. paragraphs.Select(it => it.Start == 0 ? 0 : text.OffsetOf(it)), text.Text.Length];
        return [.. starts.Zip(starts.Skip(1), (start, end) => text.Text[start..end])];
    }

    private static List<(int Old, int New)> UnchangedPairs(List<string> old, List<string> written)
    {
        Dictionary<string, int> numbers = [];
        int[] oldNumbers = [.. old.Select(NumberOf)];
        int[] newNumbers = [.. written.Select(NumberOf)];
        EditScript script = new(oldNumbers, newNumbers);
        script.MarkDifferencesIn(new EditGraphBox(0, old.Count, 0, written.Count));
        var keptOld = Enumerable.Range(0, old.Count).Where(it => !script.Removed[it]);
        var keptNew = Enumerable.Range(0, written.Count).Where(it => !script.Added[it]);
        var kept = keptOld.Zip(keptNew).ToList();

        // Of several equal paragraphs, the unchanged one is most likely the one that has kept its place.
        var places = Enumerable.Range(0, old.Count == written.Count ? old.Count : 0);
        var inPlace = places.Where(it => oldNumbers[it] == newNumbers[it]).Select(it => (it, it)).ToList();
        return inPlace.Count >= kept.Count ? inPlace : kept;

        int NumberOf(string paragraph)
        {
            var key = paragraph.Trim('\n');
            numbers.TryAdd(key, numbers.Count);
            return numbers[key];
        }
    }

    /// <summary>The passages before, between and after pairs of paragraphs.</summary>
    private static IEnumerable<EditGraphBox> RangesAroundPairs(EditGraphBox wholeBox, List<(int Old, int New)> pairs)
    {
        var left = wholeBox.Left;
        var top = wholeBox.Top;
        foreach (var (right, bottom) in pairs.Append((wholeBox.Right, wholeBox.Bottom)))
        {
            if (right > left || bottom > top)
            {
                yield return new(left, right, top, bottom);
            }

            left = right + 1;
            top = bottom + 1;
        }
    }

    /// <summary>Pairs similar paragraphs, and between them those that have kept their number and place.</summary>
    private static IEnumerable<EditGraphBox> SplitIntoParagraphPairs(
        EditGraphBox box,
        List<string> old,
        List<string> written
    )
    {
        var similar = SimilarPairs(box, old, written);
        var others = RangesAroundPairs(box, similar).SelectMany(PairByPlace);
        return similar.Select(it => BoxOfPair(it.Old, it.New)).Concat(others).OrderBy(it => (it.Left, it.Top));
    }

    private static IEnumerable<EditGraphBox> PairByPlace(EditGraphBox box) =>
        box.Width == box.Height
            ? Enumerable.Range(0, box.Width).Select(it => BoxOfPair(box.Left + it, box.Top + it))
            : [box];

    private static EditGraphBox BoxOfPair(int old, int written) => new(old, old + 1, written, written + 1);

    /// <summary>Takes the most similar pairs first, and leaves out those that would change the order.</summary>
    private static List<(int Old, int New)> SimilarPairs(EditGraphBox box, List<string> old, List<string> written)
    {
        if ((long)box.Width * box.Height > MaxPairs)
        {
            return [];
        }

        var oldWords = old[box.Left..box.Right].ConvertAll(WordSet.Of);
        var newWords = written[box.Top..box.Bottom].ConvertAll(WordSet.Of);
        var candidates =
            from one in oldWords.Index()
            from other in newWords.Index()
            where one.Item.Resembles(other.Item)
            orderby one.Item.PercentSharedWith(other.Item) descending, Math.Abs(one.Index - other.Index)
            select (Old: box.Left + one.Index, New: box.Top + other.Index);

        List<(int Old, int New)> pairs = [];
        foreach (var candidate in candidates)
        {
            if (pairs.TrueForAll(it => (it.Old - candidate.Old) * (it.New - candidate.New) > 0))
            {
                pairs.Add(candidate);
            }
        }

        return [.. pairs.Order()];
    }
}
