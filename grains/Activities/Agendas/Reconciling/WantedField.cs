using NetworkBackend.Formats.Prose;

namespace NetworkBackend.Agendas;

/// <summary>How one field of a wanted offering or activity is read, and put into the item.</summary>
/// <param name="Value">What the sender says; null for nothing.</param>
/// <param name="Apply">The item with that value. Called only if there is one.</param>
internal sealed record WantedField<TWanted, TItem>(
    ProgrammeField Field,
    Func<TWanted, object?> Value,
    Func<TItem, TWanted, TItem> Apply
);

/// <summary>Compares and applies a table of fields. Pure.</summary>
internal static class WantedFields
{
    private const int DigestLength = 16;

    extension<TWanted, TItem>(ImmutableArray<WantedField<TWanted, TItem>> table)
    {
        /// <summary>A digest for each field that the sender says something about.</summary>
        public IEnumerable<FieldDigest> DigestsOf(TWanted wanted) =>
            from row in table
            let value = row.Value(wanted)
            where value is not null
            select DigestOf(row.Field, value);

        public IEnumerable<ProgrammeField> FindDiffering(TItem item, TWanted wanted) =>
            from row in table
            where row.Value(wanted) is not null && !Equals(row.Apply(item, wanted), item)
            select row.Field;

        public TItem ApplyAll(TItem item, TWanted wanted) => table.Apply(item, wanted, table.Select(it => it.Field));

        public TItem Apply(TItem item, TWanted wanted, IEnumerable<ProgrammeField> fields) =>
            table
                .Where(row => fields.Contains(row.Field) && row.Value(wanted) is not null)
                .Aggregate(item, (changed, row) => row.Apply(changed, wanted));
    }

    public static FieldDigest DigestOf(ProgrammeField field, object value) =>
        new(field, Digest.Of(JournalJson.Write(value))[..DigestLength]);

    /// <summary>The wanted items, or the stored ones if only their order differs.</summary>
    public static ImmutableArray<T> KeepOrder<T>(ImmutableArray<T> stored, ImmutableArray<T>? wanted) =>
        wanted is not { } items || stored.ToHashSet().SetEquals(items) ? stored : items;

    public static ImmutableArray<T>? NullIfEmpty<T>(ImmutableArray<T> items) => items.IsEmpty ? null : items;

    public static string? NullIfEmpty(string? text) => text is "" ? null : text;
}
