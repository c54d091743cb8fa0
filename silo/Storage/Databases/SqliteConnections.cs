using Microsoft.Data.Sqlite;

namespace NetworkBackend.Silo.Storage.Databases;

/// <summary>A connection with its prepared commands. For one user at a time.</summary>
internal sealed class PreparedConnection : IDisposable
{
    private const int Enough = 500;
    private readonly Dictionary<string, SqliteCommand> _commands = [];
    private readonly Dictionary<string, SqliteWriteStatement> _writes = [];

    public PreparedConnection(string connectionString, string settings)
    {
        Connection = new(connectionString);
        Connection.Open();
        try
        {
            RunScript(settings);
        }
        catch
        {
            Connection.Dispose();
            throw;
        }
    }

    public SqliteConnection Connection { get; }

    public void RunScript(string text)
    {
        using var command = Connection.CreateCommand();
        command.CommandText = text;
        command.ExecuteNonQuery();
    }

    /// <summary>
    /// Runs a statement that may have to wait for another process, such as the begin of a transaction.
    /// </summary>
    public void Execute(Statement statement) => PrepareAndBind(statement).ExecuteNonQuery();

    /// <summary>Runs a statement within a transaction, and returns the number of rows that it changed.</summary>
    public int ExecuteInTransaction(Statement statement)
    {
        if (!_writes.TryGetValue(statement.Sql, out var write))
        {
            if (_writes.Count >= Enough)
            {
                ClearPreparedCommands();
            }

            write = new(Connection.Handle!, statement.Sql, statement.Values.Length);
            _writes.Add(statement.Sql, write);
        }

        return write.Execute(statement.Values);
    }

    public void QueryIntoBuilder<T>(Statement statement, Func<DatabaseRow, T> view, ImmutableArray<T>.Builder answer)
    {
        using var reader = PrepareAndBind(statement).ExecuteReader();
        var row = new SqliteRow(reader);
        while (reader.Read())
        {
            answer.Add(view(row));
        }
    }

    public void Dispose()
    {
        ClearPreparedCommands();
        Connection.Dispose();
    }

    private SqliteCommand PrepareAndBind(Statement statement)
    {
        if (!_commands.TryGetValue(statement.Sql, out var command))
        {
            if (_commands.Count >= Enough)
            {
                ClearPreparedCommands();
            }

            command = Connection.CreateCommand();
#pragma warning disable CA2100 // A statement's text is written by us; what others wrote are its values.
            command.CommandText = statement.Sql;
#pragma warning restore CA2100
            for (var i = 0; i < statement.Values.Length; i++)
            {
                command.Parameters.Add(new SqliteParameter { ParameterName = $"@p{i}" });
            }

            _commands.Add(statement.Sql, command);
        }

        for (var i = 0; i < statement.Values.Length; i++)
        {
            command.Parameters[i].Value = SqliteDialect.ToParameter(statement.Values[i]);
        }

        return command;
    }

    private void ClearPreparedCommands()
    {
        foreach (var command in _commands.Values)
        {
            command.Dispose();
        }

        _commands.Clear();
        foreach (var write in _writes.Values)
        {
            write.Dispose();
        }

        _writes.Clear();
    }

    private sealed class SqliteRow(SqliteDataReader reader) : DatabaseRow(reader)
    {
        protected override DateTimeOffset TimeAtOrdinal(int place) => SqliteDialect.ToTime(Reader.GetString(place));
    }
}
