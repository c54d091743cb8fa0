using NetworkBackend.Agendas;
using NetworkBackend.Offerings;

namespace NetworkBackend.Activities;

/// <summary>Works out how an activity differs from what a sender wants, and what changes. Pure.</summary>
internal sealed class ActivityReconciler(
    Activity activity,
    Reconciliation reconciliation,
    WantedActivity wanted,
    DateTimeOffset now
)
{
    private readonly SentProgramme _sent = SentProgramme.Of(reconciliation.Sender, activity.Sent);

    private readonly ImmutableArray<FieldDigest> _digests =
    [
        .. WantedActivityFields.All.DigestsOf(wanted),
        .. TimeDigestsOf(wanted),
    ];

    /// <summary>The fields that the sender has changed since last time, or whose change has waited for a day.</summary>
    public ImmutableArray<ProgrammeField> ChangedBySender
    {
        get
        {
            ImmutableArray<ProgrammeField> changed = [.. _sent.FindChanged(_digests)];
            if (!changed.Contains(ProgrammeField.Times) && Days.ChangesPlannedDay)
            {
                changed = changed.Add(ProgrammeField.Times);
            }

            return wanted.State is { } state && state != _sent.State ? changed.Add(ProgrammeField.State) : changed;
        }
    }

    private WantedDays Days => new(activity.Schedule, wanted, _sent, now);

    /// <summary>Removing the link to another sign-up does not ask for one here, where nobody would look.</summary>
    private bool AsksForSignUpHere => wanted.Seats is not null || wanted.Access == OfferingAccess.SignUp;

    private bool IsHeld => activity.Phase >= ActivityPhase.Held;

    public Refusal? CheckCaller(Caller by)
    {
        if (!by.MayEditFor(reconciliation.Owner))
        {
            return by.Organisation == reconciliation.Owner ? CommonRefusals.NotAnEditor : ActivityRefusals.NotTheOwner;
        }

        var isOfAnotherOwner = activity.Facts is not null && activity.Owner != reconciliation.Owner;
        return isOfAnotherOwner ? ActivityRefusals.NotFound : null;
    }

    public Outcome<NewActivity> ToNewActivity()
    {
        if (wanted.Title is null || wanted.State == WantedState.Ended)
        {
            return ActivityRefusals.NotFound;
        }

        var values = WantedActivityFields.All.ApplyAll(WantedActivityFields.CreateDefaults(), wanted);
        var seats = values.ToSeatPlan();
        return new NewActivity(
            reconciliation.Owner,
            values.Profile,
            values.Format,
            wanted.Time ?? new(Starts: null, Ends: null, Period: null),
            wanted.Sessions ?? [],
            Organisers: [],
            values.Format == ActivityFormat.Hybrid ? seats with { Digital = PoolPlan.Unlimited } : seats,
            SeatRules.Usual,
            values.Meeting
        )
        {
            IsUnlisted = values.IsUnlisted,
        };
    }

    public Decision<ActivityEvent> Create(Caller by, NewActivity proposal, ActivityContext context) =>
        activity
            .Propose(by, proposal, context, now)
            .Then(_ => new ActivitySent(Remember(ChangedBySender)))
            .Then(events =>
                wanted.State == WantedState.Draft
                    ? Decision.AlreadySo
                    : activity.With(events).PublishForSender(by, wanted.Announces, now)
            );

    public ProgrammeComparison Compare()
    {
        var changed = ChangedBySender;
        var hasSignUps = !IsHeld && activity.Seats.All.Values.Any(it => it.IsSeatedOrWaiting);
        var state = CompareState(changed.Contains(ProgrammeField.State));
        var returns =
            state is not null
            && wanted.State != WantedState.Ended
            && ReconciliationPlan.Applies(reconciliation, state, hasSignUps);
        var staysHalted = activity.HaltState != ActivityHaltState.None && !returns;
        var differences = WantedActivityFields
            .All.FindDiffering(ActivityValues.Of(activity), wanted)
            .Select(it => new ProgrammeDifference(
                it,
                IsNew: changed.Contains(it),
                CanChange: !IsHeld && !(staysHalted && it == ProgrammeField.Format)
            ));
        var times = CompareTimes(changed.Contains(ProgrammeField.Times), staysHalted);
        var all = differences.Concat(new[] { times, state }.OfType<ProgrammeDifference>());
        return new([.. all.OrderBy(it => it.Field)], hasSignUps);
    }

    public ReconciliationPlan Plan()
    {
        var changed = ChangedBySender;
        var isRepetition = changed.IsEmpty && reconciliation.Ticked is null or [];
        var plan = isRepetition
            ? ReconciliationPlan.Nothing
            : ReconciliationPlan.Of(reconciliation, Compare(), changed);
        var waitsForDay = reconciliation.Sender == ProgrammeSender.Program && Days.ChangesCancelledDay;
        return waitsForDay ? plan.WithWaiting(ProgrammeField.Times) : plan;
    }

    /// <summary>The answer to a sender that has nothing new to record; otherwise null.</summary>
    public Reconciled? ResultIfUnchanged()
    {
        var plan = Plan();
        var isUnchanged =
            plan.Applied.IsEmpty && ToBookkeepingEvents(plan).IsEmpty && reconciliation.NewExternalId is null;
        return isUnchanged ? plan.ToResult(activity.HaltState != ActivityHaltState.None) : null;
    }

    /// <summary>The edit that gives some fields their wanted values; null if that takes none.</summary>
    public ActivityEdit? ToEdit(ImmutableArray<ProgrammeField> fields)
    {
        if (fields.All(it => it == ProgrammeField.State))
        {
            return null;
        }

        var stored = ActivityValues.Of(activity);
        var values = WantedActivityFields.All.Apply(stored, wanted, fields);
        var profile = values.Profile;
        var hasOtherSeats = (values.Seats, values.Format) != (stored.Seats, stored.Format);
        var change = ActivityChange.None with
        {
            // Null would keep the stored values.
            Profile = profile with
            {
                Price = profile.Price ?? "",
                SignUpUrl = profile.SignUpUrl ?? "",
                Tags = profile.Tags ?? [],
                IsSignUpFull = profile.IsSignUpFull ?? false,
            },
            Meeting = values.Meeting ?? "",
            IsUnlisted = values.IsUnlisted,
            Pools = hasOtherSeats ? values.ToSeatPlan() : null,
            KeptShares = [AttendanceMode.Physical, AttendanceMode.Digital],
        };
        return new(fields.Contains(ProgrammeField.Times) ? Days.AddTo(change) : change, values.Format, Reason: "");
    }

    /// <summary>The events of a plan. <see cref="OrganiserCommandChecks"/> come after, and notify once.</summary>
    public Decision<ActivityEvent> Decide(
        ReconciliationPlan plan,
        StoredText reason,
        ActivityContext context,
        OrganiserCommandChecks checks
    )
    {
        var by = checks.By;
        var state = plan.Applied.Contains(ProgrammeField.State) ? wanted.State : null;
        var edit = ToEdit(plan.Applied);
        var resumes = state is WantedState.Published or WantedState.Draft;
        var resumed = resumes ? activity.ResumeForSender(by, edit?.Change.Time, reason, now) : Decision.AlreadySo;
        var changed = resumed.Then(Edit).Then(FollowSignUp).Then(ChangeState);
        return changed.Then(_ => ToBookkeepingEvents(plan)).Storing(reason);

        Decision<ActivityEvent> Edit(ImmutableArray<ActivityEvent> events) =>
            edit is null ? Decision.AlreadySo : activity.With(events).EditForSender(edit, reason, context, checks, now);

        Decision<ActivityEvent> FollowSignUp(ImmutableArray<ActivityEvent> events) =>
            plan.Applied.Any(it => it is ProgrammeField.Access or ProgrammeField.SignUpUrl or ProgrammeField.Seats)
                ? activity.With(events).FollowWayToJoin(by, AsksForSignUpHere, now)
                : Decision.AlreadySo;

        Decision<ActivityEvent> ChangeState(ImmutableArray<ActivityEvent> events) =>
            state switch
            {
                WantedState.Ended => activity.With(events).CancelForSender(by, reconciliation.Sender, reason, now),
                WantedState.Published => activity.With(events).PublishForSender(by, wanted.Announces, now),
                _ => Decision.AlreadySo,
            };
    }

    /// <summary>The events that only remember what was sent, and whether people should ring first.</summary>
    private ImmutableArray<ActivityEvent> ToBookkeepingEvents(ReconciliationPlan plan)
    {
        var wasUnconfirmed = activity.ScheduleDoubts.IsUnconfirmed;
        var isUnconfirmed = plan.LeavesUnconfirmed(reconciliation, wasUnconfirmed);

        // A withdrawn day must not return with a cancelled course, although the sender's times wait.
        var withdrawsOtherDays = !Days.Withdrawn.SequenceEqual(_sent.WithdrawnDays ?? []);
        var hasNews = !plan.Settled.IsEmpty || withdrawsOtherDays;
        ImmutableArray<ActivityEvent> events = hasNews ? [new ActivitySent(Remember(plan.Settled))] : [];
        return isUnconfirmed == wasUnconfirmed ? events : events.Add(new ActivityDoubted(isUnconfirmed, now));
    }

    private static IEnumerable<FieldDigest> TimeDigestsOf(WantedActivity wanted) =>
        wanted.Time is null ? [] : [WantedFields.DigestOf(ProgrammeField.Times, new { wanted.Time, wanted.Sessions })];

    /// <summary>Staff who postpone an activity give it its new date, so the sender's change does not wait for them.</summary>
    private ProgrammeDifference? CompareTimes(bool isChanged, bool staysHalted)
    {
        var days = Days;
        var isNew = isChanged && activity.HaltState != ActivityHaltState.Postponed;
        return days.Differs ? new(ProgrammeField.Times, isNew, !IsHeld && !staysHalted && days.CanApply) : null;
    }

    /// <summary>By itself, a sender takes back only its own cancellation, and publishes only its own draft.</summary>
    private ProgrammeDifference? CompareState(bool isChanged)
    {
        var isOwnCancellation = activity.CancelledBy == reconciliation.Sender;
        var hasBegun = activity.IsPublic && activity.Schedule.HasBegun(now);

        // A program that has adopted a draft of staff is told that it waits for them.
        var isDraftOfStaff = !activity.IsPublic && _sent.State != WantedState.Draft;
        var waitsForStaff = isDraftOfStaff && reconciliation.Sender == ProgrammeSender.Program;
        return (wanted.State, activity.HaltState) switch
        {
            (WantedState.Published, ActivityHaltState.None) when waitsForStaff => Difference(
                isChanged,
                canChange: false
            ),
            (WantedState.Ended, ActivityHaltState.None) => Difference(isChanged, canChange: !hasBegun),
            (WantedState.Ended, ActivityHaltState.Postponed) => Difference(isChanged, canChange: true),
            (WantedState.Published, ActivityHaltState.None) when !activity.IsPublic => Difference(
                isChanged && _sent.State == WantedState.Draft,
                canChange: true
            ),
            (WantedState.Published, not ActivityHaltState.None) => Difference(
                isChanged && isOwnCancellation,
                canChange: !hasBegun || Days.Differs
            ),
            (WantedState.Draft, ActivityHaltState.Cancelled) when !activity.IsPublic => Difference(
                isChanged && isOwnCancellation,
                canChange: true
            ),
            _ => null,
        };

        ProgrammeDifference Difference(bool isNew, bool canChange) =>
            new(ProgrammeField.State, isNew, canChange && !IsHeld);
    }

    private SentProgramme Remember(ImmutableArray<ProgrammeField> fields)
    {
        var hasTimes = fields.Contains(ProgrammeField.Times);
        return _sent.WithDigests(_digests, fields) with
        {
            State = fields.Contains(ProgrammeField.State) ? wanted.State : _sent.State,
            Days = hasTimes ? WantedDays.DaysOf(wanted) : _sent.Days,
            WithdrawnDays = WantedFields.NullIfEmpty(Days.Withdrawn),
            Sessions = hasTimes ? WantedFields.NullIfEmpty(Days.SettledSessions) : _sent.Sessions,
        };
    }
}
