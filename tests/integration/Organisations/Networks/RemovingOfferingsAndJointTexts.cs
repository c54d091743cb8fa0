using NetworkBackend.Tests.Consultations;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Networks;

[Collection("gateway")]
[Trait("Size", "rest")]
public class RemovingOfferingsAndJointTexts(RunningGateway gateway)
{
    private const string Reason = "Hører til i nord";

    [Fact]
    public async Task the_coordinator_can_permanently_remove_an_offering_from_the_network()
    {
        var network = await SmallNetwork.Start(gateway);
        using var leader = await Visitor.SignInAt(gateway, network.Centre, "leader");
        await leader.Follow("Nettverk");
        await leader.Follow(network.Id);
        await leader.Follow("Nytt tilbud hver uke");
        await leader.Press(
            "Publiser",
            ("tittel-nb", "Angstgruppe"),
            ("dag-0", "tirsdag"),
            ("kl-fra-0", "10:00"),
            ("kl-til-0", "12:00"),
            ("sted", "Hamar")
        );
        var id = Assert
            .Single((await gateway.Public.Get($"/v1/offerings?network={network.Id}")).Items)
            .GetProperty("id")
            .GetString()!;
        string[] lists = [$"/nettverk/{network.Id}", $"/v1/agenda?network={network.Id}"];
        await SmallNetwork.Expect(gateway, id, isListed: true, lists);
        await SmallNetwork.Expect(gateway, "agenda.ics", isListed: false, lists[0]);
        await network.Municipality.Post($"{network.Path}/offerings/{id}/remove", new { reason = Reason }).IsStatus(403);

        await Remove(leader, network, id);

        await SmallNetwork.Expect(gateway, id, isListed: false, lists);
        var path = $"/v1/offerings/{id}";
        await network
            .Coordinator.Patch(path, new { shownIn = new[] { network.Id } }, IfMatch.Any)
            .IsProblem(409, "network.removed");
        await network.Coordinator.Patch(path, new { price = "20 kr" }, IfMatch.Any).IsStatus(200);
        await Acknowledge(leader, network);
    }

    [Fact]
    public async Task removing_a_submitted_response_from_the_network_also_removes_its_announcement()
    {
        var network = await SmallNetwork.Start(gateway);
        var id = await Submit(network);
        string[] lists =
        [
            $"/nettverk/{network.Id}",
            $"/v1/responses?network={network.Id}",
            $"/feeds/networks/{network.Id}.rss",
        ];
        await Tests.Waiting.Until(IsAnnounced);
        await SmallNetwork.Expect(gateway, "Fylkesplan", isListed: true, lists);
        using var leader = await Visitor.SignInAt(gateway, network.Centre, "leader");

        await Remove(leader, network, id);
        await network
            .Coordinator.Post($"{network.Path}/consultations/{id}/remove", new { reason = "Igjen" })
            .IsStatus(204);

        await Tests.Waiting.Until(async () => !await IsAnnounced());
        await SmallNetwork.Expect(gateway, "Fylkesplan", isListed: false, lists);
        await SmallNetwork.Expect(gateway, "Fylkesplan", isListed: true, $"/feeds/centres/{network.Centre}.rss");
        var again = await network.Coordinator.Patch(
            $"/v1/consultations/{id}",
            new { network = network.Id },
            IfMatch.Any
        );
        again.IsProblem(409, "network.removed");
        await Acknowledge(leader, network);

        async Task<bool> IsAnnounced() => (await gateway.Public.Get($"/v1/feeds/networks/{network.Id}")).Items.Any();
    }

    private static async Task Remove(Visitor leader, SmallNetwork network, string id)
    {
        await leader.Open($"/desk/{network.Centre}/nettverk/{network.Id}");
        await leader.Open(leader.Page.QuerySelector($"[href$='ta-ut/{id}']")!.GetAttribute("href")!);
        await leader.Press("Ta ut av nettverket", ("grunn", Reason));
    }

    private static async Task Acknowledge(Visitor owner, SmallNetwork network)
    {
        await owner.Open($"/desk/{network.Centre}");
        owner.Shows(Reason);
        await owner.Press("Greit, slett begrunnelsen");
        owner.ShowsNo("Tatt ut");
    }

    /// <summary>A response that the centre and the member have signed.</summary>
    private async Task<string> Submit(SmallNetwork network)
    {
        var lead = await gateway.CreatePersonFor(network.Centre, "leader");
        var member = await gateway.CreatePersonFor(network.Member, "leader");
        var hearing = ExampleItems.Consultation(
            network.Centre,
            "Fylkesplan",
            issuer: "Fylket",
            deadline: "2098-06-01T12:00",
            network: network.Id
        );
        var id = (await lead.Post("/v1/consultations", hearing)).IsStatus(201).Text("id");
        await lead.Post($"/v1/consultations/{id}/open", null).IsStatus(200);

        var responsePath = $"/v1/consultations/{id}/response";
        var quorum = new { atLeast = 1, ifMissed = "do-not-submit" };
        var sections = new[] { new { title = "Bolig", text = "Alle trenger et hjem." } };
        await lead.Post(
                responsePath,
                new
                {
                    lead = network.Centre,
                    centres = new[] { network.Member },
                    quorum,
                    sections,
                }
            )
            .IsStatus(201);
        await lead.Post($"{responsePath}/signing", null).IsStatus(200);

        var hash = (await lead.Get($"{responsePath}/sections/1")).Text("hash");
        var signature = new { verdict = "sign", read = new[] { new { section = 1, hash } } };
        await member.Put($"{responsePath}/verdicts/{network.Member}", signature).IsStatus(200);
        await lead.Put($"{responsePath}/verdicts/{network.Centre}", signature).IsStatus(200);
        await lead.SubmitAndSend(responsePath, new { format = "docx", channel = "e-post" });
        return id;
    }
}
