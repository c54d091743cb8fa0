using NetworkBackend.Offerings;

namespace NetworkBackend.Lists.Rows;

/// <summary>Picks the rows that are compared and imported, and puts their results back among the others.</summary>
internal static class IncludedRows
{
    public static ImmutableArray<OfferingFacts> FactsOfIncludedRows(this IEnumerable<ImportedRow> rows) =>
        [.. rows.Where(it => it.IsIncludedInImport).Select(it => it.Facts!)];

    /// <summary>Applies one result to each listed row, in order.</summary>
    public static ImmutableArray<ImportedRow> WithResults<T>(
        this IEnumerable<ImportedRow> rows,
        ImmutableArray<T> results,
        Func<ImportedRow, T, ImportedRow> apply
    )
    {
        Queue<T> remaining = new(results);
        return [.. rows.Select(it => it.IsIncludedInImport ? apply(it, remaining.Dequeue()) : it)];
    }
}
