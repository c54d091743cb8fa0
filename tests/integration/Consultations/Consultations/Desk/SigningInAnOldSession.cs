using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Consultations.Desk;

[CollectionDefinition("ageing sessions")]
public sealed class WithAgeingSessions : ICollectionFixture<AgeingSessions>;

[Collection("ageing sessions"), Trait("Size", "rest")]
public class SigningInAnOldSession(AgeingSessions gateway)
{
    private const string Objection = "Tilskuddet er for lavt.";

    [Fact]
    public async Task a_three_day_old_session_can_give_a_verdict_but_not_search_for_people()
    {
        var centre = await gateway.CreateCentre();
        using var leader = await Visitor.SignInAt(gateway, centre, "leader");
        gateway.Clock.Now += TimeSpan.FromDays(3);

        var text = await Answer(leader, centre);

        var response = await gateway.Operator.Get($"{text}/response");
        Assert.Contains("\"dissent\"", response.Json.GetRawText(), StringComparison.Ordinal);
        leader.Shows(Objection);
        await leader.Open($"/desk/{centre}/innsyn");
        Assert.Equal(401, leader.Status);
    }

    /// <summary>Answers a new text, and returns its path in the API.</summary>
    private async Task<string> Answer(Visitor leader, string centre)
    {
        var api = gateway.Operator;
        var hearing = ExampleItems.Consultation(centre, "Tilskudd", issuer: "HOD");
        var id = (await api.Post("/v1/consultations", hearing)).Text("id");
        var textPath = $"/v1/consultations/{id}";
        var response = new
        {
            lead = centre,
            centres = new[] { await gateway.CreateCentre() },
            quorum = new { atLeast = 1, ifMissed = "do-not-submit" },
            sections = new[] { new { title = "Tilskudd", text = "Behold det." } },
        };
        await api.Post($"{textPath}/open", null).IsStatus(200);
        await api.Post($"{textPath}/response", response).IsStatus(201);
        await api.Post($"{textPath}/response/signing", null).IsStatus(200);

        await leader.Open($"/desk/{centre}/svar/{id}/signer");
        await leader.Press("Gi svar", ("svar", "Dissent"), ("ord", Objection));
        return textPath;
    }
}
