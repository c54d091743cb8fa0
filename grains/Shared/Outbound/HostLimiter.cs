namespace NetworkBackend.Shared.Outbound;

/// <summary>
/// Limits the requests of this process to each server: two at a time, with a minimum interval between their beginnings. Waiting requests are served in order. A
/// server without requests uses no memory.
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
    public async Task<IDisposable> Enter(string name, CancellationToken cancellation)
    {
        var host = Take(name);
        try
        {
            await host.Free.WaitAsync(cancellation);
        }
        catch
        {
            GiveBack(name, host);
            throw;
        }

        Slot slot = new(this, name, host);
        try
        {
            var wait = Wait(host);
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

    private Host Take(string name)
    {
        lock (_hosts)
        {
            if (!_hosts.TryGetValue(name, out var host))
            {
                _hosts[name] = host = new();
            }

            host.Users++;
            return host;
        }
    }

    private TimeSpan Wait(Host host)
    {
        lock (_hosts)
        {
            var now = clock.GetTimestamp();
            var at = host.Next is { } next && next > now ? next : now;
            host.Next = at + (long)(pause.TotalSeconds * clock.TimestampFrequency);
            return clock.GetElapsedTime(now, at);
        }
    }

    private void GiveBack(string name, Host host)
    {
        lock (_hosts)
        {
            if (--host.Users == 0)
            {
                _hosts.Remove(name);
            }
        }
    }

    private sealed class Host
    {
        public SemaphoreSlim Free { get; } = new(AtOnce); // needs no disposal, because its wait handle is never used

        public int Users { get; set; }

        /// <summary>The earliest time of the next request, as a timestamp of the clock.</summary>
        public long? Next { get; set; }
    }

    private sealed class Slot(HostLimiter gate, string name, Host host) : IDisposable
    {
        private bool _isOver;

        public void Dispose()
        {
            if (!_isOver)
            {
                _isOver = true;
                host.Free.Release();
                gate.GiveBack(name, host);
            }
        }
    }
}
