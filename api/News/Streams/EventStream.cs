using System.Buffers;
using System.IO.Pipelines;
using System.Text;
using NetworkBackend.Api.Http.Limits;
using NetworkBackend.Feeds;

namespace NetworkBackend.Api.Streams;

/// <summary>The content and starting point of an event stream.</summary>
/// <param name="Feed">The feed; null for all public changes.</param>
/// <param name="Language">The language of the feed's entries.</param>
/// <param name="From">The last event that the client has; null to start with new ones.</param>
/// <param name="Types">The types of changes; empty for all.</param>
internal sealed record Following(FeedId? Feed, string? Language, StreamPosition? From, ImmutableArray<string> Types)
{
    /// <summary>Checks before each delivery that the client may still read the feed. Null for public content.</summary>
    public Func<Task<bool>>? IsAllowed { get; init; }
}

/// <summary>
/// Sends server-sent events (WHATWG HTML, section 9.2): first those after the client's position, then new ones until it
/// disconnects. A client that accepts no data for half a minute is disconnected. With <c>Last-Event-ID</c> it continues
/// from the same position.
/// </summary>
internal sealed class EventStream(
    Following following,
    Tails tails,
    StreamLimiter limiter,
    IGrainFactory grains,
    TimeProvider clock,
    IHostApplicationLifetime lifetime
) : IResult
{
    /// <summary>The maximum number of bytes between two flushes, which limits the memory for slow clients.</summary>
    private const int AtOnce = 16 * 1024;

    /// <summary>
    /// The maximum duration of a stream that needs a credential. The client must then authenticate again.
    /// </summary>
    private static readonly TimeSpan maxDurationWithKey = TimeSpan.FromMinutes(1);

    public async Task ExecuteAsync(HttpContext http)
    {
        if (!limiter.TryReserveStream(http))
        {
            await StreamLimiter.TooManyStreams.ExecuteAsync(http);
            return;
        }

        try
        {
            await Serve(http);
        }
        finally
        {
            limiter.ReleaseStream(http);
        }
    }

    private async Task Serve(HttpContext http)
    {
        var headers = http.Response.Headers;
        headers.ContentType = "text/event-stream";
        headers.CacheControl = "no-cache, no-store";
        headers["X-Accel-Buffering"] = "no";
        if (HttpMethods.IsHead(http.Request.Method))
        {
            return;
        }

        // Releases the request slot, because a stream is idle most of the time.
        http.Features.Get<RequestSlot>()?.Release();
        using var stopping = CancellationTokenSource.CreateLinkedTokenSource(
            http.RequestAborted,
            lifetime.ApplicationStopping
        );
        if (following.IsAllowed is not null)
        {
            stopping.CancelAfter(maxDurationWithKey);
        }

        var tail = tails.Subscribe(following.Feed, following.Language);
        try
        {
            await SendEventsUntilDisconnected(http, tail, stopping.Token);
        }
        catch (OperationCanceledException) when (stopping.IsCancellationRequested)
        {
            // The client has disconnected, or the server is stopping.
        }
        finally
        {
            tails.Unsubscribe(following.Feed, following.Language);
        }
    }

    private async Task SendEventsUntilDisconnected(HttpContext http, StreamTail tail, CancellationToken stopping)
    {
        var epoch = await grains.Installation.GetEpoch(stopping);
        var head = await tail.GetLastReadSequence(stopping);

        // The position is from before a restored backup, or beyond the end. The client has to resync.
        var isLost =
            following.From is { } from
            && (from.Epoch != epoch || (from.Seq > head && from.Seq > await tail.GetLastStoredSequence(stopping)));
        var position = new StreamPosition(epoch, isLost ? head : following.From?.Seq ?? head);
        Write(
            http.Response.BodyWriter,
            $"retry: {StreamReconnects.RandomDelayMilliseconds()}\nid: {position}\n{(isLost ? "event: reset\ndata: {}\n" : "")}\n"
        );
        if (!await limiter.Timeouts.TryFlushOrAbort(http, stopping))
        {
            return;
        }

        var written = clock.GetTimestamp();
        while (true)
        {
            var frames = tail.BufferedEventsAfter(position.Seq)
                ?? await ReadStoredEventsWithinQuota(http, tail, position.Seq, stopping);
            if (frames.IsEmpty && await WaitForEventsUntilPingDue(tail, position, written, stopping))
            {
                continue;
            }

            if (!frames.IsEmpty && following.IsAllowed is not null && !await following.IsAllowed())
            {
                return;
            }

            var isQuiet = true;
            foreach (var frame in frames)
            {
                position = position with { Seq = frame.Seq };
                if (following.Types.IsEmpty || following.Types.Contains(frame.Type))
                {
                    Write(http.Response.BodyWriter, $"id: {position}\n");
                    http.Response.BodyWriter.Write(frame.Bytes);
                    Write(http.Response.BodyWriter, "\n");
                    isQuiet = false;
                    if (
                        http.Response.BodyWriter.UnflushedBytes > AtOnce
                        && !await limiter.Timeouts.TryFlushOrAbort(http, stopping)
                    )
                    {
                        return;
                    }
                }
            }

            if (isQuiet && clock.GetElapsedTime(written) < limiter.Timeouts.BetweenPings)
            {
                continue;
            }

            // A regular comment keeps the connection alive, and the id lets the client continue after the skipped
            // events.
            Write(http.Response.BodyWriter, isQuiet ? $"id: {position}\n:\n\n" : "");
            if (!await limiter.Timeouts.TryFlushOrAbort(http, stopping))
            {
                return;
            }

            written = clock.GetTimestamp();
        }
    }

    /// <summary>Waits for new events. Returns false when it is time for a keep-alive message.</summary>
    private async Task<bool> WaitForEventsUntilPingDue(
        StreamTail tail,
        StreamPosition position,
        long written,
        CancellationToken stopping
    )
    {
        var rest = limiter.Timeouts.BetweenPings - clock.GetElapsedTime(written);
        try
        {
            await tail.WaitForEventsAfter(position.Seq)
                .WaitAsync(rest > TimeSpan.Zero ? rest : TimeSpan.Zero, clock, stopping);
            return true;
        }
        catch (TimeoutException)
        {
            return false;
        }
    }

    private async Task<ImmutableArray<Frame>> ReadStoredEventsWithinQuota(
        HttpContext http,
        StreamTail tail,
        long after,
        CancellationToken stopping
    )
    {
        await limiter.AcquireHistoryQuotaAndSlot(http, clock, stopping);
        try
        {
            return await tail.ReadStoredEvents(after, stopping);
        }
        finally
        {
            http.Features.Get<RequestSlot>()?.Release();
        }
    }

    private static void Write(PipeWriter writer, string text) => Encoding.UTF8.GetBytes(text, writer);
}
