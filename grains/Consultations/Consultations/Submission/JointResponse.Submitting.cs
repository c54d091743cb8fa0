using System.Text.Json.Serialization;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Formats.Prose;

namespace NetworkBackend.Consultations;

/// <summary>The review for personal data, the submission and its outcome.</summary>
internal sealed partial record JointResponse
{
    /// <summary>The file that was sent, or is about to be.</summary>
    [JsonIgnore]
    public Submission? FinalFile => Submission ?? FixedFile;

    /// <summary>The hash of the contact details of a discarded file, which the next file gets; null for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? KeptContact { get; init; }

    /// <summary>The hash of the contact details that the response has now; null for none.</summary>
    [JsonIgnore]
    public string? CurrentContact => FinalFile?.Facts.Sender ?? KeptContact;

    /// <summary>The findings that a person must review, first by section and then by verdict.</summary>
    [JsonIgnore]
    public IEnumerable<PlacedFinding> PersonalDataFindings =>
        [
            .. CurrentSections.SelectMany(section =>
                section.Findings.Select(it => new PlacedFinding(it, section.Number, null))
            ),
            .. Verdicts.SelectMany(verdict =>
                verdict.Findings.Select(it => new PlacedFinding(it, null, verdict.Centre))
            ),
        ];

    /// <summary>
    /// The verdicts named in the final text: the current signatures, and unless <see cref="NamesSignersOnly"/>, each
    /// answer other than a signature. Such an answer to an earlier draft is named as an answer to that draft.
    /// </summary>
    [JsonIgnore]
    public IEnumerable<CentreVerdict> Named =>
        Parties
            .Select(centre => Verdicts.FirstOrDefault(it => it.Centre == centre))
            .OfType<CentreVerdict>()
            .Where(it => it.IsSignature ? LapsedSectionsOf(it).IsEmpty : !NamesSignersOnly);

    /// <summary>An op-ed prints reservations, but no reasons for excepting a section.</summary>
    [JsonIgnore]
    public IEnumerable<CentreVerdict> VerdictsWithPrintedStatement =>
        Named.Where(it => it.TextHash is not null && (it.HasReservation || Kind != JointTextKind.OpEd));

    [JsonIgnore]
    public bool NamesSignersOnly =>
        Rules.NamesNonSigners switch
        {
            NonSignerNaming.Never => true,
            NonSignerNaming.WithQuorum => IsForSignersOnly,
            _ => false,
        };

    /// <summary>True if the letter has the lead's name and address at its head.</summary>
    [JsonIgnore]
    public bool IsLeadPrintedAsSender =>
        (!NamesSignersOnly && !Rules.SenderMustSign) || ValidSignatures.Any(it => it.Centre == Lead);

    [JsonIgnore]
    public bool CanBeFinished => FixedFile is null && NotReadyRefusal is null;

    /// <summary>Changes with all that the lead reads before it finishes the text.</summary>
    [JsonIgnore]
    public string PreviewDigest =>
        Digest.Of(
            JournalJson.Write(
                new
                {
                    Centres = Parties,
                    Verdicts,
                    OpenAmendments = Amendments.Open,
                    Text = CurrentSections.Select(it => it.Hash),
                }
            )
        );

    /// <summary>The verdicts of <see cref="Named"/>, in the order of a letter's names.</summary>
    public IEnumerable<CentreVerdict> NamedVerdictsInLetterOrder(ImmutableArray<NamedCentre> names) =>
        names.Join(Named, name => name.Id, verdict => verdict.Centre, (_, verdict) => verdict);

    /// <summary>Records a person's confirmation that a finding may be published.</summary>
    public Decision<ConsultationEvent> ApproveFindingForPublication(ResponseWorkContext work, FindingId id) =>
        CheckIsPartyEditor(work.By) ?? work.ClosedRefusal ?? RecordConfirmation(work.By, id);

    public Refusal? CheckCanConfirm(ResponseWorkContext work, PlacedFinding? finding) =>
        CheckIsPartyEditor(work.By) ?? work.ClosedRefusal ?? CheckCanReviewFinding(work.By, finding);

    /// <summary>Confirms a finding within a command that has checked that the consultation accepts work.</summary>
    private Decision<ConsultationEvent> RecordConfirmation(Caller by, FindingId id)
    {
        var finding = PersonalDataFindings.FirstOrDefault(it => it.Finding.Id == id);
        return (CheckIsPartyEditor(by) ?? CheckCanReviewFinding(by, finding)) switch
        {
            { } refusal => refusal,
            _ when ConfirmedFindings.Contains(id) => Decision.AlreadySo,
            _ => AppendReadinessChange([new FindingConfirmed(id)]),
        };
    }

    private Refusal? CheckCanReviewFinding(Caller by, PlacedFinding? finding)
    {
        if (finding is null)
        {
            return ConsultationRefusals.NoFinding;
        }

        var comesTooLate = !IsUnderWay && !ConfirmedFindings.Contains(finding.Finding.Id);
        return CheckReviewer(by, finding) ?? (comesTooLate ? ConsultationRefusals.NotUnderWay : null);
    }

    /// <summary>Why the response cannot be submitted now; null if it can.</summary>
    public Refusal? CheckCanSubmit(ResponseWorkContext work) =>
        CheckIsLead(work.By) ?? SubmittedOrFixedRefusal ?? work.ClosedRefusal ?? NotReadyRefusal;

    public Refusal? CheckCanSubmit(ResponseWorkContext work, NewSubmission request) =>
        CheckCanSubmit(work) ?? CheckInput(request);

    /// <summary>The work goes on where it was, with all its answers and its contact person.</summary>
    public Decision<ConsultationEvent> DiscardUnsentFile(Caller by, DateTimeOffset now) =>
        CheckIsLead(by) switch
        {
            { } refusal => refusal,
            _ when State == ResponseState.Submitted => ConsultationRefusals.IsSubmitted,
            _ when FixedFile is null => Decision.AlreadySo,
            _ => new ResponseFileDiscarded(now, KeepsContact: true),
        };

    /// <param name="basedOn">The revision that the change is based on; null for any.</param>
    /// <param name="revision">The consultation's current revision.</param>
    /// <param name="change">The requested change.</param>
    /// <param name="storedChange">The same change, with hashes in place of its texts.</param>
    public Decision<ConsultationEvent> ChangeSubmission(
        Caller by,
        long? basedOn,
        int revision,
        SubmissionChange change,
        SubmissionChange storedChange
    )
    {
        var refusal = CheckCanChangeSubmission(by) ?? CheckInput(change);
        if (refusal is not null)
        {
            return refusal;
        }

        if (basedOn is not null && basedOn != revision)
        {
            return ConsultationRefusals.StaleRevision(revision);
        }

        if (change.IsStillUnsent && !Submission!.Facts.IsUnsent)
        {
            return ConsultationRefusals.IsSubmitted;
        }

        var changed = Submission!.Facts.With(storedChange);
        return changed == Submission.Facts ? Decision.AlreadySo : new SubmissionChanged(changed);
    }

    public Decision<ConsultationEvent> RecordOutcome(
        Caller by,
        long? basedOn,
        int revision,
        ImmutableArray<StoredOutcomePoint> points
    ) =>
        CheckCanChangeSubmission(by) switch
        {
            { } refusal => refusal,
            _ when points.Any(it => it.Outcome == OutcomeOfPoint.None) => ConsultationRefusals.NoOutcome,
            _ when basedOn is not null && basedOn != revision => ConsultationRefusals.StaleRevision(revision),
            _ when points.SequenceEqual(Submission!.Outcome) => Decision.AlreadySo,
            _ => new OutcomeRecorded(points),
        };

    /// <summary>A submission is public, so the refusal may reveal that it exists.</summary>
    public Refusal? CheckCanChangeSubmission(Caller by) =>
        Submission switch
        {
            null => CheckIsLead(by) ?? ConsultationRefusals.NotSubmitted,
            _ when by.MayEditFor(Lead) => null,
            _ when by.Organisation == Lead => CommonRefusals.NotAnEditor,
            _ => ConsultationRefusals.NotTheLead,
        };

    /// <summary>The next step that is missing before the response can be submitted; null if none is.</summary>
    private Refusal? NotReadyRefusal =>
        State switch
        {
            ResponseState.Ready => null,
            not ResponseState.Signing => ConsultationRefusals.NotReady,
            _ when HasCompletedSigning => ConsultationRefusals.FindingsOpen,
            _ when QuorumOutcome == SignOffOutcome.NotSubmitted => ConsultationRefusals.NotReady,
            _ when UnconfirmedFindingsToPublish.Any() => ConsultationRefusals.FindingsOpen,
            _ => null,
        };

    /// <summary>The unconfirmed findings in texts that will be published. Others do not delay the submission.</summary>
    private IEnumerable<PlacedFinding> UnconfirmedFindingsToPublish
    {
        get
        {
            var namedIds = Verdicts.Any(it => !it.Findings.IsEmpty) ? Named.Select(it => it.Centre).ToHashSet() : [];
            return PersonalDataFindings.Where(it =>
                (it.VerdictCentre is null || namedIds.Contains(it.VerdictCentre.Value))
                && !ConfirmedFindings.Contains(it.Finding.Id)
            );
        }
    }

    /// <summary>The organisations that must review findings, if the response waits only for that.</summary>
    [JsonIgnore]
    public ImmutableArray<OrganisationId> PendingReviewers =>
        State == ResponseState.Signing && HasCompletedSigning
            ? [.. UnconfirmedFindingsToPublish.SelectMany(ReviewersOf).Distinct()]
            : [];

    private IEnumerable<OrganisationId> ReviewersOf(PlacedFinding finding) =>
        finding.VerdictCentre is { } centre
            ? [centre]
            : Sections[finding.SectionNumber!.Value - 1].Contributors.Prepend(Lead);

    /// <summary>
    /// Only a person may confirm a finding. A centre reviews the text of its own verdict. The lead may do so too, so
    /// that an inactive centre cannot block the submission.
    /// </summary>
    private Refusal? CheckReviewer(Caller by, PlacedFinding finding)
    {
        if (!MayConfirmFindings(by))
        {
            return ConsultationRefusals.FindingNeedsAPerson;
        }

        if (finding.VerdictCentre is not { } author)
        {
            return CheckIsContributor(by, Sections[finding.SectionNumber!.Value - 1]);
        }

        var isReviewer = by.Organisation == author || by.MayEditFor(Lead);
        return isReviewer ? null : ConsultationRefusals.FindingOfOthers;
    }

    private JointResponse WithKeptContactAfter(ConsultationEvent change) =>
        change switch
        {
            ResponseFileDiscarded { KeepsContact: true } => this with { KeptContact = CurrentContact },
            _ when KeptContact is null => this,
            ResponseFileFixed or ResponseSubmitted or ResponseAbandoned or LeadChanged => this with
            {
                KeptContact = null,
            },
            ResponseRedacted erasure when erasure.Hashes.Contains(KeptContact) => this with { KeptContact = null },
            _ => this,
        };

    private JointResponse With(SubmissionChanged changed)
    {
        var after = this with { Submission = Submission! with { Facts = changed.Facts } };
        return IsSentNoticePending ? after.WithPartiesNotifiedIfSent() : after;
    }

    private JointResponse WithPartiesNotifiedIfSent()
    {
        if (Submission!.Facts.IsUnsent)
        {
            return this with { IsSentNoticePending = true };
        }

        return WithPartiesNotifiedOfEnd(PartyChangeKind.Sent, Lead) with
        {
            IsSentNoticePending = false,
        };
    }

    private Refusal? CheckInput(NewSubmission request)
    {
        var channel = request is { IsUnsent: true, Channel: "" } ? null : request.Channel;
        SubmissionChange details = new(channel, request.Receipt, request.Reference, request.PublishedUrl);
        return CheckInput(details) switch
        {
            { } invalid => invalid,
            _ when request.IsUnsent && Kind == JointTextKind.OpEd => ConsultationRefusals.NotPrinted,
            _ when request.Contact is { } contact => ResponseContactFields.All.Check(contact),
            _ => null,
        };
    }

    private static Refusal? CheckInput(SubmissionChange details)
    {
        string?[] lines = [details.Channel, details.Receipt, details.Reference];
        if (!lines.OfType<string>().All(OneLine.IsValid))
        {
            return ConsultationRefusals.NotOneLine;
        }

        if (details.PublishedUrl is { Length: > 0 } url && !HttpUrl.IsValid(url))
        {
            return ConsultationRefusals.PublishedNotAnAddress;
        }

        return SubmissionChangeFields.All.Check(details) ?? OutcomePointFields.All.CheckEach(details.Outcome ?? [], []);
    }
}
