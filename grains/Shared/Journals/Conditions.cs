using System.Globalization;

namespace NetworkBackend.Shared.Journals;

/// <summary>The conditions of a query that depends on a filter. Values become parameters, never SQL text.</summary>
internal sealed class Conditions
{
    private readonly List<string> _all = [];
    private readonly List<object?> _values = [];

    /// <param name="given">
    /// Conditions without their values, such as <c>state =</c>. Those with null are left out.
    /// </param>
    public Conditions(params ReadOnlySpan<(string Condition, object? Value)> given)
    {
        foreach (var (condition, value) in given)
        {
            AddIfGiven(condition, value);
        }
    }

    /// <summary>
    /// A condition that is checked on each row, and never chooses an index. Without statistics, PostgreSQL expects one
    /// row in 200 to pass any equality, so it would read all published updates as if they were a handful.
    /// </summary>
    public static string WithoutIndex(string condition) => $"COALESCE({condition}, FALSE)";

    /// <summary>Adds a condition unless it is null.</summary>
    public void Add(string? condition)
    {
        if (condition is not null)
        {
            _all.Add(condition);
        }
    }

    /// <summary>Adds a condition unless its value is null.</summary>
    public void AddIfGiven(string condition, object? value)
    {
        if (value is not null)
        {
            Add($"{condition} {AddParameter(value)}");
        }
    }

    /// <summary>The same with a pair of values, such as the place where the previous page ended.</summary>
    public void AddIfGiven(string condition, object? first, object? second)
    {
        if (first is not null && second is not null)
        {
            Add($"{condition} ({AddParameter(first)}, {AddParameter(second)})");
        }
    }

    /// <summary>The parameter for a value, here or in another part of the query.</summary>
    public string AddParameter(object value)
    {
        _values.Add(value);
        return string.Create(CultureInfo.InvariantCulture, $"@p{_values.Count - 1}");
    }

    /// <summary>The query with the values so far.</summary>
    public Statement ToStatement(string sql) => new(sql, [.. _values]);

    /// <summary>All conditions, for <c>WHERE</c>.</summary>
    public override string ToString() => string.Join(" AND ", _all.DefaultIfEmpty("1 = 1"));
}
