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
    private readonly sqlite3 _database;
    private readonly sqlite3_stmt _statement;

    /// <summary>SQLite's index of each value; 0 for one that the text does not use.</summary>
    private readonly int[] _places;

    private byte[] _text = new byte[256];

    /// <param name="database">The open connection.</param>
    /// <param name="sql">One statement, with its values as <c>@p0</c>, <c>@p1</c>, …</param>
    public SqliteWriteStatement(sqlite3 database, string sql, int values)
    {
        _database = database;
        ThrowIfFailed(raw.sqlite3_prepare_v3(database, sql, raw.SQLITE_PREPARE_PERSISTENT, out _statement));
        _places = [.. Enumerable.Range(0, values).Select(i => raw.sqlite3_bind_parameter_index(_statement, $"@p{i}"))];
        if (_places.Count(place => place > 0) < raw.sqlite3_bind_parameter_count(_statement))
        {
            _statement.Dispose();
            throw new ArgumentException($"a value is missing for: {sql}");
        }
    }

    /// <summary>Runs the statement and returns the number of rows that it changed.</summary>
    public int Execute(ImmutableArray<object?> values)
    {
        try
        {
            for (var i = 0; i < _places.Length; i++)
            {
                if (_places[i] > 0)
                {
                    ThrowIfFailed(Bind(_places[i], SqliteDialect.ToParameter(values[i])));
                }
            }

            int result;
            do
            {
                result = raw.sqlite3_step(_statement);
                ThrowIfFailed(result);
            } while (result == raw.SQLITE_ROW);

            return raw.sqlite3_changes(_database);
        }
        finally
        {
            // Returns the error of the last step again.
            _ = raw.sqlite3_reset(_statement);
        }
    }

    public void Dispose() => _statement.Dispose();

    private int Bind(int place, object value) =>
        value switch
        {
            string { Length: 0 } => raw.sqlite3_bind_text(_statement, place, ""),
            string text => BindText(place, text),
            long number => raw.sqlite3_bind_int64(_statement, place, number),
            int number => raw.sqlite3_bind_int64(_statement, place, number),
            byte[] bytes => raw.sqlite3_bind_blob(_statement, place, bytes),
            _ => raw.sqlite3_bind_null(_statement, place),
        };

    private int BindText(int place, string value)
    {
        var maxBytes = Encoding.UTF8.GetMaxByteCount(value.Length);
        if (_text.Length < maxBytes)
        {
            _text = new byte[maxBytes];
        }

        return raw.sqlite3_bind_text(_statement, place, _text.AsSpan(0, Encoding.UTF8.GetBytes(value, _text)));
    }

    private void ThrowIfFailed(int result) => SqliteException.ThrowExceptionForRC(result, _database);
}
