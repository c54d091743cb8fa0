using System.Text.Json;
using NetworkBackend.Shared.Installations;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Backups.Duties;

/// <summary>
/// Stores the overdue folders that a job has found, because the servers cannot read them. Each machine has a row for
/// each place that it searches, so that one search does not end another's finding.
/// </summary>
internal static class KeptDataRows
{
    private const string Prefix = "kept-too-long ";

    /// <summary>A machine that was given up cannot take its finding back. A nightly job may fail once.</summary>
    private static readonly TimeSpan maxAge = TimeSpan.FromDays(2);

    /// <summary>Replaces what this machine has found in a place before.</summary>
    public static Task Write(IDatabase database, string place, IReadOnlyList<string> overdue, DateTimeOffset now)
    {
        var name = $"{Prefix}{Environment.MachineName} {place}";
        var value = JsonSerializer.Serialize(new Finding(now, overdue));
        return database.RunInTransaction(async session =>
        {
            await session.Execute([InstallationTimes.ClearStatement(name)]);
            if (overdue.Count > 0)
            {
                await session.Execute($"INSERT INTO installation (name, value) VALUES ({name}, {value})");
            }

            await session.Commit();
            return true;
        });
    }

    public static async Task<ImmutableArray<string>> ReadOverdue(
        IDatabase database,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var findings = await database.Read(
            Statement.Of($"SELECT value FROM installation WHERE name LIKE {Prefix + "%"}"),
            row => JsonSerializer.Deserialize<Finding>(row.Text("value"))!,
            cancellation
        );
        var current = findings.Where(it => (now - it.Found).Duration() <= maxAge);
        return [.. current.SelectMany(it => it.Folders).Distinct().Order(StringComparer.Ordinal)];
    }

    private sealed record Finding(DateTimeOffset Found, IReadOnlyList<string> Folders);
}
