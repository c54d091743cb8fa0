using Microsoft.AspNetCore.Http.Extensions;
using Microsoft.Extensions.Caching.Memory;
using NetworkBackend.Api.Feeds.Syndication;
using NetworkBackend.Api.Http.Problems;
using NetworkBackend.Api.Push;
using NetworkBackend.Api.Site;
using NetworkBackend.Selections;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Api.Selections;

/// <summary>
/// Caches documents of the agenda and of responses until public data changes, but for at most a minute, because activities end.
/// The cache has a fixed size, however many selections are asked for.
/// </summary>
internal sealed class SelectedFiles(SelectionContexts contexts, SiteVersion version, FeedDocumentLimiter room) : IDisposable, ISingleton
{
    private const long MostBytes = 16_000_000;

    /// <summary>What an entry takes besides its document and its address.</summary>
    private const int Overhead = 1000;

    private static readonly TimeSpan kept = TimeSpan.FromMinutes(1);
    private readonly MemoryCache made = new(new MemoryCacheOptions { SizeLimit = MostBytes });

    /// <summary>The document at the address of a request. Subscribers get it once for a change, so never from the cache.</summary>
    public async Task<FeedFile> Get(Selection selection, HttpContext http, Func<SiteContext, Task<FeedFile>> render)
    {
        var key = (Address: http.Request.GetEncodedUrl(), await version.Now(http.RequestAborted));
        if (!http.IsDelivery() && made.TryGetValue(key, out FeedFile? known))
        {
            return known!;
        }

        var at = await contexts.Of(selection, http);
        if (!http.IsDelivery() && SelectionContexts.UnknownToFeed(selection, at) is { } problem)
        {
            return problem;
        }

        using var turn = await room.Enter(http);
        var file = turn is null ? GatewayProblems.Overloaded : await render(at);
        return file.Representation is null || http.IsDelivery() ? file : made.Set(key, file, new MemoryCacheEntryOptions
        {
            Size = file.Representation.Body.Length + (key.Address.Length * sizeof(char)) + Overhead,
            AbsoluteExpirationRelativeToNow = kept,
        });
    }

    public void Dispose() => made.Dispose();
}
