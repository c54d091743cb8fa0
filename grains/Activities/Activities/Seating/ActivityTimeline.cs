namespace NetworkBackend.Activities.Seating;

/// <summary>How far an activity has come, as the rules for seats and attendance need to know it. Pure.</summary>
/// <param name="Facts">Null for an activity that does not exist.</param>
internal sealed record ActivityTimeline(
    ActivityPhase Phase,
    ActivityHaltState HaltState,
    ActivityFacts? Facts,
    Schedule Schedule
)
{
    public PlannedTime Times => Facts?.Times ?? new(Starts: null, Ends: null, Period: null);

    /// <summary>Its days in Norway, if it is on several; else empty.</summary>
    public ImmutableArray<DateOnly> DaysIfMultiDay => Facts is null ? [] : PlannedDays.Of(Facts.Times, Facts.Programme);

    /// <summary>True while it is postponed or cancelled.</summary>
    public bool IsHalted => HaltState != ActivityHaltState.None;

    /// <summary>True while seats and offers can move, also if only organisers can add people.</summary>
    public bool IsGoingAhead => Phase is ActivityPhase.Confirmed or ActivityPhase.Open && !IsHalted;

    /// <summary>True while registration is open to the public.</summary>
    public bool IsRegistrationOpen => Phase == ActivityPhase.Open && !IsHalted;

    /// <summary>True once it has ended, or is marked as held.</summary>
    public bool IsOver(DateTimeOffset now) => Phase >= ActivityPhase.Held || Times.Ends <= now;

    public bool TakesSignUps(DateTimeOffset now) => IsRegistrationOpen && now < PlannedDays.SignUpClosesAt(Facts!);

    /// <summary>True while free seats go to the waiting list.</summary>
    public bool IsAllocatingSeats(DateTimeOffset now) => IsGoingAhead && Schedule.NextDayStart(now) is not null;

    /// <summary>True from the start of the last day on, unless the activity was postponed or cancelled.</summary>
    public bool HasTakenPlace(DateTimeOffset now) =>
        Phase >= ActivityPhase.Held || (!IsHalted && Schedule.HasBegun(now) && Schedule.NextDayStart(now) is null);

    /// <summary>Somebody who has attended one day of a course is still expected on the others.</summary>
    public bool IsExpectedToAttend(Registration registration, DateTimeOffset now) =>
        registration.IsNeitherCancelledNorAttended
        || (registration.State == RegistrationState.Attended && !DaysIfMultiDay.IsEmpty && !HasTakenPlace(now));

    /// <summary>
    /// The days on which a registrant was there; empty for an activity of one day. Attendance that an earlier release
    /// recorded without a day counts for the first.
    /// </summary>
    public ImmutableArray<DateOnly> DaysAttendedBy(Registration registration) =>
        registration switch
        {
            { Days: { IsEmpty: false } days } => days,
            { State: RegistrationState.Attended } when DaysIfMultiDay is [var first, ..] => [first],
            _ => [],
        };
}
