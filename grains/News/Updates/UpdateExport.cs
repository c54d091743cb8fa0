using NetworkBackend.Callers;
using NetworkBackend.Changes;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Updates;

internal sealed class UpdateExport(
    HistoricalStates<Update, UpdateEvent> updates,
    IEventStore store,
    AnnouncementSources sources
) : IExported<UpdateView>
{
    public Task<ExportSlice<UpdateView>> Read(ExportRange range, CancellationToken cancellation) =>
        updates.Slice(
            range,
            it => it is { State: UpdateState.Published, IsForMembers: false },
            async past =>
            {
                // Anybody can ask for an export at an earlier position.
                var isSuperseded = past.Then.Revision < past.Now.OldestRevisionFor(Caller.Public);
                var view = await UpdateViews.Of(
                    new(past.Id),
                    new(isSuperseded ? past.Now : past.Then, past.Version),
                    Caller.Public,
                    past.Stream,
                    new(store),
                    cancellation
                );
                return await sources.AddTo(view, Caller.Public, cancellation);
            },
            it => it.Content.Texts.Sum(text => text.Title.Length + text.Body.Length),
            cancellation
        );
}
