using System.Globalization;

namespace NetworkBackend.Shared.Installations;

/// <summary>Instants in the table <c>installation</c>, by name.</summary>
internal static class InstallationTimes
{
    public static Statement SetStatement(string name, DateTimeOffset time) =>
        Statement.Of(
            $"""
            INSERT INTO installation (name, value) VALUES ({name}, {time.ToString("O", CultureInfo.InvariantCulture)})
            ON CONFLICT (name) DO UPDATE SET value = excluded.value
            """
        );

    public static Statement ClearStatement(string name) =>
        Statement.Of($"DELETE FROM installation WHERE name = {name}");

    public static async Task<DateTimeOffset?> Read(IReadModel readModel, string name, CancellationToken cancellation)
    {
        var values = await readModel.Query(
            $"SELECT value FROM installation WHERE name = {name}",
            row => row.Text("value"),
            cancellation
        );
        return values is [var value] ? DateTimeOffset.Parse(value, CultureInfo.InvariantCulture) : null;
    }
}
