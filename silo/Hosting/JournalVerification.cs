using System.Data.Common;
using System.Globalization;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Journals;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Chain;

namespace NetworkBackend.Silo.Hosting;

/// <summary>Verifies the event log, also while servers run on the database. Read-only.</summary>
internal static class JournalVerification
{
    private const int EventsForALine = 100_000;

    /// <summary>Reports the progress, and finally the result.</summary>
    /// <returns>True if everything is intact.</returns>
    /// <exception cref="StartRefusedException">There is no event log, or no key to verify it.</exception>
    public static async Task<bool> Run(StorageOptions options, Action<string> say, CancellationToken cancellation)
    {
        options.DemandDatabaseExists();
        await using var services = new ServiceCollection()
            .AddLogging()
            .AddNetworkStorage(options.WithLongStatementTimeout() with { IsReadOnly = true })
            .BuildServiceProvider();
        try
        {
            await services.GetRequiredService<JournalKey>().LoadExisting();
            var result = await services
                .GetRequiredService<JournalVerifier>()
                .Verify(cancellation, events =>
                {
                    if (events % EventsForALine == 0)
                    {
                        say(string.Create(CultureInfo.InvariantCulture, $"{events} events verified"));
                    }
                });
            say(DescribeResult(result));
            return result.Break is null;
        }
        catch (DbException e)
        {
            throw new StartRefusedException("There is no event log in this database.", e);
        }
        catch (StorageException e)
        {
            throw new StartRefusedException($"The event log could not be verified: {e.Message}", e);
        }
    }

    private static string DescribeResult(JournalVerificationResult result) =>
        result.Break switch
        {
            null => string.Create(
                CultureInfo.InvariantCulture,
                $"The event log is intact: {result.EventCount} events in {result.StreamCount} streams, {result.TextCount} texts."
            ),
            { Stream: { } stream, Version: { } version, Problem: var defect } => string.Create(
                CultureInfo.InvariantCulture,
                $"The event log is not intact in {stream} at version {version}: {defect}"
            ),
            { Stream: { } stream, Problem: var defect } => $"The event log is not intact in {stream}: {defect}",
            { Position: var position, Problem: var defect } => string.Create(
                CultureInfo.InvariantCulture,
                $"The event log is not intact at position {position}: {defect}"
            ),
        };
}
