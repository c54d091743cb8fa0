using NetworkBackend.Ids;

namespace NetworkBackend.Shared.Removals;

/// <summary>
/// What <c>erased.log</c> says of items that the restored backup lacks. Sources and programs send such items again,
/// under the same ids.
/// </summary>
internal sealed class LostItems(IReadModel readModel, LastRestore restore) : ISingleton
{
    /// <summary>A step that takes nothing away. It says that its item can also come again under this id.</summary>
    public static Removal AliasLogEntry(string alias) => new("known-as", alias);

    /// <summary>True if an upload with an external id was erased.</summary>
    public async Task<bool> IsErasedUpload(string id, CancellationToken cancellation) =>
        DerivedId.Matches(id) && await IsErasedPictureOrFile(id, cancellation);

    public async Task<bool> IsErasedPictureOrFile(string id, CancellationToken cancellation)
    {
        if (restore.PeriodLost is null)
        {
            return false;
        }

        var found = await readModel.Query(
            $"SELECT id FROM erasure WHERE kind IN ('picture', 'file') AND owner = '' AND id = {id} AND unlogged <> number",
            row => row.Text("id"),
            cancellation
        );
        return !found.IsEmpty;
    }

    /// <summary>True if one of these steps is in force for an item, or a text that counts was erased from it.</summary>
    /// <param name="countsAsErasure">Is given the hash of each erased text.</param>
    public async Task<bool> WasRemovedOrErased(
        string stream,
        IEnumerable<string> steps,
        Func<string, bool> countsAsErasure,
        CancellationToken cancellation
    )
    {
        if (restore.PeriodLost is null)
        {
            return false;
        }

        var alias = AliasLogEntry(GrainAccess.IdOfStream(stream)).ErasureLogKey;
        var others = await readModel.Query(
            $"SELECT stream FROM removal WHERE step = {alias}",
            row => row.Text("stream"),
            cancellation
        );
        foreach (var item in others.Prepend(stream))
        {
            var taken = await readModel.Query(
                $"SELECT step FROM removal WHERE stream = {item} AND NOT reversed",
                row => row.Text("step"),
                cancellation
            );
            var erased = await readModel.Query(
                $"SELECT id FROM erasure WHERE kind = 'text' AND owner = {item}",
                row => row.Text("id"),
                cancellation
            );
            if (taken.Intersect(steps).Any() || erased.Any(countsAsErasure))
            {
                return true;
            }
        }

        return false;
    }
}
