using NetworkBackend.Deadlines;

namespace NetworkBackend.Activities;

/// <summary>Edits that say what the times, format and programme are to be.</summary>
internal sealed partial record Activity
{
    /// <summary>An edit, and the change of format or schedule that it implies: all is recorded, or nothing.</summary>
    public Decision<ActivityEvent> EditAndReschedule(
        long? basedOn,
        ActivityEdit edit,
        string reasonHash,
        ActivityContext context,
        OrganiserCommandChecks checks,
        DateTimeOffset now
    )
    {
        var by = checks.By;
        var refusal = CheckIsOrganiser(by) ?? CheckRevision(basedOn) ?? CheckShapeInput(ToShapeChange(edit));
        if (refusal is not null)
        {
            return refusal;
        }

        edit = edit with { Change = ScheduleEdits.FillOmitted(Schedule, edit.Change, now) };
        var schedule = ScheduleEdits.Apply(Schedule, edit.Change, now);
        if (!IsFormatOrScheduleChangedBy(edit, schedule.Value))
        {
            var isReasonLost = edit.Reason.Length > 0 && reasonHash != ReasonHash;
            return Edit(by, basedOn, edit.Change, context, now)
                .WithFallbackRefusal(isReasonLost ? ActivityRefusals.ReasonWithoutChange : null);
        }

        var rest = edit.Change with { Time = null, Pools = SeatsLeftByScheduleChange(edit) };
        var decision = ChangeScheduleForEdit(by, edit, schedule, reasonHash, now)
            .Then(events => With(events).ApplyRemainingEdit(by, rest, context, now))
            .WithFallbackRefusal(CheckVenueExists(context.IsVenueMissing))
            .Then(events => InviteMembers(events, rest.InviteMembers, context));
        var withNotices = checks.EnforceAndAddNotifications(this, decision, now).Events;
        return decision.WithFallbackRefusal(CheckReasonIsGiven(withNotices, edit.Reason));
    }

    private ScheduleChange ToShapeChange(ActivityEdit edit)
    {
        var shape = (edit.Format ?? Format) switch
        {
            ActivityFormat.Digital => ActivityShape.Digital,
            ActivityFormat.Hybrid => ActivityShape.Hybrid,
            _ => ActivityShape.Physical,
        };
        var time = edit.Change.Time;
        return new(shape, Physical: null, Digital: null, time?.Starts, time?.Ends, Unanswered.Keep, edit.Reason);
    }

    private bool IsFormatChangedBy(ActivityEdit edit) => edit.Format is { } format && format != Format;

    public bool IsPlaceChangedBy(ActivityChange change)
    {
        var stored = Facts!.Profile;
        var profile = change.ProfileFrom(stored) ?? stored;
        return !change.IsPlaceCorrection && (profile.Place, profile.Location) != (stored.Place, stored.Location);
    }

    /// <param name="after">
    /// The facts with the edit's schedule; null if that is invalid, which an edit refuses too.
    /// </param>
    private bool IsFormatOrScheduleChangedBy(ActivityEdit edit, ActivityFacts? after)
    {
        if (IsFormatChangedBy(edit))
        {
            return true;
        }

        if (after is null || Phase >= ActivityPhase.Held)
        {
            return false;
        }

        var hasOtherTimes = edit.Change.Time is not null && after.Times != Times;
        var hasOtherDays = !PlannedDays.MeetingDays(after.Times, after.Programme).SequenceEqual(Schedule.MeetingDays);
        var isExplained = edit.Reason.Length > 0 && HaltState == ActivityHaltState.None;
        var hasPublicTime = IsPublic && Times.Starts is not null;
        return (hasOtherTimes && hasPublicTime)
            || (isExplained && (hasOtherTimes || hasOtherDays || IsPlaceChangedBy(edit.Change)));
    }

    private Decision<ActivityEvent> ChangeScheduleForEdit(
        Caller by,
        ActivityEdit edit,
        Outcome<ActivityFacts> schedule,
        string reasonHash,
        DateTimeOffset now
    )
    {
        // A website that sends its programme every night must not bring back what staff have called off.
        if (HaltState != ActivityHaltState.None)
        {
            return ActivityRefusals.IsHalted;
        }

        if (!schedule.Succeeded)
        {
            return schedule.Refusal;
        }

        var facts = schedule.Value;
        var needsComingDay = Phase == ActivityPhase.Open && IsFormatChangedBy(edit);
        var refusal = ScheduleEdits.CheckMove(Schedule, facts, needsComingDay, now) ?? CheckTextLimits(facts);
        if (refusal is not null)
        {
            return refusal;
        }

        var (seats, seatsRefusal) = edit.Change.Pools is { } pools
            ? ActivityInputValidation.ParseSeats(pools, CurrentSeatPlan, edit.Change.KeptShares)
            : (CurrentSeatPlan, null);
        if (seats is null)
        {
            return seatsRefusal!;
        }

        var movedStart = ScheduleEdits.FindStartIfWhollyMoved(Schedule, facts, now);
        var shape = ToShapeChange(edit) with { Starts = movedStart is null ? null : new Moment(movedStart, null) };
        if (IsFormatChangedBy(edit))
        {
            // The seats of a mode that ends can have been sent back unchanged.
            shape = shape with
            {
                Physical = seats.Physical == CurrentSeatPlan.Physical ? null : seats.Physical,
                Digital = seats.Digital == CurrentSeatPlan.Digital ? null : seats.Digital,
            };
        }

        var hasOtherPlace = IsPlaceChangedBy(edit.Change);
        return new ScheduleChangeRules(this, by, reasonHash, now).DecideEvents(
            shape,
            facts,
            hasOtherPlace,
            seats.SharesUntil
        );
    }

    /// <summary>
    /// A new format takes its seats with it. Other seats change as in any edit, which costs nobody theirs.
    /// </summary>
    private SeatPlan? SeatsLeftByScheduleChange(ActivityEdit edit) =>
        IsFormatChangedBy(edit) && edit.Change.Pools is { } pools
            ? pools with
            {
                Physical = null,
                Digital = null,
            }
            : edit.Change.Pools;
}
