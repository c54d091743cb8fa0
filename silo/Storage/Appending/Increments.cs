using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Storage.Appending;

/// <summary>Writes a counted row once for a commit, however many of its items add to it. Pure.</summary>
internal static class Increments
{
    /// <summary>
    /// The same statements, with each increment folded into the one before it unless another uses the table between
    /// them.
    /// </summary>
    public static List<BatchStatement> MergeIncrementsOfSameRow(IReadOnlyList<BatchStatement> statements)
    {
        List<BatchStatement> result = new(statements.Count);
        Dictionary<object, int> indexOfKey = [];
        SqlStatementAnalysis? counting = null;
        foreach (var next in statements)
        {
            var (sql, values, _) = next.Statement;
            var analysis = SqlStatementAnalysis.Of(sql);
            if (next.Statement.IncrementIndex is not { } place)
            {
                counting = counting is not null && analysis.MayTouchTable(counting.Inserted!.Table) ? null : counting;
                result.Add(next);
                continue;
            }

            if (analysis != counting)
            {
                indexOfKey.Clear();
                counting = analysis;
            }

            if (indexOfKey.TryGetValue(values[0]!, out var index))
            {
                result[index] = SumIncrements(result[index], next, place);
            }
            else
            {
                indexOfKey[values[0]!] = result.Count;
                result.Add(next);
            }
        }

        return result;
    }

    private static BatchStatement SumIncrements(BatchStatement earlier, BatchStatement later, int place)
    {
        var values = later.Statement.Values;
        var sum = (long)earlier.Statement.Values[place]! + (long)values[place]!;
        return later with
        {
            ItemIndex = earlier.ItemIndex == later.ItemIndex ? later.ItemIndex : null,
            Statement = later.Statement with { Values = values.SetItem(place, sum) },
        };
    }
}
