using NetworkBackend.Centres;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Journals;
using NetworkBackend.Pictures;

namespace NetworkBackend.Networks;

/// <summary>Holds a network's purpose, goals and period. Each membership has a grain of its own.</summary>
/// <remarks>The rules are in <see cref="Network"/>. <see cref="NetworkDefinition"/> says what a save erases.</remarks>
[GrainType("network")]
internal sealed class NetworkGrain(IJournal<Network, NetworkEvent> journal, NetworkNames names, TimeProvider clock)
    : EventSourcedGrain<Network, NetworkEvent>(journal),
        INetworkGrain
{
    private NetworkId Id => new(IdText);

    public async Task<Outcome<NetworkView>> SaveProfile(
        Command command,
        NetworkProfile profile,
        CancellationToken cancellation
    )
    {
        var logo = await GrainFactory.LeaveOutIfErased(command.By, profile.Logo, Committed.Profile?.Logo, cancellation);
        profile = profile with { Logo = logo };
        var context = await LoadContext(command.By, profile, cancellation);
        var outcome = await Execute(command, it => it.Put(command.By, Id, profile, context), ToView, cancellation);

        // Without a time limit, because the founder can do nothing in the network before the message is delivered.
        await DispatchOutbox(cancellation);
        return outcome;
    }

    public async Task<Outcome<NetworkView>> Get(CancellationToken cancellation)
    {
        var current = await Read(cancellation);
        return Exists ? ToView(current) : NetworkRefusals.NotFound;
    }

    /// <summary>A network sends one message, when it is founded, so the message's content is not read.</summary>
    protected override Task Deliver(long version, string message) => MakeFounderCoordinator();

    private async Task<NetworkContext> LoadContext(Caller by, NetworkProfile profile, CancellationToken cancellation)
    {
        OrganisationId[] callers = by.Organisation is { } organisation ? [organisation] : [];
        var closed = await GrainFactory.ClosedAmong(callers, by, cancellation);
        var storedLogo = Committed.Profile?.Logo;
        return new(
            Today: Oslo.DayOf(clock.GetUtcNow()),
            IsCallerLeaderOfCoordinator: await GrainFactory.MayActFor(by, Id, cancellation),
            IsNameTaken: by.Role == Role.Leader && await names.IsTaken(profile.Name, cancellation),
            IsLogoUnknownOrNotOwned: await GrainFactory.IsForeignLogo(by, profile.Logo, storedLogo, cancellation),
            CallersCentreIfClosedDown: closed is [var centre] ? centre : null
        );
    }

    private async Task MakeFounderCoordinator()
    {
        var command = Command.Internal(Caller.System, $"network:{Id}:founder");
        var membership = GrainFactory.Membership(Id, Committed.Founder!.Value);
        var synced = await membership.Sync(command, MembershipView.Coordinator, since: null, CancellationToken.None);
        if (synced.Code is { } code)
        {
            throw new StorageException(code, "The founder's membership was refused.");
        }
    }

    private NetworkView ToView(Versioned<Network> current) =>
        NetworkQueries.ToView(Id, current.Version, current.State.Profile!, clock);
}
