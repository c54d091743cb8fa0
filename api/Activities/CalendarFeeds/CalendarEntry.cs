using NetworkBackend.Agendas;
using NetworkBackend.Web.Offerings;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Api.CalendarFeeds;

/// <summary>The properties of a calendar file.</summary>
/// <param name="Name">The display name.</param>
/// <param name="Source">The absolute URL of the file.</param>
/// <param name="Language">The language of the name, and of the words before cancelled and postponed titles.</param>
/// <param name="RefreshInterval">The suggested time between two refreshes, at least one second.</param>
internal sealed record CalendarHead(string Name, string Source, string Language, TimeSpan RefreshInterval)
{
    /// <summary>When the database was last restored; null if it never was.</summary>
    public DateTimeOffset? Restored { get; init; }
}

/// <summary>An activity in a calendar.</summary>
/// <param name="Uid">The globally unique id. It never changes.</param>
/// <param name="Sequence">Rises with each edit, because some calendars ignore a correction otherwise.</param>
/// <param name="Ends">
/// The end. Omitted from the file if it is not after the start, which means that it is unknown.
/// </param>
/// <param name="Created">When the activity was created.</param>
/// <param name="Modified">When the entry last changed.</param>
/// <param name="Title">The title, as plain text of one line.</param>
/// <param name="Language">The language of the title, description and place.</param>
/// <param name="Description">The description, as plain text.</param>
/// <param name="Place">The venue, as plain text.</param>
/// <param name="Url">The absolute URL of its page; null to name none.</param>
/// <param name="Kind">The kind of activity; null to name none.</param>
/// <param name="Picture">The absolute URL of its picture.</param>
/// <param name="Rule">When it returns (section 3.8.5.3); null if it takes place once.</param>
/// <param name="InsteadOf">The date of a returning entry that this one replaces; null for all others.</param>
internal sealed record CalendarEntry(
    string Uid,
    int Sequence,
    CalendarStatus Status,
    DateTimeOffset Starts,
    DateTimeOffset Ends,
    DateTimeOffset Created,
    DateTimeOffset Modified,
    string Title,
    string Language,
    string? Description,
    string? Place,
    string? Url,
    string? Kind,
    string? Picture = null,
    string? Rule = null,
    DateTimeOffset? InsteadOf = null
)
{
    private static readonly DateTimeOffset firstChange = new(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);

    /// <summary>True if only the days are known. The end is then the day after the last one (section 3.6.1).</summary>
    public bool IsWholeDays { get; init; }

    /// <summary>The dates of a returning entry on which there is nothing.</summary>
    public ImmutableArray<DateTimeOffset> Without { get; init; } = [];

    /// <summary>
    /// A sequence number that grows with each change that the dates follow from. An offering's version also grows when
    /// somebody notes how many came, and calendars would tell participants each time that their group has changed.
    /// </summary>
    public static int SequenceNumberAt(DateTimeOffset modified) =>
        (int)Math.Clamp((modified - firstChange).TotalSeconds, 0, int.MaxValue);

    /// <summary>
    /// A restore counts as a change of every entry, because calendars may have a later version that is lost.
    /// </summary>
    public CalendarEntry WithSequenceRaisedByRestore(DateTimeOffset restored)
    {
        // A sequence is a count of changes, the time of the last one, or their sum.
        var time = SequenceNumberAt(Modified);
        var count = Sequence >= time ? Sequence - time : Sequence;
        var modified = Modified > restored ? Modified : restored;
        return this with { Modified = modified, Sequence = SequenceNumberAt(modified) + count };
    }

    /// <summary>
    /// The same entry with the state that the agenda gives it. Few calendars show that an entry is tentative, so the
    /// title says it too.
    /// </summary>
    public CalendarEntry WithState(OccurrenceState state, SiteWords words) =>
        state switch
        {
            OccurrenceState.Cancelled => this with { Status = CalendarStatus.Cancelled },
            OccurrenceState.RingFirst => this with
            {
                Status = CalendarStatus.Tentative,
                Title = $"{Title}. {words.RingBefore}",
            },
            _ => this with { Status = CalendarStatus.Confirmed },
        };
}

/// <summary>The status of a calendar entry.</summary>
internal enum CalendarStatus
{
    /// <summary>Not confirmed yet.</summary>
    Tentative,

    /// <summary>Confirmed, or already held.</summary>
    Confirmed,

    /// <summary>Postponed without a new date. With a new date, the entry is confirmed again at its new time.</summary>
    Postponed,

    Cancelled,
}
