using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Networks.Desk;

[Collection("desk")]
[Trait("Size", "rest")]
public class FindingQuietCentres(RunningGateway gateway)
{
    [Theory, InlineData(0, false), InlineData(55, false), InlineData(61, true), InlineData(400, true)]
    public async Task a_coordinator_sees_lapsed_hours_and_that_nobody_has_signed_in(int daysAgo, bool hasLapsed)
    {
        var network = await SmallNetwork.Start(gateway);
        var quiet = await AddCentre(network);
        var hours = new
        {
            visits = "walk-in",
            times = new[]
            {
                new
                {
                    days = new[] { "mon" },
                    starts = "10:00",
                    ends = "15:00",
                },
            },
            @checked = $"{Oslo.DayOf(TestClock.Now).AddDays(-daysAgo):O}",
        };
        await gateway.Operator.Put($"/v1/centres/{quiet}/hours", hours, ("If-None-Match", "*")).IsStatus(201);
        await RunningGateway.PublishUpdate(network.Coordinator, network.Centre);
        using var coordinator = await Visitor.SignInAt(gateway, network.Centre, "leader");

        await coordinator.Open($"/desk/{network.Centre}/nettverk/{network.Id}");

        var rows = coordinator.Page.QuerySelectorAll("details .found li").Select(it => it.TextContent).ToArray();
        Assert.Equal(2, rows.Length);
        Assert.Matches("(?s)Ingen har logget inn.*Ingen offentlige saker ennå.*Åpningstidene ble bekreftet", rows[0]);
        Assert.Equal(hasLapsed, rows[0].Contains("Ring før du kommer", StringComparison.Ordinal));
        Assert.Contains("Siste offentlige sak:", rows[1], StringComparison.Ordinal);
        Assert.DoesNotContain("Ingen har logget inn", rows[1], StringComparison.Ordinal);
        coordinator.ShowsNo("Kari");
    }

    [Fact]
    public async Task an_ordinary_member_sees_nothing_of_it()
    {
        var network = await SmallNetwork.Start(gateway);
        var centre = await AddCentre(network);
        using var leader = await Visitor.SignInAt(gateway, centre, "leader");

        await leader.Open($"/desk/{centre}/nettverk/{network.Id}");

        Assert.Equal(200, leader.Status);
        leader.ShowsNo("Hvem er stille?");
    }

    private async Task<string> AddCentre(SmallNetwork network)
    {
        var centre = await gateway.CreateCentre();
        await network.Coordinator.Post($"{network.Path}/invitations", new { member = centre }).IsStatus(201);
        await gateway.Operator.Post($"{network.Path}/members/{centre}/accept", null).IsStatus(200);
        return centre;
    }
}
