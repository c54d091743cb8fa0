using System.Text;
using NetworkBackend.Api.Caching;
using NetworkBackend.Api.Http.Browsers;
using NetworkBackend.Api.Site.Outages;

namespace NetworkBackend.Api.Site;

/// <summary>Serves the public site. Pages do not depend on the reader. Thread-safe.</summary>
internal sealed class SitePages(
    Web.Site site,
    OldSites old,
    ResponseCache cache,
    OutagePages outages,
    TimeProvider clock
) : ISingleton
{
    /// <summary>Serves the page at the URL of the request, or an error.</summary>
    /// <param name="path">The main path of the page, if the request uses another one.</param>
    public async Task Serve(HttpContext http, string? path = null)
    {
        var address = PageAddress.Of(http.Request, path);
        var size = site.CanPageBeLarge(address.Path) ? OutputSize.Document : OutputSize.Page;
        Visit visit = new(address, http.Request.Host.Host, CacheRequest.Of(http, size));
        if (outages.FindFallbackCopyForRequest(http.Request) is not { } snapshot)
        {
            await (await GetCachedOrRenderPage(visit, http.RequestAborted, http.RequestAborted)).ExecuteAsync(http);
            return;
        }

        // A page that has begun is finished and cached, also if the copy has answered. Otherwise one that is always
        // late would never be shown.
        var real = await outages.GetLivePageUnlessOutage(http, snapshot, waiting =>
            GetCachedOrRenderPage(visit, waiting, CancellationToken.None)
        );
        await (real?.ExecuteAsync(http) ?? outages.ServeFromCopy(http, snapshot));
    }

    /// <summary>
    /// Answers with the page at its main path, whatever the URL of the request. The page names that path as its
    /// canonical one.
    /// </summary>
    public IResult ResultServingPageAtPath(string path) => new PageAt(this, path);

    /// <summary>Finds or renders a page. It can outlast its request, so it has no access to it.</summary>
    private Task<IResult> GetCachedOrRenderPage(Visit visit, CancellationToken waiting, CancellationToken rendering) =>
        cache.GetOrRender(visit.Request, () => RenderPageOrRedirect(visit, rendering), waiting);

    private async Task<IResult> RenderPageOrRedirect(Visit visit, CancellationToken cancellation)
    {
        var address = visit.Address;
        if (address.Path == "/" && await old.FindCentrePageByHost(visit.HostName, cancellation) is { } centre)
        {
            return new RedirectResult(centre);
        }

        var now = clock.GetUtcNow();
        var answer = await site.RenderPage(address.Path, address.Query, address.Host, now, cancellation);
        if (!answer.Succeeded)
        {
            return answer.Refusal.Kind == RefusalKind.NotFound
                ? new Missing(old, answer.Refusal)
                : answer.Refusal.ToProblem();
        }

        if (answer.Value.RedirectPath is { } there)
        {
            return new RedirectResult(there);
        }

        var page = answer.Value;
        return PreparedResponse.Of(Encoding.UTF8.GetBytes(page.Content!), page.MediaType) with
        {
            WritePolicy = page.HasScript ? SecurityHeaders.WriteForSiteWithScript : SecurityHeaders.WriteForSite,
            Expires = page.ValidUntil is { } until && until < ResponseStore.StartOfNextMinute(now) ? until : null,
        };
    }

    /// <summary>What is needed of a request to find its page.</summary>
    private sealed record Visit(PageAddress Address, string HostName, CacheRequest Request);

    /// <summary>An earlier site can have had a page where this one has none, such as /nyheter/{title}.</summary>
    private sealed record Missing(OldSites Old, Refusal Refusal) : IResult
    {
        public async Task ExecuteAsync(HttpContext http) =>
            await (
                await Old.FindNewPath(http, isOnlyOfHost: false) is { } moved
                    ? new RedirectResult(moved, IsPermanent: true)
                    : (IResult)Refusal.ToProblem()
            ).ExecuteAsync(http);
    }

    private sealed record PageAt(SitePages Pages, string Path) : IResult
    {
        public Task ExecuteAsync(HttpContext http) => Pages.Serve(http, Path);
    }
}
