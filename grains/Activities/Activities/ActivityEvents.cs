using System.Text.Json.Serialization;
using NetworkBackend.Agendas;
using NetworkBackend.Keys;
using NetworkBackend.Networks;
using NetworkBackend.Updates;

namespace NetworkBackend.Activities;

/// <summary>
/// The events of an activity and its seats. Their names are stored in the journal permanently. No event identifies a
/// registrant.
/// </summary>
[JsonDerivedType(typeof(ActivityProposed), "activity.proposed")]
[JsonDerivedType(typeof(ActivityChanged), "activity.changed")]
[JsonDerivedType(typeof(OrganisersInvited), "activity.organisers_invited")]
[JsonDerivedType(typeof(OrganiserAccepted), "activity.organiser_accepted")]
[JsonDerivedType(typeof(OrganiserDeclined), "activity.organiser_declined")]
[JsonDerivedType(typeof(OrganiserWithdrew), "activity.organiser_withdrew")]
[JsonDerivedType(typeof(OrganiserUninvited), "activity.organiser_uninvited")]
[JsonDerivedType(typeof(DatesOffered), "activity.dates_offered")]
[JsonDerivedType(typeof(DatesAnswered), "activity.dates_answered")]
[JsonDerivedType(typeof(ActivityConfirmed), "activity.confirmed")]
[JsonDerivedType(typeof(RegistrationOpened), "activity.opened")]
[JsonDerivedType(typeof(RegistrationClosed), "activity.registration_closed")]
[JsonDerivedType(typeof(ActivityHeld), "activity.held")]
[JsonDerivedType(typeof(ActivityReported), "activity.reported")]
[JsonDerivedType(typeof(ReportReviewRequested), "activity.review_requested")]
[JsonDerivedType(typeof(ActivityReshaped), "activity.reshaped")]
[JsonDerivedType(typeof(ActivityReasonCorrected), "activity.reason_corrected")]
[JsonDerivedType(typeof(ReshapingSeen), "activity.reshaping_seen")]
[JsonDerivedType(typeof(SeatsPlanned), "activity.seats_planned")]
[JsonDerivedType(typeof(SharesReleased), "activity.shares_released")]
[JsonDerivedType(typeof(Registered), "activity.registered")]
[JsonDerivedType(typeof(SeatsChanged), "activity.seats_changed")]
[JsonDerivedType(typeof(RegistrantsForgotten), "activity.registrants_forgotten")]
[JsonDerivedType(typeof(ActivityRedacted), "activity.redacted")]
[JsonDerivedType(typeof(ActivityMessageSent), "activity.message_sent")]
[JsonDerivedType(typeof(CheckInLinkCreated), "activity.door_link_made")]
[JsonDerivedType(typeof(CheckInLinkRevoked), "activity.door_link_withdrawn")]
[JsonDerivedType(typeof(PrivateLinkShown), "activity.private_link_shown")]
[JsonDerivedType(typeof(PrivateLinkReplaced), "activity.private_link_replaced")]
[JsonDerivedType(typeof(ScheduleChanged), "activity.schedule_changed")]
[JsonDerivedType(typeof(ParticipantsNotified), "activity.participants_notified")]
[JsonDerivedType(typeof(ParticipantContacted), "activity.participant_contacted")]
[JsonDerivedType(typeof(CallUndone), "activity.call_undone")]
[JsonDerivedType(typeof(RepeatsConverted), "activity.repeats_converted")]
[JsonDerivedType(typeof(MembersInvited), "activity.members_invited")]
[JsonDerivedType(typeof(MemberAnswered), "activity.member_answered")]
[JsonDerivedType(typeof(ActivityNetworkRemoved), "activity.network_removed")]
[JsonDerivedType(typeof(RemovalSeen), "activity.removal_seen")]
[JsonDerivedType(typeof(ActivityCounted), "activity.counted")]
[JsonDerivedType(typeof(ClosingOverruled), "activity.closing_overruled")]
[JsonDerivedType(typeof(ScheduleLost), "activity.schedule_lost")]
[JsonDerivedType(typeof(ScheduleConfirmed), "activity.schedule_confirmed")]
[JsonDerivedType(typeof(OrganisersTold), "activity.organisers_told")]
[JsonDerivedType(typeof(OrganisationsNamed), "activity.organisations_named")]
[JsonDerivedType(typeof(MentionAnswered), "activity.mention_answered")]
[JsonDerivedType(typeof(ActivitySent), "activity.sent")]
[JsonDerivedType(typeof(ActivityDoubted), "activity.doubted")]
[JsonDerivedType(typeof(DayLostWithOffering), "activity.day_lost_with_offering")]
internal abstract record ActivityEvent;

/// <param name="Owner">The centre that proposed it.</param>
/// <param name="Facts">Its description and times.</param>
/// <param name="Seats">The seat pools.</param>
/// <param name="Rules">The rules for giving seats.</param>
/// <param name="At">The time of the proposal.</param>
/// <param name="OfMember">True if the owner is a member organisation.</param>
internal sealed record ActivityProposed(
    OrganisationId Owner,
    ActivityFacts Facts,
    ActivityFormat Format,
    PlannedSeats Seats,
    SeatRules Rules,
    DateTimeOffset At,
    bool? OfMember = null
) : ActivityEvent;

/// <summary>The description was changed. The time can change here only until the activity is public.</summary>
internal sealed record ActivityChanged(ActivityFacts Facts, SeatRules Rules, DateTimeOffset At) : ActivityEvent
{
    /// <summary>True if the place is another. The grain sets it; null in events that hold the place itself.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? HasOtherPlace { get; init; }

    /// <summary>True if it becomes unlisted because its calendar entry has turned private.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool TurnsPrivate { get; init; }

    /// <summary>True if its offering now withholds the address, which held days must not give away.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HidesHeldPlaces { get; init; }
}

internal sealed record OrganisersInvited(ImmutableArray<OrganisationId> Centres) : ActivityEvent;

internal sealed record MembersInvited(ImmutableArray<OrganisationId> Members) : ActivityEvent;

/// <summary>A member that accepts becomes a partner with the role of a co-organiser, until it withdraws.</summary>
internal sealed record MemberAnswered(OrganisationId Member, ConsentState Consent, DateTimeOffset At) : ActivityEvent
{
    /// <summary>True if the owner has removed it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsRemoval { get; init; }
}

/// <summary>The published activity began to name these as partners or as its host, and they are notified.</summary>
internal sealed record OrganisationsNamed(ImmutableArray<OrganisationId> Organisations) : ActivityEvent
{
    /// <summary>What has changed for the host, if it was named before.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public HostChange? Change { get; init; }
}

/// <summary>These organisers get the notice of a change: of a new title, or else of somebody's no.</summary>
internal sealed record OrganisersTold(ImmutableArray<OrganisationId> Organisers, bool HasNewTitle) : ActivityEvent
{
    /// <summary>Who changed the title or said no; null for the operator, and before release 0.11.0.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public OrganisationId? By { get; init; }
}

/// <summary>A partner or a host agreed to be named, or said no.</summary>
internal sealed record MentionAnswered(OrganisationId Organisation, bool Agrees, DateTimeOffset At) : ActivityEvent;

internal sealed record OrganiserAccepted(OrganisationId Centre) : ActivityEvent;

internal sealed record OrganiserDeclined(OrganisationId Centre) : ActivityEvent;

internal sealed record OrganiserWithdrew(OrganisationId Centre) : ActivityEvent
{
    /// <summary>True if the owner has removed it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsRemoval { get; init; }
}

/// <summary>The owner took back the invitation of a centre or a member.</summary>
internal sealed record OrganiserUninvited(OrganisationId Organisation) : ActivityEvent;

/// <summary>Dates were proposed, each with a start and an end.</summary>
internal sealed record DatesOffered(ImmutableArray<PlannedTime> Dates) : ActivityEvent;

/// <summary>A centre answered which dates suit it, identified by their start times.</summary>
internal sealed record DatesAnswered(OrganisationId Centre, ImmutableArray<DateTimeOffset> Suiting) : ActivityEvent;

internal sealed record ActivityConfirmed(DateTimeOffset At) : ActivityEvent
{
    /// <summary>True if no update may announce the activity, now or later.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsQuiet { get; init; }
}

internal sealed record RegistrationOpened(DateTimeOffset At) : ActivityEvent;

/// <summary>
/// Takes back <see cref="RegistrationOpened"/>, while nobody is signed up or because the owner has closed down.
/// </summary>
internal sealed record RegistrationClosed(DateTimeOffset At) : ActivityEvent;

internal sealed record ActivityHeld(DateTimeOffset At) : ActivityEvent
{
    /// <summary>The head count; null if nobody counted.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public HeadCount? Counted { get; init; }

    /// <summary>True if the usual evaluation is to be opened.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool AsksParticipants { get; init; }
}

/// <summary>Heads were counted while days of a course remain. The day is the last one that had begun.</summary>
internal sealed record ActivityCounted(HeadCount Counted, DateOnly Day, DateTimeOffset At) : ActivityEvent;

/// <summary>An organiser said that a day takes place at a centre that is closed that day, or took that back.</summary>
internal sealed record ClosingOverruled(OverruledClosing Closing, bool GoesOn, DateTimeOffset At) : ActivityEvent;

/// <summary>A restore lost a change of time or place.</summary>
internal sealed record ScheduleLost(DateTimeOffset At) : ActivityEvent;

/// <summary>A restore has repeated the cancellation of a day, which returns with this date of the offering.</summary>
internal sealed record DayLostWithOffering(DroppedDate Date, DateTimeOffset At) : ActivityEvent;

/// <summary>An organiser entered time and place again.</summary>
internal sealed record ScheduleConfirmed(DateTimeOffset At) : ActivityEvent;

/// <summary>A program, a list or a calendar has said something new about the activity.</summary>
internal sealed record ActivitySent(SentProgramme Sent) : ActivityEvent;

/// <summary>The calendar that the activity follows no longer confirms it, or does so again.</summary>
internal sealed record ActivityDoubted(bool IsUnconfirmed, DateTimeOffset At) : ActivityEvent;

internal sealed record ActivityReported(DateTimeOffset At) : ActivityEvent;

/// <summary>An organiser asked to publish the report, and findings of personal data held it.</summary>
internal sealed record ReportReviewRequested(OrganisationId Reviewer) : ActivityEvent;

/// <summary>
/// The format, schedule or state changed. The events appended with it hold the effect on registrations.
/// </summary>
/// <param name="To">The new format or state.</param>
/// <param name="Format">The resulting format.</param>
/// <param name="Times">The resulting times.</param>
/// <param name="Programme">The sessions, moved with the start time.</param>
/// <param name="Unanswered">What happens to registrants who do not choose in time.</param>
/// <param name="ReasonHash">The hash of the reason's text.</param>
/// <param name="At">The time of the change.</param>
internal sealed record ActivityReshaped(
    ActivityShape To,
    ActivityFormat Format,
    PlannedTime Times,
    ImmutableArray<ShownSession> Programme,
    Unanswered Unanswered,
    string ReasonHash,
    DateTimeOffset At
) : ActivityEvent
{
    /// <summary>
    /// The organisers that get a task about it: all but the one that made the change. Null if there are none, or if
    /// only the seats changed.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public ImmutableArray<OrganisationId>? Told { get; init; }

    /// <summary>True if the place changed in the same transaction.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasOtherPlace { get; init; }

    /// <summary>
    /// True if <see cref="ParticipantsNotified"/> says who is notified. Before release 0.6.0, everybody was.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsCompared { get; init; }

    /// <summary>The resulting last day for signing up; null keeps it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateOnly? SignUpUntil { get; init; }

    /// <summary>Who made the change; null for the operator, and before release 0.11.0.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public OrganisationId? By { get; init; }

    /// <summary>The program, list or calendar that may take this cancellation back; null for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ProgrammeSender? Sender { get; init; }

    /// <summary>The resulting number of days that a certificate needs; null keeps it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? CertificateAfter { get; init; }

    /// <summary>
    /// If the activity follows its offering: all the days that return with their dates afterwards. Otherwise null.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<DroppedDate>? CancelledWithOffering { get; init; }
}

/// <summary>Coming days differ after an edit, or after a change to the host centre or the offering.</summary>
/// <param name="Told">The organisers that get a task about it.</param>
/// <param name="Revision">
/// The activity's revision afterwards. An edit in the same transaction has raised it already.
/// </param>
/// <param name="Sequence">The same for its number of changes to time, place or format.</param>
/// <param name="At">The time of the change.</param>
/// <param name="IsCorrection">True if only calendars need to know.</param>
internal sealed record ScheduleChanged(
    ImmutableArray<OrganisationId> Told,
    int Revision,
    int Sequence,
    DateTimeOffset At,
    bool IsCorrection = false
) : ActivityEvent
{
    /// <summary>True if people have to go somewhere else.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasOtherPlace { get; init; }

    /// <summary>Who made the change; null for the operator, and before release 0.11.0.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public OrganisationId? By { get; init; }
}

/// <summary>Something differs for these participants, who get an e-mail or a call.</summary>
internal sealed record ParticipantsNotified(
    ImmutableArray<RegistrationId> Registrations,
    ScheduleAspects Aspects,
    bool HasReason,
    DateTimeOffset At
) : ActivityEvent
{
    /// <summary>The days that differ; null in events of releases before 0.7.0.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ChangedDays? Days { get; init; }
}

/// <summary>An organiser has contacted a participant.</summary>
internal sealed record ParticipantContacted(RegistrationId Registration, FollowUpKind Kind) : ActivityEvent;

/// <summary>A call was recorded by mistake, so the participant is to be called about these matters again.</summary>
internal sealed record CallUndone(
    RegistrationId Registration,
    ImmutableArray<FollowUpKind> Kinds,
    ImmutableArray<int> Messages
) : ActivityEvent;

/// <summary>
/// Concealed repeats of earlier releases became registrations of their own. Empty if the activity was over.
/// </summary>
internal sealed record RepeatsConverted(ImmutableArray<ConvertedRepeat> Repeats, DateTimeOffset At) : ActivityEvent;

internal sealed record ConvertedRepeat(RegistrationId Registration, RegistrationState State);

/// <summary>The last format or schedule change got another reason. Nobody is notified.</summary>
internal sealed record ActivityReasonCorrected(string ReasonHash, DateTimeOffset At) : ActivityEvent;

/// <summary>An organiser saw that another one changed the format or schedule, and stays.</summary>
internal sealed record ReshapingSeen(OrganisationId Centre) : ActivityEvent;

/// <summary>The seat pools changed.</summary>
internal sealed record SeatsPlanned(PlannedSeats Seats, DateTimeOffset At) : ActivityEvent;

/// <summary>The seats of all shares became available to everybody.</summary>
internal sealed record SharesReleased : ActivityEvent;

/// <summary>A registration was added, with a seat or at the end of the waiting list.</summary>
/// <param name="Party">The number of people.</param>
/// <param name="ShareOf">The centre whose share of seats it uses.</param>
/// <param name="Waits">True if it is on the waiting list.</param>
/// <param name="RepeatOf">The registration that the same person has already; null for everybody else.</param>
internal sealed record Registered(
    RegistrationId Registration,
    AttendanceMode Mode,
    int Party,
    OrganisationId? ShareOf,
    bool Waits,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] RegistrationId? RepeatOf = null
) : ActivityEvent
{
    /// <inheritdoc cref="Seating.Registration.IsConcealed"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsConcealed { get; init; }

    /// <inheritdoc cref="Seating.Registration.EnteredWith"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public KeyId? EnteredWith { get; init; }

    /// <inheritdoc cref="Seating.Registration.IsAddedLate"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsAddedLate { get; init; }

    /// <summary>A registration that seems to be the same person's.</summary>
    public RegistrationId? DuplicateOf { get; init; }

    /// <summary>True if an earlier release took it on the site or at the desk. It decides nothing.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsFromForm { get; init; }
}

/// <summary>Registrations changed their state, in this order.</summary>
internal sealed record SeatsChanged(ImmutableArray<SeatChange> Changes) : ActivityEvent
{
    /// <summary>The door link with which somebody did it; null for everybody else.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public CheckInLinkKey? Door { get; init; }

    /// <summary>True if the change needs no notification: an e-mail has stated it, or none would arrive.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsMailed { get; init; }
}

/// <summary>The link between registrations and persons was deleted.</summary>
internal sealed record RegistrantsForgotten : ActivityEvent;

/// <summary>The texts of earlier descriptions and programmes were erased.</summary>
/// <param name="Reason">Why. It must not repeat what was erased.</param>
internal sealed record ActivityRedacted(ImmutableArray<string> Hashes, string Reason) : ActivityEvent
{
    /// <summary>Set if only the reason was erased for which this network removed the activity.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public NetworkId? Network { get; init; }

    /// <summary>The starts of the held days that lose their place; null in events of earlier releases.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<DateTimeOffset>? DaysAtErasedPlaces { get; init; }
}

/// <summary>The organisers sent a message to the participants.</summary>
/// <param name="At">When.</param>
internal sealed record ActivityMessageSent(string TextHash, DateTimeOffset At) : ActivityEvent
{
    /// <summary>The participants who were put on the list of calls; null for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<RegistrationId>? ToCall { get; init; }

    /// <summary>True if participants read it on their private pages. Earlier releases only e-mailed some.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsOnOwnPages { get; init; }

    /// <summary>True if its writer chose that people who sign up later read it too.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsForLaterParticipants { get; init; }
}

/// <summary>An organiser made a door link. It replaces the one before.</summary>
internal sealed record CheckInLinkCreated(CheckInLinkKey Key) : ActivityEvent;

/// <summary>The door link was withdrawn.</summary>
internal sealed record CheckInLinkRevoked : ActivityEvent;

/// <summary>
/// An organiser saw a participant's private link. It changes nothing, but what is done with the link looks like the
/// participant's own act.
/// </summary>
internal sealed record PrivateLinkShown(RegistrationId Registration) : ActivityEvent;

/// <summary>
/// A participant's private link was replaced, on request or with a new address. The links themselves are outside of the
/// event log.
/// </summary>
/// <param name="At">Null in events of releases whose participants had no calendar address of their own.</param>
internal sealed record PrivateLinkReplaced(RegistrationId Registration, DateTimeOffset? At = null) : ActivityEvent;

/// <summary>The new state of one registration.</summary>
/// <param name="State">The new state.</param>
/// <param name="OfferUntil">When the offer of its seats expires.</param>
/// <param name="ChooseUntil">Until when the registrant has to choose again.</param>
/// <param name="Goes">True if it moves to the end of the waiting list.</param>
/// <param name="Left">When it was cancelled; null if it was not, and in events of releases before 0.4.0.</param>
/// <param name="Party">The new number of people; null if it did not change.</param>
/// <param name="Days">
/// The days on which they were there, of an activity over several; null if they did not change.
/// </param>
internal sealed record SeatChange(
    RegistrationId Registration,
    RegistrationState State,
    AttendanceMode Mode,
    SeatCause Cause,
    DateTimeOffset? OfferUntil,
    DateTimeOffset? ChooseUntil,
    bool Goes = false,
    DateTimeOffset? Left = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] int? Party = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] ImmutableArray<DateOnly>? Days = null
);

/// <summary>The times as instants, or the period if no dates are set.</summary>
internal sealed record PlannedTime(DateTimeOffset? Starts, DateTimeOffset? Ends, string? Period);

/// <summary>The seat pools, and the instant at which their shares end.</summary>
internal sealed record PlannedSeats(PoolPlan? Physical, PoolPlan? Digital, DateTimeOffset? SharesUntil);

/// <summary>An activity's description, times and programme. Times are instants.</summary>
internal sealed record ActivityFacts(ActivityProfile Profile, PlannedTime Times, ImmutableArray<ShownSession> Programme)
{
    /// <summary>The link of the online meeting. Only digital participants and organisers see it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Meeting { get; init; }

    /// <summary>True if only people with its link find it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsUnlisted { get; init; }

    /// <summary>On how many days somebody has to be there for a certificate; null for one.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? CertificateAfter { get; init; }

    /// <summary>Who meets people at the door.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Welcome { get; init; }

    /// <summary>When it was to start before it was moved; null if it was not moved after people knew.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateTimeOffset? MovedFrom { get; init; }

    /// <summary>The last day for signing up; null if sign-up closes at the start.</summary>
    public DateOnly? SignUpUntil { get; init; }

    public bool Equals(ActivityFacts? other) =>
        other is not null
        && Profile == other.Profile
        && Times == other.Times
        && Programme.SequenceEqual(other.Programme)
        && (Meeting, IsUnlisted, CertificateAfter, Welcome, MovedFrom, SignUpUntil)
            == (
                other.Meeting,
                other.IsUnlisted,
                other.CertificateAfter,
                other.Welcome,
                other.MovedFrom,
                other.SignUpUntil
            );

    public override int GetHashCode() => HashCode.Combine(Profile, Times, Programme.Length);
}

/// <summary>A coordinator removed its network for good.</summary>
internal sealed record ActivityNetworkRemoved(NetworkId Network, string Reason, DateTimeOffset At) : ActivityEvent;

/// <summary>The owner has read why.</summary>
internal sealed record RemovalSeen : ActivityEvent
{
    /// <summary>Set if it was this organisation instead, which has read that it is no longer an organiser.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public OrganisationId? FormerOrganiser { get; init; }
}
