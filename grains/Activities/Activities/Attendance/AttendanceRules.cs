using NetworkBackend.Activities.Seating;
using NetworkBackend.Formats.OsloTime;

namespace NetworkBackend.Activities;

/// <summary>Who was there, and on which days. Pure.</summary>
internal sealed class AttendanceRules(Seats seats, ActivityTimeline timeline, Func<Caller, CallerRights> rightsOf)
{
    /// <summary>How long before the start organisers can record attendance.</summary>
    public static TimeSpan DoorsOpenBefore { get; } = TimeSpan.FromHours(3);

    /// <summary>True once the report has published the numbers, so that no attendance can be reverted.</summary>
    public bool IsFinal => timeline.Phase == ActivityPhase.Reported;

    /// <summary>
    /// Records that a registrant attended, of an activity over several days on the given one or the one that it is.
    /// Somebody from the waiting list who came anyway counts, even if the seats are full.
    /// </summary>
    public Decision<ActivityEvent> RecordAttendance(
        Caller by,
        RegistrationId id,
        DateTimeOffset now,
        DateOnly? day = null
    )
    {
        if (CheckCallerRegistrationAndDay(by, id, day) is { } refusal)
        {
            return refusal;
        }

        var registration = seats.FindRegistration(id)!;
        var tickedDay = DayToRecord(day, now);
        return registration.State switch
        {
            RegistrationState.Attended when tickedDay is null => Decision.AlreadySo,
            RegistrationState.Attended when timeline.DaysAttendedBy(registration).Contains(tickedDay.Value) =>
                Decision.AlreadySo,
            RegistrationState.Cancelled => ActivityRefusals.WasCancelled,
            _ when CheckTakesAttendance(day, now) is { } closed => closed,
            _ => seats.EventsFor(WithAttendance(registration, tickedDay)),
        };
    }

    /// <summary>
    /// Reverts a recorded attendance, for example after a tick at the wrong name; of several days the given one, or the
    /// last. Nobody is notified, because no seat was given or taken.
    /// </summary>
    public Decision<ActivityEvent> RevertAttendance(Caller by, RegistrationId id, DateOnly? day = null)
    {
        if (CheckCallerRegistrationAndDay(by, id, day) is { } refusal)
        {
            return refusal;
        }

        var registration = seats.FindRegistration(id)!;
        var days = timeline.DaysAttendedBy(registration);
        var cameOnOtherDays = day is not null && !days.IsEmpty && !days.Contains(day.Value);
        if (registration.State != RegistrationState.Attended || cameOnOtherDays)
        {
            return Decision.AlreadySo;
        }

        if (IsFinal)
        {
            return ActivityRefusals.IsOver;
        }

        return days.Length > 1
            ? seats.EventsFor(registration with { Days = days.Remove(day ?? days[^1]) })
            : seats.EventsFor(WithoutAttendance(registration));
    }

    /// <summary>Why nobody can be checked in for a day now; null if people can.</summary>
    public Refusal? CheckTakesAttendance(DateOnly? day, DateTimeOffset now)
    {
        if (timeline.IsHalted)
        {
            return ActivityRefusals.IsHalted;
        }

        var soon = now + DoorsOpenBefore;
        return !timeline.Schedule.HasBegun(soon) || day > Oslo.DayOf(soon) ? ActivityRefusals.NotYetOver : null;
    }

    /// <summary>The day to tick: the given one, or the one that it is. Null for an activity of one day.</summary>
    public DateOnly? DayToRecord(DateOnly? day, DateTimeOffset now) =>
        timeline.DaysIfMultiDay is { IsEmpty: false } days
            ? day ?? ActivityView.DayAt(days, Oslo.ToLocalTime(now).DateTime)
            : null;

    private Registration WithAttendance(Registration registration, DateOnly? day) =>
        registration.SettledAs(RegistrationState.Attended) with
        {
            Cause = registration.IsWaiting ? SeatCause.CameAnyway : registration.Cause,
            Days = day is { } on ? [.. timeline.DaysAttendedBy(registration).Append(on).Order()] : registration.Days,
        };

    private static Registration WithoutAttendance(Registration registration) =>
        registration with
        {
            State =
                registration.Cause == SeatCause.CameAnyway
                    ? RegistrationState.Waitlisted
                    : RegistrationState.Registered,
            Cause = SeatCause.Free,
            Days = registration.Days is null ? null : [],
        };

    private Refusal? CheckCallerRegistrationAndDay(Caller by, RegistrationId id, DateOnly? day)
    {
        if (rightsOf(by).OrganiserRefusal is { } refusal)
        {
            return refusal;
        }

        if (seats.FindRegistration(id) is null)
        {
            return ActivityRefusals.NoRegistration;
        }

        return day is null || TakesPlaceOn(day.Value) ? null : ActivityRefusals.NotADay;
    }

    private bool TakesPlaceOn(DateOnly day) =>
        timeline.DaysIfMultiDay is { IsEmpty: false } days
            ? days.Contains(day)
            : timeline.Times.Starts is { } starts && Oslo.DayOf(starts) == day;
}
