using NetworkBackend.Changes;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Networks;
using NetworkBackend.StaffTasks;
using NetworkBackend.Updates;

namespace NetworkBackend.Activities;

/// <summary>An activity as returned to a caller.</summary>
/// <param name="Revision">
/// Increases when the activity changes, but not with registrations. Edits are based on it.
/// </param>
/// <param name="Owner">The centre that proposed it.</param>
/// <param name="Profile">Its description.</param>
/// <param name="Format">On site, online or both.</param>
/// <param name="Starts">Start time, if known.</param>
/// <param name="Ends">End time, if known.</param>
/// <param name="Period">The period, while exact times are not known.</param>
/// <param name="Programme">Its sessions.</param>
/// <param name="Organisers">The owner and all invited centres; outsiders see only those that accepted.</param>
/// <param name="Pools">Its seats, one entry for each attendance mode that it has.</param>
/// <param name="Rules">How seats are assigned.</param>
/// <param name="Reason">The reason for its last format or schedule change.</param>
/// <param name="Changed">When it was last changed, not counting registrations.</param>
/// <param name="Sequence">
/// The number of changes to time, place or format since it was confirmed.
/// </param>
/// <param name="Dated">The start time, or the start of the period; the sort key of lists.</param>
/// <param name="IsFull">True if the view includes the fields that only organisers see.</param>
/// <param name="Meeting">The URL of the online meeting, for organisers.</param>
[GenerateSerializer, Immutable, Alias("activity-view")]
public sealed partial record ActivityView(
    ActivityId Id,
    int Revision,
    ActivityState State,
    OrganisationId Owner,
    ActivityProfile Profile,
    ActivityFormat Format,
    DateTimeOffset? Starts,
    DateTimeOffset? Ends,
    string? Period,
    ImmutableArray<ShownSession> Programme,
    ImmutableArray<CentreConsent> Organisers,
    ImmutableArray<PoolView> Pools,
    SeatRules Rules,
    string? Reason,
    DateTimeOffset Created,
    DateTimeOffset Changed,
    int Sequence,
    DateTimeOffset Dated,
    bool IsFull,
    string? Meeting = null
)
{
    /// <summary>Its changes, as the API reports them.</summary>
    public static ChangedThing Changes { get; } =
        new(
            "activity",
            "/v1/activities/{id}",
            "activity.changed",
            "activity.confirmed",
            "activity.held",
            "activity.opened",
            "activity.reported",
            "activity.reshaped"
        );

    /// <summary>Proposed dates, for organisers and invited centres, until it is confirmed.</summary>
    [Id(0)]
    public ImmutableArray<DateOption> Dates { get; init; } = [];

    /// <summary>True if only people with its link find it, and organisers.</summary>
    [Id(1)]
    public bool IsUnlisted { get; init; }

    /// <summary>On how many days somebody has to be there for a certificate; null for one.</summary>
    [Id(2)]
    public int? CertificateAfter { get; init; }

    /// <summary>Its days in Norway, if it is on several; else empty.</summary>
    [Id(3)]
    public ImmutableArray<DateOnly> Days { get; init; } = [];

    /// <summary>Who meets people at the door.</summary>
    [Id(4)]
    public string? Welcome { get; init; }

    /// <summary>When it was to start before it was moved; null if it was not moved after people knew.</summary>
    [Id(5)]
    public DateTimeOffset? MovedFrom { get; init; }

    /// <summary>The last day for signing up, if staff have set one.</summary>
    [Id(6)]
    public DateOnly? SignUpUntil { get; init; }

    /// <summary>When sign-up closes for the public; null while it has no times.</summary>
    [Id(7)]
    public DateTimeOffset? SignUpCloses { get; init; }

    /// <summary>When its last day begins. Until then people can leave, and the waiting list moves.</summary>
    [Id(8)]
    public DateTimeOffset? LastStart { get; init; }

    /// <summary>Days that were held or dropped before it changed; null for none.</summary>
    [Id(9)]
    public CourseHistory? History { get; init; }

    /// <summary>When it meets, if its programme has several days; otherwise empty.</summary>
    [Id(30)]
    public ImmutableArray<CourseDay> CourseDays { get; init; } = [];

    /// <summary>True if the public can sign up, here or at <see cref="ActivityProfile.SignUpUrl"/>.</summary>
    public bool TakesSignUps(DateTimeOffset now)
    {
        var hasClosed = (SignUpCloses ?? Starts) <= now || IsOver(now);
        return HasOpenedSignUp() && !hasClosed && !IsFullElsewhere();
    }

    /// <summary>True if people sign up on another website, which has no seats left.</summary>
    public bool IsFullElsewhere() => HasOpenedSignUp() && Profile is { SignUpUrl: not null, IsSignUpFull: true };

    /// <summary>True if sign-up was opened, here or elsewhere, also if its deadline has passed.</summary>
    public bool HasOpenedSignUp() =>
        State is ActivityState.Open or ActivityState.Full
        || (State == ActivityState.Confirmed && Profile.SignUpUrl is not null);

    /// <summary>True if organisers can add people, which they can until the names are erased.</summary>
    public bool TakesEntries(DateTimeOffset now) =>
        State is not (ActivityState.Proposed or ActivityState.Postponed or ActivityState.Cancelled)
        && now < Ends?.AddDays(Rules.RetentionDays);

    /// <summary>The day that it is, of an activity over several.</summary>
    /// <param name="local">The local time in Norway.</param>
    public DateOnly DayAt(DateTime local) => DayAt(Days, local);

    /// <summary>
    /// The day that it is: the last one that has begun or, before the activity, the first. Until five in the morning it
    /// is still the day before.
    /// </summary>
    /// <param name="days">The days, at least one.</param>
    /// <param name="local">The local time in Norway.</param>
    public static DateOnly DayAt(ImmutableArray<DateOnly> days, DateTime local) =>
        days.Where(it => it <= DateOnly.FromDateTime(local - Night)).DefaultIfEmpty(days[0]).Last();

    /// <summary>How long after midnight it is still the night of the day before.</summary>
    public static TimeSpan Night { get; } = TimeSpan.FromHours(5);

    /// <summary>How long before the start the first people come.</summary>
    public static TimeSpan Arrival { get; } = TimeSpan.FromHours(3);

    /// <summary>
    /// The member organisations that own it or have accepted; for those concerned, all that were invited.
    /// </summary>
    [Id(10)]
    public ImmutableArray<CentreConsent> Members { get; init; } = [];

    /// <summary>The networks that coordinators removed from it. Only for its owner, and not in lists.</summary>
    [Id(11)]
    public ImmutableArray<NetworkRemoval> Removals { get; init; } = [];

    /// <summary>What it stores about whether people should ring first.</summary>
    [Id(12)]
    public ActivityDoubts Doubts { get; init; } = ActivityDoubts.None;

    /// <summary>The partners and hosts that have said no. Of these, only a commissioner stays in the profile.</summary>
    [Id(20)]
    public ImmutableArray<OrganisationId> Declined { get; init; } = [];

    /// <summary>What others have done that the caller's organisation has not noted yet; empty in lists.</summary>
    [Id(45)]
    public ImmutableArray<TaskEvent> UnseenEvents { get; init; } = [];

    /// <summary>
    /// The time of its last entry in the change log, which also covers its organisers and whether it is full. Only in
    /// the agenda's lists.
    /// </summary>
    [Id(70)]
    public DateTimeOffset? LastPublicChange { get; init; }

    /// <summary>
    /// The participants who are told: in the first answer to an edit with a <see cref="ActivityChange.Shape"/>, and in
    /// the answer to a message.
    /// </summary>
    [Id(21)]
    public ImmutableArray<AffectedParticipant> Told { get; init; } = [];

    /// <summary>The head count; null if nobody has counted, and in lists.</summary>
    [Id(31)]
    public HeadCount? Counted { get; init; }

    /// <summary>The end of its period; null if it has exact times.</summary>
    [Id(32)]
    public DateTimeOffset? PeriodEnds { get; init; }

    /// <summary>What the caller can do now. Only <see cref="IActivityGrain.GetWithActions"/> fills it.</summary>
    [Id(46)]
    public ImmutableArray<ActivityAction> Actions { get; init; } = [];

    /// <summary>The days of a course that the caller can cancel singly. Filled with <see cref="Actions"/>.</summary>
    [Id(47)]
    public ImmutableArray<DateOnly> CancellableDays { get; init; } = [];

    /// <summary>
    /// The changes of format or schedule since it was published, oldest first. Only
    /// <see cref="IActivityGrain.GetWithScheduleHistory"/> fills it.
    /// </summary>
    [Id(49)]
    public ImmutableArray<PastScheduleChange> ScheduleHistory { get; init; } = [];

    /// <summary>What <see cref="Reason"/> explains; null if nothing has changed since publication, and in lists.</summary>
    [Id(48)]
    public LastScheduleChange? LastShapeChange { get; init; }

    /// <summary>True if <see cref="Actions"/> has the action.</summary>
    public bool Allows(ActivityAction action) => Actions.Contains(action);

    /// <summary>True if it is marked as held, or has ended without being cancelled or postponed.</summary>
    public bool IsOver(DateTimeOffset now) =>
        State switch
        {
            ActivityState.Held or ActivityState.Reported => true,
            ActivityState.Confirmed or ActivityState.Open or ActivityState.Full => (Ends ?? PeriodEnds) <= now,
            _ => false,
        };

    /// <summary>The partners that the public reads of.</summary>
    public ImmutableArray<ActivityPartner> ShownPartners() =>
        Profile.Partners.RemoveAll(it => Declined.Contains(it.Id));

    /// <summary>Centres and members, the owner first. Only <see cref="Organisers"/> can see participants.</summary>
    public ImmutableArray<CentreConsent> OrganisersAndMembers() => [.. Organisers.UnionBy(Members, it => it.Id)];
}

/// <summary>How many people attended, as counted by an organiser.</summary>
/// <param name="Physical">On site; null if not counted.</param>
/// <param name="Digital">Online; null if not counted.</param>
[GenerateSerializer, Immutable, Alias("head-count")]
public sealed partial record HeadCount(int? Physical, int? Digital)
{
    /// <summary>The count of one attendance mode; null if not counted.</summary>
    public int? Of(AttendanceMode mode) => mode == AttendanceMode.Physical ? Physical : Digital;
}

/// <summary>A proposed date of an activity.</summary>
/// <param name="Suits">The centres that are available then.</param>
[GenerateSerializer, Immutable, Alias("date-option")]
public sealed partial record DateOption(
    DateTimeOffset Starts,
    DateTimeOffset Ends,
    ImmutableArray<OrganisationId> Suits
);

/// <summary>A session of the programme, with its times as instants.</summary>
/// <param name="Track">The parallel track that it belongs to.</param>
[GenerateSerializer, Immutable, Alias("shown-session")]
public sealed partial record ShownSession(
    DateTimeOffset Starts,
    DateTimeOffset Ends,
    [Text(300, ErasedBy.Redaction, Public = true, Searched = true)] string Title,
    [Text(100, ErasedBy.Redaction, Public = true)] string? Track,
    [Text(100, ErasedBy.Redaction, Public = true)] string? Room,
    ImmutableArray<ProgrammeSpeaker> Speakers
);

/// <summary>A past format or schedule change.</summary>
/// <param name="To">The new format or status.</param>
/// <param name="At">When it was changed.</param>
/// <param name="Reason">The reason; null if it was redacted.</param>
[GenerateSerializer, Immutable, Alias("past-shape")]
public sealed partial record PastScheduleChange(ActivityShape To, DateTimeOffset At, string? Reason);

/// <summary>The state of an activity, and the caller's relation to it.</summary>
/// <param name="HasBegun">True from the start time on, unless it is postponed or cancelled.</param>
/// <param name="IsOrganiser">True for staff of the organisers, but not of centres that have yet to accept.</param>
/// <param name="NotArranging">The refusal for callers who may not organise it; null if the caller may.</param>
/// <param name="Seat">The caller's own registration, if it has a seat.</param>
/// <param name="Language">The language of its description.</param>
/// <param name="Dated">The start time, or the start of the period.</param>
/// <param name="IsPublic">True if everybody may see it.</param>
[GenerateSerializer, Immutable, Alias("activity-standing")]
public sealed partial record ActivityAccess(
    ActivityState State,
    bool HasBegun,
    bool IsOrganiser,
    Refusal? NotArranging,
    RegistrationId? Seat,
    string Language,
    DateTimeOffset Dated,
    bool IsPublic = false
)
{
    /// <summary>True if only people with its link find it.</summary>
    [Id(0)]
    public bool IsUnlisted { get; init; }

    /// <summary>True if everybody finds it.</summary>
    public bool IsListed => IsPublic && !IsUnlisted;

    /// <summary>True if a service asked for the activity, to hear what its users say.</summary>
    [Id(1)]
    public bool IsCommissioned { get; init; }

    /// <summary>
    /// The other sign-ups of the person who has <see cref="Seat"/>. Never shown: others can have made them.
    /// </summary>
    [Id(2)]
    public ImmutableArray<RegistrationId> OtherSignUps { get; init; } = [];

    /// <summary>The organisation for which the caller would publish its report.</summary>
    [Id(3)]
    public OrganisationId Publisher { get; init; }

    /// <summary>True after it has taken place.</summary>
    public bool WasHeld => State is ActivityState.Held or ActivityState.Reported;

    /// <summary>True when its minutes are public.</summary>
    public bool IsReported => State == ActivityState.Reported;
}
