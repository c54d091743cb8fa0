using NetworkBackend.Changes;

namespace NetworkBackend.Networks;

internal sealed class MembershipExport(ExportedStates<Membership, MembershipEvent> memberships)
    : IExportSource<MembershipView>
{
    public Task<ExportSlice<MembershipView>> ReadSlice(ExportRange range, CancellationToken cancellation) =>
        memberships.ReadPublicSlice(
            range,
            it => it.TookPartAs is not null,
            exported =>
                exported.Id.Split('/') is [var network, var member]
                    ? exported
                        .State.AsSeenByOutsiders()
                        .ToView(new NetworkId(network), new OrganisationId(member), exported.Version)
                    : throw new InvalidOperationException($"no membership is called {exported.Id}"),
            cancellation
        );
}
