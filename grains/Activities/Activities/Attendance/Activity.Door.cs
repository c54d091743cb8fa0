using System.Text.Json.Serialization;
using NetworkBackend.Activities.Access;
using NetworkBackend.Activities.Seating;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Keys;
using NetworkBackend.Persons;
using NetworkBackend.Shared.Deadlines;

namespace NetworkBackend.Activities;

/// <summary>A door link, and whoever made it.</summary>
/// <param name="Id">Random, not secret. The code is derived from it.</param>
/// <param name="Person">The organiser.</param>
/// <param name="Organisation">The centre for which they made it; null for operators.</param>
/// <param name="Key">The key, if it belongs to no person.</param>
/// <param name="Generation">
/// The generation of the person's credentials, with which the link ends. Null counts as 0.
/// </param>
internal sealed record CheckInLinkKey(
    string Id,
    PersonId? Person,
    OrganisationId? Organisation,
    KeyId? Key,
    int? Generation = null
)
{
    /// <summary>The person's <see cref="PersonAccess.Demotions"/>; null in links of earlier releases.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Demotions { get; init; }

    /// <summary>Whoever made the link, for the audit log.</summary>
    [JsonIgnore]
    public string MakerId => Person?.Value ?? Key?.Value ?? "an operator";

    /// <summary>Whoever made the link, with the rights that it needs.</summary>
    [JsonIgnore]
    public Caller MakerAsCaller =>
        new(Person, Organisation, Organisation is null ? Role.Operator : Role.Editor, [], Key)
        {
            Generation = Generation ?? 0,
        };

    /// <summary>
    /// True while its maker has been an editor or leader without a break. A returned role is a new one.
    /// </summary>
    public bool IsBackedBy(PersonAccess maker)
    {
        var hasEnded = (Generation ?? 0) < maker.Generation || Demotions < maker.Demotions;
        return maker.Role >= Role.Editor && !hasEnded;
    }
}

/// <summary>The link with which volunteers record attendance.</summary>
internal sealed partial record Activity
{
    /// <summary>
    /// When a link ends: with the day after the last one. Null while there is no date, so that it works on the next
    /// one.
    /// </summary>
    [JsonIgnore]
    public DateTimeOffset? DoorLinkExpiresAt =>
        HaltState == ActivityHaltState.None
        && (Times.Ends ?? (Period.TryParse(Times.Period, out var period) ? period.Ends : null)) is { } ends
            ? Oslo.StartOfNextDay(Oslo.DayOf(ends.AddTicks(-1)).AddDays(1))
            : null;

    /// <summary>True while people arrive. Only then a link shows names.</summary>
    public bool IsCheckInOpen(DateTimeOffset now) =>
        HaltState == ActivityHaltState.None && Schedule.HasBegun(now + doorsOpenBefore) && !(DoorLinkExpiresAt <= now);

    /// <summary>The door counts one day at a time, so somebody who came on other days is still expected.</summary>
    public RegistrationState StateAtTheDoor(Registration registration, DateTimeOffset now)
    {
        if (registration.State != RegistrationState.Attended || DayToRecordAttendance(day: null, now) is not { } today)
        {
            return registration.State;
        }

        return DaysAttendedBy(registration).Contains(today) ? RegistrationState.Attended : RegistrationState.Registered;
    }

    public Decision<ActivityEvent> MakeDoorLink(Caller by, string id, DateTimeOffset now, int? demotions = null)
    {
        var refusal = CheckIsOrganiser(by)
            ?? (DoorLinkExpiresAt <= now ? ActivityRefusals.IsOver : null)
            ?? new ParticipantAccess(this, by).SeeNamesRefusal;
        if (refusal is not null)
        {
            return refusal;
        }

        CheckInLinkKey link = new(id, by.Person, by.Organisation, by.Person is null ? by.Key : null, by.Generation);
        return new CheckInLinkCreated(link with { Demotions = demotions });
    }

    public Decision<ActivityEvent> WithdrawDoorLink(Caller by)
    {
        if (CheckIsOrganiser(by) is { } refusal)
        {
            return refusal;
        }

        return DoorLinkKey is null ? Decision.AlreadySo : new CheckInLinkRevoked();
    }

    /// <summary>Records an attendance with a link, or reverts it, as far as whoever made the link may.</summary>
    public Decision<ActivityEvent> SetAttendanceByDoorLink(
        CheckInLinkKey link,
        RegistrationId id,
        bool isHere,
        DateTimeOffset now
    )
    {
        if (DoorLinkKey != link || DoorLinkExpiresAt <= now)
        {
            return ActivityRefusals.NoDoorLink;
        }

        var decision = isHere
            ? RecordAttendance(link.MakerAsCaller, id, now)
            : TakeBackAttendance(link.MakerAsCaller, id, DayToRecordAttendance(day: null, now));
        return decision with
        {
            Events = [.. decision.Events.Select(it => it is SeatsChanged seats ? seats with { Door = link } : it)],
        };
    }
}
