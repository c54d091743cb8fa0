using NetworkBackend.Feeds;
using NetworkBackend.Files;
using NetworkBackend.Ids;
using NetworkBackend.Networks;
using NetworkBackend.Updates;
using Orleans.Concurrency;

namespace NetworkBackend.Pages;

/// <summary>Lists pages, and finds the redirects of earlier websites.</summary>
[GrainType("page-queries"), StatelessWorker, Reentrant]
internal sealed class PageQueries(IReadModel readModel) : Grain, IPageQueries
{
    /// <remarks>
    /// Ids stay in logs forever, and a slug can have a person's name, so the id is a salted hash of the slug. With a
    /// table from slugs to random ids, a repeated request would not find the page that it has deleted.
    /// </remarks>
    public async Task<PageId> GetId(PageId slug, CancellationToken cancellation)
    {
        if (PageId.Fixed.Contains(slug) || DerivedId.Matches(slug.Value) || await HasStream(slug, cancellation))
        {
            return slug;
        }

        return new(await GrainFactory.ExternalIds.GetDerivedId("pag", owner: null, slug.Value, cancellation));
    }

    public async Task<ImmutableArray<PageView>> List(string? after, int limit, CancellationToken cancellation)
    {
        var start = after ?? "";
        var texts = await readModel.Query(
            $"""
            SELECT p.page_id, p.version, p.changed, p.centre, p.files, p.language, c.title, c.body,
              COALESCE((SELECT s.slug FROM page_slug s WHERE s.page_id = p.page_id), p.page_id) AS slug
            FROM (SELECT DISTINCT page_id FROM page_text WHERE page_id > {start} AND NOT hidden ORDER BY page_id LIMIT {(long)limit}) shown
            JOIN page_text p ON p.page_id = shown.page_id
            JOIN content c ON c.stream = 'page/g:' || p.page_id AND c.hash = p.hash AND NOT c.redacted
            ORDER BY p.page_id, p.place
            """,
            row =>
                (
                    Id: row.Text("page_id"),
                    Slug: new PageId(row.Text("slug")),
                    Version: row.Long("version"),
                    Changed: row.Time("changed"),
                    Centre: row.TextOrNull("centre"),
                    Files: row.TextOrNull("files") is { } files ? JournalJson.Read<ImmutableArray<FileId>>(files) : [],
                    Text: new UpdateText(row.Text("language"), row.Text("title"), row.Text("body"))
                ),
            cancellation
        );
        var files = await FileTables.Find(readModel, [.. texts.SelectMany(it => it.Files).Distinct()], cancellation);
        return
        [
            .. texts
                .GroupBy(it => it.Id)
                .Select(page => new PageView(
                    new(page.Key),
                    page.First().Slug,
                    page.First().Version,
                    [.. page.Select(it => it.Text)],
                    page.First().Changed,
                    page.First().Centre is { } centre ? new(centre) : null
                )
                {
                    Files = FileTables.SelectByIds(files, page.First().Files),
                }),
        ];
    }

    public Task<ImmutableArray<PageSummary>> ListByCentre(
        OrganisationId? centre,
        int limit,
        CancellationToken cancellation
    ) => ListSummaries(centre, ofAllOwners: false, isHidden: false, limit, cancellation);

    public async Task<ImmutableArray<PageSummary>> ListHidden(
        Caller by,
        OrganisationId centre,
        int limit,
        CancellationToken cancellation
    )
    {
        var mayEditAll = await CanEditAll(by, cancellation);
        if (!mayEditAll && !by.MayEditFor(centre))
        {
            return [];
        }

        return await ListSummaries(centre, ofAllOwners: mayEditAll, isHidden: true, limit, cancellation);
    }

    public async Task<string?> GetRedirectTarget(
        string address,
        string host,
        bool isOnlyOfHost,
        CancellationToken cancellation
    )
    {
        var redirects = await readModel.Query(
            Statements.WithInList(
                "SELECT path, host, target FROM old_address WHERE path IN",
                LegacyUrlRedirects.CandidatePathsOf(address)
            ),
            row => (row.Text("path"), row.Text("host"), row.Text("target")),
            cancellation
        );
        return LegacyUrlRedirects.ChooseTarget(address, host, isOnlyOfHost, redirects);
    }

    public Task<bool> CanEditAll(Caller by, CancellationToken cancellation) =>
        GrainFactory.MayEditNationalContent(by, cancellation);

    /// <summary>True for a page whose address is its id: a centre's from the desk, or an earlier release's.</summary>
    private async Task<bool> HasStream(PageId id, CancellationToken cancellation)
    {
        var stream = $"page/g:{id}";
        var firstEvents = await readModel.Query(
            $"SELECT version FROM journal WHERE stream = {stream} AND version = 1",
            row => row.Long("version"),
            cancellation
        );
        return !firstEvents.IsEmpty;
    }

    private async Task<ImmutableArray<PageSummary>> ListSummaries(
        OrganisationId? centre,
        bool ofAllOwners,
        bool isHidden,
        int limit,
        CancellationToken cancellation
    )
    {
        var centreOrNone = centre?.Value ?? "";
        var texts = await readModel.Query(
            $"""
            SELECT p.page_id, p.language, c.title, c.summary,
              COALESCE((SELECT s.slug FROM page_slug s WHERE s.page_id = p.page_id), p.page_id) AS slug
            FROM (
              SELECT DISTINCT page_id FROM page_text
              WHERE ({ofAllOwners} OR COALESCE(centre, '') = {centreOrNone}) AND hidden = {isHidden}
              ORDER BY page_id LIMIT {(long)limit}) shown
            JOIN page_text p ON p.page_id = shown.page_id
            JOIN content c ON c.stream = 'page/g:' || p.page_id AND c.hash = p.hash AND NOT c.redacted
            ORDER BY slug, p.place
            """,
            row =>
                (
                    Id: row.Text("page_id"),
                    Slug: new PageId(row.Text("slug")),
                    Text: new EntryText(row.Text("language"), row.Text("title"), row.Text("summary"))
                ),
            cancellation
        );
        return
        [
            .. texts
                .GroupBy(it => it.Id)
                .Select(page => new PageSummary(new(page.Key), page.First().Slug, [.. page.Select(it => it.Text)])),
        ];
    }
}
