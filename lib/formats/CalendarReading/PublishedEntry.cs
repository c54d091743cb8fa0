using NetworkBackend.Weekly;

namespace NetworkBackend.Formats.CalendarReading;

/// <summary>What could be read of an entry.</summary>
internal enum EntryKind
{
    Readable,

    /// <summary>Its owner has marked it as private. It has neither a title nor dates.</summary>
    Private,

    /// <summary>It has no dates, but it may have a title.</summary>
    Unreadable,
}

/// <summary>Everything that a calendar says under one UID: an appointment, or a series with its exceptions.</summary>
/// <param name="Key">A digest of its UID, which can contain names and addresses.</param>
/// <param name="Title">In one line.</param>
/// <param name="Place">In one line; null for none.</param>
internal sealed record PublishedEntry(string Key, EntryKind Kind, string Title = "", string? Place = null)
{
    /// <summary>Its dates from today and six months ahead, earliest first, with the cancelled ones.</summary>
    public ImmutableArray<EntryDate> Dates { get; init; } = [];

    /// <summary>The usual days of its single dates that are private, also of past ones.</summary>
    public ImmutableArray<DateOnly> PrivateDays { get; init; } = [];

    /// <summary>True if it has a rule or several dates.</summary>
    public bool IsSeries { get; init; }

    /// <summary>Its rule with its first and last day, if an offering can express that.</summary>
    public WeeklyTime? Rhythm { get; init; }

    /// <summary>The last day of a series; null if that is nearly a year ahead, or further.</summary>
    public DateOnly? LastDay { get; init; }

    /// <summary>True if it is cancelled as a whole.</summary>
    public bool IsCancelled { get; init; }
}

/// <summary>One date of an entry, in Norwegian local time.</summary>
/// <param name="UsualDay">The day that it has in its series. It stays the same when the date moves.</param>
/// <param name="Ends">For whole days, the midnight after the last one.</param>
/// <param name="Title">Its own title, or else that of the series.</param>
/// <param name="Place">Its own place, or else that of the series.</param>
internal sealed record EntryDate(DateOnly UsualDay, DateTime Starts, DateTime Ends, string Title, string? Place)
{
    public bool IsWholeDays { get; init; }

    public bool IsCancelled { get; init; }

    /// <summary>True if only this date is private. It then counts as cancelled.</summary>
    public bool IsPrivate { get; init; }

    public DateOnly Day => DateOnly.FromDateTime(Starts);
}
