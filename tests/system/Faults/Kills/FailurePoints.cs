namespace NetworkBackend.Tests.Faults.Kills;

/// <summary>The rows of a scenario that kills the server at several failure points.</summary>
internal static class FailurePoints
{
    /// <summary>
    /// The points take the databases in turn, and the seed says which is first. With <c>--soak</c>, each has both.
    /// </summary>
    public static TheoryData<string, DatabaseKind> OnDatabasesInTurn(params string[] points)
    {
        DatabaseKind[] kinds = [.. Databases.OfThisRun];
        var kindsPerPoint = Trials.Size(1, 1, kinds.Length);
        TheoryData<string, DatabaseKind> rows = [];
        foreach (var (index, point) in points.Index())
        {
            foreach (var turn in Enumerable.Range(index + (Trials.Seed & 1), kindsPerPoint))
            {
                rows.Add(point, kinds[turn % kinds.Length]);
            }
        }

        return rows;
    }
}
