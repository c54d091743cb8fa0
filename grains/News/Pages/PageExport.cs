using NetworkBackend.Changes;

namespace NetworkBackend.Pages;

/// <summary>The pages in exports, with their current texts, because earlier ones are erased.</summary>
internal sealed class PageExport(HistoricalStates<EditablePage, PageEvent> pages, PageLookup lookup)
    : IExported<PageView>
{
    public Task<ExportSlice<PageView>> Read(ExportRange range, CancellationToken cancellation) =>
        pages.Slice(
            range,
            it => it.Exists,
            it => lookup.View(it.Stream, new(it.Id), new(it.Then, it.Version), cancellation),
            it => it.Texts.Sum(text => text.Title.Length + text.Body.Length),
            cancellation
        );
}
