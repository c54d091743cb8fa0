namespace NetworkBackend.Pages;

/// <summary>Lists static pages. Stateless; any key works.</summary>
[Alias("page-queries"), GrainKey('q', "pages")]
public interface IPageQueries : IGrainWithStringKey
{
    /// <summary>
    /// Returns the id of the page that has this slug or id, or that would be created with it. It never changes.
    /// </summary>
    [Alias("id")]
    Task<PageId> GetId(PageId slug, CancellationToken cancellation);

    /// <summary>Returns public pages by id, after a cursor.</summary>
    [Alias("list")]
    Task<ImmutableArray<PageView>> List(string? after, int limit, CancellationToken cancellation);

    /// <summary>Returns the public pages of a centre; with null those of the whole network.</summary>
    [Alias("of-centre")]
    Task<ImmutableArray<PageSummary>> ListByCentre(OrganisationId? centre, int limit, CancellationToken cancellation);

    /// <summary>
    /// Returns a centre's hidden pages to its editors, and all hidden pages to those who may write every page.
    /// </summary>
    [Alias("hidden")]
    Task<ImmutableArray<PageSummary>> ListHidden(
        Caller by,
        OrganisationId centre,
        int limit,
        CancellationToken cancellation
    );

    /// <summary>Returns where the content of an earlier website's URL is now; null if unknown.</summary>
    /// <param name="address">Its path, or a query such as <c>?p=12</c>; <c>?</c> for its front page.</param>
    /// <param name="host">Its host. Several earlier sites can have had the same path.</param>
    /// <param name="isOnlyOfHost">False to find also what only another host had at this path.</param>
    [Alias("moved-to")]
    Task<string?> GetRedirectTarget(string address, string host, bool isOnlyOfHost, CancellationToken cancellation);

    /// <summary>True if the caller may write the pages of the whole network, and those of every centre.</summary>
    [Alias("may-edit-all")]
    Task<bool> CanEditAll(Caller by, CancellationToken cancellation);
}
