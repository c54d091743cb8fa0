namespace NetworkBackend.Silo.Backups.Choosing;

/// <summary>Counts the centres, also closed ones, without a silo.</summary>
internal static class CentreCount
{
    public static async Task<long> Read(IDatabaseCopy copy)
    {
        long count = 0;
        await copy.UseOriginalDatabase(async database =>
        {
            var query = Statement.Of($"SELECT count(*) AS number FROM centre_row");
            var rows = await database.Read(query, row => row.Long("number"), CancellationToken.None);
            count = rows[0];
        });
        return count;
    }
}
