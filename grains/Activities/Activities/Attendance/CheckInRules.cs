using NetworkBackend.Activities.Access;
using NetworkBackend.Activities.Seating;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Shared.Deadlines;

namespace NetworkBackend.Activities;

/// <summary>The link with which volunteers record attendance. Pure.</summary>
/// <param name="currentLink">Null if there is none.</param>
internal sealed class CheckInRules(
    CheckInLinkKey? currentLink,
    AttendanceRules attendance,
    ActivityTimeline timeline,
    Func<Caller, CallerRights> rightsOf
)
{
    /// <summary>
    /// When a link ends: with the day after the last one. Null while there is no date, so that it works on the next
    /// one.
    /// </summary>
    public DateTimeOffset? LinkExpiresAt =>
        !timeline.IsHalted && End is { } ends ? Oslo.StartOfNextDay(Oslo.DayOf(ends.AddTicks(-1)).AddDays(1)) : null;

    private DateTimeOffset? End =>
        timeline.Times.Ends ?? (Period.TryParse(timeline.Times.Period, out var period) ? period.Ends : null);

    /// <summary>True while people arrive. Only then a link shows names.</summary>
    public bool IsCheckInOpen(DateTimeOffset now) =>
        !timeline.IsHalted
        && timeline.Schedule.HasBegun(now + AttendanceRules.DoorsOpenBefore)
        && !(LinkExpiresAt <= now);

    /// <summary>The door counts one day at a time, so somebody who came on other days is still expected.</summary>
    public RegistrationState StateAtCheckIn(Registration registration, DateTimeOffset now)
    {
        if (registration.State != RegistrationState.Attended || attendance.DayToRecord(day: null, now) is not { } today)
        {
            return registration.State;
        }

        return timeline.DaysAttendedBy(registration).Contains(today)
            ? RegistrationState.Attended
            : RegistrationState.Registered;
    }

    public Decision<ActivityEvent> CreateCheckInLink(Caller by, string id, DateTimeOffset now, int? demotions = null)
    {
        var refusal = rightsOf(by).OrganiserRefusal
            ?? (LinkExpiresAt <= now ? ActivityRefusals.IsOver : null)
            ?? ParticipantAccess.CheckRecentSignIn(by);
        if (refusal is not null)
        {
            return refusal;
        }

        CheckInLinkKey link = new(id, by.Person, by.Organisation, by.Person is null ? by.Key : null, by.Generation);
        return new CheckInLinkCreated(link with { Demotions = demotions });
    }

    public Decision<ActivityEvent> RevokeCheckInLink(Caller by)
    {
        if (rightsOf(by).OrganiserRefusal is { } refusal)
        {
            return refusal;
        }

        return currentLink is null ? Decision.AlreadySo : new CheckInLinkRevoked();
    }

    /// <summary>Records an attendance with a link, or reverts it, as far as whoever made the link may.</summary>
    public Decision<ActivityEvent> SetAttendanceByCheckInLink(
        CheckInLinkKey link,
        RegistrationId id,
        bool isHere,
        DateTimeOffset now
    )
    {
        if (currentLink != link || LinkExpiresAt <= now)
        {
            return ActivityRefusals.NoCheckInLink;
        }

        var decision = isHere
            ? attendance.RecordAttendance(link.MakerAsCaller, id, now)
            : attendance.RevertAttendance(link.MakerAsCaller, id, attendance.DayToRecord(day: null, now));
        return decision with
        {
            Events = [.. decision.Events.Select(it => it is SeatsChanged seats ? seats with { Door = link } : it)],
        };
    }
}
