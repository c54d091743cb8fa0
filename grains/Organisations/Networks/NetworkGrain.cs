using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Centres;
using NetworkBackend.Outcomes;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Networks;

/// <summary>Holds a network's purpose, goals and period. Each membership has a grain of its own.</summary>
[GrainType("network")]
internal sealed class NetworkGrain(
    IJournal<Network, NetworkEvent> journal,
    NetworkNames names,
    FounderOutbox outbox,
    TimeProvider clock
) : EventSourcedGrain<Network, NetworkEvent>(journal), INetworkGrain
{
    private NetworkId Id => new(IdText);

    public async Task<Outcome<NetworkView>> Put(Command command, NetworkProfile profile, CancellationToken cancellation)
    {
        var by = command.By;
        var closed = await GrainFactory.ClosedAmong(by.Organisation is { } own ? [own] : [], by, cancellation);
        NetworkContext facts = new(
            Today: Oslo.DayOf(clock.GetUtcNow()),
            Coordinates: await GrainFactory.MayActFor(by, Id, cancellation),
            IsNameTaken: by.Role == Role.Leader && await names.IsTaken(profile.Name, cancellation)
        );

        var foreignLogo = await GrainFactory.CheckLogo(
            command.By,
            profile.Logo,
            Journal.Durable.State.Profile?.Logo,
            cancellation
        );
        var outcome = await RecordAndErase(
            command,
            Decide,
            (_, events) => EraseReplaced(events, cancellation),
            it => it,
            cancellation
        );
        await Tell(cancellation);
        return outcome.Refusal?.Code == NetworkRefusals.NameTaken.Code
            ? NetworkRefusals.NameTaken
            : outcome.Select(View);

        Decision<NetworkEvent> Decide(Network network)
        {
            var decision = network
                .Put(by, profile, facts)
                .Unless(foreignLogo)
                .UnlessClosed(closed, it => it is NetworkCreated ? closed : []);
            return by is { Role: Role.Leader, Organisation: { } caller } && network.IsRenamedBy(profile)
                ? decision with
                {
                    Personal = [NetworkNames.RequireUnused(profile.Name, Id, caller)],
                }
                : decision;
        }
    }

    public Task<bool> Tell(CancellationToken cancellation) => outbox.DispatchAll(Id, Journal, cancellation);

    public async Task<Outcome<NetworkView>> Get(CancellationToken cancellation) =>
        await Current(cancellation) is { } current ? View(current) : NetworkRefusals.NotFound;

    private NetworkView View(Versioned<Network> of) => NetworkQueries.View(Id, of.Version, of.State.Profile!, clock);

    private async Task<ErasurePlan<NetworkEvent>> EraseReplaced(
        ImmutableArray<NetworkEvent> events,
        CancellationToken cancellation
    )
    {
        var replaced = await ErasedTexts.Replaced(Journal, events, _ => true, cancellation);
        ImmutableArray<NetworkEvent> redactions = replaced.IsEmpty ? [] : [new NetworkRedacted(replaced)];
        return new(redactions, ErasedTexts.Of(Journal.Stream, replaced));
    }
}
