using System.Collections.Concurrent;
using System.Text;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.Primitives;
using NetworkBackend.Api.Feeds.Syndication;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Answers;
using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Browsers;
using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.Api.Http.Limits;
using NetworkBackend.Api.Http.Problems;
using NetworkBackend.Api.Site.Outages;
using NetworkBackend.Outcomes;

namespace NetworkBackend.Api.Site;

/// <summary>
/// Serves the public site. A page is rendered once and cached until public data changes, but for at most a minute, because it contains dates, and never longer
/// than the page itself says: what is open now is not when the door has closed. Pages do not depend on the reader. Thread-safe.
/// </summary>
internal sealed class SitePages(
    Web.Site site, OldSites old, SiteVersion version, FeedDocumentLimiter room, RateLimits limits, OutagePages outages, TimeProvider clock)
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
            || page.Host != PageAddress.HostOf(request) || !IsFresh(page, version.Known))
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
        Visit visit = new(PageAddress.Of(http.Request, path), http.Request.Host.Host, RateLimits.Of(http, http.Caller()), http.Features.Get<RequestSlot>());
        if (outages.CopyFor(http.Request) is not { } copy)
        {
            await (await Answer(visit, http.RequestAborted, http.RequestAborted)).ExecuteAsync(http);
            return;
        }

        // A page that has begun is finished and cached, also if the copy has answered. Otherwise one that is always late would never be shown.
        var real = await outages.Await(http, copy, waiting => Answer(visit, waiting, CancellationToken.None));
        await (real?.ExecuteAsync(http) ?? outages.Serve(http, copy));
    }

    /// <summary>Answers with the page at its main path, whatever the URL of the request. The page names that path as its canonical one.</summary>
    public IResult At(string path) => new PageAt(this, path);

    public void Dispose() => made.Dispose();

    private static Task Serve(HttpContext http, MadePage page)
    {
        SecurityHeaders.WriteForSite(http);
        return page.Representation.Serve(http, cacheControl);
    }

    /// <summary>Finds or renders a page. It can outlast its request, so it has no access to it.</summary>
    private async Task<IResult> Answer(Visit visit, CancellationToken waiting, CancellationToken rendering)
    {
        var state = await version.Now(waiting);
        if (Find(visit.Address, state) is { } cached)
        {
            return cached;
        }

        visit.Slot?.Leave();
        using var turn = await room.Enter(visit.Client, waiting);

        // Another request may have rendered it meanwhile.
        return turn is null ? GatewayProblems.Overloaded : Find(visit.Address, state) ?? await Render(visit, state, rendering);
    }

    private async Task<IResult> Render(Visit visit, PublicState state, CancellationToken cancellation)
    {
        var address = visit.Address;
        if (address.Path == "/" && await old.FindFront(visit.HostName, cancellation) is { } centre)
        {
            return new RedirectResult(centre);
        }

        var (now, started) = (clock.GetUtcNow(), clock.GetTimestamp());
        var answer = await site.Page(address.Path, address.Query, address.Host, now, cancellation);
        if (!answer.Succeeded)
        {
            return answer.Refusal.Kind == RefusalKind.NotFound ? new Missing(old, answer.Refusal) : answer.Refusal.ToProblem();
        }

        if (answer.Value.MovedTo is { } there)
        {
            return new RedirectResult(there);
        }

        var content = Encoding.UTF8.GetBytes(answer.Value.Content!);
        MadePage page = new(new(content, answer.Value.MediaType, EntityTag.Of(content)), state, started, Lasts(answer.Value.RightUntil - now), address.Host);
        made.Set(address, page, new MemoryCacheEntryOptions { Size = content.Length, AbsoluteExpirationRelativeToNow = longest });
        return new Found(this, page);
    }

    private Found? Find(PageAddress address, PublicState state) =>
        made.TryGetValue(address, out MadePage? page) && IsFresh(page!, state) ? new(this, page!) : null;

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

    /// <summary>What is needed of a request to find its page.</summary>
    private sealed record Visit(PageAddress Address, string HostName, ClientKey Client, RequestSlot? Slot);

    private sealed record Found(SitePages Pages, MadePage Page) : IResult
    {
        public Task ExecuteAsync(HttpContext http)
        {
            Pages.Remember(http, Page);
            return Serve(http, Page);
        }
    }

    /// <summary>An earlier site can have had a page where this one has none, such as /nyheter/{title}.</summary>
    private sealed record Missing(OldSites Old, Refusal Refusal) : IResult
    {
        public async Task ExecuteAsync(HttpContext http) =>
            await (await Old.Find(http, isOnlyOfHost: false) is { } moved ? new RedirectResult(moved, IsPermanent: true) : (IResult)Refusal.ToProblem())
                .ExecuteAsync(http);
    }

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
