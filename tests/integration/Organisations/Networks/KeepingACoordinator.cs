namespace NetworkBackend.Tests.Networks;

[Collection("gateway")]
public class KeepingACoordinator(RunningGateway gateway)
{
    [Fact]
    public async Task the_last_coordinator_can_neither_leave_nor_step_down_until_there_is_another()
    {
        var network = await SmallNetwork.Start(gateway);
        var sync = $"{network.Path}/members:sync";
        var stepsDown = new { member = network.Centre, role = "member" };
        var takesOver = new { member = network.Member, role = "coordinator" };

        await Leave(network.Coordinator, network, network.Centre).IsProblem(409, "membership.last_coordinator");
        var synced = await network.Coordinator.Put(sync, new { members = new[] { stepsDown } }).IsStatus(200);
        Assert.Contains("membership.last_coordinator", synced.Json.GetRawText(), StringComparison.Ordinal);

        await network.Coordinator.Put(sync, new { members = new[] { stepsDown, takesOver } }).IsStatus(200);
        await Leave(network.Municipality, network, network.Member).IsProblem(409, "membership.last_coordinator");
        await Leave(network.Coordinator, network, network.Centre).IsStatus(200);
    }

    [Fact]
    public async Task an_operator_can_remove_the_last_coordinator()
    {
        var network = await SmallNetwork.Start(gateway);

        await Leave(gateway.Operator, network, network.Centre).IsStatus(200);
    }

    private static Task<Reply> Leave(Client caller, SmallNetwork network, string member) =>
        caller.Post($"{network.Path}/members/{member}/leave", null);
}
