using NetworkBackend.Pictures;

namespace NetworkBackend.Api.Pictures;

/// <summary>
/// Asks who may see pictures, anew for every request, so that a picture is gone as soon as it is deleted or nothing
/// shows it any more. Requests that arrive while a question is under way share the next one, so that the most popular
/// picture costs one query at a time. Thread-safe.
/// </summary>
internal sealed class PictureAudienceLookup(IGrainFactory grains)
{
    /// <summary>
    /// How long the next question waits for an answer to the one before, which may be lost with its silo.
    /// </summary>
    private static readonly TimeSpan previousQueryTimeout = TimeSpan.FromSeconds(1);

    private readonly Lock _gate = new();
    private readonly HashSet<PictureId> _askedPictures = [];
    private Task _running = Task.CompletedTask;
    private Task<ImmutableDictionary<PictureId, PictureAudience>>? _next;

    /// <summary>Who may see a picture, after every change that was acknowledged before this call.</summary>
    public async Task<PictureAudience> GetAudience(PictureId picture, CancellationToken cancellation)
    {
        Task<ImmutableDictionary<PictureId, PictureAudience>> answer;
        lock (_gate)
        {
            _askedPictures.Add(picture);
            answer = _next ??= QueryBatchAfterPrevious(_running);
        }

        return (await answer.WaitAsync(cancellation)).GetValueOrDefault(picture);
    }

    private async Task<ImmutableDictionary<PictureId, PictureAudience>> QueryBatchAfterPrevious(Task before)
    {
        // Yields, so that the caller has left the lock.
        await before
            .WaitAsync(previousQueryTimeout)
            .ConfigureAwait(ConfigureAwaitOptions.ForceYielding | ConfigureAwaitOptions.SuppressThrowing);
        ImmutableArray<PictureId> pictures;
        lock (_gate)
        {
            pictures = [.. _askedPictures];
            _askedPictures.Clear();
            _running = _next!;
            _next = null;
        }

        var audiences = await grains.PictureQueries.ListAudiences(pictures, CancellationToken.None);
        return pictures.Zip(audiences).ToImmutableDictionary(it => it.First, it => it.Second);
    }
}
