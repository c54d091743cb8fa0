using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Storage.Chain;

/// <summary>Finds lines of this silo's <c>erased.log</c> that a restore on another silo did not have.</summary>
internal sealed class MissedErasures(StorageOptions options, IDatabase database, SiloEpoch epoch)
{
    private const int Page = 200;

    /// <exception cref="StartRefusedException">There are such lines.</exception>
    public async Task ThrowIfAnyMissed(CancellationToken cancellation)
    {
        if (!await epoch.IsOutdated(cancellation))
        {
            return;
        }

        var path = Path.Combine(options.DataFolder, DataFiles.Erased);
        if (await DatabaseLacksAnyOf(new(path), cancellation))
        {
            throw new StartRefusedException(
                $"The restore has missed erasures or revocations that '{path}' lists, so that data is back. "
                    + "Stop all silos now, join their erased.log files and start once with --restored: "
                    + "see docs/operate/cluster.md#lost-commits."
            );
        }
    }

    public async Task<bool> DatabaseLacksAnyOf(ErasureFile file, CancellationToken cancellation) =>
        await DatabaseLacksErasure(file, cancellation) || await DatabaseLacksRemoval(file, cancellation);

    private async Task<bool> DatabaseLacksErasure(ErasureFile file, CancellationToken cancellation)
    {
        const string Select = "SELECT number, kind, owner, id FROM erasure WHERE id IN";
        foreach (var page in file.ReadErasures().Chunk(Page))
        {
            var rows = await database.Read(
                Statements.WithInList(Select, page.Select(it => it.ErasedId)),
                Erasure.Of,
                cancellation
            );
            var numbers = rows.ToDictionary(it => (it.Kind, it.ActivityOrStream, it.ErasedId), it => it.SequenceNumber);
            if (
                page.Any(it =>
                    numbers.GetValueOrDefault((it.Kind, it.ActivityOrStream, it.ErasedId)) < it.SequenceNumber
                )
            )
            {
                return true;
            }
        }

        return false;
    }

    private async Task<bool> DatabaseLacksRemoval(ErasureFile file, CancellationToken cancellation)
    {
        const string Select = "SELECT number, stream, step, reversed FROM removal WHERE stream IN";
        foreach (var page in file.ReadRemovals().Where(it => !it.IsReversed).Chunk(Page))
        {
            var query = Statements.WithInList(Select, page.Select(it => it.Stream));
            var rows = await database.Read(query, LoggedRemoval.Of, cancellation);
            var numbers = rows.ToDictionary(it => (it.Stream, it.RemovalStep), it => it.SequenceNumber);
            if (page.Any(it => numbers.GetValueOrDefault((it.Stream, it.RemovalStep)) < it.SequenceNumber))
            {
                return true;
            }
        }

        return false;
    }
}
