using NetworkBackend.Changes;

namespace NetworkBackend.Pages;

/// <summary>The pages in exports.</summary>
internal sealed class PageExport(ExportedStates<EditablePage, PageEvent> pages, PageLookup lookup)
    : IExportSource<PageView>
{
    public Task<ExportSlice<PageView>> ReadSlice(ExportRange range, CancellationToken cancellation) =>
        pages.ReadPublicSlice(
            range,
            it => it.IsPublic,
            it => lookup.BuildView(it.Stream, new PageId(it.Id), new(it.State, it.Version), cancellation),
            it => it.Texts.Sum(text => text.Title.Length + text.Body.Length),
            cancellation
        );
}
