using System.Text;
using NetworkBackend.Api.Http.Browsers;
using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.Api.Http.Positions;
using NetworkBackend.Web.Outages;

namespace NetworkBackend.Api.Site.Outages;

/// <summary>Answers with the doors from this gateway's copy if the real page fails or hangs. Thread-safe.</summary>
internal sealed partial class OutagePages(
    OpeningHoursCopyKeeper keeper,
    OutageProbe probe,
    CopiedPages pages,
    GatewayOptions options,
    TimeProvider clock,
    ILogger<OutagePages> log
) : ISingleton
{
    /// <summary>
    /// A page gets time for so many probes more, so that it is not hidden just because the database is slow. It has
    /// about ten statements.
    /// </summary>
    private const int RoundTripsOfAPage = 16;

    /// <summary>
    /// By <see cref="OutagePageKind"/>. The first page of each kind is slow without any fault, because its code is
    /// compiled.
    /// </summary>
    private readonly bool[] _wasRendered = new bool[Enum.GetValues<OutagePageKind>().Length];

    /// <summary>
    /// The copy, if it has the page of a request and may answer it. Search engines get none: they keep a page through a
    /// 503, but drop it after a 200 that forbids indexing. Nor does a request for a certain position, which the copy
    /// may lack.
    /// </summary>
    public OpeningHoursSnapshot? FindFallbackCopyForRequest(HttpRequest request)
    {
        var isRead = HttpMethods.IsGet(request.Method) || HttpMethods.IsHead(request.Method);
        if (
            keeper.CurrentOpeningHoursCopy is not { } snapshot
            || !isRead
            || CopiedPages.PageKindAtPath(snapshot, request.Path.Value!) is null
        )
        {
            return null;
        }

        if (request.Headers.ContainsKey(ReadYourWritesMiddleware.Condition))
        {
            return null;
        }

        var isCrawler = request.Headers.UserAgent.ToString().Contains("bot/", StringComparison.OrdinalIgnoreCase);
        return isCrawler ? null : snapshot;
    }

    /// <summary>The real answer to a request; null if the copy should answer instead.</summary>
    /// <param name="snapshot">The result of <see cref="FindFallbackCopyForRequest"/>.</param>
    /// <param name="find">Finds the real answer. Its token is cancelled when nobody waits for it any more.</param>
    public async Task<IResult?> GetLivePageUnlessOutage(
        HttpContext http,
        OpeningHoursSnapshot snapshot,
        Func<CancellationToken, Task<IResult>> find
    )
    {
        var kind = (int)CopiedPages.PageKindAtPath(snapshot, http.Request.Path.Value!)!;
        var started = clock.GetTimestamp();
        using var waiting = CancellationTokenSource.CreateLinkedTokenSource(http.RequestAborted);
        var real = find(waiting.Token);
        try
        {
            if (!await WaitWhileDatabaseResponds(real, started, _wasRendered[kind]))
            {
                _ = LogFailureOfAbandonedPage(real);
                await waiting.CancelAsync();
                return null;
            }

            var answer = await real;
            if (answer is Problem { Status: StatusCodes.Status503ServiceUnavailable })
            {
                return null;
            }

            _wasRendered[kind] = true;
            return answer;
        }
        catch (Exception failure)
            when (!http.RequestAborted.IsCancellationRequested
                && ExceptionMiddleware.ProblemFor(failure).Status == StatusCodes.Status503ServiceUnavailable
            )
        {
            // If this is an outage, the next requests need not try.
            _ = probe.ProbeOrJoinRunningProbe();
            return null;
        }
    }

    /// <summary>Sends the page of a request from the copy. Nobody may store it: it would outlast the outage.</summary>
    public async Task ServeFromCopy(HttpContext http, OpeningHoursSnapshot snapshot)
    {
        var askedAddress = PageAddress.Of(http.Request);
        var page = await pages.RenderFromSnapshot(
            snapshot,
            askedAddress.Path,
            askedAddress.Query,
            askedAddress.Host,
            clock.GetUtcNow()
        );
        var content = Encoding.UTF8.GetBytes(page.Content!);
        SecurityHeaders.WriteForSite(http);
        http.Response.Headers["X-Robots-Tag"] = "noindex";
        await new Representation(content, page.MediaType, EntityTag.Of(content)).SendOrNotModified(http, "no-store");
    }

    /// <summary>Waits for the real answer for as long as the database shows that it is only slow.</summary>
    private async Task<bool> WaitWhileDatabaseResponds(Task real, long started, bool hasLimit)
    {
        var limits = options.OutageFallbackTimeouts;
        while (true)
        {
            await real.WaitAsync(limits.BeforeProbe, clock).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (real.IsCompleted)
            {
                return true;
            }

            var probed = probe.ProbeOrJoinRunningProbe();
            await Task.WhenAny(real, probed);
            if (real.IsCompleted)
            {
                return true;
            }

            if (
                await probed is not { } answer
                || (hasLimit && clock.GetElapsedTime(started) > limits.ForPage + (answer.Took * RoundTripsOfAPage))
            )
            {
                return false;
            }
        }
    }

    /// <summary>Nobody waits for this page any more, but a bug in it must still be logged.</summary>
    private async Task LogFailureOfAbandonedPage(Task abandoned)
    {
        await abandoned.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (
            abandoned.Exception?.InnerException is { } failure
            && ExceptionMiddleware.ProblemFor(failure).Status != StatusCodes.Status503ServiceUnavailable
        )
        {
            FailedLate(failure);
        }
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "A page failed after the copy of the doors had answered for it")]
    private partial void FailedLate(Exception error);
}
