using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Networks;

namespace NetworkBackend.Tests.Consultations.Desk;

[Collection("gateway")]
[Trait("Size", "rest")]
public class CorrectingAnOpEd(RunningGateway gateway)
{
    private const string Name = "Gunnvor";

    [Fact]
    public async Task a_signature_from_a_page_with_the_earlier_headline_is_refused()
    {
        var network = await SmallNetwork.Start(gateway);
        using var leader = await Visitor.SignInAt(gateway, network.Centre, "leader");
        var id = await Sign(network, leader);
        var path = $"/v1/consultations/{id}";
        await leader.Open($"/desk/{network.Centre}/svar/{id}/signer");

        await network.Coordinator.Post($"{path}/response/reopen", new { reason = "Retting" }).IsStatus(200);
        await network.Coordinator.Patch(path, new { title = "Gå av" }, IfMatch.Any).IsStatus(200);
        await BeginSigning(network, path);
        await leader.Press("Gi svar", ("svar", "Sign"));

        leader.Shows("Overskriften eller avisen er endret");
        Assert.Equal("signing", (await network.Coordinator.Get($"{path}/response")).Text("state"));
        await leader.Press("Gi svar", ("svar", "Sign"));
        Assert.Equal("ready", (await network.Coordinator.Get($"{path}/response")).Text("state"));
    }

    [Fact]
    public async Task a_printed_op_ed_can_get_a_network_and_have_its_headline_erased_everywhere()
    {
        var network = await SmallNetwork.Start(gateway);
        using var leader = await Visitor.SignInAt(gateway, network.Centre, "leader");
        var id = await Sign(network, leader);
        var path = $"/v1/consultations/{id}";
        var printed = await network.Coordinator.Post(
            $"{path}/response/submit",
            new { format = "markdown", channel = "Avisa" }
        );
        var updatePath = $"/v1/updates/{printed.IsStatus(201).Text("update")}";
        string[] outputs =
        [
            path,
            $"{path}/response/export.md",
            $"/feeds/responses.rss?kind=op-ed&network={network.Id}",
            $"/nettverk/{network.Id}",
            updatePath,
            $"/feeds/networks/{network.Id}.rss",
            $"/v1/search?q=historien&network={network.Id}",
        ];

        await leader.Open($"/desk/{network.Centre}/svar/{id}/rett");
        await leader.Press("Lagre", ("nettverk", network.Id));
        Assert.Equal(network.Id, (await gateway.Public.Get(path)).Text("network"));
        await Tests.Waiting.Until(async () =>
            (await gateway.Public.Get($"/v1/feeds/networks/{network.Id}")).Items.Any()
        );
        await SmallNetwork.Expect(gateway, Name, isListed: true, outputs);

        await leader.Press("Slett overskriften", ("grunn", "Bedt om det"));

        await Tests.Waiting.Until(async () =>
            !await HasName(updatePath) && !await HasName($"{updatePath}/revisions/1")
        );
        await SmallNetwork.Expect(gateway, Name, isListed: false, outputs);
        leader.ShowsNo(Name);
        Assert.False(await HasName($"/v1/audit?stream=consultation/{id}&limit=100"));
        await gateway.Public.Get($"{path}/submission/file").IsStatus(410);
    }

    private static async Task<string> Sign(SmallNetwork network, Visitor leader)
    {
        var opEd = ExampleItems.Consultation(
            network.Centre,
            $"Historien til {Name}",
            kind: "op-ed",
            issuer: "Avisa",
            deadline: "2098-06-01T12:00"
        );
        var id = (await network.Coordinator.Post("/v1/consultations", opEd)).IsStatus(201).Text("id");
        var path = $"/v1/consultations/{id}";
        await network.Coordinator.Post($"{path}/open", null).IsStatus(200);
        await network.Coordinator.Post($"{path}/response", ExampleItems.Response(network.Centre)).IsStatus(201);
        await BeginSigning(network, path);
        await leader.Open($"/desk/{network.Centre}/svar/{id}/signer");
        await leader.Press("Gi svar", ("svar", "Sign"));
        return id;
    }

    private static async Task BeginSigning(SmallNetwork network, string path)
    {
        await network.Coordinator.Post($"{path}/response/signing", null).IsStatus(200);
    }

    private async Task<bool> HasName(string path) =>
        (await gateway.Operator.Get(path)).Json.ToString().Contains(Name, StringComparison.Ordinal);
}
