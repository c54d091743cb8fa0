using System.Text.Json;
using NetworkBackend.Shared.Installations;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Backups.Copying;

/// <summary>Stores one kind of finding of the copy job. Each machine has its own row.</summary>
/// <param name="prefix">The beginning of the rows' names.</param>
internal sealed class CopyFindingRows<TFacts>(string prefix)
    where TFacts : class
{
    /// <summary>A job that no longer runs cannot take its finding back. By then, the copy is reported as old.</summary>
    private readonly TimeSpan _maxAge = TimeSpan.FromDays(2);

    /// <summary>Ends the trouble. If its cause remains, the next run finds it again.</summary>
    public Statement ClearAllStatement => Statement.Of($"DELETE FROM installation WHERE name LIKE {prefix + "%"}");

    /// <param name="facts">Null if this machine does not have the trouble.</param>
    public Task Write(IDatabase database, TFacts? facts, DateTimeOffset now)
    {
        var name = $"{prefix}{Environment.MachineName}";
        return database.RunInTransaction(async session =>
        {
            await session.Execute([InstallationTimes.ClearStatement(name)]);
            if (facts is not null)
            {
                var value = JsonSerializer.Serialize(new Finding(now, facts));
                await session.Execute($"INSERT INTO installation (name, value) VALUES ({name}, {value})");
            }

            await session.Commit();
            return true;
        });
    }

    /// <summary>Null if no machine has the trouble.</summary>
    public async Task<TFacts?> Read(IDatabase database, DateTimeOffset now, CancellationToken cancellation)
    {
        var findings = await database.Read(
            Statement.Of($"SELECT value FROM installation WHERE name LIKE {prefix + "%"} ORDER BY name"),
            row => JsonSerializer.Deserialize<Finding>(row.Text("value"))!,
            cancellation
        );
        return findings.FirstOrDefault(it => (now - it.Found).Duration() <= _maxAge)?.Facts;
    }

    private sealed record Finding(DateTimeOffset Found, TFacts Facts);
}
