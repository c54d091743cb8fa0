using NetworkBackend.Silo.Storage;
using Npgsql;

namespace NetworkBackend.Silo.Backups;

/// <summary>Creates the PostgreSQL database for a restore or a migration.</summary>
internal static class PostgresEmpty
{
    // Both exist on every server; the user may lack access to one of them.
    private static readonly string[] others = ["postgres", "template1"];

    public static string Name(StorageOptions options)
    {
        NpgsqlConnectionStringBuilder builder = new(options.Database);
        return builder.Database ?? builder.Username!;
    }

    /// <summary>Creates the database if it does not exist.</summary>
    /// <exception cref="StartRefusedException">It cannot be reached or created.</exception>
    public static async Task Make(StorageOptions options, CancellationToken cancellation)
    {
        try
        {
            await using var source = Source(options, Name(options));
            await using var connection = await source.OpenConnectionAsync(cancellation);
        }
        catch (PostgresException error) when (error.SqlState == PostgresErrorCodes.InvalidCatalogName)
        {
            await Create(options, cancellation);
        }
        catch (NpgsqlException error)
        {
            throw new StartRefusedException($"The PostgreSQL database cannot be reached: {error.Message}", error);
        }
    }

    private static async Task Create(StorageOptions options, CancellationToken cancellation)
    {
        NpgsqlException? last = null;
        foreach (var other in others)
        {
            try
            {
                await using var source = Source(options, other);
                await using var command = source.CreateCommand(
                    $"CREATE DATABASE \"{Name(options).Replace("\"", "\"\"", StringComparison.Ordinal)}\" TEMPLATE template0 ENCODING 'UTF8'"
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
            $"The database {Name(options)} does not exist and could not be created: {last!.Message}",
            last
        );
    }

    private static NpgsqlDataSource Source(StorageOptions options, string database) =>
        NpgsqlDataSource.Create(
            new NpgsqlConnectionStringBuilder(options.Database) { Database = database, Pooling = false }
        );
}
