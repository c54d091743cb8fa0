using System.Globalization;
using NetworkBackend.Silo.Storage;
using Npgsql;

namespace NetworkBackend.Silo.Hosting;

/// <summary>Describes a database without its password.</summary>
internal static class DatabaseNames
{
    public static string Describe(SiloSettings settings)
    {
        if (settings.PostgresConnectionString is null)
        {
            return $"SQLite, {Path.Combine(Path.GetFullPath(settings.DataFolder), DataFiles.Sqlite)}";
        }

        try
        {
            NpgsqlConnectionStringBuilder builder = new(settings.PostgresConnectionString);
            return string.Create(
                CultureInfo.InvariantCulture,
                $"PostgreSQL, {builder.Database ?? builder.Username} on {builder.Host}:{builder.Port}"
            );
        }
        catch (Exception e) when (e is ArgumentException or FormatException or KeyNotFoundException)
        {
            // The exception's message may contain a misplaced password.
            throw new SiloRefusedException(
                "The database must be a connection string such as Host=localhost;Database=network;Username=network.",
                e
            );
        }
    }
}
