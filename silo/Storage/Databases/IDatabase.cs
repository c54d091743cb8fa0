using System.Data.Common;
using NetworkBackend.Journals;
using NetworkBackend.Silo.Storage.Appending;

namespace NetworkBackend.Silo.Storage.Databases;

/// <summary>One of the two databases: its connections, its SQL dialect and the meaning of its errors.</summary>
internal interface IDatabase : IAsyncDisposable
{
    /// <summary><c>sqlite</c> or <c>postgres</c>; also the suffix of migrations for one database.</summary>
    string Dialect { get; }

    /// <summary>The driver's name in Orleans' ADO.NET providers.</summary>
    string OrleansInvariant { get; }

    /// <summary>A connection string for other users of the database in this process.</summary>
    string ConnectionString { get; }

    /// <summary>
    /// The connections for Orleans' providers. On PostgreSQL they come from the pool of this process, so that one limit
    /// applies to all; a connection string would create a second pool. On SQLite they overwrite what they delete. Null
    /// if there is only a connection string.
    /// </summary>
    DbDataSource? OrleansDataSource { get; }

    /// <summary>How many queries can run at once. Known after <see cref="Open"/>.</summary>
    int MaxConcurrentReads { get; }

    /// <summary>Creates the insert statements of an append.</summary>
    IBatchInsertBuilder BatchInsertBuilder { get; }

    /// <summary>Opens the database for the first time and checks its settings.</summary>
    /// <exception cref="StartRefusedException">
    /// It cannot be reached, or its settings could lose acknowledged data.
    /// </exception>
    Task Open(CancellationToken cancellation);

    /// <summary>
    /// Tries to lock the database for this process, exclusively or shared with a cluster. The lock only prevents other
    /// starts, not reads and writes. It ends with the process, however that ends.
    /// </summary>
    /// <returns>The lock, or null if another process prevents it.</returns>
    /// <exception cref="StorageException">The database is unavailable.</exception>
    Task<IProcessLock?> TryTakeProcessLock(bool alone, CancellationToken cancellation);

    /// <summary>Replaces the placeholders of a portable migration with the database's own types.</summary>
    string TranslateScript(string script);

    /// <summary>
    /// Runs work in one transaction, which is rolled back unless the work commits it. The work may await calls of its
    /// session only.
    /// </summary>
    /// <param name="hasNoTimeLimit">True for rare long work, which has no time limit for statements.</param>
    /// <exception cref="StorageException">The database is unavailable.</exception>
    Task<T> RunInTransaction<T>(Func<ISession, ValueTask<T>> work, bool hasNoTimeLimit = false);

    /// <summary>
    /// Like <see cref="RunInTransaction"/>, but runs the work once more if the database failed and certainly did not
    /// commit it. The work must keep no state from its first attempt. A time-out is not repeated, and SQLite has no
    /// connection that could be lost.
    /// </summary>
    /// <exception cref="StorageException">The database is unavailable.</exception>
    Task<T> WriteWithRetry<T>(Func<ISession, ValueTask<T>> work) => RunInTransaction(work);

    /// <summary>
    /// Removes overwritten and deleted data from the files, if the database allows it: SQLite does, PostgreSQL does not
    /// (docs/privacy/erasure.md#erased-data). Safe to repeat.
    /// </summary>
    /// <returns>False if a reader still needs the old data, or the database is unavailable.</returns>
    Task<bool> TryPurgeErased();

    /// <summary>Runs a query without a transaction, on a pooled connection.</summary>
    /// <exception cref="StorageException">The database is unavailable.</exception>
    ValueTask<ImmutableArray<T>> Read<T>(Statement query, Func<DatabaseRow, T> view, CancellationToken cancellation);
}

/// <summary>A lock on a database that lasts as long as the process. Disposing releases it.</summary>
internal interface IProcessLock : IAsyncDisposable
{
    /// <summary>Completes when the lock may be lost.</summary>
    Task WaitUntilBroken(CancellationToken cancellation);
}

/// <summary>A transaction. On SQLite, every call is complete when it returns.</summary>
internal interface ISession
{
    /// <summary>
    /// Lets <see cref="IDatabase.WriteWithRetry"/> run the work again also if the connection broke after the commit was
    /// sent.
    /// </summary>
    void AllowRetryAfterCommitSent() { }

    /// <summary>
    /// Runs statements in order, on PostgreSQL in one round trip, and returns the number of rows that each affected.
    /// </summary>
    /// <exception cref="StatementFailedException">
    /// A statement failed; the transaction can only be rolled back.
    /// </exception>
    /// <exception cref="StorageException">
    /// The database is unavailable; the transaction can only be rolled back.
    /// </exception>
    ValueTask<int[]> Execute(IReadOnlyList<Statement> statements);

    /// <summary>Runs queries in order, on PostgreSQL in one round trip, and returns all their rows.</summary>
    ValueTask<ImmutableArray<T>> Query<T>(IReadOnlyList<Statement> queries, Func<DatabaseRow, T> view);

    /// <summary>Runs SQL of this database, which may have several statements.</summary>
    ValueTask RunScript(string text);

    /// <summary>
    /// Waits until no other process migrates the schema, and prevents it until the end of the transaction.
    /// </summary>
    ValueTask LockSchema();

    /// <summary>
    /// The hosts of other processes that hold the database's lock. Empty if all of them wait for the schema: they are
    /// only starting, and will find it migrated.
    /// </summary>
    ValueTask<ImmutableArray<string>> ReadOtherLockHolders();

    /// <summary>At the commit, the other processes take their lock again, and so check the database.</summary>
    ValueTask MakeOtherProcessesRelock() => ValueTask.CompletedTask;

    /// <summary>Commits the transaction durably.</summary>
    ValueTask Commit();

    /// <summary>
    /// Runs statements in order, and commits if each meets its expectation. On PostgreSQL that is one round trip, so no
    /// lock is held while a message travels.
    /// </summary>
    /// <param name="steps">The statements.</param>
    /// <param name="beforeCommit">Called at the last moment at which this process can still prevent the commit.</param>
    /// <returns>
    /// The index of the first statement that affected too few rows, which leaves only a rollback; null after the
    /// commit.
    /// </returns>
    /// <exception cref="StatementFailedException">
    /// A statement failed; the transaction can only be rolled back.
    /// </exception>
    ValueTask<int?> ExecuteAndCommitIfExpected(IReadOnlyList<BatchStatement> steps, Action beforeCommit);
}

/// <summary>A statement violated a constraint or is invalid. Has its index in the list.</summary>
internal sealed class StatementFailedException(int index, bool constraint, Exception inner)
    : Exception(inner.Message, inner)
{
    public int StatementIndex => index;

    /// <summary>True for a violated constraint, false for an invalid statement.</summary>
    public bool IsConstraintViolation => constraint;
}

internal static class SessionQueries
{
    public static ValueTask<ImmutableArray<T>> Query<T>(
        this ISession session,
        FormattableString query,
        Func<DatabaseRow, T> view
    ) => session.Query([Statement.Of(query)], view);

    public static ValueTask<int[]> Execute(this ISession session, FormattableString statement) =>
        session.Execute([Statement.Of(statement)]);
}
