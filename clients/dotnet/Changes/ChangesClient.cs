using System.Runtime.CompilerServices;
using Microsoft.AspNetCore.WebUtilities;

namespace NetworkBackend.ApiClient;

/// <summary>The public change log.</summary>
public sealed class ChangesClient
{
    private static readonly ConditionalWeakTable<ICopyStore, SemaphoreSlim> locks = [];
    private readonly Transport _transport;

    internal ChangesClient(Transport transport) => _transport = transport;

    /// <summary>
    /// The changes after a cursor, or all, until there are no more. Store the <c>Next</c> of each page as your cursor.
    /// </summary>
    public IAsyncEnumerable<ChangePage> PagesAsync(string? cursor = null, CancellationToken cancellationToken = default)
    {
        cursor ??= "/v1/changes";
        var path = cursor.Contains("limit=", StringComparison.Ordinal)
            ? cursor
            : QueryHelpers.AddQueryString(cursor, "limit", "100");
        return _transport.PagesAsync<ChangePage>(path, cancellationToken);
    }

    /// <summary>
    /// Brings a copy of the public data up to date: from an export the first time and after a restore of the server,
    /// otherwise from the change log. It can be interrupted anywhere. Calls with the same store wait for each other.
    /// </summary>
    public async Task SyncAsync(ICopyStore store, CancellationToken cancellationToken = default)
    {
        var storeLock = locks.GetValue(store, _ => new(initialCount: 1));
        await storeLock.WaitAsync(cancellationToken).ConfigureAwait(false);
        try
        {
            await new CopySync(_transport, this, store, cancellationToken).RunAsync().ConfigureAwait(false);
        }
        finally
        {
            storeLock.Release();
        }
    }
}
