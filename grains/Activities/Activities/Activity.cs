using System.Text.Json.Serialization;
using NetworkBackend.Activities.Seating;
using NetworkBackend.Agendas;
using NetworkBackend.Shared.Consents;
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
    public ScheduleChangeEffects? LastFormatChangeEffects { get; init; }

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
    public CheckInRules CheckIn => new(DoorLinkKey, Attendance, Timeline, RightsOf);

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
}

/// <summary>A format or schedule change.</summary>
/// <param name="To">The new format or state.</param>
/// <param name="At">The time of the change.</param>
/// <param name="ReasonHash">The hash of the reason's text.</param>
internal sealed record PastFormatChange(ActivityShape To, DateTimeOffset At, string ReasonHash);
