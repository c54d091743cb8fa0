using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Storage.Chain;

/// <summary>Finds lines of <c>erased.log</c> that the database lacks, as after a restore on another silo.</summary>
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
        await FindLowestMissedNumber(file, cancellation) is not null;

    /// <summary>When the first line that the database lacks was written. A line's number is that time in microseconds.</summary>
    /// <returns>Null if it lacks none, or if the number comes from a clock that was ahead.</returns>
    public async Task<DateTimeOffset?> FindTimeOfFirstMissed(DateTimeOffset now, CancellationToken cancellation)
    {
        ErasureFile file = new(Path.Combine(options.DataFolder, DataFiles.Erased));
        var milliseconds = await FindLowestMissedNumber(file, cancellation) / 1000;
        return milliseconds <= now.ToUnixTimeMilliseconds()
            ? DateTimeOffset.FromUnixTimeMilliseconds(milliseconds.Value)
            : null;
    }

    private async Task<long?> FindLowestMissedNumber(ErasureFile file, CancellationToken cancellation)
    {
        var erasures = await ListMissedErasureNumbers(file, cancellation);
        var removals = await ListMissedRemovalNumbers(file, cancellation);
        return erasures.Concat(removals).Min(it => (long?)it);
    }

    private async Task<List<long>> ListMissedErasureNumbers(ErasureFile file, CancellationToken cancellation)
    {
        const string Select = "SELECT number, kind, owner, id FROM erasure WHERE id IN";
        List<long> missed = [];
        foreach (var page in file.ReadErasures().Chunk(Page))
        {
            var rows = await database.Read(
                Statements.WithInList(Select, page.Select(it => it.ErasedId)),
                Erasure.Of,
                cancellation
            );
            var numbers = rows.ToDictionary(it => (it.Kind, it.ActivityOrStream, it.ErasedId), it => it.SequenceNumber);
            var unknown = page.Where(it =>
                numbers.GetValueOrDefault((it.Kind, it.ActivityOrStream, it.ErasedId)) < it.SequenceNumber
            );
            missed.AddRange(unknown.Select(it => it.SequenceNumber));
        }

        return missed;
    }

    private async Task<List<long>> ListMissedRemovalNumbers(ErasureFile file, CancellationToken cancellation)
    {
        const string Select = "SELECT number, stream, step, reversed FROM removal WHERE stream IN";
        List<long> missed = [];
        foreach (var page in file.ReadRemovals().Where(it => !it.IsReversed).Chunk(Page))
        {
            var query = Statements.WithInList(Select, page.Select(it => it.Stream));
            var rows = await database.Read(query, LoggedRemoval.Of, cancellation);
            var numbers = rows.ToDictionary(it => (it.Stream, it.RemovalStep), it => it.SequenceNumber);
            var unknown = page.Where(it => numbers.GetValueOrDefault((it.Stream, it.RemovalStep)) < it.SequenceNumber);
            missed.AddRange(unknown.Select(it => it.SequenceNumber));
        }

        return missed;
    }
}
