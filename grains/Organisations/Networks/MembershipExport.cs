using NetworkBackend.Changes;

namespace NetworkBackend.Networks;

internal sealed class MembershipExport(HistoricalStates<Membership, MembershipEvent> memberships)
    : IExportSource<MembershipView>
{
    public Task<ExportSlice<MembershipView>> ReadSlice(ExportRange range, CancellationToken cancellation) =>
        memberships.ReadPublicSlice(
            range,
            it => it.TookPartAs is not null,
            past =>
                past.Id.Split('/') is [var network, var member]
                    ? past
                        .StateAtPosition.AsSeenByOutsiders()
                        .ToView(new NetworkId(network), new OrganisationId(member), past.Version)
                    : throw new InvalidOperationException($"no membership is called {past.Id}"),
            cancellation
        );
}
