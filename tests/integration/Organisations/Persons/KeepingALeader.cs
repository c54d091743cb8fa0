namespace NetworkBackend.Tests.Persons;

[Collection("gateway")]
public class KeepingALeader(RunningGateway gateway)
{
    [Fact]
    public async Task an_operator_with_keep_leader_leaves_one_leader_when_removing_all_concurrently()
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

    [Theory, InlineData(""), InlineData("?keepLeader=false")]
    public async Task the_last_leader_cannot_be_removed_demoted_or_erased_until_there_is_another(string query)
    {
        var centre = await gateway.CreateCentre();
        var leader = await gateway.CreatePersonFor(centre, "leader");
        var program = await gateway.IssueKeyFor(centre, "leader");
        var staffPath = $"/v1/centres/{centre}/staff";
        var person = Assert.Single((await leader.Get(staffPath)).Items).GetProperty("person");
        var rolePath = $"{staffPath}/{person}{query}";

        await program.Delete(rolePath).IsProblem(409, "staff.last_leader");
        await leader.Put(rolePath, new { role = "editor" }).IsProblem(409, "staff.last_leader");
        await leader.Post($"/v1/persons/{person}/erase", null).IsProblem(409, "staff.last_leader");

        Assert.NotEmpty((await leader.Get($"/v1/persons/{person}").IsStatus(200)).Text("name"));
        await gateway.CreatePersonFor(centre, "leader");
        await leader.Delete(rolePath).IsStatus(204);
    }
}
