namespace NetworkBackend.Pictures;

/// <summary>Erases the pictures that only earlier versions of an activity or a profile have.</summary>
/// <remarks>An update lists its erased pictures in its own events, and does not use this.</remarks>
internal static class ReplacedPictures
{
    /// <summary>
    /// The statements for the transaction that erases the earlier versions. A picture that another item shows stays.
    /// </summary>
    /// <param name="journal">The item's history.</param>
    /// <param name="current">The item after the events that are about to be recorded.</param>
    /// <param name="picturesOf">The pictures of one version.</param>
    /// <param name="now">The time of the erasure.</param>
    /// <param name="cancellation">Stops reading.</param>
    public static async Task<ImmutableArray<Statement>> PlanErasure<TState, TEvent>(
        IJournal<TState, TEvent> journal,
        TState current,
        Func<TState, PictureId?[]> picturesOf,
        DateTimeOffset now,
        CancellationToken cancellation
    )
        where TEvent : class
    {
        HashSet<PictureId> replaced = [];
        await foreach (var (_, version) in journal.ReadHistory(cancellation))
        {
            replaced.UnionWith(PictureUses.NonEmptyIds(picturesOf(version)));
        }

        replaced.ExceptWith(PictureUses.NonEmptyIds(picturesOf(current)));
        var kind = journal.Stream.Split('/')[0];
        var item = GrainAccess.IdOfStream(journal.Stream);
        return [.. replaced.SelectMany(it => StoredPictures.EraseReplacedStatements(it, kind, item, now))];
    }
}
