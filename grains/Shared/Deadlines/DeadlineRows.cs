namespace NetworkBackend.Shared.Deadlines;

/// <summary>The next deadline of each stream, as rows of the read model.</summary>
internal static class DeadlineRows
{
    public const string Table = "due";

    /// <summary>The deadline row after an event; nothing if it stays the same.</summary>
    public static ImmutableArray<Statement> RowsForChange(
        string stream,
        DateTimeOffset? before,
        DateTimeOffset? after
    ) =>
        (before == after, after) switch
        {
            (true, _) => [],
            (_, null) => [Statement.Of($"DELETE FROM due WHERE stream = {stream}")],
            _ =>
            [
                Statement.Of(
                    $"INSERT INTO due (stream, at) VALUES ({stream}, {after}) ON CONFLICT (stream) DO UPDATE SET at = excluded.at"
                ),
            ],
        };
}
