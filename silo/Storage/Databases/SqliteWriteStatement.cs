using System.Text;
using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace NetworkBackend.Silo.Storage.Databases;

/// <summary>
/// A prepared statement without results, for one thread. It calls SQLite directly, because an update takes about forty
/// statements, and the driver's commands add to the time of each.
/// </summary>
internal sealed class SqliteWriteStatement : IDisposable
{
    private readonly sqlite3 database;
    private readonly sqlite3_stmt statement;

    /// <summary>SQLite's index of each value; 0 for one that the text does not use.</summary>
    private readonly int[] places;

    private byte[] text = new byte[256];

    /// <param name="database">The open connection.</param>
    /// <param name="sql">One statement, with its values as <c>@p0</c>, <c>@p1</c>, …</param>
    /// <param name="values">The number of values.</param>
    public SqliteWriteStatement(sqlite3 database, string sql, int values)
    {
        this.database = database;
        ThrowIfFailed(raw.sqlite3_prepare_v3(database, sql, raw.SQLITE_PREPARE_PERSISTENT, out statement));
        places = [.. Enumerable.Range(0, values).Select(i => raw.sqlite3_bind_parameter_index(statement, $"@p{i}"))];
        if (places.Count(place => place > 0) < raw.sqlite3_bind_parameter_count(statement))
        {
            statement.Dispose();
            throw new ArgumentException($"a value is missing for: {sql}");
        }
    }

    /// <summary>Runs the statement and returns the number of rows that it changed.</summary>
    public int Execute(ImmutableArray<object?> values)
    {
        try
        {
            for (var i = 0; i < places.Length; i++)
            {
                if (places[i] > 0)
                {
                    ThrowIfFailed(Bind(places[i], SqliteDialect.ToParameter(values[i])));
                }
            }

            int result;
            do
            {
                result = raw.sqlite3_step(statement);
                ThrowIfFailed(result);
            } while (result == raw.SQLITE_ROW);

            return raw.sqlite3_changes(database);
        }
        finally
        {
            // Returns the error of the last step again.
            _ = raw.sqlite3_reset(statement);
        }
    }

    public void Dispose() => statement.Dispose();

    private int Bind(int place, object value) =>
        value switch
        {
            string { Length: 0 } => raw.sqlite3_bind_text(statement, place, ""),
            string text => BindText(place, text),
            long number => raw.sqlite3_bind_int64(statement, place, number),
            int number => raw.sqlite3_bind_int64(statement, place, number),
            byte[] bytes => raw.sqlite3_bind_blob(statement, place, bytes),
            _ => raw.sqlite3_bind_null(statement, place),
        };

    private int BindText(int place, string value)
    {
        var maxBytes = Encoding.UTF8.GetMaxByteCount(value.Length);
        if (text.Length < maxBytes)
        {
            text = new byte[maxBytes];
        }

        return raw.sqlite3_bind_text(statement, place, text.AsSpan(0, Encoding.UTF8.GetBytes(value, text)));
    }

    private void ThrowIfFailed(int result) => SqliteException.ThrowExceptionForRC(result, database);
}
