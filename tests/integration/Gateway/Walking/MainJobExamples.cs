using System.Text.Json.Nodes;

namespace NetworkBackend.Tests.Gateway.Walking;

/// <summary>
/// Records the examples of <see cref="Api.MainJobs"/>. Unlike the story's, they are short, follow each other, and work
/// on any date. <see cref="PastingTheMainJobs"/> runs them as the reference prints them.
/// </summary>
internal sealed class MainJobExamples(RunningGateway gateway, RecordedExamples examples, string owner, string invited)
{
    private readonly Dictionary<string, string> _replacements = new(StringComparer.Ordinal)
    {
        [owner] = "sagatun",
        [invited] = "kbt",
        ["2099"] = "2099",
    };

    public static async Task Record(RunningGateway gateway, RecordedExamples examples)
    {
        MainJobExamples jobs = new(gateway, examples, await gateway.CreateCentre(), await gateway.CreateCentre());
        await jobs.PublishJointNews();
        await jobs.AnswerConsultation();
        await jobs.OrganiseActivity();
        await jobs.SendProgramme();
    }

    private async Task SendProgramme()
    {
        var group = new
        {
            texts = ExampleItems.InBokmal("Turgruppe", "Vi går en rolig tur."),
            town = "Hamar",
            address = "Storgata 1",
            times = new[]
            {
                new
                {
                    days = new[] { "tue" },
                    starts = "11:00",
                    ends = "13:00",
                },
            },
        };
        var evening = new
        {
            title = "Spillkveld",
            place = "Hamar",
            starts = "2099-09-15T18:00",
            ends = "2099-09-15T20:00",
        };
        await Call("putExternalOffering", $"/v1/external-offerings/{owner}/G-4", group);
        await Call("putExternalActivity", $"/v1/external-activities/{owner}/B-17", evening);
        await Call("deleteExternalActivity", $"/v1/external-activities/{owner}/B-17", body: null);
    }

    private async Task PublishJointNews()
    {
        var texts = ExampleItems.InBokmal("Åpen dag", "Velkommen klokka 11.");
        var news = new
        {
            owner,
            inviteCentres = new[] { invited },
            publish = true,
            texts,
        };
        var update = (await Call("draftUpdate", "/v1/updates", news)).Header("Location");
        await Call("answerInvitation", $"{update}/consents/{invited}", new { answer = "accept" }, invited);
        await Call("putUpdateText", $"{update}/texts/nb", new { title = "Åpen dag", body = "Velkommen klokka 12." });
    }

    private async Task AnswerConsultation()
    {
        var hearing = new
        {
            owner,
            title = "Ny veileder",
            issuer = "Helsedirektoratet",
            deadline = "2099-03-01T23:59",
        };
        var consultation = (await Call("discoverConsultation", "/v1/consultations", hearing)).Header("Location");
        var sections = new[] { new { title = "Svar", text = "Vi støtter forslaget." } };
        var draft = new
        {
            lead = owner,
            centres = new[] { invited },
            sections,
        };
        var response = await Call("beginResponse", $"{consultation}/response", draft);

        var hash = JsonNode.Parse(response.Body)!["sections"]![0]!["hash"]!.ToString();
        var signature = new { verdict = "sign", read = new[] { new { section = 1, hash } } };
        foreach (var centre in new[] { owner, invited })
        {
            var leader = await gateway.IssueKeyFor(centre, "leader");
            await leader.Put($"{consultation}/response/verdicts/{centre}", signature).IsStatus(200);
        }

        await Call("submitResponse", $"{consultation}/response/submit", new { channel = "helsedirektoratet.no" });
        await Call("getSubmittedFile", $"{consultation}/submission/file", body: null);
        await Call("changeSubmission", $"{consultation}/submission", new { sent = true });
    }

    private async Task OrganiseActivity()
    {
        var seminar = new
        {
            owner,
            organisers = new[] { invited },
            publish = true,
            kind = "seminar",
            title = "Fagdag",
            format = "physical",
            place = "Hamar",
            starts = "2099-09-15T10:00",
            ends = "2099-09-15T16:00",
        };
        var activity = (await Call("proposeActivity", "/v1/activities", seminar)).Header("Location");
        await Call("acceptActivity", $"{activity}/organisers/{invited}/accept", body: null, invited);
        await Call("register", $"{activity}/registrations", new { name = "Kari Nordmann" });
        var move = new
        {
            starts = "2099-09-22T10:00",
            reason = "Lokalet er opptatt.",
            reasonIsPublic = true,
        };
        await Call("reshapeActivity", $"{activity}/shape", move);
    }

    private async Task<Reply> Call(string name, string path, object? body, string? centre = null)
    {
        var editor = await gateway.IssueKeyFor(centre ?? owner, "editor");
        var operation = gateway.Description.Operations.Single(it => it.Name == name);
        var needsVersion = name is "putUpdateText" or "reshapeActivity" or "changeSubmission";
        (string, string)[] headers = needsVersion ? [IfMatch.Any] : [];
        var reply = operation.Method switch
        {
            "GET" => await editor.Get(path),
            "PUT" => await editor.Put(path, body, headers),
            "DELETE" => await editor.Delete(path),
            "PATCH" => await editor.Patch(path, body!, headers),
            _ => await editor.Post(path, body, headers),
        };
        Assert.InRange(reply.Status, 200, 204);
        examples.ReplaceCall(name, path, body, reply, _replacements);
        return reply;
    }
}
