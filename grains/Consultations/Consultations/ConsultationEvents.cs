using System.Text.Json.Serialization;

namespace NetworkBackend.Consultations;

/// <summary>
/// The events of a consultation and its joint response. Their names are stored in the journal permanently.
/// </summary>
[JsonDerivedType(typeof(ConsultationDiscovered), "consultation.discovered")]
[JsonDerivedType(typeof(ConsultationChanged), "consultation.changed")]
[JsonDerivedType(typeof(ConsultationOpened), "consultation.opened")]
[JsonDerivedType(typeof(ConsultationClosed), "consultation.closed")]
[JsonDerivedType(typeof(ConsultationNetworkRemoved), "consultation.network_removed")]
[JsonDerivedType(typeof(ConsultationRemovalSeen), "consultation.removal_seen")]
[JsonDerivedType(typeof(ResponseBegun), "consultation.response_begun")]
[JsonDerivedType(typeof(SectionWritten), "consultation.section_written")]
[JsonDerivedType(typeof(AmendmentProposed), "consultation.amendment_proposed")]
[JsonDerivedType(typeof(AmendmentAccepted), "consultation.amendment_accepted")]
[JsonDerivedType(typeof(AmendmentRejected), "consultation.amendment_rejected")]
[JsonDerivedType(typeof(Commented), "consultation.commented")]
[JsonDerivedType(typeof(CommentDismissed), "consultation.comment_dismissed")]
[JsonDerivedType(typeof(ThreadResolved), "consultation.thread_resolved")]
[JsonDerivedType(typeof(ResponseFrozen), "consultation.response_frozen")]
[JsonDerivedType(typeof(SigningBegun), "consultation.signing_begun")]
[JsonDerivedType(typeof(ResponseReopened), "consultation.response_reopened")]
[JsonDerivedType(typeof(ResponseAbandoned), "consultation.response_abandoned")]
[JsonDerivedType(typeof(VerdictGiven), "consultation.verdict_given")]
[JsonDerivedType(typeof(CentresReminded), "consultation.centres_reminded")]
[JsonDerivedType(typeof(SignOffEnded), "consultation.sign_off_ended")]
[JsonDerivedType(typeof(SignOffResumed), "consultation.sign_off_resumed")]
[JsonDerivedType(typeof(ResponseConverted), "consultation.response_converted")]
[JsonDerivedType(typeof(ResponseReady), "consultation.response_ready")]
[JsonDerivedType(typeof(ResponseNotReady), "consultation.response_not_ready")]
[JsonDerivedType(typeof(FindingConfirmed), "consultation.finding_confirmed")]
[JsonDerivedType(typeof(ResponseFileFixed), "consultation.file_fixed")]
[JsonDerivedType(typeof(ResponseFileDiscarded), "consultation.file_discarded")]
[JsonDerivedType(typeof(ResponseSubmitted), "consultation.response_submitted")]
[JsonDerivedType(typeof(SubmissionChanged), "consultation.submission_changed")]
[JsonDerivedType(typeof(OutcomeRecorded), "consultation.outcome_recorded")]
[JsonDerivedType(typeof(ResponseRedacted), "consultation.redacted")]
[JsonDerivedType(typeof(TextReplaced), "consultation.text_replaced")]
[JsonDerivedType(typeof(ReplacementSeen), "consultation.replacement_seen")]
[JsonDerivedType(typeof(ConsultationDeclined), "consultation.declined")]
[JsonDerivedType(typeof(ConsultationReconsidered), "consultation.reconsidered")]
[JsonDerivedType(typeof(ConsultationTaken), "consultation.taken")]
[JsonDerivedType(typeof(SectionsArranged), "consultation.sections_arranged")]
[JsonDerivedType(typeof(PartyAdded), "consultation.party_added")]
[JsonDerivedType(typeof(PartyLeft), "consultation.party_left")]
[JsonDerivedType(typeof(LeadChanged), "consultation.lead_changed")]
[JsonDerivedType(typeof(PartyChangesSeen), "consultation.party_changes_seen")]
[JsonDerivedType(typeof(SpeakersChosen), "consultation.speakers_chosen")]
[JsonDerivedType(typeof(HeadlineChanged), "consultation.headline_changed")]
[JsonDerivedType(typeof(AmendmentExplained), "consultation.amendment_explained")]
[JsonDerivedType(typeof(AmendmentWithdrawn), "consultation.amendment_withdrawn")]
[JsonDerivedType(typeof(ReplyDateSet), "consultation.reply_date_set")]
[JsonDerivedType(typeof(ReadersReminded), "consultation.readers_reminded")]
[JsonDerivedType(typeof(RepliedNothingToAdd), "consultation.nothing_to_add")]
internal abstract record ConsultationEvent;

/// <summary>
/// <c>LeftToOperator</c> is set for an import after the deadline, which does not close automatically.
/// </summary>
internal sealed record ConsultationDiscovered(
    OrganisationId Owner,
    ConsultationProfile Profile,
    DateTimeOffset Deadline,
    PlanRule Rule,
    bool LeftToOperator = false
) : ConsultationEvent;

/// <summary><c>LeftToOperator</c> is set if the deadline had passed before the change and still has.</summary>
internal sealed record ConsultationChanged(
    ConsultationProfile Profile,
    DateTimeOffset Deadline,
    PlanRule Rule,
    bool LeftToOperator = false
) : ConsultationEvent
{
    /// <summary>Who edited or cancelled it; null for the operator and the server, and before release 0.11.0.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public OrganisationId? By { get; init; }
}

/// <summary>
/// A text got another title, issuer or reference, so the verdicts that were given until now no longer count.
/// </summary>
internal sealed record HeadlineChanged : ConsultationEvent;

internal sealed record ConsultationOpened : ConsultationEvent;

/// <param name="AtDeadline">True if it closed automatically at its deadline.</param>
internal sealed record ConsultationClosed(bool AtDeadline) : ConsultationEvent;

/// <summary>A centre does not want to answer. Others still can.</summary>
internal sealed record ConsultationDeclined(OrganisationId Centre) : ConsultationEvent;

/// <summary>A centre that declined wants to be asked again.</summary>
internal sealed record ConsultationReconsidered(OrganisationId Centre) : ConsultationEvent;

/// <summary>
/// The consultation has a new owner: another centre began the response, or the owner left it or did not sign its op-ed.
/// </summary>
internal sealed record ConsultationTaken(OrganisationId Owner) : ConsultationEvent;

/// <summary>
/// <c>LeftToOperator</c> is set for an import after the deadline, to which no automatic changes apply.
/// </summary>
internal sealed record ResponseBegun(
    OrganisationId Lead,
    ImmutableArray<OrganisationId> Centres,
    string Language,
    Quorum Quorum,
    bool HidesVerdicts,
    DateTimeOffset At,
    bool LeftToOperator = false
) : ConsultationEvent
{
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool LeadFinishes { get; init; }

    /// <inheritdoc cref="JointResponse.WaitsForReview"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool WaitsForReview { get; init; }

    /// <inheritdoc cref="JointResponse.IsLeadsDraft"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsLeadsDraft { get; init; }
}

/// <summary>A section was created or changed.</summary>
/// <param name="Section">The new version, with the hash of its text.</param>
/// <param name="MadeBy">The accepted amendment that produced it, in events of releases before 0.6.0.</param>
internal sealed record SectionWritten(Section Section, AppliedReplacement? MadeBy = null) : ConsultationEvent;

/// <summary>Sections were moved, deleted or brought back.</summary>
/// <param name="Numbers">The numbers of the remaining sections, in their new order.</param>
internal sealed record SectionsArranged(ImmutableArray<int> Numbers) : ConsultationEvent;

internal sealed record AmendmentProposed(OpenAmendment Amendment) : ConsultationEvent;

internal sealed record AmendmentAccepted(int Id) : ConsultationEvent
{
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DecisionNotice? Notice { get; init; }

    /// <summary>The section's version that has the decider's wording; null if the amendment kept its own.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? RewordedIn { get; init; }
}

/// <param name="Stored">The hash of the stored explanation.</param>
internal sealed record AmendmentExplained(int Id, string Stored) : ConsultationEvent;

internal sealed record AmendmentWithdrawn(int Id) : ConsultationEvent;

/// <param name="Day">Null if the date was removed.</param>
/// <param name="IsEarlier">True if the parties had been given more time.</param>
internal sealed record ReplyDateSet(DateOnly? Day, DateTimeOffset At, bool IsEarlier) : ConsultationEvent
{
    /// <summary>True if it asks for feedback on a draft about which nobody was asked.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool RequestsFeedback { get; init; }
}

/// <summary>The parties that have not replied to the draft are reminded of the reply date.</summary>
/// <param name="For">The planned time of the reminder.</param>
internal sealed record ReadersReminded(DateTimeOffset For) : ConsultationEvent;

internal sealed record RepliedNothingToAdd(OrganisationId Party) : ConsultationEvent
{
    /// <inheritdoc cref="NewComment.ReadVersion"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public long? ReadVersion { get; init; }
}

/// <summary>The reason is personal text, so the event holds only its hash.</summary>
internal sealed record AmendmentRejected(int Id, string ReasonHash) : ConsultationEvent
{
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DecisionNotice? Notice { get; init; }
}

/// <param name="Id">The comment's number, from 1 in each response.</param>
/// <param name="Section">The section's number.</param>
/// <param name="Thread">The first comment of the thread; null if this comment starts one.</param>
/// <param name="Stored">The hash of the stored text.</param>
internal sealed record Commented(int Id, int Section, int? Thread, string Stored) : ConsultationEvent
{
    /// <summary>False before 0.12.0, when all that was open in a discussion shared one e-mail.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasOwnMail { get; init; }

    /// <summary>What a new thread is about; null for a reply, and for the whole section.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ThreadSubject? Subject { get; init; }

    /// <summary>The parties that it notifies because of its thread's subject; null before 0.13.0.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<OrganisationId>? To { get; init; }

    /// <inheritdoc cref="NewComment.ReadVersion"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public long? ReadVersion { get; init; }

    /// <summary>True for a reply to a resolved thread, which is open again.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool ReopensThread { get; init; }
}

/// <summary>A comment, and those before it in its thread, no longer wait for a party.</summary>
internal sealed record CommentDismissed(int Id, OrganisationId Party) : ConsultationEvent;

/// <param name="Id">The first comment of the thread.</param>
internal sealed record ThreadResolved(int Id) : ConsultationEvent
{
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DecisionNotice? Notice { get; init; }
}

/// <summary>Only releases before 0.15.0 recorded it.</summary>
/// <param name="AsPlanned">True if it happened automatically, as planned.</param>
internal sealed record ResponseFrozen(bool AsPlanned) : ConsultationEvent;

internal sealed record SigningBegun(DateTimeOffset At) : ConsultationEvent;

/// <summary>
/// The response is being drafted again. The reason is personal text, so the event holds only its hash.
/// </summary>
internal sealed record ResponseReopened(string ReasonHash, DateTimeOffset At, bool LeftToOperator = false)
    : ConsultationEvent;

/// <param name="ReasonHash">The hash of the reason's text; null if the quorum rule abandoned the response.</param>
internal sealed record ResponseAbandoned(string? ReasonHash) : ConsultationEvent
{
    /// <summary>True if the other parties get a task about it. Events of earlier releases lack it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool TellsParties { get; init; }
}

internal sealed record VerdictGiven(CentreVerdict Verdict) : ConsultationEvent
{
    /// <summary>True if the lead gets a notice of it. Events of earlier releases lack it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool TellsLead { get; init; }
}

/// <param name="Centres">The organisations without a verdict.</param>
/// <param name="For">The planned time of the reminder.</param>
internal sealed record CentresReminded(ImmutableArray<OrganisationId> Centres, DateTimeOffset For) : ConsultationEvent;

/// <summary>
/// A timetable ended the sign-off, or the lead did when enough had signed. Only releases before 0.15.0 recorded it.
/// </summary>
/// <param name="Outcome">The result.</param>
/// <param name="At">The planned time, or that of the lead's decision.</param>
internal sealed record SignOffEnded(SignOffOutcome Outcome, DateTimeOffset At) : ConsultationEvent;

/// <summary>A later date undid the planned end of the sign-off. Only releases before 0.15.0 recorded it.</summary>
/// <param name="State">The state in which the plan had stopped the work.</param>
internal sealed record SignOffResumed(ResponseState State) : ConsultationEvent;

/// <summary>An unfinished response of an earlier release has lost its locks, and its lead finishes it.</summary>
internal sealed record ResponseConverted : ConsultationEvent;

internal sealed record ResponseReady : ConsultationEvent;

/// <summary>The response is no longer ready, because a required signature was withdrawn.</summary>
internal sealed record ResponseNotReady : ConsultationEvent;

/// <summary>The lead made the file that it is going to send. Nothing is public yet.</summary>
internal sealed record ResponseFileFixed(Submission File) : ConsultationEvent;

/// <summary>The fixed file was deleted.</summary>
/// <param name="KeepsContact">True if its contact person stays for the next file; false if that was deleted too.</param>
internal sealed record ResponseFileDiscarded(
    DateTimeOffset At,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] bool KeepsContact = false
) : ConsultationEvent;

/// <summary>A person reviewed a finding and confirmed that the passage may be published.</summary>
internal sealed record FindingConfirmed(FindingId Id) : ConsultationEvent;

internal sealed record ResponseSubmitted(Submission Submission) : ConsultationEvent
{
    /// <summary>True if the other parties get a task about it. Events of earlier releases lack it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool TellsParties { get; init; }
}

/// <summary>The details of dispatch and receipt changed.</summary>
internal sealed record SubmissionChanged(SubmissionDetailHashes Facts) : ConsultationEvent;

/// <summary>The outcome of each request in the response. Replaces the previous outcome completely.</summary>
internal sealed record OutcomeRecorded(ImmutableArray<StoredOutcomePoint> Points) : ConsultationEvent;

/// <summary>Texts of the response were erased.</summary>
/// <param name="Part">What they belonged to.</param>
/// <param name="Number">The number of the section, comment or amendment.</param>
/// <param name="Version">The version of the section; null if all earlier ones were erased.</param>
/// <param name="Centre">The centre that gave the verdict.</param>
/// <param name="Reason">Why. It must not repeat what was erased.</param>
internal sealed record ResponseRedacted(
    ResponsePart Part,
    int? Number,
    int? Version,
    OrganisationId? Centre,
    ImmutableArray<string> Hashes,
    string Reason
) : ConsultationEvent
{
    /// <summary>True for the consultation's earlier lists of documents, which are no part of the response.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsOfDocuments { get; init; }

    /// <summary>True if the <see cref="Centre"/> loses its current statement, and is notified of that.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool TellsParty { get; init; }

    public static ResponseRedacted ForDocuments(ImmutableArray<string> hashes) =>
        new(ResponsePart.None, Number: null, Version: null, Centre: null, hashes, Reason: "") { IsOfDocuments = true };
}

/// <summary>
/// Somebody chose their own text instead of one that another organisation had saved at the same time.
/// </summary>
/// <param name="Section">The section's number.</param>
/// <param name="Version">The version that has the replaced text.</param>
/// <param name="Of">The organisation that wrote it.</param>
/// <param name="By">The organisation that replaced it; null for the operator.</param>
internal sealed record TextReplaced(int Section, int Version, OrganisationId Of, OrganisationId? By)
    : ConsultationEvent;

/// <summary>An organisation knows that its text was replaced, or has written the section again.</summary>
internal sealed record ReplacementSeen(int Section, OrganisationId Of) : ConsultationEvent;
