using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using NetworkBackend.Callers;
using NetworkBackend.Outcomes;
using NetworkBackend.Persons;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Activities.Participants;

/// <summary>The link for volunteers at the door. Its code is checked each time, and opens nothing else.</summary>
internal sealed class ActivityDoor(
    ActivityRecorder activity,
    Registrants registrants,
    ParticipantViews views,
    IGrainFactory grains
)
{
    private const int PageSize = 1000;

    public async Task<Outcome<DoorLink>> MakeLink(Command command, CancellationToken cancellation)
    {
        var id = RandomNumberGenerator.GetString("abcdefghijklmnopqrstuvwxyz234567", 16);
        var by = command.By;
        var generation = await grains.GenerationFor(by, by.Person, by.Organisation, cancellation);
        var outcome = await activity.Record(
            command,
            it => it.MakeDoorLink(by with { Generation = generation }, id, activity.Now),
            AppendExtras.None,
            cancellation
        );
        return outcome.Select(it => LinkWith(it.State.Door!));
    }

    public async Task<Refusal?> WithdrawLink(Command command, CancellationToken cancellation)
    {
        var outcome = await activity.Record(
            command,
            it => it.WithdrawDoorLink(command.By),
            AppendExtras.None,
            cancellation
        );
        return outcome.Refusal;
    }

    public async Task<DoorLink?> Link(Caller by, CancellationToken cancellation)
    {
        if (activity.AccessOf(by) is not { IsOrganiser: true, ForNames: null } || activity.State.Door is not { } door)
        {
            return null;
        }

        return await Works(door, cancellation) ? LinkWith(door) : null;
    }

    public async Task<Outcome<DoorView>> Open(string code, CancellationToken cancellation)
    {
        if (await KeyWith(code, cancellation) is not { } door)
        {
            return ActivityRefusals.NoDoorLink;
        }

        var view = ActivityViews.Of(activity.Id, activity.State, reason: null, Caller.Public);
        var isOpen = activity.State.IsDoorOpen(activity.Now);
        return new DoorView(view, isOpen, isOpen ? await PeopleFor(door.Maker, cancellation) : []);
    }

    public async Task<Refusal?> TickOff(
        Command command,
        string code,
        RegistrationId id,
        bool isHere,
        CancellationToken cancellation
    )
    {
        if (await KeyWith(code, cancellation) is not { } door)
        {
            return ActivityRefusals.NoDoorLink;
        }

        var anonymous = command with { By = Caller.Public };
        var outcome = await activity.Record(
            anonymous,
            it => it.TickOff(door, id, isHere, activity.Now),
            AppendExtras.None,
            cancellation
        );
        return outcome.Refusal;
    }

    private DoorLink LinkWith(DoorKey door) => new(registrants.DoorCode(activity.Id, door), activity.State.DoorUntil);

    /// <summary>The link with this code; null if it does not work.</summary>
    private async Task<DoorKey?> KeyWith(string code, CancellationToken cancellation)
    {
        if (activity.State.Door is not { } door)
        {
            return null;
        }

        var expected = Encoding.UTF8.GetBytes(registrants.DoorCode(activity.Id, door));
        var matches = CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(code), expected);
        return matches && await Works(door, cancellation) ? door : null;
    }

    /// <summary>False after the day that follows the activity, and when its maker is no longer an organiser or was signed out everywhere.</summary>
    private async Task<bool> Works(DoorKey door, CancellationToken cancellation)
    {
        if (activity.State.DoorUntil <= activity.Now || !activity.AccessOf(door.Maker).IsOrganiser)
        {
            return false;
        }

        return await grains.KeyQueries.RoleNow(door.Maker, cancellation) >= Role.Editor;
    }

    private async Task<ImmutableArray<DoorPerson>> PeopleFor(Caller organiser, CancellationToken cancellation)
    {
        List<RegistrationView> all = [];
        ImmutableArray<RegistrationView> page;
        do
        {
            var next = await views.List(organiser, state: null, all.LastOrDefault()?.Id, PageSize, cancellation);
            page = next.Succeeded ? next.Value : [];
            all.AddRange(page);
        } while (page.Length == PageSize);

        var isOnline = activity.State.Format == ActivityFormat.Digital;
        return
        [
            .. from who in all
            where who.State != RegistrationState.Cancelled && (isOnline || who.Mode == AttendanceMode.Physical)
            select new DoorPerson(who.Id, who.Details?.Name, who.Party, who.State),
        ];
    }
}
