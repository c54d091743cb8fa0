using NetworkBackend.Changes;

namespace NetworkBackend.Networks;

internal sealed class MembershipExport(HistoricalStates<Membership, MembershipEvent> memberships)
    : IExported<MembershipView>
{
    public Task<ExportSlice<MembershipView>> Read(ExportRange range, CancellationToken cancellation) =>
        memberships.Slice(
            range,
            it => it.TookPartAs is not null,
            past =>
                past.Id.Split('/') is [var network, var member]
                    ? past.Then.ForOutsiders().View(new(network), new(member), past.Version)
                    : throw new InvalidOperationException($"no membership is called {past.Id}"),
            cancellation
        );
}
