namespace NetworkBackend.StaffTasks;

/// <summary>How much of a list is read for an organisation's tasks.</summary>
internal static class TaskPaging
{
    public const int PageSize = 50;

    /// <summary>
    /// The maximum number of tasks of each type. Only the first import of a long feed can exceed it; the rest follows
    /// as others are done.
    /// </summary>
    public const int MaxRows = 1_000;

    /// <summary>Reads a list page by page, up to the maximum.</summary>
    /// <param name="readPageAfter">Gets the last item so far, or null for the first page.</param>
    public static async Task<List<T>> ReadAll<T>(Func<T?, Task<ImmutableArray<T>>> readPageAfter)
        where T : class
    {
        List<T> all = [];
        ImmutableArray<T> page;
        do
        {
            page = await readPageAfter(all.LastOrDefault());
            all.AddRange(page);
        } while (page.Length == PageSize && all.Count < MaxRows);

        return all;
    }
}
