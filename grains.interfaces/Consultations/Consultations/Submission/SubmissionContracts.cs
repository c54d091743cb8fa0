using NetworkBackend.DeclaredTexts;
using NetworkBackend.Ids;
using NetworkBackend.PersonalData;
using NetworkBackend.Updates;

namespace NetworkBackend.Consultations;

/// <summary>
/// The id of a finding in a joint response: possible personal data that a person reviews before publication. E.g.
/// <c>fnd-3f9k…</c>.
/// </summary>
[GenerateSerializer, Immutable, Alias("finding-id"), PrefixedFormat("fnd")]
public readonly partial record struct FindingId(string Value);

/// <summary>The file format of a response.</summary>
public enum ResponseFormat
{
    /// <summary>CommonMark with pipe tables.</summary>
    Markdown,

    /// <summary>HTML in a single self-contained page.</summary>
    Html,

    /// <summary>Word (Office Open XML).</summary>
    Docx,
}

/// <summary>A response as a file.</summary>
/// <param name="Content">The bytes. Equal state gives equal bytes.</param>
[GenerateSerializer, Immutable, Alias("response-file")]
public sealed partial record ResponseFile(ResponseFormat Format, ImmutableArray<byte> Content, FileHash Hash)
{
    /// <summary>The title of the document, from which the file can be named.</summary>
    [Id(0)]
    public string Title { get; init; } = "";
}

/// <summary>Possible personal data in a response, which a person reviews before publication.</summary>
/// <param name="Number">The position in the list, from 1; 0 outside of a list.</param>
/// <param name="Id">Stable as long as the same text stays in the same place.</param>
/// <param name="Kind">The type of data.</param>
/// <param name="Section">The section that it is in; null if it is in a centre's statement.</param>
/// <param name="Centre">The centre whose statement it is in; null if it is in a section.</param>
/// <param name="Part">The text and its position; null if the current check no longer finds it.</param>
/// <param name="IsConfirmed">True if a person has confirmed that it may be published.</param>
[GenerateSerializer, Immutable, Alias("finding-view")]
public sealed partial record FindingView(
    int Number,
    FindingId Id,
    FindingKind Kind,
    int? Section,
    OrganisationId? Centre,
    FoundPart? Part,
    bool IsConfirmed
)
{
    /// <summary>True if it waits for a confirmation that the caller can give now.</summary>
    [Id(0)]
    public bool CanBeConfirmed { get; init; }
}

/// <summary>The position of a finding.</summary>
/// <param name="IsTitle">True if it is in a section's title, false if it is in a text.</param>
/// <param name="From">The start offset, in UTF-16 code units from 0.</param>
/// <param name="To">The end offset, exclusive.</param>
/// <param name="Excerpt">The text that was found.</param>
/// <param name="Reason">Why it was found, in one sentence.</param>
[GenerateSerializer, Immutable, Alias("found-part")]
public sealed partial record FoundPart(bool IsTitle, int From, int To, string Excerpt, string Reason);

/// <summary>The request to submit a response.</summary>
/// <param name="Channel">
/// How it is sent, e.g. the authority's form or an e-mail address. With <see cref="IsUnsent"/>, it can be empty.
/// </param>
/// <param name="Receipt">The authority's receipt, if there is one yet.</param>
/// <param name="Reference">The authority's reference for the response, if there is one yet.</param>
/// <param name="PublishedUrl">Where the authority publishes it, if it does yet.</param>
/// <param name="At">When a response from another system was submitted; operators only. Null for now.</param>
/// <param name="Contact">Whom the authority can ask about it. Becomes public with the file.</param>
[GenerateSerializer, Immutable, Alias("new-submission")]
public sealed partial record NewSubmission(
    ResponseFormat Format,
    string Channel,
    string? Receipt,
    string? Reference,
    string? PublishedUrl,
    DateTimeOffset? At,
    ResponseContact? Contact = null
)
{
    /// <summary>
    /// True if the file has yet to be sent. That is assumed anyway, except for an op-ed and an operator's import.
    /// </summary>
    [Id(0)]
    public bool IsUnsent { get; init; }

    /// <summary>The <see cref="FinishPreview.Digest"/> that the lead saw; null to accept the current one.</summary>
    [Id(1)]
    public string? Previewed { get; init; }
}

/// <summary>
/// The contact person in a response. Telephone number and e-mail address are the centre's by default.
/// </summary>
/// <param name="Email">The e-mail address.</param>
[GenerateSerializer, Immutable, Alias("response-contact")]
public sealed partial record ResponseContact(
    [Text(200, ErasedBy.Redaction, Public = true)] string? Name,
    [Text(200, ErasedBy.Redaction, Kind = TextKind.Telephone, Public = true)] string? Telephone,
    [Text(320, ErasedBy.Redaction, Kind = TextKind.Email, Public = true)] string? Email
);

/// <summary>Changes to the details of a submission. Null fields stay unchanged.</summary>
/// <param name="Channel">How it was sent.</param>
/// <param name="Receipt">The authority's receipt.</param>
/// <param name="Reference">The authority's reference for the response.</param>
/// <param name="PublishedUrl">Where the authority publishes it; an empty string removes it.</param>
[GenerateSerializer, Immutable, Alias("submission-change")]
public sealed partial record SubmissionChange(
    [Text(300, ErasedBy.Redaction, Public = true)] string? Channel,
    [Text(2000, ErasedBy.Redaction)] string? Receipt,
    [Text(100, ErasedBy.Redaction, Public = true)] string? Reference,
    [Text(2000, ErasedBy.Nothing, Kind = TextKind.Url, Public = true)] string? PublishedUrl
)
{
    /// <summary>When the file was sent, if it was made earlier. It submits a fixed file.</summary>
    [Id(0)]
    public DateTimeOffset? SentAt { get; init; }

    /// <summary>Which of its proposals were adopted. It replaces what was recorded before; null keeps that.</summary>
    [Id(1)]
    public ImmutableArray<OutcomePoint>? Outcome { get; init; }

    /// <summary>
    /// True to erase all earlier channels, receipts, references and outcomes in the same transaction.
    /// </summary>
    [Id(2)]
    public bool ErasesEarlier { get; init; }

    /// <summary>The hash of the file that was sent; null to accept the current one.</summary>
    [Id(3)]
    public FileHash? SentFile { get; init; }

    /// <summary>True if the sender says that the file is not sent. That cannot be undone, so a sent one refuses it.</summary>
    [Id(4)]
    public bool IsStillUnsent { get; init; }

    /// <summary>A change of only the <see cref="Outcome"/>.</summary>
    public static SubmissionChange OfOutcome(ImmutableArray<OutcomePoint> points) =>
        new(Channel: null, Receipt: null, Reference: null, PublishedUrl: null) { Outcome = points };
}

/// <summary>The outcome of a request in a response.</summary>
public enum OutcomeOfPoint
{
    /// <summary>Unspecified.</summary>
    None,

    Adopted,

    Partly,

    NotAdopted,
}

/// <summary>A proposal in a response, and its outcome.</summary>
/// <param name="Asked">The proposal.</param>
/// <param name="Note">A source or an explanation, if there is one.</param>
[GenerateSerializer, Immutable, Alias("outcome-point")]
public sealed partial record OutcomePoint(
    [Text(2000, ErasedBy.Redaction, Public = true)] string Asked,
    OutcomeOfPoint Outcome,
    [Text(2000, ErasedBy.Redaction, Kind = TextKind.Paragraphs, Public = true)] string? Note
);

/// <summary>A centre's verdict on a submitted response.</summary>
/// <param name="Name">Its name at that time.</param>
/// <param name="At">When it was given.</param>
/// <param name="Except">The sections that it excludes.</param>
[GenerateSerializer, Immutable, Alias("signatory")]
public sealed partial record Signatory(
    OrganisationId Centre,
    string Name,
    Verdict Verdict,
    DateTimeOffset At,
    ImmutableArray<int> Except
)
{
    /// <summary>True for a no that was not repeated after a correction.</summary>
    [Id(0)]
    public bool IsForEarlierDraft { get; init; }

    /// <summary>
    /// Its reservation or reasons in Markdown; null if the letter prints none, or if they were erased.
    /// </summary>
    [Id(1)]
    public string? Statement { get; init; }
}

/// <summary>A submitted response. Public.</summary>
/// <param name="Consultation">The consultation that it responds to.</param>
/// <param name="Revision">The consultation's revision; the source of the <c>ETag</c>.</param>
/// <param name="Hash">The hash of the exact bytes.</param>
/// <param name="At">When it was submitted.</param>
/// <param name="Channel">How it was sent.</param>
/// <param name="Receipt">The authority's receipt, for participants; null for others or if there is none.</param>
/// <param name="Reference">The authority's reference for the response.</param>
/// <param name="PublishedUrl">Where the authority publishes it.</param>
/// <param name="Sections">Its sections, with the hashes that were signed.</param>
/// <param name="Signatories">The centres that it names, in the document's order.</param>
/// <param name="Update">The joint update that announced it.</param>
/// <param name="Outcome">The outcome of its proposals; empty until recorded.</param>
/// <param name="IsFull">True if the view includes the fields for participants.</param>
[GenerateSerializer, Immutable, Alias("submission-view")]
public sealed partial record SubmissionView(
    ConsultationId Consultation,
    int Revision,
    ResponseFormat Format,
    FileHash Hash,
    long Bytes,
    DateTimeOffset At,
    string Channel,
    string? Receipt,
    string? Reference,
    string? PublishedUrl,
    ImmutableArray<SectionSummary> Sections,
    ImmutableArray<Signatory> Signatories,
    UpdateId Update,
    ImmutableArray<OutcomePoint> Outcome,
    bool IsFull
)
{
    /// <summary>True while the file is made and nobody has sent it.</summary>
    [Id(0)]
    public bool IsUnsent { get; init; }

    [Id(1)]
    public DateTimeOffset SentAt { get; init; }

    /// <summary>The parties that speak at an oral hearing; empty for other kinds.</summary>
    [Id(2)]
    public ImmutableArray<OrganisationId> Speakers { get; init; } = [];

    /// <summary>True if the headline of the op-ed was erased.</summary>
    [Id(3)]
    public bool IsTitleErased { get; init; }

    /// <summary>True if the submitted file was erased.</summary>
    [Id(4)]
    public bool IsFileErased { get; init; }

    /// <summary>True if the lead finished the text. <see cref="Verdict.Abstain"/> is then a no without words.</summary>
    [Id(5)]
    public bool LeadFinishes { get; init; }

    /// <summary>True if the letter prints <see cref="Verdict.Abstain"/> as a no without words.</summary>
    [Id(6)]
    public bool PrintsAbstentionAsNo { get; init; }

    /// <summary>
    /// True if the file is only fixed: it is not public yet, and can be replaced within one revision.
    /// </summary>
    [Id(7)]
    public bool IsFixedFile { get; init; }
}
