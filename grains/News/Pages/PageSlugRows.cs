namespace NetworkBackend.Pages;

/// <summary>
/// The slugs of pages. A slug can have a person's name, so it is stored beside the event log, and erased with its page.
/// </summary>
internal static class PageSlugRows
{
    /// <summary>None for a page whose address is its id.</summary>
    public static ImmutableArray<Statement> SaveStatements(PageId page, PageId? requested)
    {
        if (requested is not { } slug || slug == page)
        {
            return [];
        }

        return
        [
            Statement.Of(
                $"INSERT INTO page_slug (page_id, slug) VALUES ({page.Value}, {slug.Value}) ON CONFLICT (page_id) DO NOTHING"
            ),
        ];
    }

    /// <summary>Erases the slug, and the redirects from an earlier website that lead to it.</summary>
    public static ImmutableArray<Statement> EraseStatements(PageId page) =>
        [
            Statement.OfErasure(
                $"DELETE FROM old_address WHERE target IN (SELECT '/sider/' || slug FROM page_slug WHERE page_id = {page.Value})"
            ),
            Statement.OfErasure($"DELETE FROM page_slug WHERE page_id = {page.Value}"),
        ];

    /// <summary>The page's slug; its id if it has none.</summary>
    public static async Task<PageId> Find(IReadModel readModel, PageId page, CancellationToken cancellation)
    {
        var slugs = await readModel.Query(
            $"SELECT slug FROM page_slug WHERE page_id = {page.Value}",
            row => new PageId(row.Text("slug")),
            cancellation
        );
        return slugs.IsEmpty ? page : slugs[0];
    }
}
