using NetworkBackend.Updates;

namespace NetworkBackend.Feeds;

/// <summary>An entry as the read model has it.</summary>
/// <param name="Entry">What lists show.</param>
/// <param name="HasLeftFeed">True if it has left the feed.</param>
/// <param name="DocumentBody">What only documents show; null unless it was asked for.</param>
/// <param name="EnteredSelectionAt">When it entered the selection; null in a whole feed.</param>
internal sealed record EntryRow(
    FeedEntry Entry,
    bool HasLeftFeed,
    EntryBody? DocumentBody,
    DateTimeOffset? EnteredSelectionAt = null
);

/// <summary>The parts of an entry that only documents show.</summary>
/// <param name="MarkdownBodies">The Markdown of each of the entry's texts, in their order.</param>
/// <param name="OriginalUrl">The URL of an imported update's original.</param>
/// <param name="Attached">Its files, films and sound.</param>
/// <param name="JoinedAt">When it last joined the feed.</param>
/// <param name="HasRejoinedFeed">True if it had left the feed before that.</param>
/// <param name="ChangedAt">When it last changed within its revision; null if it has not.</param>
internal sealed record EntryBody(
    ImmutableArray<string> MarkdownBodies,
    string? OriginalUrl,
    Attachments Attached,
    DateTimeOffset? JoinedAt,
    bool HasRejoinedFeed,
    DateTimeOffset? ChangedAt
)
{
    public static EntryBody Of(IRow row) =>
        new(
            MarkdownBodies: row.TextOrNull("body") is { } text ? [text] : [],
            OriginalUrl: row.TextOrNull("via"),
            Attached: Attachments.Of(row.TextOrNull("attached")),
            JoinedAt: row.TimeOrNull("joined"),
            HasRejoinedFeed: row.Bool("returned"),
            ChangedAt: row.TimeOrNull("changed")
        );
}
