using NetworkBackend.Changes;

namespace NetworkBackend.Networks;

internal sealed class MembershipExport(HistoricalStates<Membership, MembershipEvent> memberships)
    : IExported<MembershipView>
{
    public Task<ExportSlice<MembershipView>> Read(ExportRange range, CancellationToken cancellation) =>
        memberships.Slice(
            range,
            it => it.TookPartAs is not null,
            it =>
                it.Id.Split('/') is [var network, var member]
                    ? it.Then.ForOutsiders().View(new(network), new(member), it.Version)
                    : throw new InvalidOperationException($"no membership is called {it.Id}"),
            cancellation
        );
}
