using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using NetworkBackend.Callers;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Activities;

/// <summary>The link for volunteers at the door. Its code is checked here with every request, so that it opens nothing else.</summary>
internal sealed partial class ActivityGrain
{
    private const int PageOfPeople = 1000;

    public async Task<Outcome<DoorLink>> MakeDoorLink(Command command, CancellationToken cancellation)
    {
        var id = RandomNumberGenerator.GetString("abcdefghijklmnopqrstuvwxyz234567", 16);
        var outcome = await Record(
            command, it => it.MakeDoorLink(command.By, id, Clock.Now()).Unless(it.HidesParticipants(command.By)), AppendExtras.None, cancellation);
        return outcome.Select(it => LinkWith(it.State.Door!));
    }

    public async Task<Refusal?> WithdrawDoorLink(Command command, CancellationToken cancellation) =>
        (await Record(command, it => it.WithdrawDoorLink(command.By), AppendExtras.None, cancellation)).Refusal;

    public async Task<DoorLink?> DoorLink(Caller by, CancellationToken cancellation)
    {
        ForgetIfUnknown();
        var activity = Journal.Durable.State;
        return IsOrganiser(by) && activity.HidesParticipants(by) is null && activity.Door is { } door && await Works(door, cancellation)
            ? LinkWith(door) : null;
    }

    public async Task<Outcome<DoorView>> Door(string code, CancellationToken cancellation)
    {
        if (await DoorWith(code, cancellation) is not { } door)
        {
            return ActivityRefusals.NoDoorLink;
        }

        var of = Journal.Durable.State;
        var isOpen = of.IsDoorOpen(Clock.Now());
        return new DoorView(ActivityViews.Of(Id, of, null, Caller.Public), isOpen, isOpen ? await PeopleFor(door.Maker, cancellation) : []);
    }

    public async Task<Refusal?> TickOff(Command command, string code, RegistrationId id, bool isHere, CancellationToken cancellation) =>
        await DoorWith(code, cancellation) is not { } door ? ActivityRefusals.NoDoorLink
            : (await Record(
                command with { By = Caller.Public }, it => it.TickOff(door, id, isHere, Clock.Now()), AppendExtras.None, cancellation)).Refusal;

    private DoorLink LinkWith(DoorKey door) => new(registrants.DoorCode(Id, door), Journal.Durable.State.DoorUntil);

    /// <summary>The link with this code; null if it does not work.</summary>
    private async Task<DoorKey?> DoorWith(string code, CancellationToken cancellation)
    {
        ForgetIfUnknown();
        return Journal.Durable.State.Door is { } door
            && CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(code), Encoding.UTF8.GetBytes(registrants.DoorCode(Id, door)))
            && await Works(door, cancellation) ? door : null;
    }

    /// <summary>False after the day that follows the activity, and when whoever made the link is no longer an organiser.</summary>
    private async Task<bool> Works(DoorKey door, CancellationToken cancellation) =>
        !(Journal.Durable.State.DoorUntil <= Clock.Now()) && IsOrganiser(door.Maker)
            && await GrainFactory.KeyQueries.RoleNow(door.Maker, cancellation) >= Role.Editor;

    private async Task<ImmutableArray<DoorPerson>> PeopleFor(Caller organiser, CancellationToken cancellation)
    {
        List<RegistrationView> all = [];
        for (var page = PageOfPeople; page == PageOfPeople;)
        {
            var next = await Registrations(organiser, null, all.Count == 0 ? null : all[^1].Id, PageOfPeople, cancellation);
            all.AddRange(next.Succeeded ? next.Value : []);
            page = next.Succeeded ? next.Value.Length : 0;
        }

        var isOnline = Journal.Durable.State.Format == ActivityFormat.Digital;
        return
        [
            .. all.Where(it => it.State != RegistrationState.Cancelled && (isOnline || it.Mode == AttendanceMode.Physical))
                .Select(it => new DoorPerson(it.Id, it.Details?.Name, it.Party, it.State)),
        ];
    }
}
