using NetworkBackend.Calendars;
using NetworkBackend.Journals;
using NetworkBackend.Networks;

namespace NetworkBackend.Consultations;

/// <summary>
/// A public consultation, and the joint response that centres write to it. Keyed by <see cref="ConsultationId"/>.
/// </summary>
/// <remarks>
/// Callers who do not participate in a response get "not found" for it. After submission they can read the submission
/// and the final text.
/// </remarks>
[Alias("consultation"), GrainKey<ConsultationId>('h')]
public interface IConsultationGrain : ITells, IActsWhenDue, IRemovableFromNetwork
{
    /// <summary>Adds a consultation, in state <c>discovered</c>.</summary>
    [Alias("discover")]
    Task<Outcome<ConsultationView>> Discover(
        Command command,
        NewConsultation consultation,
        CancellationToken cancellation
    );

    /// <summary>Returns the consultation, or <c>consultation.not_found</c>.</summary>
    [Alias("get")]
    Task<Outcome<ConsultationView>> Get(Caller by, CancellationToken cancellation);

    /// <summary>
    /// Changes the consultation. <paramref name="basedOn"/> is the expected revision, or null for any. A new deadline
    /// moves the milestones, and reopens what the old one had closed. Idempotent.
    /// </summary>
    [Alias("change")]
    Task<Outcome<ConsultationView>> Change(
        Command command,
        long? basedOn,
        ConsultationChange change,
        CancellationToken cancellation
    );

    /// <summary>Opens the consultation for a response, also after it was closed by hand. Idempotent.</summary>
    [Alias("open")]
    Task<Outcome<ConsultationView>> Open(Command command, CancellationToken cancellation);

    /// <summary>Closes the consultation before its deadline. Idempotent.</summary>
    [Alias("close")]
    Task<Outcome<ConsultationView>> Close(Command command, CancellationToken cancellation);

    /// <summary>Records whether the issuer has cancelled the hearing, and tells the parties. Idempotent.</summary>
    [Alias("set-cancelled")]
    Task<Outcome<ConsultationView>> SetCancelled(Command command, bool isCancelled, CancellationToken cancellation);

    /// <summary>
    /// Notes that a centre does not want to answer, so that it is not asked again. Others still can. For its editors.
    /// Idempotent.
    /// </summary>
    [Alias("decline")]
    Task<Outcome<ConsultationView>> Decline(Command command, OrganisationId centre, CancellationToken cancellation);

    /// <summary>Takes back that a centre does not want to answer. For its editors. Idempotent.</summary>
    [Alias("reconsider")]
    Task<Outcome<ConsultationView>> Reconsider(Command command, OrganisationId centre, CancellationToken cancellation);

    /// <summary>
    /// Starts the joint response and names its lead centre. For staff of the centre that added the consultation, and of
    /// those that coordinate the national network.
    /// </summary>
    [Alias("begin-response")]
    Task<Outcome<ResponseView>> BeginResponse(Command command, NewResponse response, CancellationToken cancellation);

    /// <summary>Adds a party, until the submission. For the lead. Idempotent.</summary>
    [Alias("add-party")]
    Task<Outcome<ResponseView>> AddParty(Command command, OrganisationId party, CancellationToken cancellation);

    /// <summary>Adds all the parties or none, and notifies only them. For the lead. Idempotent.</summary>
    [Alias("add-parties")]
    Task<Outcome<ResponseView>> AddParties(Command command, NewParties parties, CancellationToken cancellation);

    /// <summary>
    /// Ends a party's verdict and access. For its own leaders, and for the lead until the party has answered or written
    /// anything. The quorum stays the same.
    /// </summary>
    [Alias("leave")]
    Task<Refusal?> Leave(Command command, OrganisationId party, CancellationToken cancellation);

    /// <summary>Returns the parties that the caller can take off with <see cref="Leave"/>.</summary>
    [Alias("removable-parties")]
    Task<ImmutableArray<OrganisationId>> RemovableParties(Caller by, CancellationToken cancellation);

    /// <summary>
    /// Says who leads the response to a public hearing, until it is submitted. For staff of every centre. A refusal
    /// does not say whether there is a response.
    /// </summary>
    [Alias("lead")]
    Task<Outcome<ResponseLead>> Lead(Caller by, CancellationToken cancellation);

    /// <summary>Makes a participating centre the lead. For the lead and the operator.</summary>
    [Alias("hand-over")]
    Task<Outcome<ResponseView>> HandOver(Command command, OrganisationId lead, CancellationToken cancellation);

    /// <summary>Passes the lead from a closed centre to its successor, if that takes part. Idempotent.</summary>
    [Alias("inherit-lead")]
    Task InheritLead(OrganisationId closed, OrganisationId successor, CancellationToken cancellation);

    /// <summary>
    /// Notes that a party has seen the oldest <paramref name="count"/> changes of the parties that were new to it.
    /// </summary>
    [Alias("see-party-changes")]
    Task<Outcome<ResponseView>> SeePartyChanges(
        Command command,
        OrganisationId party,
        int count,
        CancellationToken cancellation
    );

    /// <summary>Says which parties speak at an oral hearing. For the lead. Idempotent.</summary>
    [Alias("choose-speakers")]
    Task<Outcome<ResponseView>> ChooseSpeakers(
        Command command,
        ImmutableArray<OrganisationId> speakers,
        CancellationToken cancellation
    );

    /// <summary>Returns the response. For participants.</summary>
    [Alias("response")]
    Task<Outcome<ResponseView>> Response(Caller by, CancellationToken cancellation);

    /// <summary>
    /// Writes a section. <paramref name="basedOn"/> is its expected version; 0 creates it. An outdated version is
    /// refused with the differences, and nothing is overwritten. Writing the same text again changes nothing.
    /// </summary>
    [Alias("write-section")]
    Task<Outcome<SectionView>> WriteSection(
        Command command,
        int number,
        int basedOn,
        SectionText text,
        CancellationToken cancellation
    );

    /// <summary>
    /// Moves a section before another one, or to the end. A deleted one comes back. Numbers stay the same. For the
    /// lead, while the text is drafted. Idempotent.
    /// </summary>
    [Alias("move-section")]
    Task<Outcome<ResponseView>> MoveSection(Command command, int number, int? before, CancellationToken cancellation);

    /// <summary>
    /// Deletes a section from the text. Its versions stay. For the lead, while the text is drafted. Idempotent.
    /// </summary>
    [Alias("delete-section")]
    Task<Outcome<ResponseView>> DeleteSection(Command command, int number, CancellationToken cancellation);

    /// <summary>
    /// True if each of these words is in one of the <see cref="Parts"/>.
    /// </summary>
    [Alias("mentions")]
    Task<bool> Mentions(Caller by, string words, CancellationToken cancellation);

    /// <summary>
    /// The parts that the caller may search and that have all these words; without words, all of them.
    /// </summary>
    [Alias("parts")]
    Task<ImmutableArray<TextPart>> Parts(Caller by, string words, CancellationToken cancellation);

    /// <summary>The parts that the caller may search, with their texts.</summary>
    [Alias("searchable-parts")]
    Task<ImmutableArray<SearchablePart>> SearchableParts(Caller by, CancellationToken cancellation);

    /// <summary>Returns the current version of a section.</summary>
    [Alias("section")]
    Task<Outcome<SectionView>> Section(Caller by, int number, CancellationToken cancellation);

    /// <summary>Returns a section's versions after a cursor, oldest first, at most <paramref name="limit"/>.</summary>
    [Alias("section-versions")]
    Task<Outcome<ImmutableArray<SectionVersion>>> SectionVersions(
        Caller by,
        int number,
        int after,
        int limit,
        CancellationToken cancellation
    );

    /// <summary>Returns a section as of one version.</summary>
    [Alias("section-at")]
    Task<Outcome<SectionView>> SectionAt(Caller by, int number, int version, CancellationToken cancellation);

    /// <summary>Freezes the text; from then on it changes only by amendments. Idempotent.</summary>
    [Alias("freeze")]
    Task<Outcome<ResponseView>> Freeze(Command command, CancellationToken cancellation);

    /// <summary>Starts sign-off, in which centres give their verdicts. Idempotent.</summary>
    [Alias("begin-signing")]
    Task<Outcome<ResponseView>> BeginSigning(Command command, CancellationToken cancellation);

    /// <summary>
    /// Confirms findings and freezes the text or starts sign-off, in one transaction. While a section has other
    /// findings, only the confirmations are recorded, and it returns <c>response.findings_open</c>. Idempotent.
    /// </summary>
    [Alias("advance")]
    Task<Outcome<ResponseView>> Advance(Command command, ReviewedStep review, CancellationToken cancellation);

    /// <summary>
    /// Ends sign-off when the quorum is reached, without the verdicts that are missing. For the lead. Idempotent.
    /// </summary>
    [Alias("end-signing")]
    Task<Outcome<ResponseView>> EndSigning(Command command, CancellationToken cancellation);

    /// <summary>
    /// Returns the response to drafting, with a reason. Verdicts remain, but a signature lapses when a section changes.
    /// </summary>
    [Alias("reopen")]
    Task<Outcome<ResponseView>> Reopen(Command command, string reason, CancellationToken cancellation);

    /// <summary>Abandons the response, with a reason.</summary>
    [Alias("abandon")]
    Task<Outcome<ResponseView>> Abandon(Command command, string reason, CancellationToken cancellation);

    /// <summary>Records a centre's verdict on the text that was read. For its leaders. Idempotent.</summary>
    [Alias("judge")]
    Task<Outcome<ResponseView>> Judge(
        Command command,
        OrganisationId centre,
        GivenVerdict verdict,
        CancellationToken cancellation
    );

    /// <summary>
    /// Compares two versions of a section, word by word. The defaults are the current version and the one before
    /// <paramref name="to"/>.
    /// </summary>
    [Alias("section-difference")]
    Task<Outcome<VersionDifference>> SectionDifference(
        Caller by,
        int number,
        int? from,
        int? to,
        CancellationToken cancellation
    );

    /// <summary>
    /// Compares the sections that a centre signed with the current ones, to show why its signature lapsed. Empty while
    /// the signature is valid.
    /// </summary>
    [Alias("difference-since-verdict")]
    Task<Outcome<ImmutableArray<SectionDifference>>> DifferenceSinceVerdict(
        Caller by,
        OrganisationId centre,
        CancellationToken cancellation
    );

    /// <summary>
    /// Proposes one amendment for each paragraph that an edit changes, in one transaction. An amendment that the
    /// caller's organisation has open already is not proposed again.
    /// </summary>
    /// <returns>All amendments that the edit consists of; none if it changes nothing.</returns>
    [Alias("propose-edit")]
    Task<Outcome<ImmutableArray<ProposedAmendment>>> ProposeEdit(
        Command command,
        ProposedEdit edit,
        CancellationToken cancellation
    );

    /// <summary>Proposes an amendment to one version of a section.</summary>
    [Alias("propose")]
    Task<Outcome<AmendmentShown>> Propose(
        Command command,
        int section,
        ProposedAmendment amendment,
        CancellationToken cancellation
    );

    /// <summary>
    /// Accepts an amendment and merges it into the current text. If the same sentence was changed, the result is
    /// <c>amendment.collides</c> and nothing is overwritten.
    /// </summary>
    [Alias("accept-amendment")]
    Task<Outcome<AmendmentShown>> AcceptAmendment(Command command, int id, CancellationToken cancellation);

    /// <summary>
    /// The same, unless the section has changed since the version on which the caller saw the result.
    /// </summary>
    [Alias("accept-previewed-amendment")]
    Task<Outcome<AmendmentShown>> AcceptPreviewedAmendment(
        Command command,
        int id,
        int? version,
        CancellationToken cancellation
    );

    /// <summary>The same, and confirms findings in the resulting text.</summary>
    [Alias("accept-reviewed-amendment")]
    Task<Outcome<AmendmentShown>> AcceptReviewedAmendment(
        Command command,
        int id,
        int? version,
        ImmutableArray<FindingId> confirmed,
        CancellationToken cancellation
    );

    /// <summary>The same, and can resolve a conflict with the caller's own wording.</summary>
    [Alias("settle-amendment")]
    Task<Outcome<AmendmentShown>> SettleAmendment(
        Command command,
        AmendmentAcceptance acceptance,
        CancellationToken cancellation
    );

    /// <summary>Gives an open amendment an explanation, or replaces it. For its author's organisation.</summary>
    [Alias("explain-amendment")]
    Task<Outcome<AmendmentShown>> ExplainAmendment(
        Command command,
        AmendmentExplanation explanation,
        CancellationToken cancellation
    );

    /// <summary>Withdraws an open amendment. For its author's organisation. Idempotent.</summary>
    [Alias("withdraw-amendment")]
    Task<Outcome<AmendmentShown>> WithdrawAmendment(
        Command command,
        AmendmentWithdrawal withdrawal,
        CancellationToken cancellation
    );

    /// <summary>Returns the open amendments to the current sections, and the caller's own decided ones.</summary>
    [Alias("review-amendments")]
    Task<Outcome<ImmutableArray<ReviewedAmendment>>> ReviewAmendments(Caller by, CancellationToken cancellation);

    /// <summary>Sets or removes the reply date of a text without automatic stops. For the lead. Idempotent.</summary>
    [Alias("set-reply-date")]
    Task<Outcome<ResponseView>> SetReplyDate(Command command, ReplyDate replyDate, CancellationToken cancellation);

    /// <summary>Does what <see cref="BeginSigning"/> does, and sets a reply date in the same transaction.</summary>
    [Alias("begin-signing-with-reply-date")]
    Task<Outcome<ResponseView>> BeginSigningWithReplyDate(
        Command command,
        ReplyDate replyDate,
        CancellationToken cancellation
    );

    /// <summary>Ends a party's task to read the draft. For its editors. Idempotent.</summary>
    [Alias("reply-nothing-to-add")]
    Task<Outcome<ResponseView>> ReplyNothingToAdd(Command command, NothingToAdd reply, CancellationToken cancellation);

    /// <summary>
    /// Proposes an amendment that collides again, as a new one on version <paramref name="basedOn"/> of its section,
    /// and closes the old one. For the organisation that proposed it.
    /// </summary>
    [Alias("renew-amendment")]
    Task<Outcome<AmendmentShown>> RenewAmendment(Command command, int id, int basedOn, CancellationToken cancellation);

    /// <summary>Rejects an amendment, with a reason.</summary>
    [Alias("reject-amendment")]
    Task<Outcome<AmendmentShown>> RejectAmendment(
        Command command,
        int id,
        string reason,
        CancellationToken cancellation
    );

    /// <summary>Returns an amendment with its changes.</summary>
    [Alias("amendment")]
    Task<Outcome<AmendmentShown>> Amendment(Caller by, int id, CancellationToken cancellation);

    /// <summary>Returns amendments after a cursor, oldest first, at most <paramref name="limit"/>.</summary>
    [Alias("amendments")]
    Task<Outcome<ImmutableArray<AmendmentView>>> Amendments(
        Caller by,
        AmendmentState? state,
        int after,
        int limit,
        CancellationToken cancellation
    );

    /// <summary>Adds a comment to a section, optionally as a reply in a thread.</summary>
    [Alias("comment")]
    Task<Outcome<CommentView>> Comment(
        Command command,
        int section,
        int? thread,
        string text,
        CancellationToken cancellation
    );

    /// <summary>Returns a section's comments after a cursor, oldest first, at most <paramref name="limit"/>.</summary>
    [Alias("comments")]
    Task<Outcome<ImmutableArray<CommentView>>> Comments(
        Caller by,
        int section,
        int after,
        int limit,
        CancellationToken cancellation
    );

    /// <summary>Resolves a comment thread.</summary>
    [Alias("resolve-thread")]
    Task<Outcome<CommentView>> ResolveThread(Command command, int comment, CancellationToken cancellation);

    /// <summary>Adds a last comment to a thread and resolves it, in one transaction.</summary>
    [Alias("conclude-thread")]
    Task<Outcome<CommentView>> ConcludeThread(
        Command command,
        int section,
        int thread,
        string text,
        CancellationToken cancellation
    );

    /// <summary>Notes that an organisation knows that its text in a section was replaced. Idempotent.</summary>
    [Alias("see-replaced")]
    Task<Outcome<ResponseView>> SeeReplaced(
        Command command,
        OrganisationId organisation,
        int section,
        CancellationToken cancellation
    );

    /// <summary>Returns the next steps that the response requires from a participating organisation.</summary>
    [Alias("waiting-for")]
    Task<Outcome<ResponseSteps>> WaitingFor(Caller by, OrganisationId organisation, CancellationToken cancellation);

    /// <summary>
    /// Returns findings of possible personal data, first in sections and then in verdicts, after a cursor, at most
    /// <paramref name="limit"/>; optionally only confirmed or unconfirmed ones. Findings in hidden verdicts are hidden
    /// too.
    /// </summary>
    [Alias("findings")]
    Task<Outcome<ImmutableArray<FindingView>>> Findings(
        Caller by,
        bool? confirmed,
        int after,
        int limit,
        CancellationToken cancellation
    );

    /// <summary>Returns the unconfirmed findings that a section would have with this text. Stores nothing.</summary>
    [Alias("findings-in-section")]
    Task<Outcome<ImmutableArray<FindingView>>> FindingsInSection(
        Caller by,
        int number,
        SectionText text,
        CancellationToken cancellation
    );

    /// <summary>The same for the statement in a party's verdict. For its leaders.</summary>
    [Alias("findings-in-statement")]
    Task<Outcome<ImmutableArray<FindingView>>> FindingsInStatement(
        Caller by,
        OrganisationId party,
        string statement,
        CancellationToken cancellation
    );

    /// <summary>Confirms that a finding may be published. For people, not machine clients. Idempotent.</summary>
    [Alias("confirm-finding")]
    Task<Outcome<FindingView>> ConfirmFinding(Command command, FindingId finding, CancellationToken cancellation);

    /// <summary>
    /// Renders the text and its signatories as a file. For participants, and for everybody after submission. Equal
    /// state gives equal bytes; after submission, the submitted file is returned.
    /// </summary>
    [Alias("export")]
    Task<Outcome<ResponseFile>> Export(Caller by, ResponseFormat format, CancellationToken cancellation);

    /// <summary>
    /// The submitted text in Markdown: its title and sections, without letterhead or verdicts. Public.
    /// </summary>
    [Alias("submitted-text")]
    Task<Outcome<string>> SubmittedText(CancellationToken cancellation);

    /// <summary>
    /// Submits the response and stores permanently the exact bytes, their hash, the time and the channel. A joint
    /// update announces it once in the feeds of all signatories, also after a crash. A second submission gives
    /// <c>response.is_submitted</c>.
    /// </summary>
    [Alias("submit")]
    Task<Outcome<SubmissionView>> Submit(Command command, NewSubmission submission, CancellationToken cancellation);

    /// <summary>
    /// Deletes the fixed file with its contact person, so that the work goes on. For the lead. Idempotent.
    /// </summary>
    [Alias("discard-file")]
    Task<Outcome<ResponseView>> DiscardFile(Command command, CancellationToken cancellation);

    /// <summary>
    /// Returns the submission, or <c>submission.not_found</c>. The lead's editors also get a fixed file that waits to
    /// be sent.
    /// </summary>
    [Alias("submission")]
    Task<Outcome<SubmissionView>> Submission(Caller by, CancellationToken cancellation);

    /// <summary>Returns the exact bytes of the <see cref="Submission"/>.</summary>
    [Alias("submitted-file")]
    Task<Outcome<ResponseFile>> SubmittedFile(Caller by, CancellationToken cancellation);

    /// <summary>
    /// Updates the details of how the response was sent and received. <paramref name="basedOn"/> is the consultation's
    /// expected revision, or null for any.
    /// </summary>
    [Alias("change-submission")]
    Task<Outcome<SubmissionView>> ChangeSubmission(
        Command command,
        long? basedOn,
        SubmissionChange change,
        CancellationToken cancellation
    );

    /// <summary>
    /// Records which of the response's proposals were adopted; replaces what was recorded before.
    /// <paramref name="basedOn"/> is the consultation's expected revision, or null for any.
    /// </summary>
    [Alias("record-outcome")]
    Task<Outcome<SubmissionView>> RecordOutcome(
        Command command,
        long? basedOn,
        ImmutableArray<OutcomePoint> points,
        CancellationToken cancellation
    );

    /// <summary>
    /// Erases texts of the response permanently, everywhere. While it is being written or signed, current texts have to
    /// be replaced first (<c>response.text_still_stands</c>). With a published text the submitted file is erased too.
    /// For editors of the lead. Idempotent.
    /// </summary>
    [Alias("redact")]
    Task<Outcome<ResponseView>> Redact(Command command, ResponseRedaction redaction, CancellationToken cancellation);
}
