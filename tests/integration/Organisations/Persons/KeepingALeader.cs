namespace NetworkBackend.Tests.Persons;

[Collection("gateway")]
public class KeepingALeader(RunningGateway gateway)
{
    [Fact]
    public async Task the_keep_leader_option_leaves_one_leader_when_all_resign_concurrently()
    {
        var staffPath = $"/v1/centres/{await gateway.CreateCentre()}/staff";
        var leaders = await Task.WhenAll(
            Enumerable
                .Range(0, 4)
                .Select(async _ =>
                {
                    var path =
                        $"{staffPath}/{(await gateway.Operator.Post("/v1/persons", new { name = "Leder" })).Text("id")}";
                    await gateway.Operator.Put(path, new { role = "leader" }).IsStatus(200);
                    return path;
                })
        );

        var replies = await Task.WhenAll(leaders.Select(it => gateway.Operator.Delete($"{it}?keepLeader=true")));
        Assert.Single(replies, it => it.Status != 204).IsProblem(409, "staff.last_leader");
        var last = $"{staffPath}/{Assert.Single((await gateway.Operator.Get(staffPath)).Items).GetProperty("person")}";
        await gateway
            .Operator.Put($"{last}?keepLeader=true", new { role = "editor" })
            .IsProblem(409, "staff.last_leader");
        await gateway.Operator.Put($"{last}?keepLeader=true", new { role = "leader" }).IsStatus(200);
        await gateway.Operator.Delete(last).IsStatus(204);
    }
}
