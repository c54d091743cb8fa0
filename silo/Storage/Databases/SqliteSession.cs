using System.Diagnostics;
using NetworkBackend.Silo.Storage.Appending;

namespace NetworkBackend.Silo.Storage.Databases;

/// <summary>
/// A transaction on the writing connection. It takes the write lock at the beginning, because raising a lock later can
/// fail.
/// </summary>
internal sealed class SqliteSession(PreparedConnection writer, Activity? callerSpan) : ISession
{
    private static readonly Statement begin = new("BEGIN IMMEDIATE", []);
    private static readonly Statement commit = new("COMMIT", []);
    private static readonly Statement rollback = new("ROLLBACK", []);

    public void Begin() => writer.Execute(begin);

    public ValueTask<int[]> Execute(IReadOnlyList<Statement> statements)
    {
        using var span = SqliteTracing.StartSpan(callerSpan, statements.Select(it => it.Sql));
        return new([.. statements.Select(ExecuteStatement)]);
    }

    public ValueTask<ImmutableArray<T>> Query<T>(IReadOnlyList<Statement> queries, Func<DatabaseRow, T> view)
    {
        var answer = ImmutableArray.CreateBuilder<T>();
        foreach (var query in queries)
        {
            writer.QueryIntoBuilder(query, view, answer);
        }

        return new(answer.DrainToImmutable());
    }

    public ValueTask RunScript(string text)
    {
        writer.RunScript(text);
        return ValueTask.CompletedTask;
    }

    // A writer has the file to itself.
    public ValueTask LockSchema() => ValueTask.CompletedTask;

    /// <summary>None: a data folder belongs to one process.</summary>
    public ValueTask<ImmutableArray<string>> ReadOtherLockHolders() => new([]);

    public ValueTask Commit()
    {
        writer.Execute(commit);
        return ValueTask.CompletedTask;
    }

    public ValueTask<int?> ExecuteAndCommitIfExpected(IReadOnlyList<BatchStatement> steps, Action beforeCommit)
    {
        using var span = SqliteTracing.StartSpan(callerSpan, steps.Select(it => it.Statement.Sql));
        for (var i = 0; i < steps.Count; i++)
        {
            if (
                ExecuteStatement(steps[i].Statement, i) < steps[i].ExpectedRows
                && steps[i].Expectation != Expectation.Nothing
            )
            {
                return new(i);
            }
        }

        beforeCommit();
        writer.Execute(commit);
        return new((int?)null);
    }

    /// <summary>
    /// Rolls back unless the transaction was committed. After some errors SQLite has already done so.
    /// </summary>
    public void RollBackIfUncommitted()
    {
        if (SqliteDialect.IsInTransaction(writer.Connection))
        {
            writer.Execute(rollback);
        }
    }

    private int ExecuteStatement(Statement statement, int index)
    {
        try
        {
            return writer.ExecuteInTransaction(statement);
        }
        catch (Exception error) when (SqliteDialect.ToFault(error) is DatabaseFault.Constraint or DatabaseFault.Wrong)
        {
            throw new StatementFailedException(index, SqliteDialect.ToFault(error) == DatabaseFault.Constraint, error);
        }
    }
}
