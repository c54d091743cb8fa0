namespace NetworkBackend.Formats.DocumentWriters.Passages;

/// <summary>Creates the nested list of a table of contents.</summary>
internal static class ContentsList
{
    /// <summary>The list; null if there are no headings.</summary>
    public static ItemListBlock? CreateNestedList(
        ImmutableArray<Heading> headings,
        Func<Heading, ImmutableArray<Inline>> entry
    )
    {
        var items = ImmutableArray.CreateBuilder<ImmutableArray<Block>>();
        for (var i = 0; i < headings.Length; )
        {
            var below = headings.Skip(i + 1).TakeWhile(it => it.Level > headings[i].Level).ToImmutableArray();
            items.Add([
                new Paragraph(entry(headings[i])),
                .. CreateNestedList(below, entry) is { } list ? [list] : ImmutableArray<Block>.Empty,
            ]);
            i += 1 + below.Length;
        }

        return items.Count == 0 ? null : new ItemListBlock(IsOrdered: false, 1, IsLoose: false, items.ToImmutable());
    }
}
