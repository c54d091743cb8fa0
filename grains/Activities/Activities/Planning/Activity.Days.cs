using NetworkBackend.Activities.Access;
using NetworkBackend.Activities.Seating;
using NetworkBackend.Agendas;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Activities;

/// <summary>Cancelling and restoring single days, and exempting them from a closing.</summary>
internal sealed partial record Activity
{
    /// <inheritdoc cref="IActivityDays.CancelOrRestoreDays"/>
    public Decision<ActivityEvent> CancelOrRestoreDays(
        Caller by,
        DayChange change,
        StoredText reason,
        DroppedDays dropped,
        DateTimeOffset now
    )
    {
        if (change.IsCancelled)
        {
            return CancelDays(by, change.Days, reason, now).Storing(reason);
        }

        return dropped.IsOutdatedBy(this)
            ? ActivityRefusals.StaleRevision(Revision)
            : RestoreDays(by, change.Days, reason, dropped.Days, now).Storing(reason);
    }

    public Decision<ActivityEvent> CancelDays(
        Caller by,
        ImmutableArray<DateOnly> days,
        StoredText reason,
        DateTimeOffset now
    )
    {
        if (CheckIsOwnersEditor(by) is { } refusal)
        {
            return refusal;
        }

        var meetings = MeetingDaysOrPeriod();
        var cancelled = meetings.RemoveAll(it => it.Ends <= now || !days.Contains(it.Day));
        if (cancelled.IsEmpty || HaltState != ActivityHaltState.None)
        {
            return Decision.AlreadySo;
        }

        if (cancelled.Any(it => AttendanceOn(it.Day, now) > 0))
        {
            return ActivityRefusals.DayWasHeld;
        }

        var change =
            cancelled.Length == meetings.Length
                ? ShapeChangeTo(ActivityShape.Cancelled, reason.Body)
                : ShapeChangeTo(CurrentShape, reason.Body) with
                {
                    Days = [.. cancelled.Select(it => new DayMove(it.Day, Starts: null))],
                };
        return DecideScheduleChange(by, basedOn: null, change, reason.Hash, now);
    }

    public Decision<ActivityEvent> RestoreDays(
        Caller by,
        ImmutableArray<DateOnly> days,
        StoredText reason,
        ImmutableArray<RestorableDay> dropped,
        DateTimeOffset now
    )
    {
        if (CheckIsOwnersEditor(by) is { } refusal)
        {
            return refusal;
        }

        var meetings = MeetingDaysOrPeriod();
        var missingDays = days.Except(meetings.Select(it => it.Day)).Count();
        var change = ShapeChangeTo(Enum.Parse<ActivityShape>(Format.ToString()), reason.Body);
        return HaltState switch
        {
            ActivityHaltState.None when missingDays == 0 => Decision.AlreadySo,
            ActivityHaltState.None when dropped.Any(it => IsWithdrawnBySender(Oslo.DayOf(it.Day.Starts))) =>
                ActivityRefusals.WrongDays,
            ActivityHaltState.None when missingDays == dropped.Length => AddDaysAgain(
                by,
                dropped,
                change,
                reason.Hash,
                now
            ),
            ActivityHaltState.None => ActivityRefusals.WrongDays,
            ActivityHaltState.Cancelled => ResumeWithDays(by, days, change, reason.Hash, now),
            _ => ActivityRefusals.IsHalted,
        };
    }

    /// <inheritdoc cref="IActivityDays.ExemptFromClosing"/>
    public Decision<ActivityEvent> ExemptFromClosing(Caller by, ClosingExemption request, DateTimeOffset now)
    {
        if (CheckIsOwnersEditor(by) is { } refusal)
        {
            return refusal;
        }

        // A cancelled evening is exempted before it returns, so that its participants get one message.
        var coming = MeetingDaysOrPeriod().Where(it => it.Ends > now).Select(it => it.Day);
        var dropped = (CourseHistory?.Dropped ?? []).Select(it => it.Day);
        return request
            .Days.Intersect(coming.Concat(dropped))
            .Select(day => new OverruledClosing(Owner, day))
            .Except(ScheduleDoubts.Overruled)
            .Select(it => new ClosingOverruled(it, GoesOn: true, now))
            .ToImmutableArray<ActivityEvent>();
    }

    /// <summary>Asks the decisions, so that no page needs a copy of a rule.</summary>
    public ActivityDayView ViewOfDay(Caller by, DateOnly day, RestorableDay? dropped, DateTimeOffset now)
    {
        var anyReason = StoredTextFactory.FromBody("text");
        var cancellation = CancelDays(by, [day], anyReason, now);
        var restoration = RestoreDays(by, [day], anyReason, dropped is null ? [] : [dropped], now);
        var isCancelled = HaltState == ActivityHaltState.Cancelled || !MeetingDaysOrPeriod().Any(it => it.Day == day);
        var isUncounted = Reporting.HeadCount is null && PoolViews.Of(this) is [{ Attended: 0 }];
        return new(IsOrganiserOrInvitee(by) ? AttendanceOn(day, now) : null)
        {
            CanCancel = !cancellation.Events.IsDefaultOrEmpty,
            CanRestore = !restoration.Events.IsDefaultOrEmpty && !IsWithdrawnBySender(day),
            IsCancelledBySender = isCancelled && IsWithdrawnBySender(day),
            LosesSessions = dropped is { LosesSessions: true },
            NeedsCount =
                isUncounted && Schedule.IsPast(now) && this.RecordAsHeld(by, basedOn: null, now).Refusal is null,
            CanReadParticipants = new ParticipantAccess(this, by).CanReadParticipants,
        };
    }

    /// <summary>A day that staff restore or cancel themselves no longer returns with the offering's date.</summary>
    private ImmutableArray<DroppedDate>? DaysCancelledWithOfferingAfter(ActivityReshaped reshaped)
    {
        var planned = PlannedDays.MeetingDays(reshaped.Times, reshaped.Programme).Select(it => it.Day);
        var days = reshaped.CancelledWithOffering
            ?? ScheduleDoubts.CancelledWithOffering?.RemoveAll(it => planned.Contains(it.Day));
        return days is [_, ..] ? days : null;
    }

    /// <summary>People have come on these days, so a closing must not ask the others to ring first.</summary>
    private IEnumerable<ActivityEvent> ExemptAttendedDays(VenueLookup venues, DateTimeOffset now)
    {
        var placed = ToPlacedActivity(venues);
        if (placed.VenueCentre is not { } centre)
        {
            return [];
        }

        return from day in ActivityOccurrences.DaysInDoubt(placed, now)
            where day.Cause is OccurrenceCause.CentreClosed or OccurrenceCause.ShorterHours
            where AttendanceOn(day.Day, now) > 0
            select new ClosingOverruled(new(centre.Id, day.Day), GoesOn: true, now);
    }

    /// <summary>Nobody has come to the new date of a single day, and those who came in vain must hear of it.</summary>
    public ImmutableArray<ActivityEvent> TakeBackAttendanceOfMovedDay(Caller by, PlannedTime times, DateTimeOffset now)
    {
        var isSingleDay = Schedule.MeetingDays.Length == 1 && CourseHistory?.HasCourseDays() != true;
        if (!isSingleDay || times.Starts is not { } starts || starts <= now)
        {
            return [];
        }

        if (Oslo.DayOf(starts) == Schedule.MeetingDays[0].Day)
        {
            return [];
        }

        var attended = Seats.All.Values.Where(it => it.State == RegistrationState.Attended);
        var decisions = attended.Select(it => Attendance.RevertAttendance(by, it.Id));
        return [.. decisions.Where(it => it.Refusal is null).SelectMany(it => it.Events)];
    }

    private Refusal? CheckIsOwnersEditor(Caller by) =>
        CheckIsOrganiser(by) ?? (by.MayEditFor(Owner) ? null : ActivityRefusals.NotYourCentre);

    private ImmutableArray<ActivityDay> MeetingDaysOrPeriod() => ToPlacedActivity(VenueLookup.None).MeetingDays;

    private ScheduleChange ShapeChangeTo(ActivityShape shape, string reason) =>
        new(shape, Physical: null, Digital: null, Starts: null, Ends: null, UnansweredChoiceRule, reason);

    /// <summary>One day must not bring back a whole course. Days that a sender has removed stay away.</summary>
    private Decision<ActivityEvent> ResumeWithDays(
        Caller by,
        ImmutableArray<DateOnly> days,
        ScheduleChange change,
        string reasonHash,
        DateTimeOffset now
    )
    {
        var meetings = MeetingDaysOrPeriod();
        var withdrawn = meetings.Select(it => it.Day).Where(IsWithdrawnBySender).ToArray();
        var returning = meetings.Select(it => it.Day).Except(withdrawn).ToArray();
        if (returning.Length == 0 || returning.Except(days).Any())
        {
            return ActivityRefusals.IsHalted;
        }

        var withoutWithdrawn = change with { Days = [.. withdrawn.Select(day => new DayMove(day, Starts: null))] };
        return meetings[0].Starts > now
            ? DecideScheduleChange(by, basedOn: null, withoutWithdrawn, reasonHash, now)
            : ActivityRefusals.DateToCome;
    }

    /// <summary>A course has one head count, which stands for each day on which somebody counted.</summary>
    private int? AttendanceOn(DateOnly day, DateTimeOffset now)
    {
        // A tick in the morning of a course's day is accepted, although nobody has come yet.
        var isFarAhead = Schedule.IsBeforeArrivals(day, now);
        var isDropped =
            CourseHistory?.Dropped.Any(it => it.Day == day) == true && !Schedule.MeetingDays.Any(it => it.Day == day);
        if (isFarAhead || isDropped)
        {
            return null;
        }

        if (Schedule.MeetingDays.Length <= 1)
        {
            var attended = PoolViews.Of(this).Sum(it => it.Attended);
            return attended > 0 || Reporting.HeadCount is not (null or { Physical: null, Digital: null })
                ? attended
                : null;
        }

        var ticked = Seats.All.Values.Where(it => Timeline.DaysAttendedBy(it).Contains(day)).Sum(it => it.Party);
        var counted = Reporting.CountedDays.Contains(day)
            ? (Reporting.HeadCount?.Physical ?? 0) + (Reporting.HeadCount?.Digital ?? 0)
            : 0;
        return ticked + counted > 0 ? Math.Max(ticked, counted) : null;
    }

    private Decision<ActivityEvent> AddDaysAgain(
        Caller by,
        ImmutableArray<RestorableDay> dropped,
        ScheduleChange change,
        string reasonHash,
        DateTimeOffset now
    )
    {
        if (dropped.Any(it => it.Day.Starts <= now))
        {
            return ActivityRefusals.DateToCome;
        }

        var days = ProgrammeDay.SplitIntoDays(Facts!);
        if (days.IsEmpty && Times is { Starts: { } starts, Ends: { } ends } && !Facts!.Programme.IsEmpty)
        {
            days = [new(starts, ends, Facts.Programme)];
        }

        var facts = days.IsEmpty ? null : ProgrammeDay.ComposeCourse(Facts!, days.Concat(dropped.Select(it => it.Day)));
        return facts is null
            ? ActivityRefusals.WrongDays
            : new ScheduleChangeRules(this, by, reasonHash, now).DecideEvents(change, facts, hasOtherPlace: false);
    }
}
