using NetworkBackend.Changes;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Pages;

/// <summary>The pages in exports, with their current texts, because earlier ones are erased.</summary>
internal sealed class PageExport(
    HistoricalStates<EditablePage, PageEvent> pages,
    IEventStore store,
    IReadModel readModel
) : IExported<PageView>
{
    public Task<ExportSlice<PageView>> Read(ExportRange range, CancellationToken cancellation) =>
        pages.Slice(
            range,
            it => !it.Texts.IsEmpty,
            it => PageGrain.View(store, readModel, it.Stream, new(it.Id), new(it.Then, it.Version), cancellation),
            it => it.Texts.Sum(text => text.Title.Length + text.Body.Length),
            cancellation
        );
}
