using System.Collections.Immutable;
using System.Text.Json.Serialization;
using NetworkBackend.Callers;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Consultations;

/// <summary>
/// The joint response of several organisations to a consultation. Holds the hashes of texts, not the texts. A signature names the hashes of the sections that
/// were read. Whether it is still valid is derived from the current text, so no edit or crash can leave a signature on a different text.
/// </summary>
internal sealed partial record JointResponse
{
    public const int MostSections = 200;
    public const int MostBytes = 200_000;

    public static JointResponse None { get; } = new();

    public static ImmutableArray<string> Languages { get; } = ["nb", "nn", "en"];

    public ResponseState State { get; init; }
    public JointTextKind Kind { get; init; }
    public OrganisationId Lead { get; init; }

    /// <summary>The participants, the lead first.</summary>
    public ImmutableArray<OrganisationId> Centres { get; init; } = [];

    public string Language { get; init; } = "nb";
    public Quorum Quorum { get; init; } = new(1, [], IfMissed.DoNotSubmit);
    public bool HidesVerdicts { get; init; }
    public ImmutableArray<Section> Sections { get; init; } = [];

    /// <summary>The latest verdict of each organisation, in the order of their first verdicts.</summary>
    public ImmutableArray<CentreVerdict> Verdicts { get; init; } = [];

    /// <summary>The amendments that are neither accepted nor rejected yet.</summary>
    public ImmutableArray<OpenAmendment> OpenAmendments { get; init; } = [];

    /// <summary>The number of amendments proposed so far.</summary>
    public int Amendments { get; init; }

    /// <summary>The number of comments so far.</summary>
    public int Comments { get; init; }

    public SignOffOutcome SignOff { get; init; }
    public string? ReasonHash { get; init; }

    /// <summary>When the current drafting began.</summary>
    public DateTimeOffset DraftingSince { get; init; }

    /// <summary>When the current signing began.</summary>
    public DateTimeOffset SigningSince { get; init; }

    /// <summary>True if an operator imported it after the sign-off stop. No automatic changes apply to it.</summary>
    public bool LeftToOperator { get; init; }

    /// <summary>The planned time of the last reminder that was sent.</summary>
    public DateTimeOffset? RemindedFor { get; init; }

    /// <summary>The number of reminders so far.</summary>
    public int Reminders { get; init; }

    [JsonIgnore]
    public bool IsBegun => State != ResponseState.None;

    [JsonIgnore]
    public bool IsUnderWay => State is ResponseState.Drafting or ResponseState.Frozen or ResponseState.Signing or ResponseState.Ready;

    /// <summary>The signatures that are valid for the current text.</summary>
    [JsonIgnore]
    public IEnumerable<CentreVerdict> Signatures => Verdicts.Where(it => it.IsSignature && LapsedOn(it).IsEmpty);

    /// <summary>The participants whose verdict is pending: they gave none, or the text that they signed has changed.</summary>
    [JsonIgnore]
    public IEnumerable<OrganisationId> Unanswered => Centres.Where(centre => Verdicts.All(it => it.Centre != centre || !LapsedOn(it).IsEmpty));

    [JsonIgnore]
    public bool HasQuorum => Signatures.Count() >= Quorum.AtLeast && Quorum.MustSign.All(it => Signatures.Any(one => one.Centre == it));

    /// <summary>True if all participants may see each other's verdicts.</summary>
    [JsonIgnore]
    public bool ShowsVerdicts => !HidesVerdicts || SignOff != SignOffOutcome.None || !Unanswered.Any() || State == ResponseState.Submitted;

    [JsonIgnore]
    public bool ForSignersOnly =>
        SignOff == SignOffOutcome.SignersOnly || (LeadFinishes && QuorumOutcome == SignOffOutcome.SignersOnly);

    /// <summary>True if the caller may see the response before its submission.</summary>
    public bool Concerns(Caller by) => IsBegun && Centres.Any(by.MayReadFor);

    /// <summary>
    /// Starts the response. The consultation's owner can, and every centre that coordinates the national network, which then becomes the owner. Any centre can
    /// lead it.
    /// </summary>
    public Decision<ConsultationEvent> Begin(
        Caller by, Consultation hearing, NewResponse it, ConsultationContext facts, ImmutableArray<Section> sections, DateTimeOffset now)
    {
        ImmutableArray<OrganisationId> centres = [it.Lead, .. it.Centres.Where(centre => centre != it.Lead).Distinct()];
        var planned = by.IsOperator ? hearing.Rule : hearing.FittedRule(now);
        var rule = it.LeadFinishes ? Planning.WithoutStops(hearing.Rule) : planned;
        var isLate = now > (hearing with { Rule = rule }).Plan.SignOffStop;
        var refusal = hearing.ForOwner(by, facts.Coordinates) ?? hearing.NotOpenTo(by, now)
            ?? (IsBegun ? ConsultationRefusals.ResponseExists
                : isLate && !by.IsOperator ? ConsultationRefusals.SignOffOver
                : facts.Check()
                    ?? (!Languages.Contains(it.Language) ? ConsultationRefusals.UnknownLanguage : null)
                    ?? Check(it.Quorum, centres)
                    ?? sections.Select(section => Check(section, centres)).FirstOrDefault(no => no is not null)
                    ?? (sections.Length > MostSections ? ConsultationRefusals.TooManySections : null));
        return refusal is not null ? refusal : ImmutableArray.Create<ConsultationEvent>(
            [
                .. hearing.ForOwner(by) is not null && by.Organisation is { } owner ? new[] { new ConsultationTaken(owner) } : [],
                .. rule == hearing.Rule ? [] : new[] { new ConsultationChanged(hearing.Profile, hearing.Deadline, rule) },
                new ResponseBegun(it.Lead, centres, it.Language, it.Quorum with { MustSign = [.. it.Quorum.MustSign.Distinct()] }, it.HidesVerdicts, now,
                    isLate) { LeadFinishes = it.LeadFinishes },
                .. sections.Select((section, i) => new SectionWritten(
                    section with { Number = i + 1, Version = 1, Contributors = section.Contributors.IsEmpty ? centres : section.Contributors })),
            ]);
    }

    /// <summary>Creates or replaces a section, based on one of its versions; 0 for a new section.</summary>
    public Decision<ConsultationEvent> Write(
        Caller by, int basedOn, Section written, Refusal? notOpen, OrganisationId? replaced = null,
        IEnumerable<FindingId>? confirmed = null)
    {
        var now = Sections.FirstOrDefault(it => it.Number == written.Number);
        var contributors = !written.Contributors.IsEmpty ? written.Contributors : now?.Contributors ?? Centres;
        var next = written with { Contributors = contributors, Version = (now?.Version ?? 0) + 1, Source = written.Source ?? now?.Source };
        return (ForStaff(by) ?? notOpen ?? MayWrite(by, now, contributors) ?? Check(next, Centres)) is { } refusal ? refusal
            : now is null && basedOn > 0 ? ConsultationRefusals.NoSection
            : now is null && written.Number != Sections.Length + 1 ? ConsultationRefusals.NotTheNextSection(Sections.Length + 1)
            : now is null && Sections.Length == MostSections ? ConsultationRefusals.TooManySections
            : now is not null && basedOn == 0 ? CommonRefusals.Exists(now.Version)
            : now is not null && basedOn != now.Version ? CommonRefusals.Stale(now.Version)
            : now is not null && next.Equals(now with { Version = next.Version }) && !Redacted.Contains(now.Stored) && IsPart(now.Number)
                ? Decision.AlreadySo
            : Corrected(by, Written(by, next, replaced), next, confirmed ?? []);
    }

    public Decision<ConsultationEvent> Freeze(Caller by, Refusal? notOpen) => (ForLead(by) ?? notOpen, State) switch
    {
        ({ } refusal, _) => refusal,
        (_, ResponseState.Frozen) => Decision.AlreadySo,
        (_, not ResponseState.Drafting) => ConsultationRefusals.NotDrafting,
        _ when Parts.IsEmpty => ConsultationRefusals.NothingWritten,
        _ => new ResponseFrozen(false),
    };

    public Decision<ConsultationEvent> BeginSigning(Caller by, ConsultationPlan plan, Refusal? notOpen, DateTimeOffset now) =>
        (ForLead(by) ?? notOpen, State) switch
    {
        ({ } refusal, _) => refusal,
        (_, ResponseState.Signing or ResponseState.Ready) => Decision.AlreadySo,
        _ when LeadFinishes && IsUnderWay && HasText => Advanced([new SigningBegun(now)]),
        (_, ResponseState.Drafting) when LeadFinishes => ConsultationRefusals.NothingWritten,
        (_, not ResponseState.Frozen) => ConsultationRefusals.NotFrozen,
        _ when Parts.IsEmpty => ConsultationRefusals.NothingWritten,
        _ when OpenAmendments.Any(it => IsPart(it.Section)) => ConsultationRefusals.AmendmentsOpen,
        _ when now > plan.SignOffStop && !by.IsOperator => ConsultationRefusals.SignOffOver,
        _ => Advanced([new SigningBegun(now)]),
    };

    public Decision<ConsultationEvent> Reopen(Caller by, string reason, string reasonHash, ConsultationPlan plan, Refusal? notOpen, DateTimeOffset now) =>
        (ForLead(by) ?? notOpen, State) switch
    {
        ({ } refusal, _) => refusal,
        (_, ResponseState.Drafting) => Decision.AlreadySo,
        (_, ResponseState.Submitted) => ConsultationRefusals.IsSubmitted,
        _ when string.IsNullOrWhiteSpace(reason) => ConsultationRefusals.NoReason,
        _ when now > plan.SignOffStop && !by.IsOperator => ConsultationRefusals.SignOffOver,
        _ => new ResponseReopened(reasonHash, now, now > plan.SignOffStop),
    };

    public Decision<ConsultationEvent> Abandon(Caller by, string reason, string reasonHash) => (ForLead(by), State) switch
    {
        ({ } refusal, _) => refusal,
        (_, ResponseState.Abandoned) => Decision.AlreadySo,
        (_, ResponseState.Submitted) => ConsultationRefusals.IsSubmitted,
        _ when string.IsNullOrWhiteSpace(reason) => ConsultationRefusals.NoReason,
        _ => new ResponseAbandoned(reasonHash),
    };

    public JointResponse With(ConsultationEvent change) => change switch
    {
        ResponseBegun it => this with
        {
            State = ResponseState.Drafting, Lead = it.Lead, Centres = it.Centres, Language = it.Language, Quorum = it.Quorum, HidesVerdicts = it.HidesVerdicts,
            DraftingSince = it.At,
            LeftToOperator = it.LeftToOperator,
            LeadFinishes = it.LeadFinishes,
        },
        SectionWritten it => this with
        {
            Sections = it.Section.Number > Sections.Length ? Sections.Add(it.Section) : Sections.SetItem(it.Section.Number - 1, it.Section),
            Order = Order is { } order && !order.Contains(it.Section.Number) ? order.Add(it.Section.Number) : Order,
        },
        SectionsArranged it => this with { Order = it.Numbers },
        AmendmentProposed it => With(it),
        AmendmentAccepted it => this with { OpenAmendments = [.. OpenAmendments.Where(open => open.Id != it.Id)] },
        AmendmentRejected it => this with { OpenAmendments = [.. OpenAmendments.Where(open => open.Id != it.Id)] },
        Commented it => this with { Comments = it.Id },
        ResponseFrozen => this with { State = ResponseState.Frozen },
        SigningBegun it => this with { State = ResponseState.Signing, SigningSince = it.At },
        ResponseReopened it => With(it),
        ResponseAbandoned { ReasonHash: null } => this with { State = ResponseState.Abandoned },
        ResponseAbandoned it =>
            this with { State = ResponseState.Abandoned, ReasonHash = it.ReasonHash, StoppedIn = null },
        VerdictGiven it => AfterAnswerOf(it.Verdict.Centre) with { Verdicts = With(it.Verdict) },
        HeadlineChanged => this with { Verdicts = [.. Verdicts.Select(it => it with { IsForEarlierHeadline = true })] },
        CentresReminded it => this with { RemindedFor = it.For, Reminders = Reminders + 1 },
        SignOffEnded it => this with { SignOff = it.Outcome },
        SignOffResumed it => With(it),
        ResponseReady => this with { State = ResponseState.Ready },
        ResponseNotReady => this with { State = ResponseState.Signing },
        FindingConfirmed it => this with { Confirmed = Confirmed.Add(it.Id) },
        ResponseSubmitted it => this with
        {
            State = ResponseState.Submitted,
            Submission = it.Submission,
            Unseen = Unseen.RemoveAll(unseen => !unseen.IsAboutHearing()),
        },
        SubmissionChanged it => this with { Submission = Submission! with { Facts = it.Facts } },
        OutcomeRecorded it => this with { Submission = Submission! with { Outcome = it.Points } },
        ResponseRedacted it => With(it),
        PartyAdded it => With(it),
        PartyLeft it => With(it),
        LeadChanged it => With(it),
        PartyChangesSeen it => With(it),
        SpeakersChosen it => this with { ChosenSpeakers = it.Speakers },
        TextReplaced it => this with { Replaced = Replaced.Add(it) },
        ReplacementSeen it => this with { Replaced = Replaced.RemoveAll(one => (one.Section, one.Of) == (it.Section, it.Of)) },
        _ => this,
    };

    private JointResponse With(ImmutableArray<ConsultationEvent> events) =>
        events.Aggregate(this, (state, change) => state.With(change));

    private ImmutableArray<CentreVerdict> With(CentreVerdict verdict) =>
        Verdicts.Any(it => it.Centre == verdict.Centre) ? [.. Verdicts.Select(it => it.Centre == verdict.Centre ? verdict : it)] : Verdicts.Add(verdict);

    /// <summary>Why the caller may not work on the response. To outsiders it does not exist.</summary>
    private Refusal? ForStaff(Caller by) => !Concerns(by) ? ConsultationRefusals.NoResponse
        : Centres.Any(by.MayEditFor) ? null
        : CommonRefusals.NotAnEditor;

    private Refusal? ForLead(Caller by) => ForStaff(by) ?? (by.MayEditFor(Lead) ? null : ConsultationRefusals.NotTheLead);

    private Refusal? MayWrite(Caller by, Section? now, ImmutableArray<OrganisationId> contributors) =>
        IsAsking && by.MayEditFor(Lead) ? null
        : State != ResponseState.Drafting ? ConsultationRefusals.NotDrafting
        : by.MayEditFor(Lead) ? null
        : now is null ? ConsultationRefusals.NotTheLead
        : !now.Contributors.Any(by.MayEditFor) ? ConsultationRefusals.NotAContributor
        : !contributors.SequenceEqual(now.Contributors) ? ConsultationRefusals.ContributorsAreTheLeads
        : null;

    private static Refusal? Check(Section section, ImmutableArray<OrganisationId> centres) =>
        !OneLine.Is(section.Title) ? ConsultationRefusals.NoSectionTitle
        : section.Bytes > MostBytes ? ConsultationRefusals.SectionTooLong
        : section.Findings.Length > ResponseFindings.Most ? ConsultationRefusals.TooManyFindings
        : section.Contributors.Any(it => !centres.Contains(it)) ? ConsultationRefusals.ContributorNotThere
        : null;

    private static Refusal? Check(Quorum quorum, ImmutableArray<OrganisationId> centres) =>
        quorum.AtLeast < 1 || quorum.AtLeast > centres.Length ? ConsultationRefusals.QuorumOutOfReach
        : quorum.MustSign.Any(it => !centres.Contains(it)) ? ConsultationRefusals.MustSignNotThere
        : quorum.IfMissed == IfMissed.None ? ConsultationRefusals.NoIfMissed
        : null;
}
