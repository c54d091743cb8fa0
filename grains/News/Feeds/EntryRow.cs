using System.Collections.Immutable;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Updates;

namespace NetworkBackend.Feeds;

/// <summary>An entry as the read model has it.</summary>
/// <param name="Entry">What lists show.</param>
/// <param name="IsAway">True if it has left the feed.</param>
/// <param name="Body">What only documents show; null unless it was asked for.</param>
/// <param name="Arrived">When it entered the selection; null in a whole feed.</param>
internal sealed record EntryRow(FeedEntry Entry, bool IsAway, EntryBody? Body, DateTimeOffset? Arrived = null);

/// <summary>The parts of an entry that only documents show.</summary>
/// <param name="Texts">The Markdown of each of the entry's texts, in their order.</param>
/// <param name="Via">The URL of an imported update's original.</param>
/// <param name="Attached">Its files, films and sound.</param>
/// <param name="Joined">When it last joined the feed.</param>
/// <param name="HasReturned">True if it had left the feed before that.</param>
internal sealed record EntryBody(
    ImmutableArray<string> Texts,
    string? Via,
    Attachments Attached,
    DateTimeOffset? Joined,
    bool HasReturned
)
{
    public static EntryBody Of(IRow row) =>
        new(
            Texts: row.TextOrNull("body") is { } text ? [text] : [],
            Via: row.TextOrNull("via"),
            Attached: Attachments.Of(row.TextOrNull("attached")),
            Joined: row.TimeOrNull("joined"),
            HasReturned: row.Bool("returned")
        );
}
