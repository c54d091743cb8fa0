using NetworkBackend.Activities;
using NetworkBackend.Tests.Consultations;

namespace NetworkBackend.Tests.Updates;

/// <summary>Makes activities and op-eds, and waits for their announcements.</summary>
internal static class AnnouncedSources
{
    public static async Task<(string Id, string Update)> AnnounceDinner(
        RunningGateway gateway,
        string owner,
        string? house = null,
        string? network = null,
        string? partner = null
    )
    {
        string[] organisers = partner is null ? [] : [partner];
        var proposed = await gateway.Operator.Post(
            "/v1/activities",
            ExampleItems.Activity(
                owner,
                "2099-09-15T17:00",
                "2099-09-15T19:00",
                "Middag for alle",
                kind: "gathering",
                location: new { kind = "house", centre = house ?? owner },
                network: network,
                organisers: organisers,
                topics: ["hope"]
            )
        );
        var id = proposed.IsStatus(201).Text("id");
        if (partner is not null)
        {
            await gateway.Operator.Post($"/v1/activities/{id}/organisers/{partner}/accept", null).IsStatus(200);
        }

        await gateway.Operator.Post($"/v1/activities/{id}/confirm", null, IfMatch.Any).IsStatus(200);
        return (id, await WaitForUpdate(gateway, ActivityAnnouncement.IdFor(new(id)).Value));
    }

    /// <summary>The lead does not sign, unless it is the signer.</summary>
    public static async Task<(string Id, string Update)> AnnounceOpEd(
        RunningGateway gateway,
        string lead,
        string signer
    )
    {
        var opEd = ExampleItems.Consultation(lead, "Ettervern", kind: "op-ed", issuer: "Avisa");
        var id = (await gateway.Operator.Post("/v1/consultations", opEd)).IsStatus(201).Text("id");
        var path = $"/v1/consultations/{id}/response";
        var quorum = new { atLeast = 1, ifMissed = "do-not-submit" };
        object[] sections = [new { title = "Frist", text = "Vi ber om fire uker." }];
        string[] centres = signer == lead ? [] : [signer];
        await gateway.Operator.Post($"/v1/consultations/{id}/open", null).IsStatus(200);
        await gateway
            .Operator.Post(
                path,
                new
                {
                    lead,
                    centres,
                    quorum,
                    sections,
                }
            )
            .IsStatus(201);
        await gateway.Operator.Post($"{path}/signing", null).IsStatus(200);
        object[] read = [new { section = 1, hash = (await gateway.Operator.Get($"{path}/sections/1")).Text("hash") }];
        if (signer != lead)
        {
            await gateway.Operator.Put($"{path}/verdicts/{lead}", new { verdict = "abstain", read }).IsStatus(200);
        }

        await gateway.Operator.Put($"{path}/verdicts/{signer}", new { verdict = "sign", read }).IsStatus(200);
        var submitted = await gateway.Operator.SubmitAndSend(path, new { format = "markdown", channel = "På trykk" });
        return (id, await WaitForUpdate(gateway, submitted.Text("update")));
    }

    public static async Task<string> WaitForUpdate(RunningGateway gateway, string update)
    {
        await Waiting.Until(async () => (await gateway.Operator.Get($"/v1/updates/{update}")).Status == 200);
        return update;
    }

    public static async Task Unlist(RunningGateway gateway, string activity, string update)
    {
        await gateway.Operator.Patch($"/v1/activities/{activity}", new { listed = false }, IfMatch.Any).IsStatus(200);
        await Waiting.Until(async () => (await gateway.Public.Get($"/v1/updates/{update}")).Status == 410);
    }
}
