using NetworkBackend.Changes;

namespace NetworkBackend.Pages;

/// <summary>The pages in exports, with their current texts, because earlier ones are erased.</summary>
internal sealed class PageExport(HistoricalStates<EditablePage, PageEvent> pages, PageLookup lookup)
    : IExportSource<PageView>
{
    public Task<ExportSlice<PageView>> ReadSlice(ExportRange range, CancellationToken cancellation) =>
        pages.ReadPublicSlice(
            range,
            it => it.Exists,
            it => lookup.BuildView(it.Stream, new PageId(it.Id), new(it.StateAtPosition, it.Version), cancellation),
            it => it.Texts.Sum(text => text.Title.Length + text.Body.Length),
            cancellation
        );
}
