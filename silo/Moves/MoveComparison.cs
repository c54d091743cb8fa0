using System.Security.Cryptography;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Moves;

/// <summary>
/// Compares every row of two databases, table by table in the order of their keys, with one page of each in memory.
/// </summary>
internal sealed class MoveComparison(IDatabase source, IDatabase target)
{
    /// <summary>Reports the number of rows and the hash of each table, which are the same in both databases.</summary>
    /// <exception cref="StartRefusedException">A row differs.</exception>
    public async Task Compare(IEnumerable<MovedTable> tables, Action<string> say, CancellationToken cancellation)
    {
        foreach (var table in tables)
        {
            var (rows, hash) = await Compare(table, cancellation);
            say(FormattableString.Invariant($"{table.Name, -20} {rows, 10} rows  {hash}"));
        }
    }

    private async Task<(long Rows, string Hash)> Compare(MovedTable table, CancellationToken cancellation)
    {
        using var all = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        ImmutableArray<object?> after = [];
        for (long rows = 0; ; )
        {
            var here = await table.ReadPageAfter(source, after, cancellation);
            var there = await table.ReadPageAfter(target, after, cancellation);
            for (var i = 0; i < Math.Max(here.Length, there.Length); i++)
            {
                var row = HashRow(here.ElementAtOrDefault(i));
                if (!row.AsSpan().SequenceEqual(HashRow(there.ElementAtOrDefault(i))))
                {
                    throw RowDiffersError(table, here.ElementAtOrDefault(i) ?? there[i]);
                }

                all.AppendData(row);
            }

            rows += here.Length;
            if (here.IsEmpty)
            {
                return (rows, Convert.ToHexStringLower(all.GetHashAndReset())[..16]);
            }

            after = table.KeyOf(here[^1]);
        }
    }

    private static byte[] HashRow(MovedRow? row)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        foreach (var value in row?.Values ?? [])
        {
            MovedValue.Add(hash, value);
        }

        return hash.GetHashAndReset();
    }

    private static StartRefusedException RowDiffersError(MovedTable table, MovedRow row) =>
        new(
            $"The row {MovedValue.SerialiseKey(table.KeyOf(row))} of the table {table.Name} differs between the two databases: drop the PostgreSQL database, and migrate into a new one."
        );
}
