using NetworkBackend.Activities.Seating;
using NetworkBackend.Agendas;
using NetworkBackend.Deadlines;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Offerings;

namespace NetworkBackend.Activities;

/// <summary>Changes of the format or schedule, with their effect on all registrations.</summary>
internal sealed partial record Activity
{
    /// <inheritdoc cref="IActivityEditing.ChangeFormatScheduleOrCancel"/>
    public Decision<ActivityEvent> ChangeFormatScheduleOrCancel(
        Caller by,
        long? basedOn,
        ScheduleChange change,
        StoredText reason,
        VenueLookup venues,
        DateTimeOffset now
    )
    {
        var explained = change with { Reason = reason.Body };
        var isVenueMissing = IsVenueMissing(change.Location, venues);
        return DecideScheduleChange(by, basedOn, explained, reason.Hash, now, venues, isVenueMissing).Storing(reason);
    }

    /// <summary>
    /// Changes the format or schedule, and in the same events the state of each affected registration. No registration
    /// is lost.
    /// </summary>
    /// <param name="basedOn">The revision that the change is based on.</param>
    /// <param name="change">The requested change.</param>
    /// <param name="reasonHash">The hash of the reason's text.</param>
    /// <param name="venues">The centres that can be venues, if the place may change.</param>
    /// <param name="isVenueMissing">True if a centre that is newly named as the venue does not exist.</param>
    public Decision<ActivityEvent> DecideScheduleChange(
        Caller by,
        long? basedOn,
        ScheduleChange change,
        string reasonHash,
        DateTimeOffset now,
        VenueLookup? venues = null,
        bool isVenueMissing = false
    ) => new ScheduleChangeRules(this, by, reasonHash, now).Decide(basedOn, change, venues, isVenueMissing);

    /// <summary>An edit together with the format, state and schedule: all of it is recorded, or nothing.</summary>
    public Decision<ActivityEvent> EditWithScheduleChange(
        Caller by,
        long? basedOn,
        ActivityChange change,
        ScheduleChange shape,
        string reasonHash,
        ActivityContext context,
        DateTimeOffset now
    ) => new ScheduleChangeRules(this, by, reasonHash, now).DecideWithEdit(basedOn, change, shape, context);

    public Refusal? CheckShapeInput(ScheduleChange change)
    {
        // A website that only corrects a time must not bring back an activity that staff have called off.
        if (change.KeepsFormat && HaltState != ActivityHaltState.None)
        {
            return ActivityRefusals.ShapeRequired;
        }

        // The days of a course follow its start, and must stay within the calendar.
        var ofDays = change.Days.SelectMany(it => new[] { it.Starts, it.Ends });
        Moment?[] times = [change.Starts, change.Ends, change.AddedDay?.Starts, .. ofDays];
        var isMistyped = times.Select(it => it?.Local?.Year ?? it?.Instant?.Year).Any(year => year is < 1000 or > 9000);
        return isMistyped ? ActivityRefusals.MistypedYear : ScheduleChangeFields.All.Check(change);
    }

    /// <summary>It stays open once people have signed up, who may want to sign up again or bring others.</summary>
    public Decision<ActivityEvent> CloseUnneededRegistration(DateTimeOffset now)
    {
        var isNeeded =
            Facts!.Profile.Access is null or OfferingAccess.SignUp
            || Seats.All.Values.Any(it => it.State != RegistrationState.Cancelled);
        return Phase == ActivityPhase.Open && !isNeeded ? new RegistrationClosed(now) : Decision.AlreadySo;
    }

    public Decision<ActivityEvent> ApplyRemainingEdit(
        Caller by,
        ActivityChange change,
        ActivityContext context,
        DateTimeOffset now
    )
    {
        var rest = change with { Programme = change.Time is null ? null : change.Programme };
        var edited = ChangeFactsSeatsAndRules(by, basedOn: null, rest, context, now);
        if (edited.Refusal is not null || change.Programme is null || edited.Events.Any(it => it is ActivityChanged))
        {
            return edited;
        }

        // The shape has brought the new programme, but versions and erasure go by this event.
        return edited.Then(_ => new ActivityChanged(Facts!, SeatRules, now));
    }

    public static AttendanceMode OppositeMode(AttendanceMode mode) =>
        mode == AttendanceMode.Physical ? AttendanceMode.Digital : AttendanceMode.Physical;
}
