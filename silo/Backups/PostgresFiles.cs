using System.Data;
using NetworkBackend.Silo.Storage;
using Npgsql;

namespace NetworkBackend.Silo.Backups;

/// <summary>
/// Copies files and pictures beside the dump, in PostgreSQL's binary format. pg_dump would write two hex digits for
/// each byte and compress these, which takes thirty times as long.
/// </summary>
internal static class PostgresFiles
{
    public const string Table = "file_part";

    /// <summary>Writes all parts as they are in a snapshot.</summary>
    public static async Task ExportStoredFiles(
        NpgsqlDataSource database,
        string snapshot,
        string file,
        CancellationToken cancellation
    )
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        await using var transaction = await connection.BeginTransactionAsync(
            IsolationLevel.RepeatableRead,
            cancellation
        );
        await ExecuteSql(connection, $"SET TRANSACTION SNAPSHOT '{snapshot}'", cancellation);
        await DisableTimeouts(connection, cancellation);
        await using var from = await connection.BeginRawBinaryCopyAsync(
            $"COPY {Table} (upload, number, content) TO STDOUT (FORMAT BINARY)",
            cancellation
        );
        await using var to = PrivateFile.Open(file, FileMode.CreateNew);
        await from.CopyToAsync(to, cancellation);
    }

    /// <summary>Reads all parts from a backup. Older ones have none, or have them in the dump.</summary>
    public static async Task ImportStoredFiles(NpgsqlDataSource database, string file, CancellationToken cancellation)
    {
        if (!File.Exists(file))
        {
            return;
        }

        await using var connection = await database.OpenConnectionAsync(cancellation);
        await using var transaction = await connection.BeginTransactionAsync(cancellation);
        await DisableTimeouts(connection, cancellation);
        await using (
            var to = await connection.BeginRawBinaryCopyAsync(
                $"COPY {Table} (upload, number, content) FROM STDIN (FORMAT BINARY)",
                cancellation
            )
        )
        {
            await using var from = File.OpenRead(file);
            await from.CopyToAsync(to, cancellation);
        }

        await transaction.CommitAsync(cancellation);
    }

    private static Task DisableTimeouts(NpgsqlConnection connection, CancellationToken cancellation) =>
        ExecuteSql(
            connection,
            "SET LOCAL statement_timeout = 0; SET LOCAL idle_in_transaction_session_timeout = 0",
            cancellation
        );

    private static async Task ExecuteSql(NpgsqlConnection connection, string sql, CancellationToken cancellation)
    {
        await using var command = connection.CreateCommand();
#pragma warning disable CA2100 // Our own texts, and the name of a snapshot.
        command.CommandText = sql;
#pragma warning restore CA2100
        await command.ExecuteNonQueryAsync(cancellation);
    }
}
