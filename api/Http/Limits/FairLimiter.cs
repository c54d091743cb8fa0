using NetworkBackend.Api.Http.Auth;

namespace NetworkBackend.Api.Http.Limits;

/// <summary>
/// Limits concurrent expensive work. Each client has one request in the queue at a time, so that a client with many requests delays others by one only.
/// </summary>
/// <param name="atOnce">How many run at once.</param>
/// <param name="mostClients">How many clients may run or wait. Further ones are refused at once.</param>
internal class FairLimiter(int atOnce, int mostClients = int.MaxValue) : IDisposable
{
    private readonly SemaphoreSlim all = new(atOnce, atOnce);
    private readonly Dictionary<ClientKey, Own> owns = [];

    /// <summary>How long a request waits for others of its client, and then for those of other clients.</summary>
    internal TimeSpan Longest { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>The number of clients with requests here.</summary>
    internal int Spenders
    {
        get
        {
            lock (owns)
            {
                return owns.Count;
            }
        }
    }

    /// <summary>Waits for a slot, which is released when disposed; null if the queue or the wait was too long.</summary>
    public Task<IDisposable?> Enter(HttpContext http)
    {
        http.Features.Get<RequestSlot>()?.Leave();
        return Enter(RateLimits.Of(http, http.Caller()), http.RequestAborted);
    }

    internal async Task<IDisposable?> Enter(ClientKey client, CancellationToken aborted)
    {
        if (TryAdd(client) is not { } own)
        {
            return null;
        }

        Turn turn = new(this, client, own);
        var isEntered = false;
        try
        {
            return (isEntered = await turn.Wait(aborted)) ? turn : null;
        }
        finally
        {
            if (!isEntered)
            {
                turn.Dispose();
            }
        }
    }

    public void Dispose()
    {
        all.Dispose();
        GC.SuppressFinalize(this);
    }

    private Own? TryAdd(ClientKey client)
    {
        lock (owns)
        {
            if (owns.Count >= mostClients && !owns.ContainsKey(client))
            {
                return null;
            }

            var own = owns.GetValueOrDefault(client) ?? (owns[client] = new());
            own.Number++;
            return own;
        }
    }

    private void Remove(ClientKey client, Own own)
    {
        lock (owns)
        {
            if (--own.Number == 0)
            {
                owns.Remove(client);
            }
        }
    }

    /// <summary>The requests of one client.</summary>
    private sealed class Own
    {
        public SemaphoreSlim Turns { get; } = new(1, 1);

        public int Number { get; set; }
    }

    private sealed class Turn(FairLimiter limiter, ClientKey client, Own own) : IDisposable
    {
        private bool isFirstOfOwn;
        private bool isFirstOfAll;

        public async Task<bool> Wait(CancellationToken aborted) =>
            (isFirstOfOwn = await own.Turns.WaitAsync(limiter.Longest, aborted))
            && (isFirstOfAll = await limiter.all.WaitAsync(limiter.Longest, aborted));

        public void Dispose()
        {
            if (isFirstOfAll)
            {
                limiter.all.Release();
            }

            if (isFirstOfOwn)
            {
                own.Turns.Release();
            }

            limiter.Remove(client, own);
        }
    }
}
