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
    StreamLimiter readers,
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
    private static readonly TimeSpan longestWithKey = TimeSpan.FromMinutes(1);

    public async Task ExecuteAsync(HttpContext http)
    {
        if (!readers.TryReserveStream(http))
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
            readers.ReleaseStream(http);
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
        using var over = CancellationTokenSource.CreateLinkedTokenSource(
            http.RequestAborted,
            lifetime.ApplicationStopping
        );
        if (following.IsAllowed is not null)
        {
            over.CancelAfter(longestWithKey);
        }

        var tail = tails.Subscribe(following.Feed, following.Language);
        try
        {
            await SendEventsUntilDisconnected(http, tail, over.Token);
        }
        catch (OperationCanceledException) when (over.IsCancellationRequested)
        {
            // The client has disconnected, or the server is stopping.
        }
        finally
        {
            tails.Unsubscribe(following.Feed, following.Language);
        }
    }

    private async Task SendEventsUntilDisconnected(HttpContext http, StreamTail tail, CancellationToken over)
    {
        var epoch = await grains.Installation.Epoch(over);
        var head = await tail.GetLastReadSequence(over);

        // The position is from before a restored backup, or beyond the end. The client has to resync.
        var isLost =
            following.From is { } from
            && (from.Epoch != epoch || (from.Seq > head && from.Seq > await tail.GetLastStoredSequence(over)));
        var place = new StreamPosition(epoch, isLost ? head : following.From?.Seq ?? head);
        Write(
            http.Response.BodyWriter,
            $"retry: {StreamReconnects.RandomDelayMilliseconds()}\nid: {place}\n{(isLost ? "event: reset\ndata: {}\n" : "")}\n"
        );
        if (!await readers.Timeouts.TryFlushOrAbort(http, over))
        {
            return;
        }

        var written = clock.GetTimestamp();
        while (true)
        {
            var frames = tail.BufferedEventsAfter(place.Seq)
                ?? await ReadStoredEventsWithinQuota(http, tail, place.Seq, over);
            if (frames.IsEmpty && await WaitForEventsUntilPingDue(tail, place, written, over))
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
                place = place with { Seq = frame.Seq };
                if (following.Types.IsEmpty || following.Types.Contains(frame.Type))
                {
                    Write(http.Response.BodyWriter, $"id: {place}\n");
                    http.Response.BodyWriter.Write(frame.Bytes);
                    Write(http.Response.BodyWriter, "\n");
                    isQuiet = false;
                    if (
                        http.Response.BodyWriter.UnflushedBytes > AtOnce
                        && !await readers.Timeouts.TryFlushOrAbort(http, over)
                    )
                    {
                        return;
                    }
                }
            }

            if (isQuiet && clock.GetElapsedTime(written) < readers.Timeouts.BetweenPings)
            {
                continue;
            }

            // A regular comment keeps the connection alive, and the id lets the client continue after the skipped
            // events.
            Write(http.Response.BodyWriter, isQuiet ? $"id: {place}\n:\n\n" : "");
            if (!await readers.Timeouts.TryFlushOrAbort(http, over))
            {
                return;
            }

            written = clock.GetTimestamp();
        }
    }

    /// <summary>Waits for new events. Returns false when it is time for a keep-alive message.</summary>
    private async Task<bool> WaitForEventsUntilPingDue(
        StreamTail tail,
        StreamPosition place,
        long written,
        CancellationToken over
    )
    {
        var rest = readers.Timeouts.BetweenPings - clock.GetElapsedTime(written);
        try
        {
            await tail.WaitForEventsAfter(place.Seq)
                .WaitAsync(rest > TimeSpan.Zero ? rest : TimeSpan.Zero, clock, over);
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
        CancellationToken over
    )
    {
        await readers.AcquireHistoryQuotaAndSlot(http, clock, over);
        try
        {
            return await tail.ReadStoredEvents(after, over);
        }
        finally
        {
            http.Features.Get<RequestSlot>()?.Release();
        }
    }

    private static void Write(PipeWriter writer, string text) => Encoding.UTF8.GetBytes(text, writer);
}
