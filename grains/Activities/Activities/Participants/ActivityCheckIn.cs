using System.Security.Cryptography;
using System.Text;
using NetworkBackend.Persons;

namespace NetworkBackend.Activities.Participants;

/// <summary>The door link for volunteers. Its code is checked each time, and opens nothing else.</summary>
internal sealed class ActivityCheckIn(
    ActivityRecorder activity,
    RegistrantPseudonyms pseudonyms,
    ParticipantViews views,
    IGrainFactory grains
)
{
    private const int PageSize = 1000;

    public async Task<Outcome<CheckInLink>> CreateCheckInLink(Command command, CancellationToken cancellation)
    {
        var id = RandomNumberGenerator.GetString("abcdefghijklmnopqrstuvwxyz234567", 16);
        var by = command.By;
        var generation = await grains.GenerationForNewCredential(by, by.Person, by.Organisation, cancellation);
        var access = await FindStaffAccess(by, cancellation);
        var outcome = await activity.Execute(
            command,
            it =>
                it.CheckIn.CreateCheckInLink(by with { Generation = generation }, id, activity.Now, access?.Demotions),
            cancellation
        );
        return outcome.Select(it => ToCheckInLink(it.State.DoorLinkKey!));
    }

    public async Task<Refusal?> RevokeCheckInLink(Command command, CancellationToken cancellation)
    {
        var outcome = await activity.Execute(command, it => it.CheckIn.RevokeCheckInLink(command.By), cancellation);
        return outcome.Refusal;
    }

    public async Task<CheckInLink?> FindCurrentLink(Caller by, CancellationToken cancellation)
    {
        if (
            activity.ParticipantAccessFor(by) is not { IsOrganiser: true, SeeNamesRefusal: null }
            || activity.State.DoorLinkKey is not { } door
        )
        {
            return null;
        }

        return await IsLinkValid(door, cancellation) ? ToCheckInLink(door) : null;
    }

    /// <summary>The list at the door, or <paramref name="only"/> one of its people.</summary>
    public async Task<Outcome<CheckInList>> GetCheckInViewByCode(
        string code,
        RegistrationId? only,
        CancellationToken cancellation
    )
    {
        if (await FindValidLinkByCode(code, cancellation) is not { } door)
        {
            return ActivityRefusals.NoCheckInLink;
        }

        var view = ActivityViews.Of(activity.Id, activity.State, reason: null, Caller.Public);
        if (!activity.State.CheckIn.IsCheckInOpen(activity.Now))
        {
            return new CheckInList(view, IsOpen: false, People: []);
        }

        var mode = view.Format == ActivityFormat.Digital ? AttendanceMode.Digital : AttendanceMode.Physical;
        var registrations = await LoadRegistrations(door.MakerAsCaller, only, cancellation);
        var people =
            from registration in registrations
            where
                registration is { State: not RegistrationState.Cancelled, IsMuted: false } && registration.Mode == mode
            select new CheckInParticipant(
                registration.Id,
                registration.Details?.Name,
                registration.Party,
                StateOf(registration.Id)
            );
        var expected = activity
            .State.Seats.All.Values.Where(it => it.BlocksSeatsForOthers && it.Mode == mode)
            .ToArray();
        return new CheckInList(view, IsOpen: true, [.. people])
        {
            Arrived = expected.Where(it => StateOf(it.Id) == RegistrationState.Attended).Sum(it => it.Party),
            Expected = expected.Sum(it => it.Party),
            AllowsUndo = !activity.State.Attendance.IsFinal,
        };

        RegistrationState StateOf(RegistrationId id) =>
            activity.State.CheckIn.StateAtCheckIn(activity.State.Seats.FindRegistration(id)!, activity.Now);
    }

    public async Task<Refusal?> SetAttendanceByCheckInLink(
        Command command,
        string code,
        RegistrationId id,
        bool isHere,
        CancellationToken cancellation
    )
    {
        if (await FindValidLinkByCode(code, cancellation) is not { } door)
        {
            return ActivityRefusals.NoCheckInLink;
        }

        var anonymous = command with { By = Caller.Public };
        var outcome = await activity.Execute(
            anonymous,
            it => it.CheckIn.SetAttendanceByCheckInLink(door, id, isHere, activity.Now),
            cancellation
        );
        return outcome.Refusal;
    }

    private CheckInLink ToCheckInLink(CheckInLinkKey door) =>
        new(pseudonyms.CheckInLinkCode(activity.Id, door), activity.State.CheckIn.LinkExpiresAt);

    /// <summary>The link with this code; null if it does not work.</summary>
    private async Task<CheckInLinkKey?> FindValidLinkByCode(string code, CancellationToken cancellation)
    {
        if (activity.State.DoorLinkKey is not { } door)
        {
            return null;
        }

        var expected = Encoding.UTF8.GetBytes(pseudonyms.CheckInLinkCode(activity.Id, door));
        var matches = CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(code), expected);
        return matches && await IsLinkValid(door, cancellation) ? door : null;
    }

    /// <summary>
    /// False after the day that follows the activity, and once its maker has lost the right to make it or was signed
    /// out everywhere.
    /// </summary>
    private async Task<bool> IsLinkValid(CheckInLinkKey door, CancellationToken cancellation)
    {
        if (
            activity.State.CheckIn.LinkExpiresAt <= activity.Now
            || !activity.ParticipantAccessFor(door.MakerAsCaller).IsOrganiser
        )
        {
            return false;
        }

        // The link shows names, which the key that made it may no longer read.
        if (door.Key is { } key && await grains.KeyQueries.IsIssuedByFormerLeader(key, cancellation))
        {
            return false;
        }

        if (await FindStaffAccess(door.MakerAsCaller, cancellation) is { } access)
        {
            return door.IsBackedBy(access);
        }

        return await grains.KeyQueries.GetCurrentRole(door.MakerAsCaller, cancellation) >= Role.Editor;
    }

    /// <summary>Null for operators and programs.</summary>
    private async Task<PersonAccess?> FindStaffAccess(Caller by, CancellationToken cancellation) =>
        by is { Person: { } person, Organisation: { } organisation }
            ? await grains.Person(person).GetAccess(organisation, cancellation)
            : null;

    private async Task<List<RegistrationView>> LoadRegistrations(
        Caller organiser,
        RegistrationId? only,
        CancellationToken cancellation
    )
    {
        if (only is { } id)
        {
            var found = await views.Get(organiser, id, cancellation);
            return found.Succeeded ? [found.Value] : [];
        }

        List<RegistrationView> allRegistrations = [];
        ImmutableArray<RegistrationView> page;
        do
        {
            var next = await views.List(
                organiser,
                state: null,
                allRegistrations.LastOrDefault()?.Id,
                PageSize,
                cancellation
            );
            page = next.Succeeded ? next.Value : [];
            allRegistrations.AddRange(page);
        } while (page.Length == PageSize);

        return allRegistrations;
    }
}
