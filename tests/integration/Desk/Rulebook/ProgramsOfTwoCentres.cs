namespace NetworkBackend.Tests.Desk.Rulebook;

/// <summary>Sends what staff would type, and no flag that asks for a guard.</summary>
internal sealed class ProgramsOfTwoCentres(string ownerId, Client owner, string partnerId, Client partner)
    : IStoryAuthors
{
    private static readonly string[] courseDays = ["2099-03-19", "2099-03-26", "2099-04-02"];

    public async Task<string> PublishJointNews(string title, string text)
    {
        var update = ExampleItems.Update(ownerId, title, text, inviteCentres: [partnerId], publish: true);
        var published = await owner.Post("/v1/updates", update).IsStatus(201);
        var id = published.Text("id");
        await partner.Post($"/v1/updates/{id}/consents/{partnerId}", new { answer = "accept" }).IsStatus(200);
        return id;
    }

    public async Task CorrectNews(string id, string title, string text)
    {
        var correction = new { texts = ExampleItems.InBokmal(title, text) };
        await owner.Patch($"/v1/updates/{id}", correction, IfMatch.Any).IsStatus(200);
    }

    public async Task<string> OpenCourse(string title)
    {
        var sessions = courseDays.Select(
            (day, index) =>
                new
                {
                    starts = $"{day}T18:00",
                    ends = $"{day}T20:00",
                    title = $"{index + 1}. gang",
                }
        );
        var course = ExampleItems.Activity(
            ownerId,
            $"{courseDays[0]}T18:00",
            $"{courseDays[^1]}T20:00",
            title,
            seats: 8,
            location: new { kind = "house", centre = ownerId },
            organisers: [partnerId],
            programme: sessions
        );
        var created = await owner.Post("/v1/activities", course).IsStatus(201);
        var path = $"/v1/activities/{created.Text("id")}";
        await owner.Post($"{path}/confirm", null, IfMatch.Any).IsStatus(200);
        await owner.Post($"{path}/open", null, IfMatch.Any).IsStatus(200);
        await partner.Post($"{path}/organisers/{partnerId}/accept", null).IsStatus(200);
        return created.Text("id");
    }

    public async Task CloseAndCancel(string day, string course, string reason)
    {
        var choices = new[] { new { item = course, goesAhead = false } };
        await owner
            .Post(
                $"/v1/centres/{ownerId}/hours/close",
                new
                {
                    date = day,
                    reason,
                    reasonIsPublic = true,
                    choices,
                }
            )
            .IsStatus(200);
    }

    public async Task ReopenAndRestore(string day, string course)
    {
        var choices = new[] { new { item = course, goesAhead = true } };
        await owner.Post($"/v1/centres/{ownerId}/hours/reopen", new { date = day, choices }).IsStatus(200);
    }

    public async Task<string> FinishResponse(string title, string text)
    {
        var consultation = ExampleItems.Consultation(ownerId, title, deadline: "2099-03-01T23:59");
        var registered = await owner.Post("/v1/consultations", consultation).IsStatus(201);
        var path = $"/v1/consultations/{registered.Text("id")}/response";
        var draft = new
        {
            lead = ownerId,
            centres = new[] { partnerId },
            sections = new[] { new { title = "Svaret vårt", text } },
        };
        var begun = await owner.Post(path, draft).IsStatus(201);
        var sections = begun.Json.GetProperty("sections").EnumerateArray();
        var read = sections.Select(it => new { section = it.GetProperty("number"), hash = it.GetProperty("hash") });
        await owner.Put($"{path}/verdicts/{ownerId}", new { verdict = "sign", read }).IsStatus(200);
        await partner.Put($"{path}/verdicts/{partnerId}", new { verdict = "sign", read }).IsStatus(200);
        await owner.Post($"{path}/submit", new { channel = "E-post" }).IsStatus(201);
        return registered.Text("id");
    }

    public async Task MarkResponseAsSent(string id) =>
        await owner.Patch($"/v1/consultations/{id}/submission", new { sent = true }, IfMatch.Any).IsStatus(200);

    public void Dispose() { }
}
