using NetworkBackend.Changes;

namespace NetworkBackend.Members;

internal sealed class MemberExport(HistoricalStates<Member, MemberEvent> members) : IExported<MemberView>
{
    public Task<ExportSlice<MemberView>> Read(ExportRange range, CancellationToken cancellation) =>
        members.Slice(range, _ => true, it => new MemberView(new(it.Id), it.Version, it.Then.Profile!), cancellation);
}
