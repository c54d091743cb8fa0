using NetworkBackend.Formats.Prose;

namespace NetworkBackend.ExternalCalendars;

/// <summary>What an entry becomes in the programme. The names are stored.</summary>
internal enum EntryShape
{
    /// <summary>One activity.</summary>
    Appointment,

    /// <summary>An activity for each date of a series.</summary>
    Dated,

    /// <summary>An offering.</summary>
    Weekly,
}

/// <summary>Says which entries an offering or an activity follows, and what staff have answered about them.</summary>
/// <param name="Item">The id of the offering or the activity.</param>
/// <param name="Keys">
/// The digests of the entries' UIDs. A split series has several, and an offering has none between two terms.
/// </param>
/// <param name="TitleDigest">Of the entry's title when staff last saw it.</param>
/// <param name="PlaceDigest">The same for its place.</param>
internal sealed record CalendarLink(
    string Item,
    EntryShape Shape,
    ImmutableArray<string> Keys,
    string TitleDigest,
    string PlaceDigest
)
{
    private const int DigestLength = 16;

    /// <summary>For <see cref="EntryShape.Dated"/>: which date of the series it is.</summary>
    public DateOnly? UsualDay { get; init; }

    /// <summary>The day on which an activity ends. After that, it only follows whether the entry is private.</summary>
    public DateOnly? LastDay { get; init; }

    /// <summary>The digests of single dates' own titles and places that staff have ticked.</summary>
    public ImmutableArray<string> PublishedNotes { get; init; } = [];

    /// <summary>Those that they have left unticked.</summary>
    public ImmutableArray<string> DeclinedNotes { get; init; } = [];

    /// <summary>True if the item has ended or is cancelled, so that there is nothing to ask about.</summary>
    public bool IsOff { get; init; }

    /// <summary>True if staff let the item stay as it is while its entry is missing.</summary>
    public bool IsKept { get; init; }

    /// <summary>
    /// True once the item has left the site because its entry is private. Staff may have put it back since.
    /// </summary>
    public bool IsPrivate { get; init; }

    public static string DigestOf(string? text) => Digest.Of(text ?? "", DigestLength);

    /// <summary>Compares the lists by value too.</summary>
    public bool IsSameAs(CalendarLink other) => JournalJson.Write(this) == JournalJson.Write(other);

    public bool IsOver(DateOnly today) => LastDay < today;
}
