using NetworkBackend.Changes;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Networks;
using NetworkBackend.Search;
using NetworkBackend.Shared.Audit;
using NetworkBackend.Shared.Deadlines;
using NetworkBackend.Shared.Search;

namespace NetworkBackend.Consultations;

/// <summary>Maps a consultation's events to state, read-model rows and messages.</summary>
internal sealed class ConsultationDefinition : IAggregateDefinition<Consultation, ConsultationEvent>
{
    public string GrainTypeName => "consultation";

    public char KeyPrefix => 'h';

    public Consultation InitialState => Consultation.None;

    public ImmutableArray<string> ReadModelTableNames { get; } =
    [
        "consultation_row",
        "consultation_party",
        "consultation_declined",
        "response_section",
        "response_amendment",
        "response_comment",
        "response_submission",
        "consultation_label",
        "notice",
        "change",
        DeadlineRows.Table,
        SearchDocument.Table,
        RemovedNetworks.Table,
    ];

    public ImmutableArray<string> EditEventTypes { get; } = ["consultation.discovered", "consultation.changed"];

    /// <summary>
    /// The documents, and the titles of sections. All other texts of a response have hashes of their own, and the rest
    /// of a hearing's description is its issuer's.
    /// </summary>
    public EventTexts TextLocations { get; } =
        EventTexts.FromJsonPaths([
            .. ConsultationProfileFields.All.ErasablePaths("profile"),
            "section.title",
            "reason",
        ]);

    public int SnapshotFormatVersion => 14;

    public Consultation With(Consultation state, ConsultationEvent change) => state.With(change);

    public string AuditSentence(string id, ConsultationEvent change) =>
        change switch
        {
            ConsultationDiscovered discovered => $"created the consultation {id} for {discovered.Owner}",
            ConsultationChanged => $"changed the details of the consultation {id}",
            HeadlineChanged => $"asked for new verdicts on the text {id}, which has another title, issuer or reference",
            ConsultationOpened => $"opened the consultation {id}",
            ConsultationClosed { AtDeadline: true } => $"closed the consultation {id} at its deadline",
            ConsultationClosed => $"closed the consultation {id}",
            ConsultationDeclined declined => $"declined for {declined.Centre} to answer the consultation {id}",
            ConsultationReconsidered reconsidered =>
                $"took back that {reconsidered.Centre} does not answer the consultation {id}",
            ConsultationTaken taken => $"took over the consultation {id} for {taken.Owner}",
            ConsultationNetworkRemoved removed => $"removed the consultation {id} from the network {removed.Network}",
            ConsultationRemovalSeen seen => $"read why the network {seen.Network} removed the consultation {id}",
            ResponseBegun begun =>
                $"began the response of {AuditActorText.JoinWithAnd(begun.Centres)} to the consultation {id}",
            PartyAdded added => $"added {added.Party} to the parties of the response to {id}",
            PartyLeft { IsTakenOff: true } left => $"took {left.Party} off the parties of the response to {id}",
            PartyLeft left => $"left the response to {id} for {left.Party}",
            LeadChanged changed => $"made {changed.Lead} the lead of the response to {id}",
            PartyChangesSeen seen => $"noted for {seen.Party} that the parties of the response to {id} have changed",
            SpeakersChosen => $"chose who speaks at the oral hearing {id}",
            SectionWritten { Section: var section } =>
                $"wrote version {section.Version} of section {section.Number} of the response to {id}",
            SectionsArranged arranged =>
                $"arranged the sections of the response to {id}: {string.Join(", ", arranged.Numbers)}",
            AmendmentProposed { Amendment: var amendment } =>
                $"proposed amendment {amendment.Id} to section {amendment.Section} of the response to {id}",
            AmendmentAccepted accepted => $"accepted amendment {accepted.Id} to the response to {id}",
            AmendmentRejected rejected => $"rejected amendment {rejected.Id} to the response to {id}",
            AmendmentExplained explained => $"explained amendment {explained.Id} to the response to {id}",
            AmendmentWithdrawn withdrawn => $"withdrew amendment {withdrawn.Id} to the response to {id}",
            ReplyDateSet => $"changed the reply date of the response to {id}",
            ReadersReminded => $"reminded the parties that had not replied to the draft of the response to {id}",
            RepliedNothingToAdd replied => $"replied that {replied.Party} has nothing to add to the response to {id}",
            Commented commented => $"commented on section {commented.Section} of the response to {id}",
            CommentDismissed dismissed =>
                $"noted for {dismissed.Party} that comment {dismissed.Id} on the response to {id} needs no reply",
            ThreadResolved resolved => $"resolved the thread {resolved.Id} on the response to {id}",
            ResponseFrozen { AsPlanned: true } => $"froze the response to {id}, as planned",
            ResponseFrozen => $"froze the response to {id}",
            SigningBegun => $"began the signing of the response to {id}",
            ResponseReopened => $"reopened the response to {id}",
            ResponseAbandoned { ReasonHash: null } => $"abandoned the response to {id}, by its quorum rule",
            ResponseAbandoned => $"abandoned the response to {id}",
            VerdictGiven { Verdict: var verdict } => $"gave the verdict of {verdict.Centre} on the response to {id}",
            CentresReminded => $"reminded the centres that had not answered of the response to {id}",
            SignOffEnded ended =>
                $"ended the sign-off of the response to {id}: {DescribeSignOffOutcome(ended.Outcome)}",
            SignOffResumed => $"resumed the work on the response to {id} with a later date",
            ResponseConverted => $"removed the timetable and the locks of the response to {id}",
            ResponseReady => $"marked the response to {id} as ready",
            ResponseNotReady => $"marked the response to {id} as no longer ready",
            FindingConfirmed => $"confirmed that a finding in the response to {id} may be published",
            ResponseFileFixed fileFixed => $"fixed the file of the response to {id} as {fileFixed.File.Hash}",
            ResponseFileDiscarded => $"discarded the fixed file of the response to {id}",
            ResponseSubmitted submitted => $"submitted the response to {id} as {submitted.Submission.Hash}",
            SubmissionChanged => $"changed how the response to {id} was sent and received",
            OutcomeRecorded => $"recorded the outcome of the response to {id}",
            ResponseRedacted { IsOfDocuments: true } => $"erased the earlier links of the consultation {id}",
            ResponseRedacted redacted =>
                $"erased texts of the response to {id}: {redacted.Part.LowerCaseName()}{(redacted.Number is { } number ? $" {number}" : "")}",
            TextReplaced replaced =>
                $"chose another text than that of {replaced.Of} in section {replaced.Section} of the response to {id}",
            ReplacementSeen seen =>
                $"noted for {seen.Of} that its text in section {seen.Section} of the response to {id} was replaced",
            _ => throw new InvalidOperationException($"no words for {change.GetType().Name}"),
        };

    public IEnumerable<ConsultationEvent> RepeatedErasureEvents(RepeatedErasure<Consultation, ConsultationEvent> erased)
    {
        var recorded = erased.History.SelectMany(it => RecordedText.AllReferencedBy(it.Change, titleHash: null));
        var texts = recorded
            .Where(it => it.RedactablePart is not null)
            .IntersectBy(erased.ErasedTextHashes, it => it.Hash)
            .ToArray();
        foreach (var text in texts)
        {
            yield return new ResponseRedacted(
                text.RedactablePart!.Value,
                text.PartNumber,
                text.SectionVersion,
                text.StatementAuthor,
                [text.Hash],
                erased.Reason.Body
            );
        }

        // The texts of events themselves: titles of sections, and lists of documents.
        var current = erased.CurrentState;
        var others = erased.ErasedTextHashes.RemoveAll(hash => texts.Any(it => it.Hash == hash));
        var hasErasedTitle = erased.History.Any(it => it.Change is SectionWritten { Section.Title: "" });
        var areDocuments =
            !hasErasedTitle && (!current.Response.IsBegun || DocumentErasure.HasErasedDocuments(current));
        if (!others.IsEmpty && !areDocuments)
        {
            yield return new ResponseRedacted(
                ResponsePart.Section,
                Number: null,
                Version: null,
                Centre: null,
                others,
                erased.Reason.Body
            );
        }
        else if (!others.IsEmpty)
        {
            yield return ResponseRedacted.ForDocuments(others);
        }

        if (DocumentErasure.HasErasedDocuments(current))
        {
            var profile = current.Profile with { Documents = [] };
            yield return new ConsultationChanged(profile, current.Deadline, current.Rule, current.LeftToOperator);
        }
    }

    public IEnumerable<OrganisationId> AffectedOrganisations(AppliedEvent<Consultation, ConsultationEvent> applied)
    {
        var after = applied.After;
        return applied.Change switch
        {
            ConsultationDeclined declined => [declined.Centre],
            ConsultationReconsidered reconsidered => [reconsidered.Centre],
            ConsultationRemovalSeen => [after.ResponsibleCentre],
            ResponseRedacted { IsOfDocuments: true } => after.OrganisationsListingIt,
            PartyLeft => applied.Before.Response.Parties,
            var change when ChangesConsultationRow(change) => after.IsOpEd
                ? after.OrganisationsListingIt
                : [after.Owner],
            FindingConfirmed confirmed when AuthorOfStatement(confirmed.Id) is { } centre => [centre],
            _ => after.Response.Parties,
        };

        OrganisationId? AuthorOfStatement(FindingId id) =>
            after.Response.PersonalDataFindings.First(it => it.Finding.Id == id).VerdictCentre;
    }

    private static bool ChangesConsultationRow(ConsultationEvent change) =>
        change
            is ConsultationDiscovered
                or ConsultationChanged
                or ConsultationOpened
                or ConsultationClosed
                or ConsultationTaken
                or ConsultationNetworkRemoved;

    /// <summary>
    /// Hides verdicts. The response shows them to its parties.
    /// </summary>
    /// <remarks>The headline of an op-ed stays in its events when it is erased, so it is never shown.</remarks>
    public ConsultationEvent WithoutSensitiveFields(ConsultationEvent change) =>
        change switch
        {
            VerdictGiven { Verdict: var verdict } => new VerdictGiven(
                verdict with
                {
                    Verdict = Verdict.None,
                    Except = [],
                    TextHash = null,
                    Read = [],
                    Findings = [],
                }
            ),
            ConsultationDiscovered { Profile.Kind: JointTextKind.OpEd } discovered => discovered with
            {
                Profile = discovered.Profile with { Title = "" },
            },
            ConsultationChanged { Profile.Kind: JointTextKind.OpEd } changed => changed with
            {
                Profile = changed.Profile with { Title = "" },
            },
            FindingConfirmed => new FindingConfirmed(default),
            CentresReminded reminded => reminded with { Centres = [] },
            _ => change,
        };

    public ImmutableArray<Statement> ReadModelRows(AppliedEvent<Consultation, ConsultationEvent> applied) =>
        [
            .. ConsultationRowStatements(applied),
            .. PartyStatements(applied),
            .. ConsultationLabels.StatementsFor(applied),
            .. DeclinedCentreStatements(applied),
            .. applied.After.RemovedFrom.OwnerTaskRows(
                $"consultation/h:{applied.Id}",
                applied.Id,
                applied.Before.ResponsibleCentre,
                applied.After.ResponsibleCentre
            ),
            .. DiscussionRows.StatementsFor(applied),
            .. ResponseNotices.StatementsFor(applied),
            .. FixedFileStatements(applied),
            .. SubmissionStatements(applied),
            .. PublicChangeStatements(applied),
            .. SearchDocument.IndexStatementsForChange(
                $"consultation/h:{applied.Id}",
                applied.Id,
                SearchDocumentOf(applied.Before),
                SearchDocumentOf(applied.After)
            ),
            .. DeadlineRows.RowsForChange(
                $"consultation/h:{applied.Id}",
                applied.Before.NextDueAt,
                applied.After.NextDueAt
            ),
        ];

    public bool HasOutbox => true;

    public string? OutboxMessageFor(Consultation before, Consultation after) =>
        SubmissionOutbox.OutboxMessageForChange(before, after);

    private static string DescribeSignOffOutcome(SignOffOutcome outcome) =>
        outcome switch
        {
            SignOffOutcome.Met => "enough have signed",
            SignOffOutcome.SignersOnly => "it is submitted for those who signed",
            _ => "it is not submitted",
        };

    /// <summary>
    /// The search document. It has only a submitted response, so edits of a draft do not rewrite it.
    /// </summary>
    private static SearchDocument? SearchDocumentOf(Consultation consultation)
    {
        if (consultation.State == ConsultationState.Unknown || consultation.IsHiddenFrom(Caller.Public))
        {
            return null;
        }

        var searched = ConsultationProfileFields.All.Searched(consultation.Profile, ConsultationProfileFields.Title);
        return new()
        {
            Kind = ThingKind.Consultation,
            Dated = consultation.Deadline,
            Texts = [new(Language: null, Hash: null, consultation.Profile!.Title, string.Join(" · ", searched))],
            Keywords = ConsultationSearch.KeywordsOf(consultation),
            Sections = ConsultationSearch.PublicTextHashesOf(consultation),
            Centres = [consultation.Owner],
            Networks = consultation.Profile.Network is { } network ? [network] : [],
            Topics = consultation.Profile.Topics,

            // The search finds an op-ed by its announcement. This document only serves `q` in the lists that ask for
            // op-eds.
            Readers = consultation.IsOpEd ? [] : [SearchLabelTerms.Public],
        };
    }

    private static ImmutableArray<Statement> ConsultationRowStatements(
        AppliedEvent<Consultation, ConsultationEvent> applied
    )
    {
        var before = applied.Before;
        var after = applied.After;
        if (ChangesConsultationRow(applied.Change))
        {
            var profile = JournalJson.Write(after.Profile);
            var rule = JournalJson.Write(after.Rule);
            return
            [
                Statement.Of(
                    $"""
                    INSERT INTO consultation_row (id, revision, state, owner, profile, deadline, rule, response, kind, ready_by, registered, changed)
                    VALUES ({applied.Id}, {after.Revision}, {after.State.LowerCaseName()}, {after.Owner.Value}, {profile}, {after.Deadline},
                      {rule}, {after.Response.State.LowerCaseName()}, {after.Profile.Kind.LowerCaseName()}, {after.ResponseReadyBy}, {applied.At}, {applied.At})
                    ON CONFLICT (id) DO UPDATE SET revision = excluded.revision, state = excluded.state, owner = excluded.owner,
                      profile = excluded.profile, deadline = excluded.deadline, rule = excluded.rule, ready_by = excluded.ready_by, changed = excluded.changed
                    """
                ),
            ];
        }

        if (before.Response.State == after.Response.State && before.Revision == after.Revision)
        {
            return [];
        }

        return
        [
            Statement.Of(
                $"""
                UPDATE consultation_row SET response = {after.Response.State.LowerCaseName()}, revision = {after.Revision},
                  changed = CASE WHEN revision = {after.Revision} THEN changed ELSE {applied.At} END
                WHERE id = {applied.Id}
                """
            ),
        ];
    }

    /// <summary>The owner and the participants, for lists by centre in the order of deadlines.</summary>
    private static IEnumerable<Statement> PartyStatements(AppliedEvent<Consultation, ConsultationEvent> applied)
    {
        var parties = PartyRowsOf(applied.After);
        if (PartyRowsOf(applied.Before).SetEquals(parties))
        {
            return [];
        }

        return
        [
            Statement.Of($"DELETE FROM consultation_party WHERE consultation = {applied.Id}"),
            .. parties.Select(party =>
                Statement.Of(
                    $"INSERT INTO consultation_party (centre, state, deadline, consultation) VALUES ({party.Centre}, {party.State}, {party.Deadline}, {applied.Id})"
                )
            ),
        ];
    }

    private static HashSet<(string Centre, string State, DateTimeOffset Deadline)> PartyRowsOf(
        Consultation consultation
    ) =>
        consultation.State == ConsultationState.Unknown
            ? []
            :
            [
                .. consultation.OrganisationsListingIt.Select(it =>
                    (it.Value, consultation.State.LowerCaseName(), consultation.Deadline)
                ),
            ];

    /// <summary>The centres that are not asked any more.</summary>
    private static ImmutableArray<Statement> DeclinedCentreStatements(
        AppliedEvent<Consultation, ConsultationEvent> applied
    ) =>
        applied.Change switch
        {
            ConsultationDeclined declined =>
            [
                Statement.Of(
                    $"INSERT INTO consultation_declined (consultation, centre) VALUES ({applied.Id}, {declined.Centre.Value})"
                ),
            ],
            ConsultationReconsidered reconsidered =>
            [
                Statement.Of(
                    $"DELETE FROM consultation_declined WHERE consultation = {applied.Id} AND centre = {reconsidered.Centre.Value}"
                ),
            ],
            _ => [],
        };

    /// <summary>The lead's task to send the file is found by this, however old the consultation is.</summary>
    private static IEnumerable<Statement> FixedFileStatements(AppliedEvent<Consultation, ConsultationEvent> applied)
    {
        var response = applied.After.Response;
        if (response.FixedFile != applied.Before.Response.FixedFile)
        {
            var lead = response.FixedFile is null ? null : response.Lead.Value;
            yield return Statement.Of($"UPDATE consultation_row SET unsent_by = {lead} WHERE id = {applied.Id}");
        }
    }

    /// <summary>The row by which a submission is listed, and found by the hash of its file.</summary>
    private static IEnumerable<Statement> SubmissionStatements(AppliedEvent<Consultation, ConsultationEvent> applied)
    {
        if (applied.Change is ResponseSubmitted { Submission: var submission })
        {
            var signed = JournalJson.Write(
                applied.After.Response.Named.Where(it => it.IsSignature).Select(it => it.Centre)
            );
            var reserving = applied
                .After.Response.Named.Where(it => it.Verdict == Verdict.SignExcept)
                .Select(it => it.Centre);
            yield return Statement.Of(
                $"""
                INSERT INTO response_submission (hash, consultation, seq, at, signed, with_reservation)
                VALUES ({submission.Hash.Value}, {applied.Id}, {EventPosition.OfThisEvent}, {submission.At}, {signed},
                  {JournalJson.Write(reserving)})
                """
            );
        }
    }

    /// <summary>
    /// The public change events: the consultation, its state, the submission and its outcome. Nothing about work on the
    /// response, or op-eds.
    /// </summary>
    private static IEnumerable<Statement> PublicChangeStatements(AppliedEvent<Consultation, ConsultationEvent> applied)
    {
        var type = applied.Change switch
        {
            ConsultationDiscovered => "consultation.discovered",
            ConsultationChanged or ConsultationTaken or ConsultationNetworkRemoved => "consultation.changed",
            ConsultationOpened => "consultation.opened",
            ConsultationClosed => "consultation.closed",
            ResponseSubmitted => "consultation.submitted",
            SubmissionChanged or OutcomeRecorded => "consultation.submission_changed",
            ResponseRedacted { IsOfDocuments: false } when applied.After.Response.State == ResponseState.Submitted =>
                "consultation.submission_changed",
            _ => null,
        };
        return type is null || applied.After.IsOpEd
            ? []
            :
            [
                PublicChanges.InsertPublicChangeStatement(
                    type,
                    "consultation",
                    applied.Id,
                    applied.After.Revision,
                    applied.At
                ),
            ];
    }
}
