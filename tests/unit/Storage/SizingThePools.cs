using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Tests.Storage;

public class SizingThePools
{
    [Theory]
    [InlineData(97, false, null, 32, 4)]
    [InlineData(17, false, null, 6, 2)]
    [InlineData(17, false, 50, 6, 2)]
    [InlineData(97, false, 1, 1, 4)]
    [InlineData(97, true, null, 8, 3)]
    [InlineData(97, true, 50, 50, 4)]
    [InlineData(0, false, null, 2, 2)]
    public void a_single_servers_pools_fit_the_available_connections(
        int available,
        bool isBehindPooler,
        int? chosen,
        int reads,
        int writes
    ) =>
        Assert.Equal(
            new(reads, writes),
            PoolSizes.FitToLimits(new(available, isBehindPooler, RunningSilos: 0), isAlone: true, chosen)
        );

    [Fact]
    public void cluster_pools_leave_connections_for_three_silos_and_a_backup() =>
        Assert.All(Enumerable.Range(18, 200), available =>
        {
            var sizes = PoolSizes.FitToLimits(
                new(available, IsBehindPooler: false, RunningSilos: 0),
                isAlone: false,
                chosenReads: null
            );
            Assert.InRange((3 * (sizes.ReadConnections + sizes.WriteConnections + 1)) + 3, 0, available);
        });
}
