using System.Globalization;
using NetworkBackend.Silo.Storage.Appending;

namespace NetworkBackend.Silo.Storage.Databases;

/// <summary>
/// Merges the single-row inserts of a batch that have the same text into one statement, because the overhead of a
/// statement is most of the cost of a row. A row moves ahead of other statements only if they cannot affect it.
/// </summary>
internal sealed class PostgresInsertMerger
{
    private readonly InsertedRow _row;
    private readonly Statement _first;

    /// <summary>One statement each: PostgreSQL refuses an upsert with the same key twice.</summary>
    private readonly List<List<BatchStatement>> _rounds = [];
    private readonly Dictionary<string, int> _roundsOfKeys = new(StringComparer.Ordinal);

    /// <summary>
    /// Updates and deletes since the first row: the column and value that select their rows, and their item.
    /// </summary>
    private readonly List<(int Column, string Value, int? Item)> _between = [];
    private bool _isClosed;

    private PostgresInsertMerger(InsertedRow row, Statement first)
    {
        _row = row;
        _first = first;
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
            var analysis = SqlStatementAnalysis.Of(statement.Statement.Sql);
            if (analysis.Inserted is { } inserted)
            {
                if (!open.TryGetValue(inserted.Table, out var merger) || !merger.TryMergeInsert(statement))
                {
                    merger = new(inserted, statement.Statement);
                    merger.TryMergeInsert(statement);
                    open[inserted.Table] = merger;
                    steps.Add((null, merger));
                }
            }
            else
            {
                steps.Add((statement, null));
                foreach (var merger in open.Values.Where(merger => analysis.MayTouchTable(merger._row.Table)))
                {
                    merger.NoteInterveningStatement(analysis.Changed, statement);
                }
            }
        }

        return steps.SelectMany(step => step.Rows?.ToMergedStatements(columns) ?? [step.Alone!]);
    }

    private bool TryMergeInsert(BatchStatement statement)
    {
        var values = statement.Statement.Values;
        if (
            _isClosed
            || statement.Statement.Sql != _first.Sql
            || statement.Statement.ConstraintName != _first.ConstraintName
        )
        {
            return false;
        }

        if (
            _between.Any(change =>
                change.Item == statement.ItemIndex || ColumnValue(values, change.Column) as string == change.Value
            )
        )
        {
            return false;
        }

        var round = 0;
        if (_row.IsUpsert)
        {
            var key = string.Join(
                '\n',
                _row.ConflictColumnIndexes.Select(column =>
                    Convert.ToString(ColumnValue(values, column), CultureInfo.InvariantCulture)
                )
            );
            round = _roundsOfKeys.GetValueOrDefault(key);
            _roundsOfKeys[key] = round + 1;
        }

        if (round == _rounds.Count)
        {
            _rounds.Add([]);
        }

        _rounds[round].Add(statement);
        return true;
    }

    /// <summary>
    /// Notes a statement that follows the rows so far. A later row of another item may still move ahead of an update or
    /// delete that selects its rows by another value. If they violate a unique key that way, the batch fails, and its
    /// items are written one by one.
    /// </summary>
    private void NoteInterveningStatement(ChangedRows? changed, BatchStatement statement)
    {
        var column = changed is null ? -1 : _row.Columns.IndexOf(changed.Column);
        var isComparable =
            column >= 0
            && _row.Values[column].Place is not null
            && (_row.ConflictColumnIndexes.IsEmpty || _row.ConflictColumnIndexes.Contains(column));
        if (isComparable && statement.Statement.Values[changed!.ValueIndex] is string value)
        {
            _between.Add((column, value, statement.ItemIndex));
        }
        else
        {
            _isClosed = true;
        }
    }

    private object? ColumnValue(ImmutableArray<object?> values, int column) => values[_row.Values[column].Place!.Value];

    private IEnumerable<BatchStatement> ToMergedStatements(Func<string, InsertedRow, PostgresArrayInsert> columns) =>
        _rounds.Select(rows => new BatchStatement(
            rows.All(it => it.ItemIndex == rows[0].ItemIndex) ? rows[0].ItemIndex : null,
            rows[0].Expectation,
            columns(_first.Sql, _row).BuildInsert([.. rows.Select(it => it.Statement.Values)], _first.ConstraintName),
            rows.Count
        ));
}
