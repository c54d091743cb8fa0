using System.Globalization;
using NetworkBackend.Silo.Storage.Appending;

namespace NetworkBackend.Silo.Storage.Databases;

/// <summary>
/// Merges the single-row inserts of a batch that have the same text into one statement, because the overhead of a
/// statement is most of the cost of a row. A row moves ahead of other statements only if they cannot affect it.
/// </summary>
internal sealed class PostgresInsertMerger
{
    private readonly InsertedRow row;
    private readonly Statement first;

    /// <summary>One statement each: PostgreSQL refuses an upsert with the same key twice.</summary>
    private readonly List<List<BatchStatement>> rounds = [];
    private readonly Dictionary<string, int> roundsOfKeys = new(StringComparer.Ordinal);

    /// <summary>
    /// Updates and deletes since the first row: the column and value that select their rows, and their item.
    /// </summary>
    private readonly List<(int Column, string Value, int? Item)> between = [];
    private bool isClosed;

    private PostgresInsertMerger(InsertedRow row, Statement first)
    {
        this.row = row;
        this.first = first;
    }

    /// <summary>Merges the inserts among the statements of a batch.</summary>
    /// <param name="statements">The statements in order.</param>
    /// <param name="columns">Returns the multi-row form of an insert, by its text.</param>
    public static IEnumerable<BatchStatement> MergeInserts(
        IReadOnlyList<BatchStatement> statements,
        Func<string, InsertedRow, PostgresArrayInsert> columns
    )
    {
        List<(BatchStatement? Alone, PostgresInsertMerger? Rows)> steps = [];
        Dictionary<string, PostgresInsertMerger> open = new(StringComparer.Ordinal);
        foreach (var statement in statements)
        {
            var text = SqlStatementAnalysis.Of(statement.Statement.Sql);
            if (text.Inserted is { } inserted)
            {
                if (!open.TryGetValue(inserted.Table, out var rows) || !rows.TryMergeInsert(statement))
                {
                    rows = new(inserted, statement.Statement);
                    rows.TryMergeInsert(statement);
                    open[inserted.Table] = rows;
                    steps.Add((null, rows));
                }
            }
            else
            {
                steps.Add((statement, null));
                foreach (var rows in open.Values.Where(rows => text.MayTouchTable(rows.row.Table)))
                {
                    rows.NoteInterveningStatement(text.Changed, statement);
                }
            }
        }

        return steps.SelectMany(step => step.Rows?.ToMergedStatements(columns) ?? [step.Alone!]);
    }

    private bool TryMergeInsert(BatchStatement statement)
    {
        var values = statement.Statement.Values;
        if (
            isClosed
            || statement.Statement.Sql != first.Sql
            || statement.Statement.ConstraintName != first.ConstraintName
        )
        {
            return false;
        }

        if (
            between.Any(change =>
                change.Item == statement.ItemIndex || ColumnValue(values, change.Column) as string == change.Value
            )
        )
        {
            return false;
        }

        var round = 0;
        if (row.IsUpsert)
        {
            var key = string.Join(
                '\n',
                row.ConflictColumnIndexes.Select(column =>
                    Convert.ToString(ColumnValue(values, column), CultureInfo.InvariantCulture)
                )
            );
            round = roundsOfKeys.GetValueOrDefault(key);
            roundsOfKeys[key] = round + 1;
        }

        if (round == rounds.Count)
        {
            rounds.Add([]);
        }

        rounds[round].Add(statement);
        return true;
    }

    /// <summary>
    /// Notes a statement that follows the rows so far. A later row of another item may still move ahead of an update or
    /// delete that selects its rows by another value. If they violate a unique key that way, the batch fails, and its
    /// items are written one by one.
    /// </summary>
    private void NoteInterveningStatement(ChangedRows? changed, BatchStatement statement)
    {
        var column = changed is null ? -1 : row.Columns.IndexOf(changed.Column);
        var isComparable =
            column >= 0
            && row.Values[column].Place is not null
            && (row.ConflictColumnIndexes.IsEmpty || row.ConflictColumnIndexes.Contains(column));
        if (isComparable && statement.Statement.Values[changed!.ValueIndex] is string value)
        {
            between.Add((column, value, statement.ItemIndex));
        }
        else
        {
            isClosed = true;
        }
    }

    private object? ColumnValue(ImmutableArray<object?> values, int column) => values[row.Values[column].Place!.Value];

    private IEnumerable<BatchStatement> ToMergedStatements(Func<string, InsertedRow, PostgresArrayInsert> columns) =>
        rounds.Select(rows => new BatchStatement(
            rows.All(it => it.ItemIndex == rows[0].ItemIndex) ? rows[0].ItemIndex : null,
            rows[0].Expectation,
            columns(first.Sql, row).BuildInsert([.. rows.Select(it => it.Statement.Values)], first.ConstraintName),
            rows.Count
        ));
}
