namespace NetworkBackend.Web.Layout;

/// <summary>Reads paginated lists completely.</summary>
internal static class PaginatedLists
{
    private const int PageSize = 200;

    /// <param name="read">
    /// Reads the page after an element (null for the first page), with a maximum number of elements.
    /// </param>
    public static async Task<ImmutableArray<T>> ReadAll<T>(Func<T?, int, Task<ImmutableArray<T>>> read)
        where T : class
    {
        var all = ImmutableArray.CreateBuilder<T>();
        while (true)
        {
            var page = await read(all.Count == 0 ? null : all[^1], PageSize);
            all.AddRange(page);
            if (page.Length < PageSize)
            {
                return all.ToImmutable();
            }
        }
    }
}
