using System.Net;
using NetworkBackend.Monitoring;

namespace NetworkBackend.Tests.Monitoring;

public class ListingSilos
{
    private static readonly DateTimeOffset started = new(2026, 11, 3, 10, 0, 7, TimeSpan.FromHours(1));

    [Theory]
    [InlineData(SiloStatus.Active, 12, SiloState.Active)]
    [InlineData(SiloStatus.Active, 0, SiloState.Active)]
    [InlineData(SiloStatus.Active, null, SiloState.Unresponsive)]
    [InlineData(SiloStatus.Created, null, SiloState.Joining)]
    [InlineData(SiloStatus.Joining, null, SiloState.Joining)]
    [InlineData(SiloStatus.ShuttingDown, null, SiloState.Stopping)]
    [InlineData(SiloStatus.Stopping, null, SiloState.Stopping)]
    [InlineData(SiloStatus.Dead, null, SiloState.Dead)]
    public void a_silo_is_listed_as_active_only_if_it_responded(SiloStatus status, int? grains, SiloState state) =>
        Assert.Equal(state, SiloOverview.ToView(Member(11111, 1, status), grains).State);

    [Fact]
    public void a_dead_silo_is_listed_with_its_version_and_start_time() =>
        Assert.Equal(
            new(
                "10.0.0.1:11111",
                SiloState.Dead,
                typeof(SiloOverview).Assembly.GetName().Version!.ToString(3),
                started,
                null
            ),
            SiloOverview.ToView(Member(11111, 1, SiloStatus.Dead), null)
        );

    [Theory]
    [InlineData("Silo_3f2a1")]
    [InlineData("")]
    [InlineData(null)]
    public void a_silo_name_from_an_earlier_release_gives_no_version_or_start_time(string? name) =>
        Assert.Equal((null, null), SiloLabel.Parse(name));

    [Fact]
    public void a_silo_replaced_at_the_same_address_is_omitted()
    {
        ClusterMember[] latest =
        [
            Member(9000, 2, SiloStatus.Dead),
            Member(11111, 7, SiloStatus.Joining),
            Member(11112, 3, SiloStatus.Active),
        ];

        // The last had a clock that was ahead.
        ClusterMember[] replaced =
        [
            Member(9000, 1, SiloStatus.Dead),
            Member(11111, 5, SiloStatus.Active),
            Member(11112, 9, SiloStatus.Dead),
        ];
        Assert.Equal(latest, SiloOverview.LatestPerAddress([.. replaced, .. Enumerable.Reverse(latest)]));
    }

    private static ClusterMember Member(int port, int generation, SiloStatus status) =>
        new(SiloAddress.New(IPAddress.Parse("10.0.0.1"), port, generation), status, SiloLabel.GenerateName(started));
}
