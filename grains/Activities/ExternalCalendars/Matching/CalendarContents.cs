using NetworkBackend.Formats.CalendarReading;
using NetworkBackend.Formats.OsloTime;

namespace NetworkBackend.ExternalCalendars;

/// <summary>The entries of one readable answer. They are kept in memory only.</summary>
internal sealed class CalendarContents(ImmutableArray<PublishedEntry> entries, DateTimeOffset readAt)
{
    private readonly Dictionary<string, PublishedEntry> _byKey = entries.ToDictionary(it => it.Key);

    public DateTimeOffset ReadAt => readAt;

    public DateOnly Today { get; } = Oslo.DayOf(readAt);

    public IEnumerable<PublishedEntry> Unreadable => entries.Where(it => it.Kind == EntryKind.Unreadable);

    /// <summary>The entries that still have a date that takes place, by that date.</summary>
    public IEnumerable<PublishedEntry> Coming =>
        entries.Where(it => ComingDatesOf(it).Any()).OrderBy(it => ComingDatesOf(it).First().Starts);

    public static EntryShape ShapeOf(PublishedEntry entry) =>
        entry switch
        {
            { Rhythm: not null } => EntryShape.Weekly,
            { IsSeries: true } => EntryShape.Dated,
            _ => EntryShape.Appointment,
        };

    public PublishedEntry? Find(string key) => _byKey.GetValueOrDefault(key);

    public IEnumerable<EntryDate> ComingDatesOf(PublishedEntry entry) =>
        entry.Dates.Where(it => !it.IsCancelled && Oslo.InstantOfLocalTime(it.Ends) > readAt);
}
