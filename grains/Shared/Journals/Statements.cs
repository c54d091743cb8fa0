using System.Globalization;

namespace NetworkBackend.Shared.Journals;

/// <summary>Builds statements that several concepts need.</summary>
internal static class Statements
{
    /// <summary>
    /// Appends a list of values to a query that ends in <c>IN</c>. The query's own parameters <c>@p0</c>, <c>@p1</c>, …
    /// come first.
    /// </summary>
    public static Statement WithInList(string query, IEnumerable<string> values, params object?[] own)
    {
        object?[] list = [.. values];
        var holes = string.Join(
            ", ",
            Enumerable.Range(own.Length, list.Length).Select(i => string.Create(CultureInfo.InvariantCulture, $"@p{i}"))
        );
        return new($"{query} ({(list.Length == 0 ? "NULL" : holes)})", [.. own, .. list]);
    }
}
