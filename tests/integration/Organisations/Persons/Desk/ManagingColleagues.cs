using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Persons.Desk;

[Collection("desk")]
public class ManagingColleagues(RunningGateway gateway)
{
    [Fact]
    public async Task a_leader_can_raise_the_role_of_a_colleague_added_by_the_centre()
    {
        var centre = await gateway.CreateCentre();
        using var leader = await Visitor.SignInAt(gateway, centre, "leader");
        await leader.Follow("Kolleger");
        await leader.Press("Lag lenke", ("navn", "Ola"), ("rolle", "Reader"));
        await leader.Follow("Tilbake");

        Only(leader, "Ola");
        leader.ShowsNo("driftsansvarlige");
        await leader.Press("Kan skrive");

        Only(leader, "Ola");
        leader.Shows("Kan skrive og svare");
    }

    [Fact]
    public async Task a_leader_can_only_lower_the_role_of_a_colleague_added_by_the_operator()
    {
        var centre = await gateway.CreateCentre();
        using var leader = await Visitor.SignInAt(gateway, centre, "leader");
        var person = (await gateway.Operator.Post("/v1/persons", new { name = "Siri" })).Text("id");
        await gateway.Operator.Put($"/v1/centres/{centre}/staff/{person}", new { role = "editor" }).IsStatus(200);

        await leader.Follow("Kolleger");
        Only(leader, "Siri");

        Assert.Equal(
            ["Reader"],
            leader.Page.QuerySelectorAll(".tasks button[name=rolle]").Select(it => it.GetAttribute("value"))
        );
        leader.Shows("Be den driftsansvarlige om det");
    }

    /// <summary>Leaves only one colleague on the page.</summary>
    private static void Only(Visitor leader, string name) =>
        leader
            .Page.QuerySelectorAll(".tasks > li")
            .Where(it => !it.TextContent.Contains(name, StringComparison.Ordinal))
            .ToList()
            .ForEach(it => it.Remove());
}
