using Microsoft.Extensions.Caching.Memory;
using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.Pictures;

namespace NetworkBackend.Api.Pictures;

/// <summary>
/// Caches the files of requested pictures for a minute. Who may see them is never cached. Thread-safe.
/// </summary>
internal sealed class PictureCache(IGrainFactory grains) : IDisposable, ISingleton
{
    private const long MaxBytes = 64_000_000;
    private static readonly TimeSpan kept = TimeSpan.FromMinutes(1);
    private readonly PictureAudienceLookup _audiences = new(grains);
    private readonly MemoryCache _files = new(new MemoryCacheOptions { SizeLimit = MaxBytes });

    /// <inheritdoc cref="PictureAudienceLookup.GetAudience"/>
    public Task<PictureAudience> AudienceOf(PictureId id, CancellationToken cancellation) =>
        _audiences.GetAudience(id, cancellation);

    /// <summary>
    /// The version of a picture that is closest to a width; null if there is none. Only for those who may see it.
    /// </summary>
    public async ValueTask<Representation?> FindFileClosestToWidth(
        PictureId id,
        int width,
        CancellationToken cancellation
    )
    {
        if (_files.TryGetValue((id, width), out Representation? knownRepresentation))
        {
            return knownRepresentation;
        }

        if (await grains.PictureQueries.GetFile(id, width, cancellation) is not { } file)
        {
            return null;
        }

        var content = System.Runtime.InteropServices.ImmutableCollectionsMarshal.AsArray(file.Content)!;
        Representation newRepresentation = new(content, "image/jpeg", EntityTag.Of(content));
        return _files.Set(
            (id, width),
            newRepresentation,
            new MemoryCacheEntryOptions { Size = content.Length, AbsoluteExpirationRelativeToNow = kept }
        );
    }

    public void Dispose() => _files.Dispose();
}
