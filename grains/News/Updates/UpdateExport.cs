using NetworkBackend.Callers;
using NetworkBackend.Changes;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Updates;

internal sealed class UpdateExport(HistoricalStates<Update, UpdateEvent> updates, IEventStore store) : IExported<UpdateView>
{
    public Task<ExportSlice<UpdateView>> Read(ExportRange range, CancellationToken cancellation) => updates.Slice(
        range, it => it is { State: UpdateState.Published, IsForMembers: false },
        it => UpdateViews.Of(new(it.Id), new(it.Then, it.Version), Caller.Public, it.Stream, new(store), cancellation),
        it => it.Content.Texts.Sum(text => text.Title.Length + text.Body.Length), cancellation);
}
