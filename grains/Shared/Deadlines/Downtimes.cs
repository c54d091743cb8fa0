using System.Globalization;
using NetworkBackend.Shared.Installations;
using NetworkBackend.Shared.Removals;

namespace NetworkBackend.Shared.Deadlines;

/// <summary>
/// The recent periods in which no server ran on this database. To a snapshot that is put back, all that it lacks looks
/// like such a period.
/// </summary>
/// <remarks>Each is a row of <c>installation</c>, with its end in the name and its beginning as the value.</remarks>
internal static class Downtimes
{
    private const string Prefix = "downtime ";
    private const string AnyName = $"{Prefix}%";

    /// <summary>Adds one, and deletes those that are no longer recent.</summary>
    public static ImmutableArray<Statement> RecordStatements(DateTimeOffset from, DateTimeOffset until) =>
        [
            Statement.Of($"DELETE FROM installation WHERE name LIKE {AnyName} AND name < {OldestName(until)}"),
            InstallationTimes.SetStatement(RowName(until), from),
        ];

    public static Task<ImmutableArray<DateTimeOffset>> ReadBeginnings(
        IReadModel readModel,
        DateTimeOffset now,
        CancellationToken cancellation
    ) =>
        readModel.Query(
            $"SELECT value FROM installation WHERE name LIKE {AnyName} AND name >= {OldestName(now)}",
            row => DateTimeOffset.Parse(row.Text("value"), CultureInfo.InvariantCulture),
            cancellation
        );

    private static string OldestName(DateTimeOffset now) => RowName(now - LastRestore.MaxDoubtPeriod);

    private static string RowName(DateTimeOffset until) =>
        Prefix + until.UtcDateTime.ToString("O", CultureInfo.InvariantCulture);
}
