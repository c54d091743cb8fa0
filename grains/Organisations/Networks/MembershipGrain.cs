using NetworkBackend.Callers;
using NetworkBackend.Centres;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Networks;

[GrainType("membership")]
internal sealed class MembershipGrain(IJournal<Membership, MembershipEvent> journal, TimeProvider clock)
    : EventSourcedGrain<Membership, MembershipEvent>(journal), IMembershipGrain
{
    private NetworkId Network => new(IdText.Split('/')[0]);

    private OrganisationId Member => new(IdText.Split('/')[1]);

    public Task<Outcome<MembershipView>> Invite(Command command, string role, CancellationToken cancellation) =>
        Record(command, (it, facts) => it.Invite(facts, role), cancellation);

    public Task<Outcome<MembershipView>> Apply(Command command, string role, CancellationToken cancellation) =>
        Record(command, (it, facts) => it.Apply(facts, role), cancellation);

    public Task<Outcome<MembershipView>> Accept(Command command, DateOnly? since, CancellationToken cancellation) =>
        Record(command, (it, facts) => it.Accept(facts, since, Oslo.DayOf(clock.GetUtcNow())), cancellation);

    public async Task<SyncedMember> Sync(Command command, string role, DateOnly? since, CancellationToken cancellation)
    {
        var facts = await Facts(command.By, cancellation);
        var closed = await GrainFactory.ClosedAmong([Member], command.By, cancellation);
        var outcome = await Record(
            command, it => it.Sync(facts, role, since, Oslo.DayOf(clock.GetUtcNow())).UnlessClosed(closed, Joining), AppendExtras.Silent, cancellation);
        var (result, then) = outcome switch
        {
            { Succeeded: false } => (SyncResult.Refused, Journal.Durable.State),
            { Position: 0 } => (SyncResult.Unchanged, outcome.Value!.State),
            _ => await Recorded(outcome.Position, facts.IsOperator, cancellation),
        };
        return new(Member, result, then.State, then.State == MembershipState.None ? null : then.Role, outcome.Refusal?.Code);
    }

    public Task<Outcome<MembershipView>> Leave(Command command, CancellationToken cancellation) =>
        Record(command, (it, facts) => it.Leave(facts, Oslo.DayOf(clock.GetUtcNow())), cancellation);

    private async Task<Outcome<MembershipView>> Record(
        Command command, Func<Membership, MembershipContext, Decision<MembershipEvent>> decide, CancellationToken cancellation)
    {
        var facts = await Facts(command.By, cancellation);
        var closed = await GrainFactory.ClosedAmong([Member], command.By, cancellation);
        var outcome = await Record(command, it => decide(it, facts).UnlessClosed(closed, Joining), AppendExtras.None, cancellation);
        return outcome.Select(it => it.State.View(Network, Member, it.Version));
    }

    private IEnumerable<OrganisationId> Joining(MembershipEvent change) => change is MemberInvited or MemberApplied or MembershipAgreed ? [Member] : [];

    /// <summary>The result recorded at a position and the state after it, so that a repeated request returns the same.</summary>
    private async Task<(SyncResult Result, Membership Then)> Recorded(long position, bool isOperator, CancellationToken cancellation)
    {
        await foreach (var (recorded, after) in Journal.History(cancellation))
        {
            if (recorded.Position == position)
            {
                return (MembershipSync.ResultOf(EventJson<MembershipEvent>.Read(recorded.Type, recorded.Payload), isOperator), after);
            }
        }

        throw new InvalidOperationException($"{Journal.Stream} has no event at {position}");
    }

    private async Task<MembershipContext> Facts(Caller by, CancellationToken cancellation)
    {
        var network = await GrainFactory.Network(Network).Get(cancellation);
        var exists = await GrainFactory.HasOrganisation(Member, cancellation);
        var speaks = await GrainFactory.MayActFor(by, Network, cancellation);
        return new(network.Succeeded, network.Value?.IsClosed ?? false, exists, speaks, by.MayLead(Member), by.IsOperator);
    }
}
