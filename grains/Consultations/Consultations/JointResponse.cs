using System.Text.Json.Serialization;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Formats.Prose;

namespace NetworkBackend.Consultations;

/// <summary>
/// The joint response of several organisations to a consultation. Holds the hashes of texts, not the texts. A signature
/// names the hashes of the sections that were read. Whether it is still valid is derived from the current text, so no
/// edit or crash can leave a signature on a different text.
/// </summary>
internal sealed partial record JointResponse
{
    public const int MaxSections = 200;
    public const int MaxBytes = 200_000;

    public static JointResponse None { get; } = new();

    public static ImmutableArray<string> SupportedLanguages { get; } = ["nb", "nn", "en"];

    public ResponseState State { get; init; }
    public JointTextKind Kind { get; init; }
    public OrganisationId Lead { get; init; }

    /// <summary>The participants, the lead first.</summary>
    public ImmutableArray<OrganisationId> Parties { get; init; } = [];

    public string Language { get; init; } = "nb";
    public Quorum Quorum { get; init; } = new(1, [], IfMissed.DoNotSubmit);

    /// <summary>True if it ended under a timetable that hid the verdicts until then.</summary>
    public bool HidesVerdicts { get; init; }

    public ImmutableArray<Section> Sections { get; init; } = [];

    /// <summary>The latest verdict of each organisation, in the order of their first verdicts.</summary>
    public ImmutableArray<CentreVerdict> Verdicts { get; init; } = [];

    /// <summary>The number of comments so far.</summary>
    public int CommentCount { get; init; }

    public Amendments Amendments { get; init; } = Amendments.None;
    public ThreadFacts Threads { get; init; } = ThreadFacts.None;
    public ReplyRound ReplyRound { get; init; } = ReplyRound.New;

    /// <summary>How a release before 0.15.0 ended the sign-off. See <see cref="TimetableConversion"/>.</summary>
    public SignOffOutcome SignOff { get; init; }

    public string? ReasonHash { get; init; }

    /// <summary>When the current drafting began.</summary>
    public DateTimeOffset DraftingSince { get; init; }

    /// <summary>When the current signing began.</summary>
    public DateTimeOffset SigningSince { get; init; }

    /// <summary>True if an operator imported it after the deadline. No automatic changes apply to it.</summary>
    public bool IsLeftToOperator { get; init; }

    /// <summary>The planned time of the last reminder that was sent.</summary>
    public DateTimeOffset? LastReminderDueAt { get; init; }

    /// <summary>The number of reminders so far.</summary>
    public int ReminderCount { get; init; }

    /// <summary>
    /// How many decisions their authors were notified of. Unlike <see cref="PartyChangeCount"/>, it is in no ETag.
    /// </summary>
    public int DecisionNoticeCount { get; init; }

    /// <summary>How many changes the parties have been notified of.</summary>
    public int PartyChangeCount { get; init; }

    public ImmutableArray<UnseenChange> UnseenChanges { get; init; } = [];

    public ImmutableArray<OrganisationId> ChosenSpeakers { get; init; } = [];

    /// <summary>True if the first section began as a draft that only the lead writes.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsLeadsDraft { get; init; }

    /// <summary>The hashes of erased texts.</summary>
    public ImmutableHashSet<string> RedactedHashes { get; init; } = [];

    /// <summary>
    /// True if the parties are asked to read or sign only at the lead's request, once all findings are confirmed.
    /// </summary>
    public bool WaitsForReview { get; init; }

    /// <summary>The numbers of the sections that the text consists of, in order; null for all, by number.</summary>
    public ImmutableArray<int>? SectionOrder { get; init; }

    public ReplacedTexts ReplacedTexts { get; init; } = ReplacedTexts.None;

    /// <summary>False if it began with a timetable, and has not been converted. See <see cref="Rules"/>.</summary>
    public bool LeadFinishes { get; init; }

    /// <summary>How often each party has answered, by its id. The next question to it is then a new task.</summary>
    public ImmutableSortedDictionary<string, int> AnswerCounts { get; init; } =
        ImmutableSortedDictionary<string, int>.Empty;

    /// <summary>The parties whose task ended with the deadline, and that have not answered since.</summary>
    public ImmutableArray<OrganisationId> PartiesThatMissedDeadline { get; init; } = [];

    /// <summary>The findings confirmed by a person, including those in texts that have been replaced.</summary>
    public ImmutableHashSet<FindingId> ConfirmedFindings { get; init; } = [];

    /// <summary>The submission; null until the response is submitted.</summary>
    public Submission? Submission { get; init; }

    /// <summary>
    /// The finished file while it waits to be sent. Only the parties see it, and the letter cannot change.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Submission? FixedFile { get; init; }

    /// <summary>True while the parties' notice waits, because the submitted file has yet to be sent.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsSentNoticePending { get; init; }

    [JsonIgnore]
    public bool IsBegun => State != ResponseState.None;

    [JsonIgnore]
    public bool IsUnderWay =>
        State is ResponseState.Drafting or ResponseState.Frozen or ResponseState.Signing or ResponseState.Ready;

    /// <summary>The signatures that are valid for the current text.</summary>
    [JsonIgnore]
    public IEnumerable<CentreVerdict> ValidSignatures =>
        Verdicts.Where(it => it.IsSignature && LapsedSectionsOf(it).IsEmpty);

    /// <summary>
    /// The participants whose verdict is pending: they gave none, or the text that they signed has changed.
    /// </summary>
    [JsonIgnore]
    public IEnumerable<OrganisationId> PartiesWithPendingVerdict =>
        Parties.Where(centre => Verdicts.All(it => it.Centre != centre || !LapsedSectionsOf(it).IsEmpty));

    [JsonIgnore]
    public bool HasQuorum =>
        ValidSignatures.Count() >= Quorum.AtLeast
        && Quorum.MustSign.All(it => ValidSignatures.Any(one => one.Centre == it));

    [JsonIgnore]
    public bool IsForSignersOnly =>
        SignOff == SignOffOutcome.SignersOnly || (LeadFinishes && QuorumOutcome == SignOffOutcome.SignersOnly);

    /// <summary>True if the caller may see the response before its submission.</summary>
    public bool IsVisibleTo(Caller by) => IsBegun && Parties.Any(by.MayReadFor);

    public Refusal? CheckCanRead(Caller by) => IsVisibleTo(by) ? null : ConsultationRefusals.NoResponse;

    /// <summary>
    /// Starts the response. The consultation's owner can, and every centre that coordinates the national network, which
    /// then becomes the owner. Any centre can lead it.
    /// </summary>
    public Decision<ConsultationEvent> Begin(
        Caller by,
        Consultation consultation,
        NewResponse request,
        ConsultationContext context,
        ImmutableArray<Section> sections,
        DateTimeOffset now
    )
    {
        if (CheckCanBegin(by, consultation, context.IsNationalCoordinator, now) is { } refusal)
        {
            return refusal;
        }

        ImmutableArray<OrganisationId> centres = [.. request.Centres.Prepend(request.Lead).Distinct()];
        var invalid = context.CheckAllAreCentres() ?? CheckInput(request, centres) ?? CheckInput(sections, centres);
        if (invalid is not null)
        {
            return invalid;
        }

        var quorum = request.Quorum with { MustSign = [.. request.Quorum.MustSign.Distinct()] };
        var isImport = consultation.IsResponseOverdue(now);
        ResponseBegun begun = new(request.Lead, centres, request.Language, quorum, HidesVerdicts: false, now, isImport)
        {
            LeadFinishes = true,
            WaitsForReview = request.WaitsForReview,
            IsLeadsDraft = request.IsLeadsDraft,
        };
        return ImmutableArray.Create([
            .. TakeOverAndRemoveStops(by, consultation),
            begun,
            .. FirstVersionEvents(sections, begun),
        ]);
    }

    public Refusal? CheckCanBegin(Caller by, Consultation consultation, bool coordinates, DateTimeOffset now) =>
        consultation.CheckOwner(by, coordinates)
        ?? consultation.CheckOpenForWork(by, now)
        ?? (IsBegun ? ConsultationRefusals.ResponseExists : null);

    public Decision<ConsultationEvent> BeginSigning(ResponseWorkContext work) =>
        (CheckIsLead(work.By) ?? work.ClosedRefusal, State) switch
        {
            ({ } refusal, _) => refusal,
            (_, ResponseState.Signing or ResponseState.Ready) => Decision.AlreadySo,
            _ when !IsUnderWay => ConsultationRefusals.NotUnderWay,
            _ when !HasText => ConsultationRefusals.NothingWritten,
            _ => AppendReadinessChange([new SigningBegun(work.Now)]),
        };

    public Decision<ConsultationEvent> Reopen(ResponseWorkContext work, string reason, string reasonHash) =>
        (CheckIsLead(work.By) ?? work.ClosedRefusal, State) switch
        {
            ({ } refusal, _) => refusal,
            (_, ResponseState.Drafting) => Decision.AlreadySo,
            (_, ResponseState.Submitted) => ConsultationRefusals.IsSubmitted,
            _ when string.IsNullOrWhiteSpace(reason) => ConsultationRefusals.NoReason,
            _ => new ResponseReopened(reasonHash, work.Now, IsLeftToOperator),
        };

    public Decision<ConsultationEvent> Abandon(Caller by, string reason, string reasonHash)
    {
        Decision<ConsultationEvent> decision = (CheckIsLead(by), State) switch
        {
            ({ } refusal, _) => refusal,
            (_, ResponseState.Abandoned) => Decision.AlreadySo,
            (_, ResponseState.Submitted) => ConsultationRefusals.IsSubmitted,
            _ when string.IsNullOrWhiteSpace(reason) => ConsultationRefusals.NoReason,
            _ => new ResponseAbandoned(reasonHash) { TellsParties = !IsLeftToOperator },
        };
        return decision.WithFallbackRefusal(CommandTextFields.ResponseReason.Check(reason));
    }

    public JointResponse With(ConsultationEvent change) =>
        WithKeptContactAfter(change).WithWorkAfter(change).WithDiscussionAfter(change);

    private JointResponse WithWorkAfter(ConsultationEvent change) =>
        change switch
        {
            ResponseBegun begun => this with
            {
                State = ResponseState.Drafting,
                Lead = begun.Lead,
                Parties = begun.Centres,
                Language = begun.Language,
                Quorum = begun.Quorum,
                HidesVerdicts = begun.HidesVerdicts,
                DraftingSince = begun.At,
                IsLeftToOperator = begun.LeftToOperator,
                LeadFinishes = begun.LeadFinishes,
                WaitsForReview = begun.WaitsForReview,
                IsLeadsDraft = begun.IsLeadsDraft,
            },
            SectionWritten written => this with
            {
                Sections =
                    written.Section.Number > Sections.Length
                        ? Sections.Add(written.Section)
                        : Sections.SetItem(written.Section.Number - 1, written.Section),
                SectionOrder =
                    SectionOrder is { } order && !order.Contains(written.Section.Number)
                        ? order.Add(written.Section.Number)
                        : SectionOrder,
                ReplyRound = HasText ? ReplyRound : ReplyRound.WithDraftBegun(this),
                ConfirmedFindings = WithInheritedConfirmations(written.Section.Findings),
            },
            SectionsArranged arranged => this with { SectionOrder = arranged.Numbers },
            AmendmentAccepted accepted => WithAuthorsNotified(PartyChangeKind.AmendmentAccepted, accepted.Notice),
            AmendmentRejected rejected => WithAuthorsNotified(PartyChangeKind.AmendmentRejected, rejected.Notice),
            Commented commented => With(commented),
            ReplyDateSet or ReadersReminded or RepliedNothingToAdd => this with
            {
                ReplyRound = ReplyRound.With(change),
            },
            ThreadResolved resolved => WithAuthorsNotified(
                PartyChangeKind.ThreadResolved,
                resolved.Notice,
                resolved.Id
            ),
            ResponseFrozen => this with { State = ResponseState.Frozen },
            SigningBegun begun => this with
            {
                State = ResponseState.Signing,
                SigningSince = begun.At,

                // The date of a draft that has asked for no feedback is for the verdicts.
                ReplyRound = AsksNobodyToRead
                    ? ReplyRound with
                    {
                        TimesMovedEarlier = 0,
                        Feedback = FeedbackRequest.None,
                    }
                    : ReplyRound.New,
            },
            ResponseReopened reopened => WithoutAbandonmentNotices().With(reopened),
            ResponseAbandoned { TellsParties: true } abandoned => With(abandoned with { TellsParties = false })
                .WithPartiesNotifiedOfEnd(PartyChangeKind.GivenUp, actor: abandoned.ReasonHash is null ? null : Lead),
            ResponseAbandoned { ReasonHash: null } => this with { State = ResponseState.Abandoned },
            ResponseAbandoned abandoned => this with
            {
                State = ResponseState.Abandoned,
                ReasonHash = abandoned.ReasonHash,
            },
            VerdictGiven given => WithAnswerCounted(given.Verdict.Centre).WithLeadNotified(given) with
            {
                Verdicts = With(given.Verdict),
                ReplyRound = ReplyRound.With(given),
                ConfirmedFindings = WithInheritedConfirmations(given.Verdict.Findings),
            },
            HeadlineChanged => this with
            {
                Verdicts = [.. Verdicts.Select(it => it with { IsForEarlierHeadline = true })],
            },
            CentresReminded reminded => this with
            {
                LastReminderDueAt = reminded.For,
                ReminderCount = ReminderCount + 1,
                ReplyRound = ReplyRound.With(reminded),
            },
            SignOffEnded ended => this with { SignOff = ended.Outcome },
            SignOffResumed resumed => WithoutAbandonmentNotices().With(resumed),
            ResponseConverted => TimetableConversion.Apply(this),
            ResponseReady => this with { State = ResponseState.Ready },
            ResponseNotReady => this with { State = ResponseState.Signing },
            FindingConfirmed confirmed => this with { ConfirmedFindings = ConfirmedFindings.Add(confirmed.Id) },
            ResponseFileFixed fileFixed => this with { FixedFile = fileFixed.File },

            // The reminders that fell due meanwhile are not made up for.
            ResponseFileDiscarded discarded => this with { FixedFile = null, LastReminderDueAt = discarded.At },
            ResponseSubmitted { TellsParties: true } submitted => With(submitted with { TellsParties = false })
                .WithPartiesNotifiedIfSent(),
            ResponseSubmitted submitted => this with
            {
                State = ResponseState.Submitted,
                Submission = submitted.Submission,
                FixedFile = null,
                UnseenChanges = UnseenChanges.RemoveAll(unseen => !unseen.OutlastsSubmission(Lead)),
            },
            SubmissionChanged changed => With(changed),
            OutcomeRecorded recorded => this with { Submission = Submission! with { Outcome = recorded.Points } },
            ResponseRedacted redacted => With(redacted),
            PartyAdded added => With(added),
            PartyLeft left => With(left),
            LeadChanged changed => With(changed),
            PartyChangesSeen seen => With(seen),
            SpeakersChosen chosen => this with { ChosenSpeakers = chosen.Speakers },
            TextReplaced or ReplacementSeen => this with { ReplacedTexts = ReplacedTexts.With(change) },
            _ => this,
        };

    private JointResponse With(ImmutableArray<ConsultationEvent> events) =>
        events.Aggregate(this, (state, change) => state.With(change));

    private ImmutableArray<CentreVerdict> With(CentreVerdict verdict) =>
        Verdicts.Any(it => it.Centre == verdict.Centre)
            ? [.. Verdicts.Select(it => it.Centre == verdict.Centre ? verdict : it)]
            : Verdicts.Add(verdict);

    /// <summary>Why the caller may not work on the response. To outsiders it does not exist.</summary>
    public Refusal? CheckIsPartyEditor(Caller by) =>
        CheckCanRead(by) ?? (Parties.Any(by.MayEditFor) ? null : CommonRefusals.NotAnEditor);

    public Refusal? CheckIsLead(Caller by) =>
        CheckIsPartyEditor(by) ?? (by.MayEditFor(Lead) ? null : ConsultationRefusals.NotTheLead);

    public Refusal? CheckIsContributor(Caller by, Section section) =>
        by.MayEditFor(Lead) || section.Contributors.Any(by.MayEditFor) ? null : ConsultationRefusals.NotAContributor;

    private static IEnumerable<ConsultationEvent> TakeOverAndRemoveStops(Caller by, Consultation consultation)
    {
        var isOwner = consultation.CheckOwner(by) is null;
        if (!isOwner && by.Organisation is { } coordinator)
        {
            yield return new ConsultationTaken(coordinator);
        }

        // An earlier release can have registered the consultation with a timetable.
        var rule = Planning.WithRemindersOnly(consultation.Rule);
        if (rule != consultation.Rule)
        {
            yield return new ConsultationChanged(consultation.Profile, consultation.Deadline, rule);
        }
    }

    private static IEnumerable<ConsultationEvent> FirstVersionEvents(
        ImmutableArray<Section> sections,
        ResponseBegun begun
    )
    {
        foreach (var (index, section) in sections.Index())
        {
            ImmutableArray<OrganisationId> contributors = section.Contributors switch
            {
                _ when begun.IsLeadsDraft && index == 0 => [begun.Lead],
                [] => begun.Centres,
                var chosenIds => chosenIds,
            };
            yield return new SectionWritten(
                section with
                {
                    Number = index + 1,
                    Version = 1,
                    Contributors = contributors,
                }
            );
        }
    }

    private static Refusal? CheckInput(ImmutableArray<Section> sections, ImmutableArray<OrganisationId> centres)
    {
        var invalid = sections.Select(it => CheckInput(it, centres)).OfType<Refusal>().FirstOrDefault();
        return invalid ?? (sections.Length > MaxSections ? ConsultationRefusals.TooManySections : null);
    }

    private static Refusal? CheckInput(Section section, ImmutableArray<OrganisationId> centres) =>
        section switch
        {
            _ when !OneLine.IsValid(section.Title) => ConsultationRefusals.NoSectionTitle,
            { Bytes: > MaxBytes } => ConsultationRefusals.SectionTooLong,
            { Findings.Length: > ResponseFindings.MaxPerText } => ConsultationRefusals.TooManyFindings,
            _ when !section.Contributors.All(centres.Contains) => ConsultationRefusals.ContributorNotThere,
            _ => null,
        };

    private static Refusal? CheckInput(NewResponse request, ImmutableArray<OrganisationId> centres) =>
        request.Quorum switch
        {
            _ when !SupportedLanguages.Contains(request.Language) => ConsultationRefusals.UnknownLanguage,
            _ when !request.LeadFinishes => ConsultationRefusals.NoTimetable,
            _ when request.HidesVerdicts => ConsultationRefusals.VerdictsCannotBeHidden,
            { AtLeast: var needed } when needed < 1 || needed > centres.Length => ConsultationRefusals.QuorumOutOfReach,
            { MustSign: var required } when !required.All(centres.Contains) => ConsultationRefusals.MustSignNotThere,
            { IfMissed: IfMissed.None } => ConsultationRefusals.NoIfMissed,
            _ => null,
        };
}
