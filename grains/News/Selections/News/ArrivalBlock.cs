using System.Numerics;
using System.Runtime.InteropServices;

namespace NetworkBackend.Selections.News;

/// <summary>
/// Consecutive arrivals, with a bitmap for each label. A few machine words say which of them meet some criteria.
/// Immutable.
/// </summary>
internal sealed class ArrivalBlock
{
    public const int Capacity = 1024;

    private const int WordBits = 64;
    private const int Words = Capacity / WordBits;

    private readonly Dictionary<(string Kind, string Value), ulong[]> _bitmaps = [];
    private readonly DateTimeOffset _firstPublished;
    private readonly DateTimeOffset _lastPublished;

    /// <param name="arrivals">At least one, earliest first.</param>
    public ArrivalBlock(SelectionArrival[] arrivals)
    {
        Arrivals = [.. arrivals];
        _firstPublished = arrivals.Min(it => it.Item.FirstPublishedAt);
        _lastPublished = arrivals.Max(it => it.Item.FirstPublishedAt);
        foreach (var (number, arrival) in arrivals.Index())
        {
            foreach (var (label, _) in arrival.Item.Labels.Where(it => it.SinceTicks <= arrival.Ticks))
            {
                ref var bitmap = ref CollectionsMarshal.GetValueRefOrAddDefault(
                    _bitmaps,
                    (label.Kind, label.Value),
                    out _
                );
                bitmap ??= new ulong[Words];
                bitmap[number / WordBits] |= 1UL << (number % WordBits);
            }
        }
    }

    public ImmutableArray<SelectionArrival> Arrivals { get; }

    /// <summary>False if all its updates were published outside the period of a selection.</summary>
    public bool OverlapsPeriodOf(Selection selection) =>
        !(_lastPublished < selection.From || _firstPublished >= selection.To);

    /// <summary>The arrivals whose updates met all criteria at that moment, latest first.</summary>
    public IEnumerable<SelectionArrival> ArrivalsMatching(ImmutableArray<LabelCriterion> criteria)
    {
        var bitmap = BitmapOfMatchingArrivals(criteria);
        for (var word = Words - 1; word >= 0; word--)
        {
            for (var bits = bitmap[word]; bits != 0; bits ^= 1UL << BitOperations.Log2(bits))
            {
                var number = (word * WordBits) + BitOperations.Log2(bits);
                if (number < Arrivals.Length)
                {
                    yield return Arrivals[number];
                }
            }
        }
    }

    private ulong[] BitmapOfMatchingArrivals(ImmutableArray<LabelCriterion> criteria)
    {
        var all = new ulong[Words];
        Array.Fill(all, ulong.MaxValue);
        Span<ulong> any = stackalloc ulong[Words];
        for (var i = 0; i < criteria.Length && all.ContainsAnyExcept(0UL); i++)
        {
            any.Clear();
            foreach (var value in criteria[i].LabelValues)
            {
                var bitmap = _bitmaps.GetValueOrDefault((criteria[i].LabelKind, value), []);
                for (var word = 0; word < bitmap.Length; word++)
                {
                    any[word] |= bitmap[word];
                }
            }

            for (var word = 0; word < Words; word++)
            {
                all[word] &= any[word];
            }
        }

        return all;
    }
}
