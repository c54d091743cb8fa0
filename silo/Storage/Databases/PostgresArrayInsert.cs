using System.Globalization;

namespace NetworkBackend.Silo.Storage.Databases;

/// <summary>
/// Inserts several rows with one statement, whose parameters are arrays, one for each column. The type of a null is
/// unknown, but prepared statements require fixed types: a column that was always null so far is a literal NULL. One
/// instance for each statement text, used by one loop only.
/// </summary>
internal sealed class PostgresArrayInsert(InsertedRow row)
{
    private readonly Type?[] _types = new Type?[row.Values.Max(it => it.Place ?? 0) + 1];
    private string? _sql;

    /// <param name="rows">The values of each row, in the order of the single-row statement.</param>
    /// <param name="rule">The rule of the single-row statement.</param>
    public Statement BuildInsert(IReadOnlyList<ImmutableArray<object?>> rows, string? rule)
    {
        for (var place = 0; place < _types.Length; place++)
        {
            if (
                _types[place] is null
                && rows.Select(values => values[place]).FirstOrDefault(it => it is not null) is { } value
            )
            {
                _types[place] = value.GetType();
                _sql = null;
            }
        }

        _sql ??= BuildSql();
        return new(_sql, [.. TypedColumnIndexes.Select(place => BuildColumnArray(_types[place]!, rows, place))], rule);
    }

    private IEnumerable<int> TypedColumnIndexes =>
        Enumerable.Range(0, _types.Length).Where(place => _types[place] is not null);

    private string BuildSql()
    {
        var values = row.Values.Select(value =>
            value.Place switch
            {
                null => value.Text,
                int place when _types[place] is null => "NULL",
                int place => string.Create(CultureInfo.InvariantCulture, $"n.v{place}"),
            }
        );
        var columns = TypedColumnIndexes.Select(place => string.Create(CultureInfo.InvariantCulture, $"v{place}"));
        var places = TypedColumnIndexes.Select((_, i) => string.Create(CultureInfo.InvariantCulture, $"@p{i}"));
        return $"""
            INSERT INTO {row.Table} ({string.Join(", ", row.Columns)}) SELECT {string.Join(", ", values)}
            FROM unnest({string.Join(", ", places)}) AS n ({string.Join(", ", columns)}) {row.ConflictClause}
            """.TrimEnd();
    }

    private static Array BuildColumnArray(Type type, IReadOnlyList<ImmutableArray<object?>> rows, int place)
    {
        if (type == typeof(string))
        {
            return Of(it => (string)it);
        }

        if (type == typeof(bool))
        {
            return Of<bool?>(it => (bool)it);
        }

        if (type == typeof(DateTimeOffset))
        {
            return Of<DateTime?>(it => ((DateTimeOffset)it).UtcDateTime);
        }

        if (type == typeof(byte[]))
        {
            return Of(it => (byte[])it);
        }

        return Of<long?>(it => Convert.ToInt64(it, CultureInfo.InvariantCulture));

        T?[] Of<T>(Func<object, T> read) =>
            [.. rows.Select(values => values[place] is { } value ? read(value) : default)];
    }
}
