using NetworkBackend.Journals;
using NetworkBackend.Persons;
using NetworkBackend.Versions;

namespace NetworkBackend.Shared.Journals;

/// <summary>Event streams. An append is durable when it returns.</summary>
internal interface IEventStore
{
    /// <summary>Events of a stream after a version, in order, up to <paramref name="limit"/>.</summary>
    Task<ImmutableArray<RecordedEvent>> Read(string stream, long after, int limit, CancellationToken cancellation);

    /// <summary>
    /// Appends events, shared events of other streams, read model rows, texts, an outbox message and the command in one
    /// transaction. Requests of one process are written in the order of the calls, and waiting requests share a commit.
    /// </summary>
    /// <exception cref="StorageException">The result is unknown: read the stream again.</exception>
    Task<AppendResult> Append(AppendRequest request, CancellationToken cancellation);

    /// <summary>The record of a command on any stream; null if it was not carried out.</summary>
    Task<RecordedCommand?> FindCommand(string id, CancellationToken cancellation);

    /// <summary>Texts of a stream by hash, without redacted and unknown ones.</summary>
    Task<ImmutableDictionary<string, StoredText>> ReadTexts(
        string stream,
        IReadOnlyCollection<string> hashes,
        CancellationToken cancellation
    );

    /// <summary>Undelivered outbox messages of a stream, oldest first.</summary>
    Task<ImmutableArray<OutboxMessage>> ReadOutbox(string stream, CancellationToken cancellation);

    /// <summary>Streams with undelivered messages, by name, after the given one.</summary>
    Task<ImmutableArray<string>> StreamsWithOutbox(string? after, int limit, CancellationToken cancellation);

    /// <summary>Removes a delivered message. Safe to repeat, and harmless if it is lost.</summary>
    Task MarkDelivered(string stream, long version, CancellationToken cancellation);
}

/// <summary>A message to others that is stored with the append and kept until it is delivered.</summary>
/// <param name="Version">The version of the stream that it belongs to.</param>
/// <param name="Json">JSON with ids only.</param>
internal sealed record OutboxMessage(long Version, string Json);

/// <summary>A command that was carried out.</summary>
/// <param name="Stream">The stream that it was carried out on.</param>
/// <param name="Fingerprint">A digest of the request.</param>
/// <param name="Version">The stream's version after it.</param>
/// <param name="Position">
/// The position of its last event, or of the last event in the stream if it had none; 0 for an empty stream.
/// </param>
internal sealed record RecordedCommand(string Id, string Stream, string Fingerprint, long Version, long Position);

/// <summary>A recorded event.</summary>
/// <param name="Position">
/// Its position in the whole event log. No event is ever inserted below a visible position.
/// </param>
/// <param name="Version">Its version in the stream, from 1.</param>
/// <param name="Type">Its public name.</param>
/// <param name="Payload">Its content as JSON.</param>
/// <param name="Person">The person who caused it, if it was one.</param>
/// <param name="Organisation">The organisation that the person or program acted for.</param>
/// <param name="Role">The role in that organisation.</param>
/// <param name="At">When it was decided.</param>
internal sealed record RecordedEvent(
    long Position,
    long Version,
    string Type,
    string Payload,
    string? Person,
    string? Organisation,
    string Role,
    DateTimeOffset At
)
{
    /// <summary>The id of the command that caused it.</summary>
    public string? CommandId { get; init; }

    public Authorship ToAuthorship() =>
        new(
            At,
            PersonId.TryFrom(Person, out var person) ? person : null,
            OrganisationId.TryFrom(Organisation, out var organisation) ? organisation : null
        );
}
