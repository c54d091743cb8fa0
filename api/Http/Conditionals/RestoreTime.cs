namespace NetworkBackend.Api.Http.Conditionals;

/// <summary>
/// When the database was last restored. Versions repeat after that, so whatever clients compare has to include it.
/// </summary>
/// <remarks>
/// A restore also causes the version numbers of resources to be reused, so the same version could stand for different
/// content. After a restore, an <c>ETag</c> that contains a version therefore also ends with the time of the restore.
/// The server ignores that suffix in <c>If-Match</c>, because clients may build that header from the version number
/// alone.
/// </remarks>
/// <param name="grains">Asks a silo.</param>
/// <param name="ownSilo">
/// The silo of this process, which no restore leaves running; null in a gateway without one.
/// </param>
internal sealed class RestoreTime(IGrainFactory grains, TimeProvider clock, ILocalSiloDetails? ownSilo = null)
    : ISingleton
{
    /// <summary>No restore is as quick as this.</summary>
    private static readonly TimeSpan holds = TimeSpan.FromSeconds(1);

    private volatile Known? _known;

    public static ValueTask<DateTimeOffset?> GetForRequest(HttpContext http) =>
        http.RequestServices.GetRequiredService<RestoreTime>().GetLastRestoreTime(http.RequestAborted);

    /// <summary>Null if it never was.</summary>
    public async ValueTask<DateTimeOffset?> GetLastRestoreTime(CancellationToken cancellation)
    {
        if (_known is { } last && (ownSilo is not null || clock.GetElapsedTime(last.Asked) < holds))
        {
            return last.Time;
        }

        try
        {
            _known = new(await grains.Installation.GetLastRestoreTime(cancellation), clock.GetTimestamp());
        }
        catch (Exception error) when (error is OrleansException or TimeoutException)
        {
            // The request itself has succeeded, and must not fail for its tag.
        }

        return _known?.Time;
    }

    /// <summary>
    /// A version's tag that differs from all before the restore. <c>If-Match</c> reads the same version from it.
    /// </summary>
    public async ValueTask<EntityTag> AddToEntityTag(EntityTag tag, CancellationToken cancellation) =>
        await GetLastRestoreTime(cancellation) is { } restored
            ? new($"{tag.Value[..^1]}-r{restored.ToUnixTimeSeconds()}\"")
            : tag;

    private sealed record Known(DateTimeOffset? Time, long Asked);
}
