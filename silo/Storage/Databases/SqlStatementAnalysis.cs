using System.Collections.Concurrent;
using System.Collections.Frozen;
using System.Globalization;
using System.Text.RegularExpressions;

namespace NetworkBackend.Silo.Storage.Databases;

/// <summary>
/// Which rows a statement reads and writes, as far as its text shows. Any statement that is not a plain insert, update
/// or delete may concern all tables that it names.
/// </summary>
internal sealed partial class SqlStatementAnalysis
{
    private const int MaxTexts = 5_000;
    private static readonly ConcurrentDictionary<string, SqlStatementAnalysis> known = new(StringComparer.Ordinal);

    private readonly FrozenSet<string> _words = [];

    private SqlStatementAnalysis(string sql)
    {
        if (!sql.Contains("SELECT", StringComparison.Ordinal) && !sql.Contains(" OR ", StringComparison.Ordinal))
        {
            Inserted = InsertPattern().Match(sql) is { Success: true } insert ? InsertedRow.Of(insert) : null;
            Changed = UpdateOrDeletePattern().Match(sql) is { Success: true } change ? ChangedRows.Of(change) : null;
        }

        if (Inserted is null && Changed is null)
        {
            _words = WordPattern().Matches(sql).Select(it => it.Value).ToFrozenSet(StringComparer.Ordinal);
        }
    }

    /// <summary>The row of a plain insert or upsert; otherwise null.</summary>
    public InsertedRow? Inserted { get; }

    /// <summary>The rows of an update or delete that selects them by the value of a column; otherwise null.</summary>
    public ChangedRows? Changed { get; }

    public static SqlStatementAnalysis Of(string sql) => known.GetOrAdd(sql, static text =>
        {
            if (known.Count > MaxTexts)
            {
                known.Clear();
            }

            return new(text);
        });

    /// <summary>True if it may read or write this table.</summary>
    public bool MayTouchTable(string table)
    {
        var writtenTable = Inserted?.Table ?? Changed?.Table;
        return writtenTable is not null ? writtenTable == table : _words.Contains(table);
    }

    [GeneratedRegex(
        @"^\s*INSERT INTO (?<table>\w+) \((?<columns>[\w\s,]+)\)\s+VALUES \((?<values>[^()]+)\)\s*(?<rest>(?:ON CONFLICT \((?<key>[\w\s,]+)\) DO (?:NOTHING|(?<update>UPDATE SET) [^@]+))?)\s*$",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex InsertPattern();

    [GeneratedRegex(
        @"^\s*(?:DELETE FROM (?<table>\w+)|UPDATE (?<table>\w+) SET (?<set>.+?))\s+WHERE (?<column>\w+) = (?<value>@p\d+)(?: AND .+)?\s*$",
        RegexOptions.CultureInvariant | RegexOptions.Singleline
    )]
    private static partial Regex UpdateOrDeletePattern();

    [GeneratedRegex(@"\w+", RegexOptions.CultureInvariant)]
    private static partial Regex WordPattern();
}

/// <summary>The rows of an update or delete, selected by the value of a column.</summary>
/// <param name="ValueIndex">The index of the value in the statement.</param>
internal sealed record ChangedRows(string Table, string Column, int ValueIndex)
{
    /// <summary>Null if the statement changes that column.</summary>
    public static ChangedRows? Of(Match change)
    {
        var column = change.Groups["column"].Value;
        if (change.Groups["set"].Value.Contains($"{column} =", StringComparison.Ordinal))
        {
            return null;
        }

        var valueIndex = int.Parse(change.Groups["value"].ValueSpan[2..], CultureInfo.InvariantCulture);
        return new(change.Groups["table"].Value, column, valueIndex);
    }
}

/// <summary>The row of an insert or upsert.</summary>
/// <param name="Values">The value of each column: the index of a value in the statement, or a literal.</param>
/// <param name="ConflictColumnIndexes">The indexes of the columns in <c>ON CONFLICT</c>; empty without it.</param>
/// <param name="ConflictClause">The <c>ON CONFLICT</c> clause, or empty.</param>
internal sealed record InsertedRow(
    string Table,
    ImmutableArray<string> Columns,
    ImmutableArray<(int? Place, string Text)> Values,
    ImmutableArray<int> ConflictColumnIndexes,
    bool IsUpsert,
    string ConflictClause
)
{
    /// <summary>Null if a value is an expression.</summary>
    public static InsertedRow? Of(Match insert)
    {
        var columns = SplitList(insert.Groups["columns"].Value);
        ImmutableArray<(int? Place, string Text)> values =
        [
            .. SplitList(insert.Groups["values"].Value).Select(it => (ParseParameterIndex(it), it)),
        ];
        ImmutableArray<int> key = insert.Groups["key"].Success
            ? [.. SplitList(insert.Groups["key"].Value).Select(it => columns.IndexOf(it))]
            : [];
        if (columns.Length != values.Length || values.All(it => it.Place is null))
        {
            return null;
        }

        var hasExpression = values.Any(it => it.Place is null && it.Text.Contains('@'));
        if (hasExpression || key.Any(it => it < 0 || values[it].Place is null))
        {
            return null;
        }

        return new(
            insert.Groups["table"].Value,
            columns,
            values,
            key,
            insert.Groups["update"].Success,
            insert.Groups["rest"].Value
        );
    }

    private static int? ParseParameterIndex(string value) =>
        value.StartsWith("@p", StringComparison.Ordinal) && int.TryParse(value.AsSpan(2), out var place) ? place : null;

    private static ImmutableArray<string> SplitList(string list) =>
        [.. list.Split(',', StringSplitOptions.TrimEntries)];
}
