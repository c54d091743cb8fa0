using NetworkBackend.Changes;

namespace NetworkBackend.Members;

internal sealed class MemberExport(ExportedStates<Member, MemberEvent> members) : IExportSource<MemberView>
{
    public Task<ExportSlice<MemberView>> ReadSlice(ExportRange range, CancellationToken cancellation) =>
        members.ReadPublicSlice(
            range,
            _ => true,
            it => new MemberView(new OrganisationId(it.Id), it.Version, it.State.Profile!),
            cancellation
        );
}
