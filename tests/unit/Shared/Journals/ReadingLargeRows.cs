namespace NetworkBackend.Tests.Journals;

public class ReadingLargeRows
{
    [Fact]
    public async Task large_reads_use_a_limited_number_of_connections_even_after_callers_cancel()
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
