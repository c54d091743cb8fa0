namespace NetworkBackend.Shared.Outbound;

/// <summary>
/// Limits the requests of this process to each server: two at a time, with a minimum interval between their beginnings.
/// Waiting requests are served in order. A server without requests uses no memory.
/// </summary>
internal sealed class HostLimiter(TimeProvider clock) : ISingleton
{
    private const int AtOnce = 2;
    private static readonly TimeSpan pause = TimeSpan.FromMilliseconds(200);
    private readonly Dictionary<string, Host> _hosts = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>The number of servers with running or waiting requests.</summary>
    public int Count
    {
        get
        {
            lock (_hosts)
            {
                return _hosts.Count;
            }
        }
    }

    /// <summary>Waits until a request to the server is allowed. Dispose the result after the request.</summary>
    public async Task<IDisposable> WaitForSlot(string name, CancellationToken cancellation)
    {
        var host = AcquireHost(name);
        try
        {
            await host.FreeSlots.WaitAsync(cancellation);
        }
        catch
        {
            ReleaseHost(name, host);
            throw;
        }

        Slot slot = new(this, name, host);
        try
        {
            var wait = ReserveTurnAndGetDelay(host);
            if (wait > TimeSpan.Zero)
            {
                await Task.Delay(wait, clock, cancellation); // the minimum interval between requests to a host; ends with it, or when the caller gives up
            }

            return slot;
        }
        catch
        {
            slot.Dispose();
            throw;
        }
    }

    private Host AcquireHost(string name)
    {
        lock (_hosts)
        {
            if (!_hosts.TryGetValue(name, out var host))
            {
                _hosts[name] = host = new();
            }

            host.RequestCount++;
            return host;
        }
    }

    private TimeSpan ReserveTurnAndGetDelay(Host host)
    {
        lock (_hosts)
        {
            var now = clock.GetTimestamp();
            var at = host.NextRequestAt is { } next && next > now ? next : now;
            host.NextRequestAt = at + (long)(pause.TotalSeconds * clock.TimestampFrequency);
            return clock.GetElapsedTime(now, at);
        }
    }

    private void ReleaseHost(string name, Host host)
    {
        lock (_hosts)
        {
            if (--host.RequestCount == 0)
            {
                _hosts.Remove(name);
            }
        }
    }

    private sealed class Host
    {
        public SemaphoreSlim FreeSlots { get; } = new(AtOnce); // needs no disposal, because its wait handle is never used

        public int RequestCount { get; set; }

        /// <summary>The earliest time of the next request, as a timestamp of the clock.</summary>
        public long? NextRequestAt { get; set; }
    }

    private sealed class Slot(HostLimiter limiter, string name, Host host) : IDisposable
    {
        private bool _isOver;

        public void Dispose()
        {
            if (!_isOver)
            {
                _isOver = true;
                host.FreeSlots.Release();
                limiter.ReleaseHost(name, host);
            }
        }
    }
}
