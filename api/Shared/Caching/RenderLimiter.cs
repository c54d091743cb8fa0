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
internal sealed class RenderLimiter : IDisposable, ISingleton
{
    public const int MostClients = 256;

    private readonly FairLimiter pages = new(16, MostClients);
    private readonly FairLimiter searches = new(8, MostClients);
    private readonly FairLimiter documents = new(2, MostClients);
    private readonly FairLimiter searchedDocuments = new(1, MostClients);

    /// <summary>The slots for a response; null if it needs none.</summary>
    public FairLimiter? For(OutputSize size, bool isSearch) =>
        (size, isSearch) switch
        {
            (OutputSize.Document, true) => searchedDocuments,
            (OutputSize.Document, false) => documents,
            (_, true) => searches,
            (OutputSize.Page, false) => pages,
            _ => null,
        };

    public void Dispose()
    {
        pages.Dispose();
        searches.Dispose();
        documents.Dispose();
        searchedDocuments.Dispose();
    }
}
