using System.Globalization;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Storage.Chain;

/// <summary>
/// The epoch in which a silo of a cluster last ran, kept in its data folder. It tells a loss that must stop the
/// cluster from one that was accepted with <c>--restored</c> on another silo.
/// </summary>
internal sealed class SiloEpoch(StorageOptions options, IDatabase database)
{
    private readonly string _file = Path.Combine(options.DataFolder, DataFiles.Epoch);

    /// <summary>Null if the folder has not been part of a cluster.</summary>
    public long? ReadEpochFromFile()
    {
        if (options.PostgresConnectionString is null || !File.Exists(_file))
        {
            return null;
        }

        return long.TryParse(File.ReadAllText(_file), CultureInfo.InvariantCulture, out var epoch) ? epoch : null;
    }

    /// <summary>True if another silo has begun a new epoch since this one ran.</summary>
    public async Task<bool> IsOutdated(CancellationToken cancellation) =>
        ReadEpochFromFile() is { } last && last < await ReadFromDatabase(cancellation);

    /// <summary>Called when a start has accepted the database.</summary>
    public async Task SaveCurrentEpochToFile(CancellationToken cancellation)
    {
        if (options.IsSingleProcess || options.PostgresConnectionString is null)
        {
            File.Delete(_file);
            return;
        }

        var current = await ReadFromDatabase(cancellation);
        if (current != ReadEpochFromFile())
        {
            PrivateFile.Write(_file, current.ToString(CultureInfo.InvariantCulture));
        }
    }

    private async Task<long> ReadFromDatabase(CancellationToken cancellation)
    {
        var query = Statement.Of($"SELECT value::bigint AS epoch FROM installation WHERE name = 'epoch'");
        return (await database.Read(query, row => row.Long("epoch"), cancellation))[0];
    }
}
