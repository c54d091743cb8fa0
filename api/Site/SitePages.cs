using System.Collections.Concurrent;
using System.Text;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.Primitives;
using NetworkBackend.Api.Feeds.Syndication;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Answers;
using NetworkBackend.Api.Http.Browsers;
using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.Api.Http.Limits;
using NetworkBackend.Api.Http.Problems;
using NetworkBackend.Outcomes;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Api.Site;

/// <summary>
/// Serves the public site. A page is rendered once and cached until public data changes, but for at most a minute, because it contains dates, and never longer
/// than the page itself says: what is open now is not when the door has closed. Pages do not depend on the reader. Thread-safe.
/// </summary>
internal sealed class SitePages(Web.Site site, OldSites old, SiteVersion version, FeedDocumentLimiter room, RateLimits limits, TimeProvider clock)
    : IPageCache, IDisposable, ISingleton
{
    private const long MostBytes = 64_000_000;
    private const int MostAddresses = 4096;
    private const long MostHotBytes = 16_000_000;
    private const int LongestAddress = 256;
    private static readonly TimeSpan longest = TimeSpan.FromMinutes(1);
    private static readonly StringValues cacheControl = "public, no-cache";
    private readonly MemoryCache made = new(new MemoryCacheOptions { SizeLimit = MostBytes });
    private readonly ConcurrentDictionary<string, MadePage> hot = new(StringComparer.Ordinal);

    /// <summary>The bytes that were added to <see cref="hot"/> since it was last emptied. It keeps pages that the cache has dropped.</summary>
    private long hotBytes;

    /// <summary>Serves the page from the cache if nothing has changed; otherwise null.</summary>
    public Task? TryServe(HttpContext http)
    {
        var request = http.Request;
        if (hot.IsEmpty || !(HttpMethods.IsGet(request.Method) || HttpMethods.IsHead(request.Method)) || request.Headers.Authorization.Count > 0
            || !hot.TryGetValue(http.Features.GetRequiredFeature<IHttpRequestFeature>().RawTarget, out var page)
            || page.Host != HostOf(request) || !IsFresh(page, version.Known))
        {
            return null;
        }

        return limits.Take(http, RateLimitKind.Read) is > 0 and var seconds ? GatewayProblems.TooMany(seconds).ExecuteAsync(http) : Serve(http, page);
    }

    /// <summary>Serves the page at the URL of the request, or an error.</summary>
    /// <param name="http">The request.</param>
    /// <param name="path">The main path of the page, if the request uses another one.</param>
    public async Task Show(HttpContext http, string? path = null)
    {
        var request = http.Request;
        var query = PageQuery.From(name => request.Query[name] is [{ } value, ..] ? value : null);
        var key = (HostOf(request), path ?? request.Path.Value!, query);
        var state = await version.Now(http.RequestAborted);
        if (Find(key, state) is not { } page)
        {
            using var turn = await room.Enter(http);
            if (turn is null)
            {
                await GatewayProblems.Overloaded.ExecuteAsync(http);
                return;
            }

            // Another request may have rendered it meanwhile.
            if ((page = Find(key, state)) is null)
            {
                if (key.Item2 == "/" && await old.FindFront(http) is { } centre)
                {
                    await new RedirectResult(centre).ExecuteAsync(http);
                    return;
                }

                var (now, started) = (clock.GetUtcNow(), clock.GetTimestamp());
                var answer = await site.Page(key.Item2, query, key.Item1, now, http.RequestAborted);
                if (!answer.Succeeded)
                {
                    // An earlier site can have had a page there, such as /nyheter/{title}.
                    var moved = answer.Refusal.Kind == RefusalKind.NotFound ? await old.Find(http, isOnlyOfHost: false) : null;
                    await (moved is null ? answer.Refusal.ToProblem() : (IResult)new RedirectResult(moved, IsPermanent: true)).ExecuteAsync(http);
                    return;
                }

                if (answer.Value.MovedTo is { } there)
                {
                    await new RedirectResult(there).ExecuteAsync(http);
                    return;
                }

                var content = Encoding.UTF8.GetBytes(answer.Value.Content!);
                page = new(new(content, answer.Value.MediaType, EntityTag.Of(content)), state, started, Lasts(answer.Value.RightUntil - now), key.Item1);
                made.Set(key, page, new MemoryCacheEntryOptions { Size = content.Length, AbsoluteExpirationRelativeToNow = longest });
            }
        }

        Remember(http, page);
        await Serve(http, page);
    }

    /// <summary>Answers with the page at its main path, whatever the URL of the request. The page names that path as its canonical one.</summary>
    public IResult At(string path) => new PageAt(this, path);

    public void Dispose() => made.Dispose();

    private static Task Serve(HttpContext http, MadePage page)
    {
        SecurityHeaders.WriteForSite(http);
        return page.Representation.Serve(http, cacheControl);
    }

    private MadePage? Find((string, string, PageQuery) key, PublicState state) =>
        made.TryGetValue(key, out MadePage? page) && IsFresh(page!, state) ? page : null;

    private bool IsFresh(MadePage page, PublicState? now) => now == page.State && clock.GetElapsedTime(page.At) < page.Lasts;

    private static TimeSpan Lasts(TimeSpan? right) => right < longest ? right.Value : longest;

    private void Remember(HttpContext http, MadePage page)
    {
        var address = http.Features.GetRequiredFeature<IHttpRequestFeature>().RawTarget;
        if (address.Length > LongestAddress)
        {
            return;
        }

        if (Interlocked.Add(ref hotBytes, page.Representation.Body.Length) > MostHotBytes || hot.Count >= MostAddresses)
        {
            hot.Clear();
            Volatile.Write(ref hotBytes, page.Representation.Body.Length);
        }

        hot[address] = page;
    }

    private static string HostOf(HttpRequest request) => $"{request.Scheme}://{request.Host}";

    private sealed record PageAt(SitePages Pages, string Path) : IResult
    {
        public Task ExecuteAsync(HttpContext http) => Pages.Show(http, Path);
    }

    /// <summary>A rendered page.</summary>
    /// <param name="Representation">Its content.</param>
    /// <param name="State">The version of the public data in it.</param>
    /// <param name="At">The time that it shows, as a timestamp of the clock.</param>
    /// <param name="Lasts">How long it is right from then on, if no data changes.</param>
    /// <param name="Host">The scheme and host of its links.</param>
    private sealed record MadePage(Representation Representation, PublicState State, long At, TimeSpan Lasts, string Host);
}
