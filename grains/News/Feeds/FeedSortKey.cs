namespace NetworkBackend.Feeds;

/// <summary>
/// Computes sort keys of feed entries; lists show the highest first. A new entry sorts above all others. An imported
/// update that was published much earlier sorts by its publication date, between two versions of the feed.
/// </summary>
internal static class FeedSortKey
{
    /// <summary>
    /// The age from which an imported update sorts by its publication date. Sources are polled at least daily, and many
    /// give only the day of publication, so newer ones count as news.
    /// </summary>
    public static readonly TimeSpan Late = TimeSpan.FromDays(2);

    /// <summary>The number of bits for positions between two versions, in seconds: enough for 136 years.</summary>
    private const int Between = 32;

    /// <summary>
    /// The earliest publication date of an import; see <see cref="Formats.FeedParsing.Reading.Dates.FeedDates"/>.
    /// </summary>
    private static readonly DateTimeOffset first = new(1990, 1, 1, 0, 0, 0, TimeSpan.Zero);

    /// <summary>The sort key of an entry that joined as a version of the feed.</summary>
    public static long Compute(long version) => version << Between;

    /// <summary>True if an entry with this sort key and place is sorted by its publication date.</summary>
    public static bool IsSortedByPublicationDate(long stands, long place) => stands != Compute(place);

    /// <summary>The sort key of an imported update that was published when the feed had this version.</summary>
    public static long Compute(long version, DateTimeOffset published) =>
        Compute(version) + Math.Clamp((long)(published - first).TotalSeconds, 1, uint.MaxValue);
}
