using System.Net;
using Npgsql;

namespace NetworkBackend.Silo.Storage.Databases;

/// <summary>Reads the operator's connection string, for the server and for PostgreSQL's programs.</summary>
internal static class PostgresConnectionStrings
{
    /// <summary>
    /// Without <c>SSL Mode</c>, a remote database must show a valid certificate. The driver's default would send the
    /// password and all data to whoever answers.
    /// </summary>
    public static NpgsqlConnectionStringBuilder Parse(string? connection)
    {
        NpgsqlConnectionStringBuilder builder = new(connection);
        var hasRemoteHost = PostgresEndpoint.ParseAll(builder).Any(it => IsRemote(it.Host));
        if (hasRemoteHost && !builder.ShouldSerialize("SSL Mode"))
        {
            builder.SslMode = SslMode.VerifyFull;
        }

        return builder;
    }

    /// <summary>A name without a dot is <c>localhost</c>, or a container on the same private network.</summary>
    private static bool IsRemote(string host)
    {
        if (IPAddress.TryParse(host, out var address))
        {
            return !IPAddress.IsLoopback(address);
        }

        var isUnixSocket = host.StartsWith('/') || host.StartsWith('@');
        return !isUnixSocket && host.Contains('.', StringComparison.Ordinal);
    }
}
