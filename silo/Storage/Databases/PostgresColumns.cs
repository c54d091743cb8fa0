using System.Collections.Immutable;
using System.Globalization;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Silo.Storage.Databases;

/// <summary>
/// Inserts several rows with one statement, whose parameters are arrays, one for each column. The type of a null is unknown, but prepared statements
/// require fixed types: a column that was always null so far is a literal NULL. One instance for each statement text, used by one loop only.
/// </summary>
internal sealed class PostgresColumns(InsertedRow row)
{
    private readonly Type?[] types = new Type?[row.Values.Max(it => it.Place ?? 0) + 1];
    private string? sql;

    /// <param name="rows">The values of each row, in the order of the single-row statement.</param>
    /// <param name="rule">The rule of the single-row statement.</param>
    public Statement Insert(IReadOnlyList<ImmutableArray<object?>> rows, string? rule)
    {
        for (var place = 0; place < types.Length; place++)
        {
            if (
                types[place] is null
                && rows.Select(values => values[place]).FirstOrDefault(it => it is not null) is { } value
            )
            {
                (types[place], sql) = (value.GetType(), null);
            }
        }

        return new(sql ??= Text(), [.. Known.Select(place => Column(types[place]!, rows, place))], rule);
    }

    private IEnumerable<int> Known => Enumerable.Range(0, types.Length).Where(place => types[place] is not null);

    private string Text()
    {
        var values = row.Values.Select(it =>
            it.Place is not { } place ? it.Text
            : types[place] is null ? "NULL"
            : string.Create(CultureInfo.InvariantCulture, $"n.v{place}")
        );
        var columns = Known.Select(place => string.Create(CultureInfo.InvariantCulture, $"v{place}"));
        var places = Known.Select((_, i) => string.Create(CultureInfo.InvariantCulture, $"@p{i}"));
        return $"""
            INSERT INTO {row.Table} ({string.Join(", ", row.Columns)}) SELECT {string.Join(", ", values)}
            FROM unnest({string.Join(", ", places)}) AS n ({string.Join(", ", columns)}) {row.Rest}
            """.TrimEnd();
    }

    private static Array Column(Type type, IReadOnlyList<ImmutableArray<object?>> rows, int place)
    {
        return type == typeof(string) ? Of(it => (string)it)
            : type == typeof(bool) ? Of<bool?>(it => (bool)it)
            : type == typeof(DateTimeOffset) ? Of<DateTime?>(it => ((DateTimeOffset)it).UtcDateTime)
            : type == typeof(byte[]) ? Of(it => (byte[])it)
            : Of<long?>(it => Convert.ToInt64(it, CultureInfo.InvariantCulture));

        T?[] Of<T>(Func<object, T> read) =>
            [.. rows.Select(values => values[place] is { } value ? read(value) : default)];
    }
}
