using System.ComponentModel;
using NetworkBackend.Consultations;

/// <summary>
/// Keeps source compiling that calls methods which <see cref="IConsultationGrain"/> had in earlier releases.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class EarlierConsultationMethods
{
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<ConsultationView>> Discover(
        this IConsultationGrain grain,
        Command command,
        NewConsultation consultation,
        CancellationToken cancellation
    ) => grain.Create(command, consultation, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<ConsultationView>> Decline(
        this IConsultationGrain grain,
        Command command,
        OrganisationId centre,
        CancellationToken cancellation
    ) => grain.DeclineToRespond(command, centre, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<ConsultationView>> Reconsider(
        this IConsultationGrain grain,
        Command command,
        OrganisationId centre,
        CancellationToken cancellation
    ) => grain.WithdrawDecline(command, centre, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Refusal?> Leave(
        this IConsultationGrain grain,
        Command command,
        OrganisationId party,
        CancellationToken cancellation
    ) => grain.RemoveParty(command, party, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<ResponseLead>> Lead(
        this IConsultationGrain grain,
        Caller by,
        CancellationToken cancellation
    ) => grain.GetLead(by, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<ResponseView>> HandOver(
        this IConsultationGrain grain,
        Command command,
        OrganisationId lead,
        CancellationToken cancellation
    ) => grain.HandOverLead(command, lead, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<ResponseView>> SeePartyChanges(
        this IConsultationGrain grain,
        Command command,
        OrganisationId party,
        int count,
        CancellationToken cancellation
    ) => grain.AcknowledgePartyChanges(command, party, count, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<bool> Mentions(
        this IConsultationGrain grain,
        Caller by,
        string words,
        CancellationToken cancellation
    ) => grain.ContainsWords(by, words, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<ImmutableArray<TextPart>> Parts(
        this IConsultationGrain grain,
        Caller by,
        string words,
        CancellationToken cancellation
    ) => grain.FindPartsWithWords(by, words, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<SectionView>> SectionAt(
        this IConsultationGrain grain,
        Caller by,
        int number,
        int version,
        CancellationToken cancellation
    ) => grain.SectionAtVersion(by, number, version, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<ResponseView>> Freeze(
        this IConsultationGrain grain,
        Command command,
        CancellationToken cancellation
    ) => grain.FreezeDraft(command, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<ResponseView>> BeginSigning(
        this IConsultationGrain grain,
        Command command,
        CancellationToken cancellation
    ) => grain.RequestSignatures(command, new ReplyDate(Day: null), cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<ResponseView>> Advance(
        this IConsultationGrain grain,
        Command command,
        ReviewedStep review,
        CancellationToken cancellation
    ) => grain.ApproveFindingsAndAdvancePhase(command, review, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<ResponseView>> Reopen(
        this IConsultationGrain grain,
        Command command,
        string reason,
        CancellationToken cancellation
    ) => grain.ReturnToDrafting(command, reason, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<ResponseView>> Abandon(
        this IConsultationGrain grain,
        Command command,
        string reason,
        CancellationToken cancellation
    ) => grain.AbandonResponse(command, reason, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<ResponseView>> Judge(
        this IConsultationGrain grain,
        Command command,
        OrganisationId centre,
        GivenVerdict verdict,
        CancellationToken cancellation
    ) => grain.GiveVerdict(command, centre, verdict, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<AmendmentShown>> Propose(
        this IConsultationGrain grain,
        Command command,
        int section,
        ProposedAmendment amendment,
        CancellationToken cancellation
    ) => grain.ProposeAmendment(command, section, amendment, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<AmendmentShown>> AcceptAmendment(
        this IConsultationGrain grain,
        Command command,
        int id,
        CancellationToken cancellation
    ) =>
        grain.AcceptAndMergeAmendment(
            command,
            new AmendmentAcceptance(id, BasedOn: null, Text: null, Confirmed: []),
            cancellation
        );

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<AmendmentShown>> AcceptPreviewedAmendment(
        this IConsultationGrain grain,
        Command command,
        int id,
        int? version,
        CancellationToken cancellation
    ) =>
        grain.AcceptAndMergeAmendment(
            command,
            new AmendmentAcceptance(id, version, Text: null, Confirmed: []),
            cancellation
        );

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<AmendmentShown>> AcceptReviewedAmendment(
        this IConsultationGrain grain,
        Command command,
        int id,
        int? version,
        ImmutableArray<FindingId> confirmed,
        CancellationToken cancellation
    ) =>
        grain.AcceptAndMergeAmendment(
            command,
            new AmendmentAcceptance(id, version, Text: null, confirmed),
            cancellation
        );

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<AmendmentShown>> SettleAmendment(
        this IConsultationGrain grain,
        Command command,
        AmendmentAcceptance acceptance,
        CancellationToken cancellation
    ) => grain.AcceptAndMergeAmendment(command, acceptance, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<ImmutableArray<ReviewedAmendment>>> ReviewAmendments(
        this IConsultationGrain grain,
        Caller by,
        CancellationToken cancellation
    ) => grain.ListAmendmentsForReview(by, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<ResponseView>> BeginSigningWithReplyDate(
        this IConsultationGrain grain,
        Command command,
        ReplyDate replyDate,
        CancellationToken cancellation
    ) => grain.RequestSignatures(command, replyDate, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<CommentView>> Comment(
        this IConsultationGrain grain,
        Command command,
        int section,
        int? thread,
        string text,
        CancellationToken cancellation
    ) => grain.AddComment(command, new NewComment(section, thread, text), cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<CommentView>> ConcludeThread(
        this IConsultationGrain grain,
        Command command,
        int section,
        int thread,
        string text,
        CancellationToken cancellation
    ) => grain.AddComment(command, new NewComment(section, thread, text, ResolvesThread: true), cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<ResponseView>> SeeReplaced(
        this IConsultationGrain grain,
        Command command,
        OrganisationId organisation,
        int section,
        CancellationToken cancellation
    ) => grain.AcknowledgeReplacedText(command, organisation, section, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<ResponseSteps>> WaitingFor(
        this IConsultationGrain grain,
        Caller by,
        OrganisationId organisation,
        CancellationToken cancellation
    ) => grain.ListNextStepsForParty(by, organisation, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<ImmutableArray<FindingView>>> Findings(
        this IConsultationGrain grain,
        Caller by,
        bool? confirmed,
        int after,
        int limit,
        CancellationToken cancellation
    ) => grain.ListPersonalDataFindings(by, confirmed, after, limit, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<ResponseView>> DiscardFile(
        this IConsultationGrain grain,
        Command command,
        CancellationToken cancellation
    ) => grain.DiscardUnsentFile(command, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<ImmutableArray<FindingView>>> FindingsInSection(
        this IConsultationGrain grain,
        Caller by,
        int number,
        SectionText text,
        CancellationToken cancellation
    ) => grain.PreviewPersonalDataInSection(by, number, text, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<ImmutableArray<FindingView>>> FindingsInStatement(
        this IConsultationGrain grain,
        Caller by,
        OrganisationId party,
        string statement,
        CancellationToken cancellation
    ) => grain.PreviewPersonalDataInStatement(by, party, statement, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<FindingView>> ConfirmFinding(
        this IConsultationGrain grain,
        Command command,
        FindingId finding,
        CancellationToken cancellation
    ) => grain.ApproveFindingForPublication(command, finding, cancellation);
}
