namespace NetworkBackend.Formats.Diff;

/// <summary>
/// Finds passages that occur exactly once in each of two sequences, in the same order. These anchors keep the
/// comparison aligned across long insertions, where a step-by-step search would exceed its budget.
/// </summary>
internal static class UniquePassages
{
    private const int Passage = 8;

    /// <summary>The start positions of common passages, ascending in both sequences.</summary>
    public static List<(int Before, int After)> FindCommon(int[] before, int[] after)
    {
        var places = PositionsByHash(after);
        List<(int Before, int After)> pairs =
        [
            .. from passage in PositionsByHash(before)
            where
                passage.Value >= 0
                && places.GetValueOrDefault(passage.Key, -1) is >= 0 and var place
                && IsSamePassage(before, passage.Value, after, place)
            orderby passage.Value
            select (passage.Value, places[passage.Key]),
        ];
        return LongestIncreasingSubsequence(pairs);
    }

    /// <summary>The position of each passage by its hash; negative if it occurs several times.</summary>
    private static Dictionary<ulong, int> PositionsByHash(int[] elements)
    {
        Dictionary<ulong, int> places = [];
        for (var i = 0; i + Passage <= elements.Length; i++)
        {
            var hash = 0UL;
            foreach (var element in elements.AsSpan(i, Passage))
            {
                hash = (hash ^ (uint)element) * 0x9E37_79B9_7F4A_7C15;
                hash ^= hash >> 29;
            }

            places[hash] = places.ContainsKey(hash) ? -1 : i;
        }

        return places;
    }

    private static bool IsSamePassage(int[] before, int from, int[] after, int place) =>
        before.AsSpan(from, Passage).SequenceEqual(after.AsSpan(place, Passage));

    /// <summary>The longest subsequence whose second positions are ascending too.</summary>
    public static List<(int Before, int After)> LongestIncreasingSubsequence(List<(int Before, int After)> pairs)
    {
        List<int> ends = []; // for each length, the ascending subsequence with the lowest end
        var previous = new int[pairs.Count];
        for (var i = 0; i < pairs.Count; i++)
        {
            var longer = ends.BinarySearch(
                i,
                Comparer<int>.Create((one, other) => pairs[one].After.CompareTo(pairs[other].After))
            );
            var length = ~longer;
            previous[i] = length > 0 ? ends[length - 1] : -1;
            if (length < ends.Count)
            {
                ends[length] = i;
            }
            else
            {
                ends.Add(i);
            }
        }

        List<(int Before, int After)> rising = [];
        for (var i = ends.Count > 0 ? ends[^1] : -1; i >= 0; i = previous[i])
        {
            rising.Add(pairs[i]);
        }

        rising.Reverse();
        return rising;
    }
}
