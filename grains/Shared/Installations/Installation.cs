using System.Globalization;
using NetworkBackend.Installations;
using NetworkBackend.Shared.Removals;
using Orleans.Concurrency;

namespace NetworkBackend.Shared.Installations;

/// <summary>Answers questions about the installation as a whole, such as its epoch.</summary>
[GrainType("installation"), StatelessWorker, Reentrant]
internal sealed class Installation(IReadModel readModel, LastRestore restore) : Grain, IInstallation
{
    public Task Ping(CancellationToken cancellation) => Task.CompletedTask;

    /// <summary>
    /// The read model is written in the same transaction as the events, so a reached position is complete.
    /// </summary>
    public async Task<bool> HasReachedPosition(Caller by, long position, CancellationToken cancellation) =>
        await LatestPositionFor(by, cancellation) >= position;

    public Task<DateTimeOffset?> GetLastRestoreTime(CancellationToken cancellation) =>
        Task.FromResult(restore.PeriodLost?.Until);

    public async Task<long> GetEpoch(CancellationToken cancellation)
    {
        var values = await readModel.Query(
            $"SELECT value FROM installation WHERE name = {"epoch"}",
            row => row.Text("value"),
            cancellation
        );
        return long.Parse(values.Single(), CultureInfo.InvariantCulture);
    }

    private async Task<long> LatestPositionFor(Caller by, CancellationToken cancellation)
    {
        if (by == Caller.Public)
        {
            var newest = await readModel.Query(
                $"SELECT seq FROM change ORDER BY seq DESC LIMIT 1",
                row => row.Long("seq"),
                cancellation
            );
            return newest.SingleOrDefault();
        }

        var head = await readModel.Query(
            $"SELECT position FROM journal_head",
            row => row.Long("position"),
            cancellation
        );
        return head.Single();
    }
}
