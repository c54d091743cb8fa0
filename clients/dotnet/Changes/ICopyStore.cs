using System.Text.Json;

namespace NetworkBackend.ApiClient;

/// <summary>
/// Where a copy is kept: each resource under its path, such as <c>/v1/centres/kbt</c>, and one cursor.
/// </summary>
public interface ICopyStore
{
    Task PutAsync(string path, JsonElement resource, CancellationToken cancellationToken);

    /// <summary>Does nothing for a path that is not stored.</summary>
    Task DeleteAsync(string path, CancellationToken cancellationToken);

    Task<IReadOnlyList<string>> PathsAsync(CancellationToken cancellationToken);

    /// <summary>Null before the first sync.</summary>
    Task<string?> ReadCursorAsync(CancellationToken cancellationToken);

    /// <summary>Called only after everything up to this cursor was stored.</summary>
    Task WriteCursorAsync(string cursor, CancellationToken cancellationToken);
}
