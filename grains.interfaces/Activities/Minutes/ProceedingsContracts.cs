using NetworkBackend.Activities;
using NetworkBackend.Changes;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.PersonalData;
using NetworkBackend.Persons;

namespace NetworkBackend.Minutes;

/// <summary>The request to write a text.</summary>
/// <param name="Title">One line: the question, the table's name, or the title of the minutes.</param>
/// <param name="Text">Markdown, up to 200,000 bytes of UTF-8; stored in normalised form
/// (docs/design/feeds.md#conflicts-and-signatures).</param>
[GenerateSerializer, Immutable, Alias("part-text")]
public sealed partial record PartText(
    [Text(300, ErasedBy.Redaction, Public = true)] string Title,
    [Text(200_000, ErasedBy.Redaction, Kind = TextKind.Paragraphs, Public = true)] string Text
)
{
    /// <summary>True to erase all earlier versions of the text in the same transaction.</summary>
    [Id(0)]
    public bool ErasesEarlier { get; init; }

    /// <summary>The ids of the findings that the author confirms. Only a person's confirmations count.</summary>
    [Id(1)]
    public ImmutableArray<string> ConfirmedFindings { get; init; } = [];
}

/// <summary>A passage of the minutes or group work that may be personal data.</summary>
/// <param name="Id">Equal for the same passage and publisher.</param>
/// <param name="Kind">The kind of personal data.</param>
/// <param name="Part">The text that has it.</param>
/// <param name="Excerpt">The passage.</param>
[GenerateSerializer, Immutable, Alias("report-finding")]
public sealed partial record ReportFinding(string Id, FindingKind Kind, PartId Part, string Excerpt);

/// <summary>A text without its body.</summary>
/// <param name="Version">Starts at 1 and increases by 1 with every change.</param>
/// <param name="Hash">
/// The lower-case hexadecimal SHA-256 of the title, an empty line and the text, in UTF-8, as for sections of a
/// response.
/// </param>
/// <param name="Bytes">The size of the text in bytes.</param>
/// <param name="At">When it was written.</param>
[GenerateSerializer, Immutable, Alias("part-summary")]
public sealed partial record PartSummary(
    PartId Id,
    string Title,
    int Version,
    string Hash,
    int Bytes,
    DateTimeOffset At
);

/// <summary>One version of a text.</summary>
/// <param name="Part">The text's id, title and version.</param>
/// <param name="Text">The body.</param>
[GenerateSerializer, Immutable, Alias("part-view")]
public sealed partial record PartView(PartSummary Part, string Text)
{
    /// <summary>Its changes, as the API reports them.</summary>
    public static ChangedThing Changes { get; } =
        new("proceedings", "/v1/activities/{id}/minutes", "proceedings.changed");
}

/// <summary>A text for reuse elsewhere.</summary>
/// <param name="Source">Its origin.</param>
/// <param name="Text">The body.</param>
/// <param name="Language">The language of the activity.</param>
[GenerateSerializer, Immutable, Alias("quoted-part")]
public sealed partial record QuotedPart(Provenance Source, string Title, string Text, string Language);

/// <summary>A version in the history of a text.</summary>
/// <param name="At">When it was written.</param>
/// <param name="Person">The author; null for a machine client.</param>
/// <param name="Organisation">The author's organisation.</param>
/// <param name="Redacted">When and why it was erased; null if it was not.</param>
[GenerateSerializer, Immutable, Alias("part-version")]
public sealed partial record PartVersion(
    int Number,
    string Hash,
    DateTimeOffset At,
    PersonId? Person,
    OrganisationId? Organisation,
    PartErasure? Redacted = null
);

/// <summary>The erasure of a version.</summary>
/// <param name="At">When it was erased.</param>
/// <param name="Reason">The reason, which readers see.</param>
[GenerateSerializer, Immutable, Alias("part-erasure")]
public sealed partial record PartErasure(DateTimeOffset At, string? Reason);

/// <summary>The request to erase earlier versions of a text permanently.</summary>
/// <param name="Part">The text.</param>
/// <param name="Version">The version; null for all that say something else than the current one.</param>
/// <param name="Reason">The reason, which is kept and readers see.</param>
[GenerateSerializer, Immutable, Alias("part-redaction")]
public sealed partial record PartRedaction(PartId Part, int? Version, string Reason);

/// <summary>The minutes and their approvals.</summary>
/// <param name="Minutes">The newest version.</param>
/// <param name="Agreed">The number of registrations that approve it. Who they are is never disclosed.</param>
/// <param name="Earlier">The number of registrations that approved only an earlier version.</param>
/// <param name="YouAgreed">True if the caller approves it; null if the caller did not participate.</param>
[GenerateSerializer, Immutable, Alias("minutes-view")]
public sealed partial record MinutesView(PartView Minutes, int Agreed, int Earlier, bool? YouAgreed);

/// <summary>The origin of a reused text.</summary>
/// <param name="Part">The text's id.</param>
/// <param name="Version">The version.</param>
/// <param name="Hash">The hash of that version, which shows whether the text was changed later.</param>
[GenerateSerializer, Immutable, Alias("provenance")]
public sealed partial record Provenance(ActivityId Activity, PartId Part, int Version, string Hash);

/// <summary>The text to reuse.</summary>
/// <param name="Part">The text's id.</param>
/// <param name="Version">The version; null for the newest.</param>
[GenerateSerializer, Immutable, Alias("part-source")]
public sealed partial record PartSource(ActivityId Activity, PartId Part, int? Version);
