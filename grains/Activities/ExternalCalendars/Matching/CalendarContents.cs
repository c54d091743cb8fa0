using NetworkBackend.Formats.CalendarReading;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Lists.Matching;

namespace NetworkBackend.ExternalCalendars;

/// <summary>The entries of one readable answer. They are kept in memory only.</summary>
internal sealed class CalendarContents(ImmutableArray<PublishedEntry> entries, DateTimeOffset readAt)
{
    private readonly Dictionary<string, PublishedEntry> _byKey = entries
        .Select(ApplyCancellingTitles)
        .ToDictionary(it => it.Key);

    public DateTimeOffset ReadAt => readAt;

    public DateOnly Today { get; } = Oslo.DayOf(readAt);

    public IEnumerable<PublishedEntry> Unreadable => _byKey.Values.Where(it => it.Kind == EntryKind.Unreadable);

    /// <summary>The entries that still have a date that takes place, by that date.</summary>
    public IEnumerable<PublishedEntry> Coming =>
        _byKey.Values.Where(it => ComingDatesOf(it).Any()).OrderBy(it => ComingDatesOf(it).First().Starts);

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

    /// <summary>Many calendars have no way to cancel but to delete, so people write it in the title.</summary>
    private static PublishedEntry ApplyCancellingTitles(PublishedEntry entry)
    {
        var isWhollyCancelled = entry.Rhythm is not null && CancelledTitles.CancelsSeries(entry.Title);
        var dates = entry.Dates.Select(it =>
            isWhollyCancelled || HasCancellingTitle(it, entry) ? it with { IsCancelled = true } : it
        );
        return entry with { Dates = [.. dates], IsCancelled = entry.IsCancelled || isWhollyCancelled };
    }

    private static bool HasCancellingTitle(EntryDate date, PublishedEntry entry) =>
        entry.IsSeries && date.Title == entry.Title
            ? CancelledTitles.CancelsSeries(date.Title)
            : CancelledTitles.CancelsDate(date.Title, entry.IsSeries ? entry.Title : null);
}
