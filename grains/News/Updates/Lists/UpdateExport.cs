using NetworkBackend.Changes;

namespace NetworkBackend.Updates;

internal sealed class UpdateExport(
    ExportedStates<Update, UpdateEvent> updates,
    IEventStore store,
    AnnouncementSources sources
) : IExportSource<UpdateView>
{
    public Task<ExportSlice<UpdateView>> ReadSlice(ExportRange range, CancellationToken cancellation) =>
        updates.ReadPublicSlice(
            range,
            it => it is { State: UpdateState.Published, IsForMembers: false },
            async exported =>
            {
                var view = await UpdateViews.Create(
                    new UpdateId(exported.Id),
                    new Versioned<Update>(exported.State, exported.Version),
                    Caller.Public,
                    exported.Stream,
                    new UpdateTexts(store),
                    cancellation
                );
                return await sources.AddAnnouncedItemToView(view, Caller.Public, cancellation);
            },
            it => it.Content.Texts.Sum(text => text.Title.Length + text.Body.Length),
            cancellation
        );
}
