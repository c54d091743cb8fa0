using NetworkBackend.Feeds;
using NetworkBackend.Persons;

namespace NetworkBackend.Updates;

/// <summary>The changes in one language variant of an update.</summary>
/// <param name="Runs">The diff of title, an empty line and text.</param>
[GenerateSerializer, Immutable, Alias("text-change")]
public sealed partial record TextChange(string Language, ImmutableArray<DifferenceRun> Runs);

/// <summary>A permanent deletion of texts from a revision.</summary>
/// <param name="Languages">The languages of the deleted texts; empty if only files were deleted.</param>
/// <param name="At">When they were deleted.</param>
/// <param name="Reason">The reason; null in lists.</param>
[GenerateSerializer, Immutable, Alias("redaction")]
public sealed partial record Redaction(
    int Revision,
    ImmutableArray<string> Languages,
    DateTimeOffset At,
    string? Reason
);

/// <summary>The request to delete texts from a revision permanently.</summary>
/// <param name="Languages">The languages; empty for all.</param>
/// <param name="Reason">The reason, which is kept.</param>
[GenerateSerializer, Immutable, Alias("redaction-request")]
public sealed partial record RedactionRequest(int Revision, ImmutableArray<string> Languages, string Reason);

/// <summary>A revision in a list, with summaries instead of full texts.</summary>
/// <param name="Number">Counts from 1.</param>
/// <param name="At">When it was written.</param>
/// <param name="Person">The author; null for public callers and for machine clients.</param>
/// <param name="Organisation">The author's organisation.</param>
/// <param name="Texts">The title and summary in each language, without redacted texts.</param>
/// <param name="Redacted">The languages whose text was redacted.</param>
[GenerateSerializer, Immutable, Alias("revision-summary")]
public sealed partial record RevisionSummary(
    int Number,
    DateTimeOffset At,
    PersonId? Person,
    OrganisationId? Organisation,
    ImmutableArray<EntryText> Texts,
    ImmutableArray<string> Redacted
);

/// <summary>A revision of an update.</summary>
/// <param name="Number">Counts from 1.</param>
/// <param name="At">When it was written.</param>
/// <param name="Person">The author; null for public callers and for machine clients.</param>
/// <param name="Organisation">The author's organisation.</param>
/// <param name="Content">Its content, without redacted texts.</param>
/// <param name="Redacted">The languages whose text was redacted.</param>
[GenerateSerializer, Immutable, Alias("update-revision")]
public sealed partial record UpdateRevision(
    int Number,
    DateTimeOffset At,
    PersonId? Person,
    OrganisationId? Organisation,
    UpdateContent Content,
    ImmutableArray<string> Redacted
);
