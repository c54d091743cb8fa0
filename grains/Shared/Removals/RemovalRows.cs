namespace NetworkBackend.Shared.Removals;

/// <summary>
/// Decides what reaches <c>erased.log</c>. Appends hold the lock of the event log, so numbers become visible in order.
/// </summary>
internal static class RemovalRows
{
    private const string Mark = "erasure-mark";

    /// <summary>
    /// Logs a step, or its reversal if it was ever taken. Numbers follow the clock, so they also rise across a restore.
    /// </summary>
    public static Statement LogRemovalStatement(string stream, Removal removal, DateTimeOffset now)
    {
        const string Number =
            "(SELECT CASE WHEN MAX(r.number) >= @p2 THEN MAX(r.number) + 1 ELSE @p2 END FROM removal r)";
        const string Reversed =
            $"UPDATE removal SET reversed = TRUE, number = {Number} WHERE stream = @p0 AND step = @p1 AND NOT reversed";
        const string Taken = $"""
            INSERT INTO removal (stream, step, number, reversed) VALUES (@p0, @p1, {Number}, FALSE)
            ON CONFLICT (stream, step) DO UPDATE SET number = excluded.number, reversed = FALSE
            """;
        var microseconds = now.ToUnixTimeMilliseconds() * 1000;
        return new(removal.IsReversed ? Reversed : Taken, [stream, removal.ErasureLogKey, microseconds])
        {
            LogsRemoval = true,
        };
    }

    /// <summary>
    /// The same statements, but a restore does not repeat their erasures. These still leave the database's files.
    /// </summary>
    public static ImmutableArray<Statement> WithoutErasureLogging(ImmutableArray<Statement> statements)
    {
        if (statements.IsEmpty)
        {
            return [];
        }

        return
        [
            Statement.Of(
                $"""
                INSERT INTO installation (name, value) SELECT {Mark}, CAST(COALESCE(MAX(number), 0) AS TEXT) FROM erasure
                WHERE TRUE ON CONFLICT (name) DO UPDATE SET value = excluded.value
                """
            ),
            .. statements,
            Statement.Of(
                $"""
                UPDATE erasure SET unlogged = number
                WHERE number > (SELECT CAST(value AS BIGINT) FROM installation WHERE name = {Mark})
                """
            ),
        ];
    }

    /// <summary>
    /// Gives staff something to look at. Without an organisation, it is for the editors of the whole site.
    /// </summary>
    public static Statement StaffTaskStatement(
        OrganisationId? organisation,
        string type,
        string stream,
        string detail
    ) =>
        Statement.Of(
            $"""
            INSERT INTO restore_task (organisation, type, stream, detail)
            VALUES ({organisation?.Value ?? ""}, {type}, {stream}, {detail})
            ON CONFLICT DO NOTHING
            """
        );

    /// <summary>
    /// Adds a repeated erasure to the operators' list. It has its own line in the file, so this one gets no number.
    /// </summary>
    public static Statement ListRepeatedErasureStatement(string stream, Removal erasure) =>
        Statement.Of(
            $"""
            INSERT INTO removal (stream, step, number, reversed, repeated) VALUES ({stream}, {erasure.ErasureLogKey}, 0, FALSE, TRUE)
            ON CONFLICT (stream, step) DO UPDATE SET repeated = TRUE
            """
        );

    /// <summary>The steps that the last restore has repeated, in their order.</summary>
    public static Task<ImmutableArray<(string Stream, Removal Removal)>> ReadRepeatedRemovals(
        IReadModel readModel,
        CancellationToken cancellation
    ) =>
        readModel.Query(
            $"SELECT stream, step FROM removal WHERE repeated ORDER BY number, step, stream",
            row => (row.Text("stream"), Removal.Parse(row.Text("step"))),
            cancellation
        );
}
