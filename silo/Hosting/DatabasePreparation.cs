using System.Globalization;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Schema;

namespace NetworkBackend.Silo.Hosting;

/// <summary>
/// Prepares a database without starting a silo, for migrations that take longer than a supervisor waits for a start.
/// </summary>
internal static class DatabasePreparation
{
    /// <summary>Reports each step, and finally that the database is ready.</summary>
    /// <exception cref="StartRefusedException">The database cannot be prepared in its current state.</exception>
    public static async Task Run(
        StorageOptions options,
        Action<string> say,
        Action<long, long> progress,
        CancellationToken cancellation
    )
    {
        await using var services = new ServiceCollection()
            .AddLogging()
            .AddNetworkStorage(options.WithLongStatementTimeout())
            .AddNetworkGrains()
            .BuildServiceProvider();
        var start = services.GetRequiredService<StorageStart>();
        var (applied, rebuilt) = await start.MigrateAndRebuildInAdvance(
            new PreparationProgress(say, progress),
            cancellation
        );
        foreach (var sentence in DescribeSteps(applied, rebuilt))
        {
            say(sentence);
        }
    }

    private static IEnumerable<string> DescribeSteps(ImmutableArray<MigrationScript> applied, bool rebuilt)
    {
        foreach (var script in applied)
        {
            yield return string.Create(
                CultureInfo.InvariantCulture,
                $"Applied the schema migration {script.Number:D4}-{script.Name}."
            );
        }

        if (rebuilt)
        {
            yield return "Rebuilt the read model.";
        }

        yield return applied.IsEmpty && !rebuilt
            ? "Nothing to do: the database is ready for this version."
            : "The database is ready for this version.";
    }
}
