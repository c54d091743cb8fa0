using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Journals;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Chain;

namespace NetworkBackend.Silo.Hosting;

/// <summary>Replaces a lost journal key without starting a silo.</summary>
internal static class JournalKeyReset
{
    /// <returns>True if the event log is intact with the new key.</returns>
    /// <exception cref="StartRefusedException">The key cannot be replaced.</exception>
    public static async Task<bool> ReplaceKeyAndVerify(
        StorageOptions options,
        Action<string> say,
        Action<long, long> progress,
        CancellationToken cancellation
    )
    {
        options.DemandDatabaseExists();
        try
        {
            // Needs an exclusive lock, also in a cluster: running silos would continue with the old key.
            await using var services = new ServiceCollection()
                .AddLogging()
                .AddNetworkStorage(options.WithLongStatementTimeout() with { IsSingleProcess = true })
                .BuildServiceProvider();
            await services.GetRequiredService<JournalKeyReplacement>().Run(progress, cancellation);
        }
        catch (StorageException error)
        {
            throw new StartRefusedException(
                $"The journal key could not be replaced, and nothing was changed: {error.Message}",
                error
            );
        }

        return await JournalVerification.Run(options, say, cancellation);
    }

    /// <summary>True if the key is missing, or does not belong to the event log.</summary>
    public static async Task<bool> IsKeyLost(StorageOptions options)
    {
        await using var services = new ServiceCollection()
            .AddLogging()
            .AddNetworkStorage(options with { IsReadOnly = true })
            .BuildServiceProvider();
        try
        {
            await services.GetRequiredService<JournalKey>().LoadExisting();
            return false;
        }
        catch (StartRefusedException)
        {
            return true;
        }
    }
}
