using NetworkBackend.Centres;
using NetworkBackend.Formats.OsloTime;

namespace NetworkBackend.Networks;

/// <summary>Holds one organisation's membership in one network: its state, role and periods.</summary>
[GrainType("membership")]
internal sealed class MembershipGrain(IJournal<Membership, MembershipEvent> journal, TimeProvider clock)
    : EventSourcedGrain<Membership, MembershipEvent>(journal),
        IMembershipGrain
{
    private NetworkId Network => new(IdText.Split('/')[0]);

    private OrganisationId Member => new(IdText.Split('/')[1]);

    private DateOnly Today => Oslo.DayOf(clock.GetUtcNow());

    public Task<Outcome<MembershipView>> InviteOrganisation(
        Command command,
        string role,
        CancellationToken cancellation
    ) => Execute(command, (it, context) => it.Invite(context, role), cancellation);

    public Task<Outcome<MembershipView>> ApplyForMembership(
        Command command,
        string role,
        CancellationToken cancellation
    ) => Execute(command, (it, context) => it.Apply(context, role), cancellation);

    public Task<Outcome<MembershipView>> Accept(Command command, DateOnly? since, CancellationToken cancellation) =>
        Execute(command, (it, context) => it.Accept(context, since, Today), cancellation);

    public async Task<SyncedMember> Sync(Command command, string role, DateOnly? since, CancellationToken cancellation)
    {
        var context = await LoadContext(command.By, cancellation);
        var outcome = await Execute(
            command,
            it => it.Sync(context, role, since, Today),
            cancellation,
            CommandOptions.SkipsEmptyCommand
        );
        var (result, after) = outcome switch
        {
            { Succeeded: false } => (SyncResult.Refused, Committed),
            { Position: 0 } => (SyncResult.Unchanged, outcome.Value!.State),
            _ => await FindSyncResultAt(outcome.Position, context.IsOperator, cancellation),
        };
        return new(
            Member,
            result,
            after.State,
            after.State == MembershipState.None ? null : after.Role,
            outcome.Refusal?.Code
        );
    }

    public Task<Outcome<MembershipView>> End(Command command, CancellationToken cancellation) =>
        Execute(command, (it, context) => it.Leave(context, Today), cancellation);

    public Task<Outcome<MembershipView>> ChangeRole(Command command, string role, CancellationToken cancellation) =>
        Execute(command, (it, context) => it.ChangeRole(context, role, Today), cancellation);

    public async Task<Outcome<MembershipView>> RecordConsent(
        Command command,
        RecordedYes yes,
        CancellationToken cancellation
    )
    {
        var unattended = await GrainFactory.UpdateQueries.ListCentresWithoutStaff([Member], cancellation);
        return await Execute(
            command,
            (it, context) => it.RecordYes(context with { HasNoEditorOrLeader = !unattended.IsEmpty }, yes),
            cancellation
        );
    }

    private async Task<Outcome<MembershipView>> Execute(
        Command command,
        Func<Membership, MembershipContext, Decision<MembershipEvent>> decide,
        CancellationToken cancellation
    )
    {
        var context = await LoadContext(command.By, cancellation);
        return await Execute(
            command,
            it => decide(it, context),
            it => it.State.ToView(Network, Member, it.Version),
            cancellation
        );
    }

    /// <summary>
    /// The result recorded at a position and the state after it, so that a repeated request returns the same.
    /// </summary>
    private async Task<(SyncResult Result, Membership After)> FindSyncResultAt(
        long position,
        bool isOperator,
        CancellationToken cancellation
    )
    {
        await foreach (var (recorded, after) in Journal.ReadHistory(cancellation))
        {
            if (recorded.Position == position)
            {
                var change = EventJson<MembershipEvent>.Read(recorded.Type, recorded.Payload);
                return (MembershipSync.ResultOf(change, isOperator), after);
            }
        }

        throw new InvalidOperationException($"{Journal.Stream} has no event at {position}");
    }

    private async Task<MembershipContext> LoadContext(Caller by, CancellationToken cancellation)
    {
        // Not from the network's grain, which may be waiting for this one.
        var network = (await GrainFactory.NetworkQueries.ListStandings([Network], Member, cancellation))[0];
        var exists = await GrainFactory.OrganisationExists(Member, cancellation);
        var actsForNetwork = await GrainFactory.MayActFor(by, Network, cancellation);
        var closed = await GrainFactory.ClosedAmong([Member], by, cancellation);
        return new(
            NetworkExists: network.Exists,
            IsNetworkClosed: network.IsClosed,
            OrganisationExists: exists,
            MayActForNetwork: actsForNetwork,
            MayActForMember: by.MayLead(Member),
            IsOperator: by.IsOperator,
            MemberIfClosedCentre: closed.IsEmpty ? null : Member
        )
        {
            Network = Network,
            Member = Member,
        };
    }
}
