using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Tests.Journals;

public class ReadingLargeRows
{
    [Fact]
    public async Task takes_a_few_connections_also_after_callers_have_left()
    {
        HeldReadModel readModel = new();
        using LargeReads reads = new(readModel);
        using CancellationTokenSource leaving = new();
        var left = Many(leaving.Token);
        Assert.Equal(LargeReads.AtOnce, readModel.Queries);
        await leaving.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => left);

        var before = readModel.Queries;
        var later = Many(CancellationToken.None);
        Assert.Equal(LargeReads.AtOnce, readModel.Queries - before);
        readModel.Open();
        await later;

        Task Many(CancellationToken cancellation) =>
            Task.WhenAll(
                Enumerable
                    .Range(0, 3 * LargeReads.AtOnce)
                    .Select(_ => reads.Query($"SELECT content FROM file_part", _ => 0, cancellation))
            );
    }
}
