using Npgsql;

namespace NetworkBackend.Tests.Storage;

/// <summary>A role that owns its database and has no other rights, as the manual advises.</summary>
internal static class OrdinaryRole
{
    /// <summary>Gives an empty database to a new role, and returns the connection string of that role.</summary>
    /// <param name="connection">The administrator's connection to the database.</param>
    public static async Task<string> Own(string connection)
    {
        NpgsqlConnectionStringBuilder it = new(connection);
        (it.Username, it.Password) = ($"owner_{Guid.NewGuid():N}", Guid.NewGuid().ToString("N"));
        await Databases.Administer(
            connection, $"CREATE ROLE {it.Username} LOGIN PASSWORD '{it.Password}'; ALTER DATABASE {it.Database} OWNER TO {it.Username}");
        return it.ToString();
    }
}
