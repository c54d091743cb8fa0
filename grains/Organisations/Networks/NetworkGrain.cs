using NetworkBackend.Centres;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Networks;

/// <summary>Holds a network's purpose, goals and period. Each membership has a grain of its own.</summary>
/// <remarks>The rules are in <see cref="Network"/>.</remarks>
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
        var context = await LoadContext(by, profile, cancellation);
        var outcome = await RecordAndErase(
            command,
            Decide,
            (_, events) => PlanErasureOfReplacedTexts(events, cancellation),
            revisionOf: it => it,
            cancellation
        );
        await DispatchOutbox(cancellation);

        // If the transaction finds the name taken, answer with the same text as the decision.
        return outcome.Refusal?.Code == NetworkRefusals.NameTaken.Code
            ? NetworkRefusals.NameTaken
            : outcome.Select(ToView);

        Decision<NetworkEvent> Decide(Network network)
        {
            var decision = network.Put(by, profile, context);
            if (by is { Role: Role.Leader, Organisation: { } caller } && network.IsRenamedBy(profile))
            {
                return decision with
                {
                    ExtraStatements = [NetworkNames.RequireUnusedNameStatement(profile.Name, Id, caller)],
                };
            }

            return decision;
        }
    }

    public Task<bool> DispatchOutbox(CancellationToken cancellation) => outbox.DispatchAll(Id, Journal, cancellation);

    public async Task<Outcome<NetworkView>> Get(CancellationToken cancellation) =>
        await LoadCurrent(cancellation) is { } current ? ToView(current) : NetworkRefusals.NotFound;

    private async Task<NetworkContext> LoadContext(Caller by, NetworkProfile profile, CancellationToken cancellation)
    {
        var closed = await GrainFactory.ClosedAmong(
            by.Organisation is { } ownOrganisation ? [ownOrganisation] : [],
            by,
            cancellation
        );
        var storedLogo = Committed.Profile?.Logo;
        return new(
            Today: Oslo.DayOf(clock.GetUtcNow()),
            IsCallerLeaderOfCoordinator: await GrainFactory.MayActFor(by, Id, cancellation),
            IsNameTaken: by.Role == Role.Leader && await names.IsTaken(profile.Name, cancellation),
            IsLogoUnknownOrNotOwned: await GrainFactory.IsForeignLogo(by, profile.Logo, storedLogo, cancellation),
            CallersCentreIfClosedDown: closed is [var centre] ? centre : null
        );
    }

    private NetworkView ToView(Versioned<Network> current) =>
        NetworkQueries.ToView(Id, current.Version, current.State.Profile!, clock);

    /// <summary>Plans to erase the texts that the new profile replaces, because they can name people.</summary>
    private async Task<ErasurePlan<NetworkEvent>> PlanErasureOfReplacedTexts(
        ImmutableArray<NetworkEvent> events,
        CancellationToken cancellation
    )
    {
        var replaced = await ErasedTexts.FindReplacedHashes(Journal, events, _ => true, cancellation);
        ImmutableArray<NetworkEvent> redactions = replaced.IsEmpty ? [] : [new NetworkRedacted(replaced)];
        return new(redactions, ErasedTexts.ErasureAppendExtras(Journal.Stream, replaced));
    }
}
