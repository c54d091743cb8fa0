using NetworkBackend.Api.Http.Auth;

namespace NetworkBackend.Api.Http.Limits;

/// <summary>
/// Limits concurrent expensive work. Each client has one request in the queue at a time, so that a client with many requests delays others by one only.
/// </summary>
/// <param name="atOnce">How many run at once.</param>
internal class FairLimiter(int atOnce) : IDisposable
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

    /// <summary>Waits for a slot, which is released when disposed; null if the wait was too long.</summary>
    public Task<IDisposable?> Enter(HttpContext http)
    {
        http.Features.Get<RequestSlot>()?.Leave();
        return Enter(RateLimits.Of(http, http.Caller()), http.RequestAborted);
    }

    internal async Task<IDisposable?> Enter(ClientKey client, CancellationToken aborted)
    {
        Turn turn = new(this, client, Add(client));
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

    private Own Add(ClientKey client)
    {
        lock (owns)
        {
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
            (isFirstOfOwn = await own.Turns.WaitAsync(limiter.Longest, aborted)) && (isFirstOfAll = await limiter.all.WaitAsync(limiter.Longest, aborted));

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
