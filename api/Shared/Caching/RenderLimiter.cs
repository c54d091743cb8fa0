using NetworkBackend.Api.Http.Limits;

namespace NetworkBackend.Api.Caching;

/// <summary>How much memory it can take to render a response.</summary>
internal enum OutputSize
{
    /// <summary>A list in the API, for which the <see cref="RequestLimiter"/> is enough.</summary>
    List,

    /// <summary>A page of the site.</summary>
    Page,

    /// <summary>A feed, calendar, sitemap or joint text, which can have many megabytes.</summary>
    Document,
}

/// <summary>
/// Limits how many responses a gateway renders at a time. Each filter, language and host gives another one, so
/// concurrent requests could exhaust the memory. A response keeps its slot while it waits for the database, so large
/// and slow ones have slots of their own.
/// </summary>
/// <remarks>
/// <para>A gateway limits how many uncached responses it renders at once. Large responses and searches have separate
/// limits, so that they cannot hold up ordinary pages while they wait for the database.</para>
/// <para>At once, for a page of the site: 16. With search words: 8.</para>
/// <para>At once, for a list in the API: only the limit of requests. With search words: 8, shared with the pages of the
/// site.</para>
/// <para>At once, for a feed, calendar, sitemap or the page of a joint text: 2. With search words: 1.</para>
/// <para>Each of these limits has its own queue, in which a client can have only one request at a time. When 256
/// clients are being served or are waiting in one queue, further clients get <c>503</c> at once, or the cached opening
/// hours.</para>
/// <para>Rejected alternative: One limit for all responses. A few clients that search or fetch large calendars could
/// use up the limit, so that a visitor would wait for a centre's opening hours.</para>
/// </remarks>
internal sealed class RenderLimiter : IDisposable, ISingleton
{
    public const int MaxClients = 256;

    private readonly FairLimiter _pages = new(16, MaxClients);
    private readonly FairLimiter _searches = new(8, MaxClients);
    private readonly FairLimiter _documents = new(2, MaxClients);
    private readonly FairLimiter _searchedDocuments = new(1, MaxClients);

    /// <summary>The slots for a response; null if it needs none.</summary>
    public FairLimiter? LimiterFor(OutputSize size, bool isSearch) =>
        (size, isSearch) switch
        {
            (OutputSize.Document, true) => _searchedDocuments,
            (OutputSize.Document, false) => _documents,
            (_, true) => _searches,
            (OutputSize.Page, false) => _pages,
            _ => null,
        };

    public void Dispose()
    {
        _pages.Dispose();
        _searches.Dispose();
        _documents.Dispose();
        _searchedDocuments.Dispose();
    }
}
