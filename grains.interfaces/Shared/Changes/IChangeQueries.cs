namespace NetworkBackend.Changes;

/// <summary>Reads the change log. Stateless; any key works.</summary>
[Alias("change-queries"), GrainKey('q', "changes")]
public interface IChangeQueries : IGrainWithStringKey
{
    /// <summary>Returns the position of the last change, or 0.</summary>
    [Alias("last")]
    Task<long> GetLastPosition(CancellationToken cancellation);

    /// <summary>Returns the position of the last change of one of some types, or 0.</summary>
    [Alias("last-of")]
    Task<long> GetLastPositionOfTypes(ImmutableArray<string> types, CancellationToken cancellation);

    /// <summary>
    /// Returns public changes after a position, oldest first, at most <paramref name="limit"/>, optionally of some
    /// types only.
    /// </summary>
    [Alias("after")]
    Task<ImmutableArray<ChangeEntry>> ListPublicAfter(
        long seq,
        ImmutableArray<string> types,
        int limit,
        CancellationToken cancellation
    );

    /// <summary>
    /// Returns the selected changes, oldest first. The caller of this method checks the permission to read changes for
    /// members.
    /// </summary>
    [Alias("read")]
    Task<ImmutableArray<ChangeEntry>> ListBySelection(ChangeSelection selection, CancellationToken cancellation);
}
