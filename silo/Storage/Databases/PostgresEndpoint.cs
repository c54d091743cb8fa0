using System.Globalization;
using Npgsql;

namespace NetworkBackend.Silo.Storage.Databases;

/// <summary>One host and port of a connection string.</summary>
internal readonly record struct PostgresEndpoint(string Host, int Port)
{
    /// <summary>
    /// All hosts of a connection string, each with its own port or the common one. A name with several colons is an
    /// IPv6 address, in brackets if a port follows.
    /// </summary>
    public static ImmutableArray<PostgresEndpoint> ParseAll(NpgsqlConnectionStringBuilder connection) =>
        [
            .. (connection.Host ?? "")
                .Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
                .Select(it => Parse(it, connection.Port)),
        ];

    /// <summary>As in a list of hosts.</summary>
    public override string ToString() => Host.Contains(':') ? $"[{Host}]:{Port}" : $"{Host}:{Port}";

    private static PostgresEndpoint Parse(string text, int usual)
    {
        var colon = text.LastIndexOf(':');
        var hasPort = colon > 0 && (text.IndexOf(':', StringComparison.Ordinal) == colon || text[colon - 1] == ']');
        return
            hasPort
            && int.TryParse(text.AsSpan(colon + 1), NumberStyles.None, CultureInfo.InvariantCulture, out var port)
            ? new(text[..colon].Trim('[', ']'), port)
            : new(text.Trim('[', ']'), usual);
    }
}
