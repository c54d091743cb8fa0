using NetworkBackend.Persons;

namespace NetworkBackend.Audit;

/// <summary>Selects audit entries. All conditions must match.</summary>
/// <param name="Stream">Of one resource: its kind, a slash and its id, e.g. <c>update/upd-…</c>.</param>
/// <param name="Organisation">By this organisation, or to its own resources.</param>
/// <param name="Type">Of this event type, e.g. <c>update.published</c>.</param>
/// <param name="From">At or after this time.</param>
/// <param name="To">Before this time.</param>
[GenerateSerializer, Immutable, Alias("audit-filter")]
public sealed partial record AuditFilter(
    string? Stream,
    OrganisationId? Organisation,
    PersonId? Person,
    string? Type,
    DateTimeOffset? From,
    DateTimeOffset? To
);

/// <summary>An entry of the audit log.</summary>
/// <param name="Position">The position in the journal.</param>
/// <param name="At">When it happened.</param>
/// <param name="Type">The event type, e.g. <c>update.published</c>.</param>
/// <param name="Stream">The resource: its kind, a slash and its id.</param>
/// <param name="Person">The person who did it; null for a machine client or the installation itself.</param>
/// <param name="Organisation">The organisation that they acted for.</param>
/// <param name="Role">The role that they acted in.</param>
/// <param name="Sentence">A description in English, with ids and without names.</param>
/// <param name="Data">
/// The event as JSON: ids, hashes of texts and public profiles, but no texts and no personal data.
/// </param>
[GenerateSerializer, Immutable, Alias("audit-entry")]
public sealed partial record AuditEntry(
    long Position,
    DateTimeOffset At,
    string Type,
    string Stream,
    PersonId? Person,
    OrganisationId? Organisation,
    string Role,
    string Sentence,
    string Data
);

/// <summary>A page of the audit log, newest first.</summary>
/// <param name="Entries">The entries. There can be fewer than the limit although more follow.</param>
/// <param name="Next">The position to continue before; null on the last page.</param>
[GenerateSerializer, Immutable, Alias("audit-page")]
public sealed partial record AuditPage(ImmutableArray<AuditEntry> Entries, long? Next);

/// <summary>The result of verifying one part of the journal.</summary>
/// <param name="Streams">The number of streams started.</param>
/// <param name="Events">The number of valid events.</param>
/// <param name="Texts">The number of texts that are valid or redacted.</param>
/// <param name="From">The stream in which this part began, if it did not begin at the start of one.</param>
/// <param name="Next">The cursor of the next part; null at the end and after a fault.</param>
/// <param name="Broken">The first fault.</param>
/// <param name="Left">Names the checks that take too long for a request; null if there are none.</param>
[GenerateSerializer, Immutable, Alias("verified-slice")]
public sealed partial record VerifiedSlice(
    long Streams,
    long Events,
    long Texts,
    string? From,
    string? Next,
    JournalFault? Broken,
    string? Left
);

/// <summary>An integrity fault in the journal.</summary>
/// <param name="Stream">The stream, if the fault is in one stream.</param>
/// <param name="Version">The version in the stream.</param>
/// <param name="Position">The position in the journal, or the missing one.</param>
/// <param name="Problem">A description, in one sentence.</param>
[GenerateSerializer, Immutable, Alias("journal-fault")]
public sealed partial record JournalFault(string? Stream, long? Version, long? Position, string Problem);
