using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Databases;
using Npgsql;

namespace NetworkBackend.Silo.Backups;

/// <summary>Creates the PostgreSQL database for a restore or a migration.</summary>
internal static class PostgresDatabaseCreator
{
    // Both exist on every server; the user may lack access to one of them.
    private static readonly string[] others = ["postgres", "template1"];

    public static string DatabaseName(StorageOptions options)
    {
        NpgsqlConnectionStringBuilder builder = new(options.PostgresConnectionString);
        return builder.Database ?? builder.Username!;
    }

    /// <summary>Creates the database if it does not exist.</summary>
    /// <exception cref="StartRefusedException">It cannot be reached or created.</exception>
    public static async Task EnsureExists(StorageOptions options, CancellationToken cancellation)
    {
        try
        {
            await using var source = CreateDataSource(options, DatabaseName(options));
            await using var connection = await source.OpenConnectionAsync(cancellation);
        }
        catch (PostgresException error) when (error.SqlState == PostgresErrorCodes.InvalidCatalogName)
        {
            await CreateDatabase(options, cancellation);
        }
        catch (NpgsqlException error)
        {
            throw new StartRefusedException($"The PostgreSQL database cannot be reached: {error.Message}", error);
        }
    }

    private static async Task CreateDatabase(StorageOptions options, CancellationToken cancellation)
    {
        NpgsqlException? last = null;
        foreach (var other in others)
        {
            try
            {
                await using var source = CreateDataSource(options, other);
                await using var command = source.CreateCommand(
                    $"CREATE DATABASE \"{DatabaseName(options).Replace("\"", "\"\"", StringComparison.Ordinal)}\" TEMPLATE template0 ENCODING 'UTF8'"
                );
                await command.ExecuteNonQueryAsync(cancellation);
                return;
            }
            catch (NpgsqlException error)
            {
                last = error;
            }
        }

        throw new StartRefusedException(
            $"The database {DatabaseName(options)} does not exist and could not be created: {last!.Message}",
            last
        );
    }

    /// <summary>Connects to any database on the same server, without a pool.</summary>
    public static NpgsqlDataSource CreateDataSource(StorageOptions options, string database)
    {
        var builder = PostgresConnectionStrings.Parse(options.PostgresConnectionString);
        builder.Database = database;
        builder.Pooling = false;
        return NpgsqlDataSource.Create(builder);
    }
}
