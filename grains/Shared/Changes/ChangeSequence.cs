using System.Globalization;

namespace NetworkBackend.Changes;

/// <summary>Reads the public change log, and the logs for members of networks.</summary>
internal static class ChangeSequence
{
    private const string Columns =
        "c.seq AS seq, c.type AS type, c.resource AS resource, c.id AS id, c.revision AS revision, c.at AS at, c.deleted AS deleted";

    /// <summary>The selected changes, oldest first.</summary>
    public static async Task<ImmutableArray<ChangeEntry>> ReadChanges(
        IReadModel readModel,
        ChangeSelection selection,
        CancellationToken cancellation
    )
    {
        var changes = await readModel.Query(BuildQuery(selection), ReadChange, cancellation);
        return [.. changes.OrderBy(it => it.Seq).Take(selection.Limit)];
    }

    /// <summary>
    /// Combines the first changes of each type in one query, which uses the index on types and reads a consistent
    /// state.
    /// </summary>
    private static Statement BuildQuery(ChangeSelection selection)
    {
        string[] types = [.. selection.Types.Distinct()];
        object?[] values =
        [
            selection.After,
            (long)selection.Limit,
            .. selection.MembersOf is { } network ? new[] { network.Value } : [],
        ];
        var table = selection.MembersOf is null ? "change" : "member_change";
        string[] parameters =
        [
            .. types.Select((_, i) => string.Create(CultureInfo.InvariantCulture, $"@p{values.Length + i}")),
        ];
        string InNetwork(char row) => selection.MembersOf is null ? "" : $"{row}.network = @p2 AND ";
        var isOfType =
            types.Length == 0 ? "TRUE" : Conditions.WithoutIndex($"l.type IN ({string.Join(", ", parameters)})");
        var latest = !selection.IsCoalesced
            ? ""
            : $"""
                 AND (c.type = 'update.redacted' OR c.seq = (SELECT l.seq FROM {table} l
                  WHERE {InNetwork('l')}l.resource = c.resource AND l.id = c.id
                    AND l.type <> 'update.redacted' AND {isOfType}
                  ORDER BY l.seq DESC LIMIT 1))
                """;
        string First(string ofType) =>
            $"SELECT {Columns} FROM {table} c WHERE {InNetwork('c')}{ofType}c.seq > @p0{latest} ORDER BY c.seq LIMIT @p1";
        string FirstOfType(string parameter, int i) =>
            string.Create(
                CultureInfo.InvariantCulture,
                $"SELECT * FROM ({First($"c.type = {parameter} AND ")}) AS t{i}"
            );
        var sql = types.Length == 0 ? First("") : string.Join("\nUNION ALL ", parameters.Select(FirstOfType));
        return new(sql, [.. values, .. types]);
    }

    private static ChangeEntry ReadChange(IRow row) =>
        new(
            row.Long("seq"),
            row.Text("type"),
            row.Text("resource"),
            row.Text("id"),
            (int)row.Long("revision"),
            row.Time("at"),
            row.Bool("deleted")
        );
}
