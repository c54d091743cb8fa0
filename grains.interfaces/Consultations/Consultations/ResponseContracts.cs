using NetworkBackend.DeclaredTexts;
using NetworkBackend.Minutes;
using NetworkBackend.Persons;
using NetworkBackend.StaffTasks;

namespace NetworkBackend.Consultations;

/// <summary>The state of a joint response.</summary>
public enum ResponseState
{
    /// <summary>There is no response.</summary>
    None,

    /// <summary>The text is being written.</summary>
    Drafting,

    /// <summary>Locked by the timetable of a release before 0.15.0. An upgrade makes it a draft again.</summary>
    Frozen,

    /// <summary>The parties give their verdicts, and the lead can still correct the text.</summary>
    Signing,

    /// <summary>The quorum is reached; the response can be submitted.</summary>
    Ready,

    Submitted,

    Abandoned,
}

/// <summary>Whether the lead can finish a text that misses its quorum.</summary>
public enum IfMissed
{
    /// <summary>Unspecified.</summary>
    None,

    /// <summary>The response can be submitted on behalf of the signatories.</summary>
    SubmitForSigners,

    /// <summary>The response cannot be submitted.</summary>
    DoNotSubmit,
}

/// <summary>An organisation's verdict on a response.</summary>
public enum Verdict
{
    /// <summary>Unspecified.</summary>
    None,

    /// <summary>Signs all sections.</summary>
    Sign,

    /// <summary>Signs all but some sections, or with a reservation in words.</summary>
    SignExcept,

    /// <summary>Dissents, with a statement.</summary>
    Dissent,

    Abstain,

    NoComment,
}

/// <summary>The signatures that a response requires.</summary>
/// <param name="AtLeast">The minimum number of signatures, with or without exceptions.</param>
/// <param name="MustSign">Centres whose signature is required.</param>
/// <param name="IfMissed">What happens if the quorum is not reached.</param>
[GenerateSerializer, Immutable, Alias("quorum")]
public sealed partial record Quorum(int AtLeast, ImmutableArray<OrganisationId> MustSign, IfMissed IfMissed);

/// <summary>The request to start a response.</summary>
/// <param name="Centres">All participating centres. The lead is always included.</param>
/// <param name="Language">The language of the text: <c>nb</c>, <c>nn</c> or <c>en</c>.</param>
/// <param name="Quorum">The signatures that it requires.</param>
/// <param name="HidesVerdicts">True is refused, because the lead has to see the verdicts.</param>
/// <param name="Sections">The initial sections.</param>
[GenerateSerializer, Immutable, Alias("new-response")]
public sealed partial record NewResponse(
    OrganisationId Lead,
    ImmutableArray<OrganisationId> Centres,
    string Language,
    Quorum Quorum,
    bool HidesVerdicts,
    ImmutableArray<SectionText> Sections
)
{
    /// <summary>A change of the consultation in the same transaction, such as its network and topics.</summary>
    [Id(1)]
    public ConsultationChange? Change { get; init; }

    /// <summary>False asks for a timetable, and is refused.</summary>
    [Id(2)]
    public bool LeadFinishes { get; init; } = true;

    /// <summary>True to ask for verdicts in the same transaction.</summary>
    [Id(3)]
    public bool Asks { get; init; }

    /// <summary>
    /// With <see cref="Asks"/>, for programs, which cannot confirm findings: true to save a draft that is not fit to
    /// be asked about, instead of refusing it. Nobody is asked later either while it has an unconfirmed finding.
    /// </summary>
    [Id(4)]
    public bool WaitsForReview { get; init; }

    /// <summary>
    /// True if the lead is the only contributor of the first section, also after the parties or the lead change. The
    /// others propose amendments to it.
    /// </summary>
    [Id(5)]
    public bool IsLeadsDraft { get; init; }

    /// <summary>The <see cref="ReplyDate"/> for feedback, or with <see cref="Asks"/> for verdicts.</summary>
    [Id(6)]
    public DateOnly? ReplyBy { get; init; }

    /// <summary>The lead's message to all, which comes with the request; null for none.</summary>
    [Id(10)]
    public string? Message { get; init; }
}

/// <summary>The content of a section.</summary>
/// <param name="Title">Plain text.</param>
/// <param name="Text">Markdown, up to 200,000 bytes of UTF-8, with normalised line ends and characters
/// (docs/design/feeds.md#conflicts-and-signatures). Null to use the text of the source.</param>
/// <param name="Contributors">
/// The organisations whose staff may edit it, besides the lead. Null keeps them; a new section then gets all
/// participants.
/// </param>
/// <param name="Source">The source that the text is taken from; null keeps it.</param>
/// <param name="Replaces">True if the author saw another text in the current version, and chose this one instead. The
/// other one's organisation is told.</param>
[GenerateSerializer, Immutable, Alias("section-text")]
public sealed partial record SectionText(
    [Text(2000, ErasedBy.Redaction, Public = true)] string Title,
    [Text(200_000, ErasedBy.Redaction, Kind = TextKind.Paragraphs, Public = true)] string? Text,
    ImmutableArray<OrganisationId>? Contributors,
    PartSource? Source = null,
    bool Replaces = false
)
{
    /// <summary>The findings that the author confirms. Parties are never asked about a text with others.</summary>
    [Id(0)]
    public ImmutableArray<FindingId> Confirmed { get; init; } = [];
}

/// <summary>A section without its text.</summary>
/// <param name="Number">Counts from 1.</param>
/// <param name="Contributors">The organisations whose staff may edit it, besides the lead.</param>
/// <param name="Version">Starts at 1 and increases by 1 with every change.</param>
/// <param name="Hash">
/// The lower-case hexadecimal SHA-256 of the title, an empty line and the text, in UTF-8. Signatures refer to it.
/// </param>
/// <param name="Bytes">The size of the text in bytes.</param>
/// <param name="Source">The source that the text was taken from.</param>
[GenerateSerializer, Immutable, Alias("section-summary")]
public sealed partial record SectionSummary(
    int Number,
    string Title,
    ImmutableArray<OrganisationId> Contributors,
    int Version,
    string Hash,
    int Bytes,
    Provenance? Source = null
)
{
    /// <summary>True if <c>^[…]</c> in its text is a footnote. In versions from before 0.13.0, it is text.</summary>
    [Id(0)]
    public bool AllowsFootnotes { get; init; }
}

/// <summary>A section with its text.</summary>
/// <param name="Text">Markdown.</param>
[GenerateSerializer, Immutable, Alias("section-view")]
public sealed partial record SectionView(SectionSummary Section, string Text)
{
    /// <summary>How often the parties have changed. The contributors follow them without a new version.</summary>
    [Id(0)]
    public int PartyChanges { get; init; }
}

/// <summary>One version of a section, without its text.</summary>
/// <param name="Number">Counts from 1.</param>
/// <param name="Hash">The hash of its title and text.</param>
/// <param name="At">When it was written.</param>
/// <param name="Person">The author; null for a machine client.</param>
/// <param name="Organisation">The author's organisation; null for the operator.</param>
/// <param name="IsErased">True if its text was erased.</param>
[GenerateSerializer, Immutable, Alias("section-version")]
public sealed partial record SectionVersion(
    int Number,
    string Hash,
    DateTimeOffset At,
    PersonId? Person,
    OrganisationId? Organisation,
    bool IsErased = false
)
{
    /// <summary>True if its author accepted an amendment, so that the words may be another party's.</summary>
    [Id(0)]
    public bool IsFromAmendment { get; init; }
}

/// <summary>The request to give a verdict.</summary>
/// <param name="Except">The sections that a <see cref="Verdict.SignExcept"/> excludes.</param>
/// <param name="Text">The statement of a dissent, or the reason for exceptions; Markdown.</param>
/// <param name="Hashes">The hash of each section that was read.</param>
/// <param name="At">When a verdict from another system was given; operators only. Null for now.</param>
[GenerateSerializer, Immutable, Alias("given-verdict")]
public sealed partial record GivenVerdict(
    Verdict Verdict,
    ImmutableArray<int> Except,
    [Text(200_000, ErasedBy.Redaction, Kind = TextKind.Paragraphs, Public = true)] string? Text,
    ImmutableArray<ReadSection> Hashes,
    DateTimeOffset? At = null
)
{
    /// <summary>The title that was read; null to accept the current one.</summary>
    [Id(0)]
    public string? Title { get; init; }

    /// <summary>The issuer or newspaper that was read; null to accept the current one.</summary>
    [Id(1)]
    public string? Issuer { get; init; }

    /// <summary>The findings in the statement that its author confirms.</summary>
    [Id(2)]
    public ImmutableArray<FindingId> Confirmed { get; init; } = [];

    /// <summary>The reference that was read, empty if there was none; null to accept the current one.</summary>
    [Id(3)]
    public string? Reference { get; init; }
}

/// <summary>A section in the version that somebody read.</summary>
/// <param name="Number">The section's number.</param>
/// <param name="Hash">The hash of that version.</param>
[GenerateSerializer, Immutable, Alias("read-section")]
public sealed partial record ReadSection(int Number, string Hash);

/// <summary>A centre's verdict.</summary>
/// <param name="Verdict">The verdict; <see cref="Verdict.None"/> if none is given.</param>
/// <param name="HasAnswered">True if the centre has given a verdict.</param>
/// <param name="At">When it was given.</param>
/// <param name="Except">The excluded sections.</param>
/// <param name="Text">The centre's statement.</param>
/// <param name="LapsedSections">
/// Sections that changed after the signature. The signature does not count while there are any.
/// </param>
[GenerateSerializer, Immutable, Alias("verdict-view")]
public sealed partial record VerdictView(
    OrganisationId Centre,
    Verdict Verdict,
    bool HasAnswered,
    DateTimeOffset? At,
    ImmutableArray<int> Except,
    string? Text,
    ImmutableArray<int> LapsedSections
)
{
    /// <summary>
    /// True if the text has got another title, issuer or reference since. All sections have then lapsed.
    /// </summary>
    [Id(0)]
    public bool IsForEarlierHeadline { get; init; }
}

/// <summary>A joint response, as returned to participants.</summary>
/// <param name="Consultation">The consultation that it responds to.</param>
/// <param name="Version">The version of consultation and response together.</param>
/// <param name="Centres">All participating centres, the lead first.</param>
/// <param name="Language">The language of the text.</param>
/// <param name="Quorum">The signatures that it requires.</param>
/// <param name="HidesVerdicts">True if it ended under a timetable that hid the verdicts until then.</param>
/// <param name="Sections">Its sections, in the order of the text.</param>
/// <param name="Verdicts">The verdict of each centre.</param>
/// <param name="OpenFindings">The number of unconfirmed findings of possible personal data.</param>
/// <param name="ForSignersOnly">True if it will be submitted on behalf of the signatories only.</param>
/// <param name="Reason">The reason why it was last reopened or abandoned.</param>
[GenerateSerializer, Immutable, Alias("response-view")]
public sealed partial record ResponseView(
    ConsultationId Consultation,
    long Version,
    ResponseState State,
    OrganisationId Lead,
    ImmutableArray<OrganisationId> Centres,
    string Language,
    Quorum Quorum,
    bool HidesVerdicts,
    ImmutableArray<SectionSummary> Sections,
    ImmutableArray<VerdictView> Verdicts,
    int OpenFindings,
    bool ForSignersOnly,
    string? Reason
)
{
    /// <summary>True if it ended in a release before 0.15.0, after its sign-off was closed.</summary>
    [Id(0)]
    public bool IsSignOffOver { get; init; }

    /// <summary>The deleted sections, which can be brought back.</summary>
    [Id(1)]
    public ImmutableArray<SectionSummary> Deleted { get; init; } = [];

    /// <summary>What the parties write.</summary>
    [Id(2)]
    public JointTextKind Kind { get; init; }

    /// <summary>The length of an op-ed, with spaces and subheadings; null for other kinds.</summary>
    [Id(3)]
    public int? Characters { get; init; }

    /// <summary>The parties that speak at an oral hearing; empty for other kinds.</summary>
    [Id(4)]
    public ImmutableArray<OrganisationId> Speakers { get; init; } = [];

    /// <summary>False if it ended under the timetable of a release before 0.15.0.</summary>
    [Id(6)]
    public bool LeadFinishes { get; init; }

    /// <summary>True while verdicts, discussion and the lead's corrections go on side by side.</summary>
    [Id(7)]
    public bool IsAsking { get; init; }

    /// <summary>True if such a timetable abandoned it, and not its lead.</summary>
    [Id(8)]
    public bool IsStoppedByClock { get; init; }

    /// <summary>What finishing the text would mean now; null if it cannot be finished.</summary>
    [Id(9)]
    public FinishPreview? IfFinished { get; init; }

    /// <summary>True if the parties can give or change their verdicts now.</summary>
    [Id(11)]
    public bool TakesVerdicts { get; init; }

    /// <summary>
    /// What neither its state nor the caller's role refuses now. A step that is taken already is left out.
    /// </summary>
    [Id(12)]
    public ImmutableArray<ResponseAction> Actions { get; init; } = [];

    /// <summary>The numbers of the sections that the caller can write now.</summary>
    [Id(13)]
    public ImmutableArray<int> WritableSections { get; init; } = [];

    /// <summary>True if the caller acts for the lead.</summary>
    [Id(14)]
    public bool CallerLeads { get; init; }

    /// <summary>
    /// The numbers of the sections that are the caller's to write, also if they are locked or deleted.
    /// </summary>
    [Id(15)]
    public ImmutableArray<int> OwnSections { get; init; } = [];

    /// <summary>The hash of the finished file that waits to be sent; null if there is none.</summary>
    [Id(20)]
    public FileHash? FixedFile { get; init; }

    /// <summary>True if the letter prints <see cref="Verdict.Abstain"/> as a no without words.</summary>
    [Id(21)]
    public bool PrintsAbstentionAsNo { get; init; }

    /// <summary>The lead's <see cref="ReplyDate"/> for what it asks now; null if it has set none.</summary>
    [Id(25)]
    public DateOnly? ReplyBy { get; init; }

    /// <summary>The end of that day, or the deadline or the time for written notes if one is earlier.</summary>
    [Id(26)]
    public DateTimeOffset AnswersDueAt { get; init; }

    /// <summary>The replies of all parties but the lead; empty unless they are asked to read a draft.</summary>
    [Id(27)]
    public ImmutableArray<PartyFeedback> Feedback { get; init; } = [];

    /// <summary>True while other parties' feedback or verdicts are missing, and not yet due.</summary>
    [Id(28)]
    public bool AwaitsAnswers { get; init; }

    /// <summary>True if <see cref="Actions"/> has the action.</summary>
    public bool Allows(ResponseAction action) => Actions.Contains(action);
}

/// <summary>A step that a response requires from an organisation.</summary>
/// <param name="Type">The task: one of <see cref="TaskTypes"/>.</param>
/// <param name="Until">The deadline.</param>
/// <param name="Section">The number of the section, if the task is about one.</param>
/// <param name="By">The organisation that caused it; null if none did.</param>
[GenerateSerializer, Immutable, Alias("response-step")]
public sealed partial record ResponseStep(
    string Type,
    DateTimeOffset Until,
    int? Section = null,
    OrganisationId? By = null
)
{
    /// <summary>The number of the latest change that it tells of; null for other steps.</summary>
    [Id(0)]
    public int? Change { get; init; }

    /// <summary>True if a correction has set the organisation's answer aside.</summary>
    [Id(1)]
    public bool IsAskedAgain { get; init; }

    /// <summary>What other parties have done that the step tells of, oldest first.</summary>
    [Id(2)]
    public ImmutableArray<TaskEvent> Events { get; init; } = [];

    /// <summary>Why the organisation has the step.</summary>
    [Id(3)]
    public TaskOrigin Origin { get; init; }

    /// <inheritdoc cref="StaffTask.TimesMovedEarlier"/>
    [Id(4)]
    public int TimesMovedEarlier { get; init; }

    /// <inheritdoc cref="StaffTask.TimesAnswered"/>
    [Id(5)]
    public int TimesAnswered { get; init; }

    /// <inheritdoc cref="StaffTask.IsPaused"/>
    [Id(6)]
    public bool IsPaused { get; init; }

    /// <inheritdoc cref="StaffTask.HasMessage"/>
    [Id(7)]
    public bool HasMessage { get; init; }

    /// <inheritdoc cref="StaffTask.IsEndOfThread"/>
    [Id(8)]
    public bool IsEndOfThread { get; init; }
}

/// <summary>What a response requires from an organisation.</summary>
/// <param name="Steps">The steps, in order.</param>
[GenerateSerializer, Immutable, Alias("response-steps")]
public sealed partial record ResponseSteps(ImmutableArray<ResponseStep> Steps)
{
    /// <summary>Its texts that others replaced by their own, and of which it does not know yet.</summary>
    [Id(0)]
    public ImmutableArray<ReplacedText> Replaced { get; init; } = [];

    /// <summary>The changes of the parties that it has not seen yet, oldest first.</summary>
    [Id(1)]
    public ImmutableArray<PartyChange> PartyChanges { get; init; } = [];
}

/// <summary>A text that gave way to another organisation's.</summary>
/// <param name="Section">The section's number.</param>
/// <param name="Version">The version that has the text.</param>
/// <param name="By">The organisation that chose another text; null for the operator.</param>
[GenerateSerializer, Immutable, Alias("replaced-text")]
public sealed partial record ReplacedText(int Section, int Version, OrganisationId? By);
