using NetworkBackend.Changes;

namespace NetworkBackend.Updates;

internal sealed class UpdateExport(
    HistoricalStates<Update, UpdateEvent> updates,
    IEventStore store,
    AnnouncementSources sources
) : IExportSource<UpdateView>
{
    public Task<ExportSlice<UpdateView>> ReadSlice(ExportRange range, CancellationToken cancellation) =>
        updates.ReadPublicSlice(
            range,
            it => it is { State: UpdateState.Published, IsForMembers: false },
            async past =>
            {
                // A correction on the website that it was copied from also hides the earlier revisions.
                var isSuperseded =
                    past.StateAtPosition.Revision < past.CurrentState.OldestRevisionReadableBy(Caller.Public);
                var view = await UpdateViews.Create(
                    new UpdateId(past.Id),
                    new Versioned<Update>(isSuperseded ? past.CurrentState : past.StateAtPosition, past.Version),
                    Caller.Public,
                    past.Stream,
                    new UpdateTexts(store),
                    cancellation
                );
                return await sources.AddAnnouncedItemToView(view, Caller.Public, cancellation);
            },
            it => it.Content.Texts.Sum(text => text.Title.Length + text.Body.Length),
            cancellation
        );
}
