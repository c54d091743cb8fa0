using NetworkBackend.Agendas;
using NetworkBackend.Callers;
using NetworkBackend.Networks;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Removals;
using NetworkBackend.Weekly;

namespace NetworkBackend.Offerings;

/// <summary>Ended and paused offerings, cancelled dates, and offerings that only members may see from now on.</summary>
internal sealed class OfferingRemovals : IRemovals<Offering, OfferingEvent>
{
    private const string Ended = "ended";
    private const string Paused = "paused";
    private const string MembersOnly = "members-only";
    private const string NetworkRemoved = "network-removed";

    public IEnumerable<Removal> In(Transition<Offering, OfferingEvent> change)
    {
        var before = change.Before;
        var after = change.After;
        return
        [
            .. RemovedNetworks.Steps(before.RemovedFrom, after.RemovedFrom),
            .. Mentions.Steps(before.Mentions, after.Mentions),
            .. Removal.When(Ended, before.State == OfferingState.Ended, after.State == OfferingState.Ended),
            .. Removal.When(Paused, before.State == OfferingState.Paused, after.State == OfferingState.Paused),
            .. Removal.Between(Restriction(before), Restriction(after)),
            .. ClosedDayRemovals.Between(before.Facts!.Times, after.Facts!.Times, change.Today),
            .. Removal.OfList(NetworkRemoved, before.Facts.ShownIn ?? [], after.Facts.ShownIn ?? []),
        ];
    }

    public Decision<OfferingEvent> Repeat(Offering state, Removal removal, RemovalContext context)
    {
        var facts = state.Facts!;
        return removal.Kind switch
        {
            Ended => state.Move(Caller.System, OfferingState.Ended, context.Now),
            Mentions.Step when !state.Mentions.Declined.Contains(new(removal.Subject)) => new OfferingHostAnswered(
                new(removal.Subject),
                Agrees: false,
                context.Now
            ),
            Paused => state.Move(Caller.System, OfferingState.Paused, context.Now),
            MembersOnly => Write(facts with { MembersOf = [.. removal.Parts.Select(it => new NetworkId(it))] }),
            ClosedDayRemovals.Kind => Write(
                facts with
                {
                    Times = ClosedDayRemovals.Repeat(facts.Times, removal, context.Today),
                }
            ),
            RemovedNetworks.Step when !state.RemovedFrom.Has(new NetworkId(removal.Subject)) =>
                new OfferingNetworkRemoved(new(removal.Subject), ReasonHash: null, context.Now),
            NetworkRemoved => Write(Without(facts, new(removal.Subject))),
            _ => Decision.AlreadySo,
        };

        Decision<OfferingEvent> Write(OfferingFacts changed) => state.Change(Caller.System, changed, context.Now);
    }

    private static OfferingFacts Without(OfferingFacts facts, NetworkId network)
    {
        var left = (facts.ShownIn ?? []).Remove(network);
        return facts with { ShownIn = left.IsEmpty ? null : left };
    }

    private static Removal[] Restriction(Offering offering) =>
        offering.MembersOf.IsEmpty ? [] : [new(MembersOnly, string.Join(',', offering.MembersOf))];
}
