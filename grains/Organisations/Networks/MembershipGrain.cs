using NetworkBackend.Callers;
using NetworkBackend.Centres;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Networks;

[GrainType("membership")]
internal sealed class MembershipGrain(IJournal<Membership, MembershipEvent> journal, TimeProvider clock)
    : EventSourcedGrain<Membership, MembershipEvent>(journal),
        IMembershipGrain
{
    private NetworkId Network => new(IdText.Split('/')[0]);

    private OrganisationId Member => new(IdText.Split('/')[1]);

    private DateOnly Today => Oslo.DayOf(clock.GetUtcNow());

    public Task<Outcome<MembershipView>> Invite(Command command, string role, CancellationToken cancellation) =>
        Record(command, (it, facts) => it.Invite(facts, role), cancellation);

    public Task<Outcome<MembershipView>> Apply(Command command, string role, CancellationToken cancellation) =>
        Record(command, (it, facts) => it.Apply(facts, role), cancellation);

    public Task<Outcome<MembershipView>> Accept(Command command, DateOnly? since, CancellationToken cancellation) =>
        Record(command, (it, facts) => it.Accept(facts, since, Today), cancellation);

    public async Task<SyncedMember> Sync(Command command, string role, DateOnly? since, CancellationToken cancellation)
    {
        var facts = await Facts(command.By, cancellation);
        var closed = await GrainFactory.ClosedAmong([Member], command.By, cancellation);
        var outcome = await Record(
            command,
            it => it.Sync(facts, role, since, Today).UnlessClosed(closed, Joining),
            AppendExtras.Silent,
            cancellation
        );
        var (result, then) = outcome switch
        {
            { Succeeded: false } => (SyncResult.Refused, Journal.Durable.State),
            { Position: 0 } => (SyncResult.Unchanged, outcome.Value!.State),
            _ => await Recorded(outcome.Position, facts.IsOperator, cancellation),
        };
        return new(
            Member,
            result,
            then.State,
            then.State == MembershipState.None ? null : then.Role,
            outcome.Refusal?.Code
        );
    }

    public Task<Outcome<MembershipView>> Leave(Command command, CancellationToken cancellation) =>
        Record(command, (it, facts) => it.Leave(facts, Today), cancellation);

    public Task<Outcome<MembershipView>> End(Command command, CancellationToken cancellation) =>
        Record(command, (it, facts) => KeepCoordinator(it, it.Leave(facts, Today)), cancellation);

    public Task<Outcome<MembershipView>> ChangeRole(Command command, string role, CancellationToken cancellation) =>
        Record(command, (it, facts) => KeepCoordinator(it, it.ChangeRole(facts, role, Today)), cancellation);

    /// <summary>Each membership is a grain of its own, so only the transaction can know that another coordinator stays.</summary>
    private Decision<MembershipEvent> KeepCoordinator(Membership before, Decision<MembershipEvent> decision)
    {
        if (
            decision.Events.IsEmpty || before is not { State: MembershipState.Active, Role: MembershipView.Coordinator }
        )
        {
            return decision;
        }

        var anotherStays = Statement.Of(
            $"""
            UPDATE membership_row SET role = role
            WHERE network = {Network.Value} AND state = 'active' AND role = 'coordinator' AND member <> {Member.Value}
                AND member NOT IN (SELECT id FROM centre_row WHERE closing IS NOT NULL)
            """,
            "membership.last_coordinator"
        );
        return decision with { Personal = [anotherStays] };
    }

    private async Task<Outcome<MembershipView>> Record(
        Command command,
        Func<Membership, MembershipContext, Decision<MembershipEvent>> decide,
        CancellationToken cancellation
    )
    {
        var facts = await Facts(command.By, cancellation);
        var closed = await GrainFactory.ClosedAmong([Member], command.By, cancellation);
        var outcome = await Record(
            command,
            it => decide(it, facts).UnlessClosed(closed, Joining),
            AppendExtras.None,
            cancellation
        );
        return outcome.Select(it => it.State.View(Network, Member, it.Version));
    }

    private IEnumerable<OrganisationId> Joining(MembershipEvent change) =>
        change is MemberInvited or MemberApplied or MembershipAgreed ? [Member] : [];

    /// <summary>The result recorded at a position and the state after it, so that a repeated request returns the same.</summary>
    private async Task<(SyncResult Result, Membership Then)> Recorded(
        long position,
        bool isOperator,
        CancellationToken cancellation
    )
    {
        await foreach (var (recorded, after) in Journal.History(cancellation))
        {
            if (recorded.Position == position)
            {
                return (
                    MembershipSync.ResultOf(
                        EventJson<MembershipEvent>.Read(recorded.Type, recorded.Payload),
                        isOperator
                    ),
                    after
                );
            }
        }

        throw new InvalidOperationException($"{Journal.Stream} has no event at {position}");
    }

    private async Task<MembershipContext> Facts(Caller by, CancellationToken cancellation)
    {
        // Not from the network's grain, which may be waiting for this one.
        var network = (await GrainFactory.NetworkQueries.Standings([Network], Member, cancellation))[0];
        var exists = await GrainFactory.HasOrganisation(Member, cancellation);
        var speaks = await GrainFactory.MayActFor(by, Network, cancellation);
        return new(network.Exists, network.IsClosed, exists, speaks, by.MayLead(Member), by.IsOperator);
    }
}
