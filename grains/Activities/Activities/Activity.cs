using System.Text.Json.Serialization;
using NetworkBackend.Activities.Seating;
using NetworkBackend.Agendas;
using NetworkBackend.Shared.Consents;
using NetworkBackend.StaffTasks;
using NetworkBackend.Updates;

namespace NetworkBackend.Activities;

/// <summary>An activity's phase, independent of a postponement or cancellation.</summary>
internal enum ActivityPhase
{
    Unknown,
    Proposed,
    Confirmed,
    Open,
    Held,
    Reported,
}

/// <summary>Whether an activity is postponed or cancelled.</summary>
internal enum ActivityHaltState
{
    None,
    Postponed,
    Cancelled,
}

/// <summary>An activity that centres organise together, and its seats. Holds no personal data.</summary>
internal sealed partial record Activity
{
    public static Activity None { get; } = new();

    public static ImmutableArray<string> SupportedLanguages { get; } = ["nb", "nn", "se", "en"];

    public ActivityPhase Phase { get; init; }
    public ActivityHaltState HaltState { get; init; }
    public OrganisationId Owner { get; init; }
    public ActivityFacts? Facts { get; init; }
    public ActivityFormat Format { get; init; }
    public SeatRules SeatRules { get; init; } = SeatRules.Usual;

    /// <summary>The centres invited to co-organise, in the order of their invitations. Without the owner.</summary>
    public ImmutableArray<CentreConsent> CoOrganiserConsents { get; init; } = [];

    /// <summary>True if the owner is a member organisation.</summary>
    public bool IsOwnedByMember { get; init; }

    /// <summary>
    /// They are kept out of <see cref="CoOrganiserConsents"/>, so that no rule for organisers can show them a
    /// participant.
    /// </summary>
    public ImmutableArray<CentreConsent> InvitedMembers { get; init; } = [];

    /// <summary>
    /// The invited member organisations with their answers, and the owner if it is a member organisation.
    /// </summary>
    [JsonIgnore]
    public ImmutableArray<CentreConsent> MemberConsentsIncludingOwner =>
        InvitedMembers.WithOwnerIfMember(Owner, IsOwnedByMember);

    /// <summary>The centres among its organisers.</summary>
    [JsonIgnore]
    public IEnumerable<OrganisationId> OrganisingCentres =>
        IsOwnedByMember ? CoOrganiserConsents.AcceptedIds : OwnerAndAcceptedCentres;

    /// <summary>All that readers see as its organisers, the owner first.</summary>
    [JsonIgnore]
    public IEnumerable<OrganisationId> PubliclyShownOrganisers =>
        OwnerAndAcceptedCentres.Concat(InvitedMembers.AcceptedIds);

    public PartnerConsents Mentions { get; init; } = PartnerConsents.None;

    [JsonIgnore]
    public OrganiserList OrganiserList =>
        new(Owner, CoOrganiserConsents, InvitedMembers, Facts?.Profile.Partners ?? [], Phase);

    /// <summary>Its host and its partners, as far as they are not invited. None for a draft.</summary>
    [JsonIgnore]
    public IEnumerable<NamedOrganisation> MentionedOrganisations =>
        OrganiserList.MentionedOrganisations(VenueCentre, Mentions);

    /// <summary>The centre whose premises it names, unless it is only online.</summary>
    [JsonIgnore]
    public OrganisationId? VenueCentre => Format == ActivityFormat.Digital ? null : Facts?.Profile.Location?.Centre;

    public Seats Seats { get; init; } = Seats.None;
    public DateTimeOffset? SeatsReservedUntil { get; init; }
    public Unanswered UnansweredChoiceRule { get; init; }
    public string? ReasonHash { get; init; }

    /// <summary>
    /// The format and schedule changes since the activity became public, oldest first. Earlier ones are internal to the
    /// organisers.
    /// </summary>
    public ImmutableArray<PastFormatChange> FormatChanges { get; init; } = [];

    /// <summary>
    /// What the last format or schedule change altered; null if the activity has not changed since it became public.
    /// </summary>
    public ReshapeEffects? LastFormatChangeEffects { get; init; }

    /// <summary>
    /// True once the activity was public before its end. From then on the organisers' feeds include it.
    /// </summary>
    public bool IsAnnounced { get; init; }

    /// <summary>
    /// True if no update announces the activity, because the caller who confirmed it opted out or may not publish.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool SkipsAnnouncement { get; init; }

    /// <summary>
    /// How often its announcement was withdrawn because it became unlisted. A withdrawn update never returns, so each
    /// time needs a new one.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int TimesUnlisted { get; init; }

    public ActivityReporting Reporting { get; init; } = ActivityReporting.None;

    [JsonIgnore]
    public Commission Commission => Commission.Of(Facts?.Profile);

    public CourseHistory? CourseHistory { get; init; }

    /// <summary>The rule before a cancelled day lowered it; null if none has since the organisers chose it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public CertificateRule? OriginalCertificateRule { get; init; }

    public ActivityDoubts ScheduleDoubts { get; init; } = ActivityDoubts.None;

    public DateTimeOffset Created { get; init; }
    public DateTimeOffset Changed { get; init; }

    /// <summary>Incremented by every change except those of registrations.</summary>
    public int Revision { get; init; }

    /// <summary>The number of changes to time, place or format since it became public.</summary>
    public int Sequence { get; init; }

    /// <summary>
    /// True once the link between registrations and persons is deleted. A later registration resets it.
    /// </summary>
    public bool AreRegistrantsForgotten { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public CheckInLinkKey? DoorLinkKey { get; init; }

    public DatePoll DatePoll { get; init; } = DatePoll.None;

    public ActivityNetworks Networks { get; init; } = ActivityNetworks.None;

    /// <summary>How often earlier texts were erased. The announcement follows each time.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int RedactionCount { get; init; }

    /// <summary>
    /// The organisers that have not seen the last change of time, format or state yet. They have booked rooms and
    /// people for it.
    /// </summary>
    public ImmutableArray<OrganisationId> ChangeUnreadBy { get; init; } = [];

    /// <summary>What each of <see cref="ChangeUnreadBy"/> has not seen.</summary>
    public OrganiserNotices Notices { get; init; } = OrganiserNotices.None;

    /// <summary>The former organisers that have not yet read that the owner removed them.</summary>
    public ImmutableArray<OrganisationId> RemovalUnreadBy { get; init; } = [];

    public SentMessages Messages { get; init; } = SentMessages.None;

    public bool HasRepeatedSignUpsToConvert { get; init; }

    [JsonIgnore]
    public ActivityState State =>
        (Phase, HaltState) switch
        {
            (ActivityPhase.Unknown, _) => ActivityState.Unknown,
            (_, ActivityHaltState.Postponed) => ActivityState.Postponed,
            (_, ActivityHaltState.Cancelled) => ActivityState.Cancelled,
            (ActivityPhase.Proposed, _) => ActivityState.Proposed,
            (ActivityPhase.Confirmed, _) => ActivityState.Confirmed,
            (ActivityPhase.Open, _) => Waitlist.HasFreeSeat ? ActivityState.Open : ActivityState.Full,
            (ActivityPhase.Held, _) => ActivityState.Held,
            _ => ActivityState.Reported,
        };

    /// <summary>True once confirmed, also after a cancellation: the page stays and says what happened.</summary>
    [JsonIgnore]
    public bool IsPublic => Phase >= ActivityPhase.Confirmed;

    /// <summary>True if everybody finds it, and not only people with its link.</summary>
    [JsonIgnore]
    public bool IsListed => IsPublic && Facts is not { IsUnlisted: true };

    [JsonIgnore]
    public PlannedTime Times => Facts?.Times ?? new(Starts: null, Ends: null, Period: null);

    /// <summary>Its days. Only an activity that exists has any.</summary>
    [JsonIgnore]
    public Schedule Schedule =>
        new(
            Facts!,
            CourseHistory,
            IsPublic,
            IsPostponedOrCancelled: HaltState != ActivityHaltState.None,
            AttendedDays()
        );

    [JsonIgnore]
    public ActivityTimeline Timeline => new(Phase, HaltState, Facts, Schedule);

    [JsonIgnore]
    public SignUpRules SignUps => new(Seats, SeatRules, Timeline, Format, OwnerAndAcceptedCentres, RightsOf);

    [JsonIgnore]
    public Bookings Bookings => new(Seats, SeatRules, Timeline);

    [JsonIgnore]
    public Waitlist Waitlist => new(Seats, SeatRules, Timeline);

    [JsonIgnore]
    public AnswerDeadlines AnswerDeadlines => new(Seats, Waitlist, Timeline);

    [JsonIgnore]
    public RegistrantRetention Retention => new(Seats, SeatRules, Timeline, Changed, AreRegistrantsForgotten);

    [JsonIgnore]
    public AttendanceRules Attendance => new(Seats, Timeline, RightsOf);

    [JsonIgnore]
    public DoorCheckIn Door => new(DoorLinkKey, Attendance, Timeline, RightsOf);

    [JsonIgnore]
    public Certification Certification => new(Seats, Timeline, OriginalCertificateRule);

    [JsonIgnore]
    public IEnumerable<OrganisationId> OwnerAndAcceptedCentres => CoOrganiserConsents.AcceptedIds.Prepend(Owner);

    /// <summary>The organisers and the centres with a pending invitation.</summary>
    [JsonIgnore]
    public IEnumerable<OrganisationId> OrganisersAndInvitees => OrganiserList.OrganisersAndInvitees;

    /// <summary>
    /// True for callers who see more than the public: staff of the organisers and of invited centres.
    /// </summary>
    public bool IsOrganiserOrInvitee(Caller by) =>
        Phase != ActivityPhase.Unknown && OrganisersAndInvitees.Any(by.MayReadFor);

    /// <summary>Why the caller cannot see the activity; null if they can.</summary>
    public Refusal? CheckVisible(Caller by) => IsPublic || IsOrganiserOrInvitee(by) ? null : ActivityRefusals.NotFound;

    /// <summary>Why the caller may not manage the activity; null if they may.</summary>
    public Refusal? CheckIsOrganiser(Caller by)
    {
        if (CheckVisible(by) is { } refusal)
        {
            return refusal;
        }

        if (OwnerAndAcceptedCentres.Any(by.MayEditFor))
        {
            return null;
        }

        return OwnerAndAcceptedCentres.Any(by.MayReadFor)
            ? CommonRefusals.NotAnEditor
            : ActivityRefusals.NotAnOrganiser;
    }

    /// <summary>True for editors of a partner that co-organises the activity.</summary>
    public bool IsCoOrganiser(Caller by) =>
        Facts?.Profile.Partners.Any(it => it.Role == PartnerRole.CoOrganiser && by.MayEditFor(it.Id)) == true;

    /// <summary>The activity's state as the caller sees it, given their registrations.</summary>
    public ActivityAccess StatusForCaller(Caller by, IEnumerable<RegistrationId> registrations, DateTimeOffset now)
    {
        static bool IsParticipant(Registration? registration) =>
            registration?.State is RegistrationState.Registered or RegistrationState.Attended
            || registration is { LeftAfterAttending: true };

        var seat = Commission.Includes(by)
            ? null
            : registrations.Select(Seats.FindRegistration).FirstOrDefault(IsParticipant)?.Id;
        return new(
            State,
            HaltState == ActivityHaltState.None && Schedule.HasBegun(now),
            OwnerAndAcceptedCentres.Any(by.MayReadFor),
            CheckIsOrganiser(by),
            seat,
            Facts!.Profile.Language,
            ActivityRows.SortDate(Times),
            IsPublic
        )
        {
            IsUnlisted = Facts.IsUnlisted,
            IsCommissioned = Commission.Services.Any(),
            Publisher = this.ReportPublisherFor(by),
            OtherSignUps = seat is { } ownRegistration
                ?
                [
                    .. Seats
                        .RegistrationsOfSamePerson(ownRegistration)
                        .Select(it => it.Id)
                        .Where(it => it != ownRegistration),
                ]
                : [],
        };
    }

    /// <summary>Records that an organiser sees a seat link, each time.</summary>
    public Decision<ActivityEvent> RecordSeatLinkShown(Caller by, RegistrationId id) =>
        CheckIsOrganiser(by) is { } refusal ? refusal : new PrivateLinkShown(id);

    public Activity With(ActivityEvent change) =>
        change switch
        {
            ActivityProposed proposed => None with
            {
                Phase = ActivityPhase.Proposed,
                Owner = proposed.Owner,
                IsOwnedByMember = proposed.OfMember is true,
                Facts = proposed.Facts,
                Format = proposed.Format,
                SeatRules = proposed.Rules,
                SeatsReservedUntil = proposed.Seats.SharesUntil,
                Seats = Seats.None.WithPoolPlans(proposed.Seats.Physical, proposed.Seats.Digital),
                Created = proposed.At,
                Changed = proposed.At,
                Revision = 1,
            },
            ActivityChanged changed => (
                WithNextRevision(changed.At) with
                {
                    Facts = changed.Facts,
                    SeatRules = changed.Rules,
                    OriginalCertificateRule =
                        changed.Facts.CertificateAfter == Facts?.CertificateAfter ? OriginalCertificateRule : null,
                    Sequence = IsPublic && ChangesTimeOrPlace(changed) ? Sequence + 1 : Sequence,
                    InvitedMembers = OrganiserList.MemberConsentsAfterEdit(changed.Facts.Profile),
                    TimesUnlisted =
                        IsAnnounced && IsListed && changed.Facts.IsUnlisted ? TimesUnlisted + 1 : TimesUnlisted,
                    CourseHistory = Schedule.CourseHistoryAfterChange(
                        changed.Facts.Times,
                        changed.Facts.Programme,
                        Format,
                        changed.At
                    ),
                }
            ).MarkAnnouncedIfEligible(changed.At),
            OrganisersInvited invited => this with
            {
                CoOrganiserConsents = CoOrganiserConsents.WithInvited(invited.Centres),
                RemovalUnreadBy = RemovalUnreadBy.RemoveRange(invited.Centres),
                Revision = Revision + 1,
            },
            MembersInvited invited => this with
            {
                InvitedMembers = InvitedMembers.WithInvited(invited.Members, areMembers: true),
                RemovalUnreadBy = RemovalUnreadBy.RemoveRange(invited.Members),
                Revision = Revision + 1,
            },
            MemberAnswered { Consent: ConsentState.Accepted } answered => ApplyEvent(answered)
                .WithoutDeclineNoticeFrom(answered.Member),
            MemberAnswered { IsRemoval: true } removed => OrganiserRemovals.MarkRemoved(
                this,
                ApplyEvent(removed),
                removed.Member
            ),
            MemberAnswered answered => ApplyEvent(answered),
            OrganisationsNamed named => this with
            {
                Mentions = Mentions.WithNotified(named.Organisations, named.Change),
            },
            OrganisersTold told => WithOrganisersNotified(told),
            MentionAnswered { Agrees: true } yes when !OrganiserList.HasDeclined(yes.Organisation) => ApplyEvent(yes)
                .WithoutDeclineNoticeFrom(yes.Organisation),
            MentionAnswered answered => ApplyEvent(answered),
            ActivityNetworkRemoved removed => WithNextRevision(removed.At) with
            {
                Facts = Facts! with { Profile = Facts.Profile with { Network = null } },
                Networks = Networks.With(removed),
            },
            RemovalSeen { FormerOrganiser: { } reader } => this with
            {
                RemovalUnreadBy = RemovalUnreadBy.Remove(reader),
            },
            RemovalSeen => this with { Networks = Networks with { HasUnreadRemoval = false } },
            OrganiserAccepted accepted => WithOrganiserAnswer(accepted.Centre, ConsentState.Accepted)
                .WithoutDeclineNoticeFrom(accepted.Centre),
            OrganiserDeclined declined => WithOrganiserAnswer(declined.Centre, ConsentState.Declined),
            OrganiserUninvited uninvited => OrganiserRemovals.WithoutInvitation(this, uninvited.Organisation),
            OrganiserWithdrew { IsRemoval: true } removed => OrganiserRemovals.MarkRemoved(
                this,
                WithOrganiserAnswer(removed.Centre, ConsentState.Withdrawn),
                removed.Centre
            ),
            OrganiserWithdrew withdrew => WithOrganiserAnswer(withdrew.Centre, ConsentState.Withdrawn),
            DatesOffered offered => this with { DatePoll = DatePoll.With(offered), Revision = Revision + 1 },
            DatesAnswered answered => this with { DatePoll = DatePoll.With(answered), Revision = Revision + 1 },
            ActivityConfirmed confirmed => (
                WithNextRevision(confirmed.At) with
                {
                    Phase = ActivityPhase.Confirmed,
                    SkipsAnnouncement = confirmed.IsQuiet,
                }
            ).MarkAnnouncedIfEligible(confirmed.At),
            RegistrationOpened opened => WithNextRevision(opened.At) with { Phase = ActivityPhase.Open },
            RegistrationClosed closed => WithNextRevision(closed.At) with { Phase = ActivityPhase.Confirmed },
            ActivityHeld held => WithNextRevision(held.At) with
            {
                Phase = Phase == ActivityPhase.Reported ? Phase : ActivityPhase.Held,
                Reporting = Reporting.With(held),
            },
            ActivityCounted counted => WithNextRevision(counted.At) with { Reporting = Reporting.With(counted) },
            ClosingOverruled { GoesOn: true } overruled => WithNextRevision(
                overruled.At,
                ScheduleDoubts with
                {
                    Overruled = ScheduleDoubts.Overruled.Add(overruled.Closing),
                }
            ),
            ClosingOverruled overruled => WithNextRevision(
                overruled.At,
                ScheduleDoubts with
                {
                    Overruled = ScheduleDoubts.Overruled.Remove(overruled.Closing),
                }
            ),
            ScheduleLost lost => WithNextRevision(lost.At, ScheduleDoubts with { IsScheduleLost = true }),
            ScheduleConfirmed confirmed => WithNextRevision(
                confirmed.At,
                ScheduleDoubts with
                {
                    IsScheduleLost = false,
                }
            ),
            ActivitySent sent => this with { Sent = sent.Sent.ReplaceIn(Sent) },
            ActivityDoubted doubted => WithNextRevision(
                doubted.At,
                ScheduleDoubts with
                {
                    IsUnconfirmed = doubted.IsUnconfirmed,
                }
            ),
            ActivityReported reported => WithNextRevision(reported.At) with
            {
                Phase = ActivityPhase.Reported,
                Reporting = Reporting.With(reported),
            },
            ReportReviewRequested requested => this with { Reporting = Reporting.With(requested) },
            ActivityReshaped reshaped => (
                WithOrganisersNotified(reshaped).WithNextRevision(reshaped.At) with
                {
                    HaltState = reshaped.To switch
                    {
                        ActivityShape.Postponed => ActivityHaltState.Postponed,
                        ActivityShape.Cancelled => ActivityHaltState.Cancelled,
                        _ => ActivityHaltState.None,
                    },
                    CancelledBy = reshaped.Sender,
                    ScheduleDoubts = ScheduleDoubts with
                    {
                        CancelledWithOffering = DaysCancelledWithOfferingAfter(reshaped),
                    },
                    Format = reshaped.Format,
                    ReasonHash = reshaped.ReasonHash,
                    Facts = Facts! with
                    {
                        Times = reshaped.Times,
                        Programme = reshaped.Programme,
                        MovedFrom = Schedule.OriginalStartAfterMove(reshaped.Times, reshaped.Programme),
                        SignUpUntil = reshaped.SignUpUntil ?? Facts.SignUpUntil,
                        CertificateAfter = reshaped.CertificateAfter ?? Facts.CertificateAfter,
                    },
                    Sequence = IsPublic ? Sequence + 1 : Sequence,
                    OriginalCertificateRule = reshaped.CertificateAfter is null
                        ? OriginalCertificateRule
                        : Certification.ChosenRule,
                    UnansweredChoiceRule = reshaped.Unanswered,
                    FormatChanges = IsPublic
                        ? FormatChanges.Add(new PastFormatChange(reshaped.To, reshaped.At, reshaped.ReasonHash))
                        : FormatChanges,
                    LastFormatChangeEffects = IsPublic ? ReshapeEffects.Of(this, reshaped) : null,
                    CourseHistory = Schedule.CourseHistoryAfterChange(
                        reshaped.Times,
                        reshaped.Programme,
                        Format,
                        reshaped.At
                    ),
                }
            ).MarkAnnouncedIfEligible(reshaped.At),
            ActivityReasonCorrected corrected => WithNextRevision(corrected.At) with
            {
                ReasonHash = corrected.ReasonHash,
                FormatChanges = FormatChanges is [.. var earlier, var last]
                    ? [.. earlier, last with { ReasonHash = corrected.ReasonHash }]
                    : FormatChanges,
            },
            ActivityRedacted { Network: not null } redacted => this with { Networks = Networks.With(redacted) },
            ActivityRedacted redacted => ErasablePlaces.WithoutEarlierPlaces(this, redacted) with
            {
                RedactionCount = RedactionCount + 1,
                Networks = Networks.With(redacted),
            },
            ReshapingSeen seen => WithChangesSeenBy(seen.Centre),
            SeatsPlanned planned => WithNextRevision(planned.At) with
            {
                Seats = Seats.WithPoolPlans(planned.Seats.Physical, planned.Seats.Digital),
                SeatsReservedUntil = planned.Seats.SharesUntil,
            },
            SharesReleased => this with
            {
                Seats = Seats.WithPoolPlans(
                    PoolPlanWithoutShares(Seats.Physical),
                    PoolPlanWithoutShares(Seats.Digital)
                ),
                SeatsReservedUntil = null,
                Revision = Revision + 1,
            },
            Registered registered => this with
            {
                AreRegistrantsForgotten = false,
                HasRepeatedSignUpsToConvert = HasRepeatedSignUpsToConvert || registered.IsConcealed,
                Seats = Seats.WithRegistration(
                    new Registration(
                        registered.Registration,
                        Seats.NextOrder,
                        registered.Mode,
                        registered.Party,
                        registered.ShareOf,
                        registered.Waits ? RegistrationState.Waitlisted : RegistrationState.Registered,
                        SeatCause.Free
                    )
                    {
                        RepeatOf = registered.RepeatOf,
                        IsConcealed = registered.IsConcealed,
                        EnteredWith = registered.EnteredWith,
                        IsAddedLate = registered.IsAddedLate,
                        EarlierMessageCount = Messages.All.Length,
                        DuplicateOf = registered.DuplicateOf is { } same
                            ? Seats.FindRegistration(same)?.DuplicateOf ?? same
                            : null,
                    }
                ),
            },
            SeatsChanged changed => this with { Seats = changed.Changes.Aggregate(Seats, SeatEvents.WithChange) },
            ScheduleChanged changed => WithOrganisersNotified(changed.Told, TaskEventKind.Changed, changed.By) with
            {
                Revision = changed.Revision,
                Sequence = changed.Sequence,
                Changed = changed.At,
            },
            ParticipantsNotified notified => this with
            {
                Seats = notified.Registrations.Aggregate(Seats, (seats, id) => WithNotification(seats, id, notified)),
            },
            RepeatsConverted converted => this with
            {
                Seats = converted.Repeats.Aggregate(Seats, (seats, repeat) =>
                    seats.WithConvertedRepeat(repeat, converted.At)
                ),
                HasRepeatedSignUpsToConvert = false,
            },
            ActivityMessageSent sent => this with
            {
                Messages = Messages.With(sent, [.. OwnerAndAcceptedCentres], IsOverAt(sent.At)),
            },
            ParticipantContacted { Kind: FollowUpKind.Message } called => this with
            {
                Messages = Messages.WithTold(called.Registration),
            },
            CallUndone undone => this with { Messages = Messages.WithUntold(undone.Registration, undone.Messages) },
            RegistrantsForgotten => this with { AreRegistrantsForgotten = true, Messages = SentMessages.None },

            // The calendar of somebody who has left keeps its address, so that her dates stay cancelled.
            PrivateLinkReplaced replaced
                when Seats.FindRegistration(replaced.Registration) is { State: not RegistrationState.Cancelled } seat =>
                this with
                {
                    Seats = Seats.WithRegistration(seat with { LinksReplacedAt = replaced.At }),
                },
            CheckInLinkCreated made => this with { DoorLinkKey = made.Key },
            CheckInLinkRevoked => this with { DoorLinkKey = null },
            _ => this,
        };

    private Activity ApplyEvent(MemberAnswered answer)
    {
        ActivityPartner coOrganiser = new(answer.Member, PartnerRole.CoOrganiser);
        var others = Facts!.Profile.Partners.RemoveAll(it => it == coOrganiser);
        var partners = answer.Consent == ConsentState.Accepted ? others.Add(coOrganiser) : others;
        return WithNextRevision(answer.At) with
        {
            InvitedMembers = InvitedMembers.WithOrganiserAnswer(
                answer.Member,
                answer.Consent,
                Phase >= ActivityPhase.Held
            ),
            Facts = Facts with { Profile = Facts.Profile with { Partners = partners } },
        };
    }

    private Activity ApplyEvent(MentionAnswered answer)
    {
        var answered = Mentions.IsVisiblyChangedBy(answer.Organisation, answer.Agrees)
            ? WithNextRevision(answer.At, ScheduleDoubts)
            : this;
        var profile = Facts!.Profile with { Partners = OrganiserList.PartnersAfterAnswer(answer) };
        return answered with
        {
            Mentions = Mentions.WithAnswer(answer.Organisation, answer.Agrees),
            Facts = Facts with { Profile = profile },
        };
    }

    private CallerRights RightsOf(Caller by) => new(CheckVisible(by), CheckIsOrganiser(by), IsCoOrganiser(by));

    /// <summary>An iterator, so that a sign-up never pays for it.</summary>
    private IEnumerable<DateOnly> AttendedDays()
    {
        var timeline = Timeline;
        foreach (
            var day in Reporting.CountedDays.Concat(Seats.All.Values.SelectMany(it => timeline.DaysAttendedBy(it)))
        )
        {
            yield return day;
        }
    }

    private static PoolPlan? PoolPlanWithoutShares(SeatPool? pool) =>
        pool is null ? null : pool.Plan with { Shares = [] };

    private bool ChangesTimeOrPlace(ActivityChanged edit) =>
        edit.Facts.Times != Times || ErasablePlaces.IsMove(this, edit);

    private Activity MarkAnnouncedIfEligible(DateTimeOffset at) =>
        IsAnnounced || SkipsAnnouncement || !IsPublic || Schedule.IsPast(at) ? this : this with { IsAnnounced = true };

    private Activity WithNextRevision(DateTimeOffset at) => this with { Revision = Revision + 1, Changed = at };

    private Activity WithNextRevision(DateTimeOffset at, ActivityDoubts doubts) =>
        WithNextRevision(at) with
        {
            ScheduleDoubts = doubts,
            Sequence = IsPublic ? Sequence + 1 : Sequence,
        };

    private Activity WithOrganiserAnswer(OrganisationId centre, ConsentState consent) =>
        WithChangesSeenBy(centre) with
        {
            CoOrganiserConsents = CoOrganiserConsents.WithOrganiserAnswer(centre, consent, Phase >= ActivityPhase.Held),
            Revision = Revision + 1,
        };
}

/// <summary>A format or schedule change.</summary>
/// <param name="To">The new format or state.</param>
/// <param name="At">The time of the change.</param>
/// <param name="ReasonHash">The hash of the reason's text.</param>
internal sealed record PastFormatChange(ActivityShape To, DateTimeOffset At, string ReasonHash);

/// <summary>What a format or schedule change altered.</summary>
/// <param name="IsResumed">The activity takes place after a postponement or cancellation.</param>
/// <param name="HasOtherFormat">The format changed.</param>
/// <param name="IsMoved">The date changed.</param>
/// <param name="HasOtherPlace">The place changed.</param>
internal sealed record ReshapeEffects(bool IsResumed, bool HasOtherFormat, bool IsMoved, bool HasOtherPlace = false)
{
    /// <inheritdoc cref="LastScheduleChange.MovesStart"/>
    public bool MovesStart { get; init; }

    /// <inheritdoc cref="LastScheduleChange.DropsDay"/>
    public bool DropsDay { get; init; }

    public static ReshapeEffects Of(Activity before, ActivityReshaped change)
    {
        var restoresDays = OnlyRestoresDays(before, change);
        var hasOtherTimes =
            change.Times != before.Times
            || !change.Programme.Select(it => it.Starts).SequenceEqual(before.Facts!.Programme.Select(it => it.Starts));
        return new(
            IsResumed: restoresDays || before.HaltState != ActivityHaltState.None,
            HasOtherFormat: change.Format != before.Format,
            IsMoved: hasOtherTimes && !restoresDays,
            change.HasOtherPlace
        )
        {
            MovesStart = SetsMovedFrom(before, change),
            DropsDay = AddsDroppedDay(before, change),
        };
    }

    private static bool OnlyRestoresDays(Activity before, ActivityReshaped change)
    {
        var earlier = before.Schedule.MeetingDays;
        var later = PlannedDays.MeetingDays(change.Times, change.Programme);
        var dropped = before.CourseHistory?.Dropped ?? [];
        return later.Length > earlier.Length
            && earlier.All(later.Contains)
            && later.Except(earlier).All(day => dropped.Any(it => (it.Starts, it.Ends) == (day.Starts, day.Ends)));
    }

    private static bool SetsMovedFrom(Activity before, ActivityReshaped change)
    {
        var movedFrom = before.Schedule.OriginalStartAfterMove(change.Times, change.Programme);
        return movedFrom is not null && movedFrom != before.Facts!.MovedFrom;
    }

    private static bool AddsDroppedDay(Activity before, ActivityReshaped change)
    {
        var history = before.Schedule.CourseHistoryAfterChange(
            change.Times,
            change.Programme,
            before.Format,
            change.At
        );
        return history is not null && history.Dropped.Except(before.CourseHistory?.Dropped ?? []).Any();
    }
}
