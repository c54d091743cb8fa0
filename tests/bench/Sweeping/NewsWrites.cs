using static NetworkBackend.Bench.Sweeping.SweptNetwork;

namespace NetworkBackend.Bench.Sweeping;

/// <summary>The API's writes to news and organisations. Each method can be repeated.</summary>
internal sealed class NewsWrites(SweptServer server, Prose prose)
{
    private readonly Client _timed = server.Timed(server.Api);

    public Func<Task>[] Scenarios => [Publish, CoPublish, Mirror, Upload, ChangeCentre, ChangeStaff, ChangeNetwork];

    private async Task Publish()
    {
        var draft = await _timed.As("draft").Post("/v1/updates", new { owner = MainCentre, texts = prose.Texts(3) });
        var path = $"/v1/updates/{draft.Id}";
        await _timed.Put($"{path}/schedule", new { publishAt = $"{Day(2)}T09:00" });
        await _timed.Delete($"{path}/schedule");
        await _timed.Post($"{path}/publish");
        await _timed.Patch(path, new { texts = prose.Texts(3) });
        await _timed.Post($"{path}/redactions", new { revision = 1, reason = "Et navn" });
        await _timed.As("erasing earlier versions").Patch(path, new { texts = prose.Texts(3), eraseEarlier = true });
        await _timed.Put($"{path}/texts/nn", new { title = prose.Title(), body = prose.Paragraphs(3) });
        await _timed.Put($"/v1/feeds/centres/{MainCentre}/pins/{draft.Id}", new { until = $"{Day(2)}T09:00" });
        await _timed.Delete($"/v1/feeds/centres/{MainCentre}/pins/{draft.Id}");
        await _timed.Post($"{path}/withdraw", new { reason = "En feil" });
        await _timed.Patch($"/v1/updates/{server.Examples["20-photos"]}", new { texts = prose.Texts(3) });

        var unwanted = await server.Api.Post("/v1/updates", new { owner = MainCentre, texts = prose.Texts(1) });
        await _timed.Delete($"/v1/updates/{unwanted.Id}");
    }

    private async Task CoPublish()
    {
        var update = new
        {
            owner = CentreIds[^1],
            inviteCentres = CentreIds[..^1],
            networks = new[] { Id },
            publish = true,
            texts = prose.Texts(3),
        };
        var published = await _timed.As("inviting all centres").Post("/v1/updates", update);
        var path = $"/v1/updates/{published.Id}";
        await _timed.Post($"{path}/consents/{MainCentre}", new { answer = "accept" });
        await _timed.Delete($"{path}/consents/{CentreIds[2]}");
        await _timed.Post($"{path}/consents/{Coordinator}/remove");
        await _timed.Post($"/v1/networks/{Id}/updates/{published.Id}/remove", new { reason = "Feil sted" });
    }

    private async Task Mirror()
    {
        var path = $"/v1/external-updates/{MainCentre}/{Guid.NewGuid():N}";
        var post = new { texts = prose.Texts(3), originalUrl = $"https://senteret.example/{Guid.NewGuid():N}" };
        await _timed.Put(path, post, version: null);
        await _timed.Delete(path, version: null);
    }

    private async Task Upload()
    {
        SweptNetwork network = new(_timed, server.Examples, prose);
        var picture = await network.UploadPhoto(Scale.Of(4000, tiny: 400), Scale.Of(3000, tiny: 300));
        await _timed.Patch($"/v1/pictures/{picture}", new { alt = prose.Title() });
        await _timed.Delete($"/v1/pictures/{picture}");
        var file = await network.UploadReport();
        await _timed.Delete($"/v1/files/{file}");
        await _timed.Patch("/v1/pages/om", new { texts = prose.Texts(5) });
    }

    private async Task ChangeCentre()
    {
        var path = $"/v1/centres/{MainCentre}";
        await _timed.Patch(path, new { summary = prose.Paragraphs(1) });
        await _timed.Post($"{path}/redactions", new { reason = "Et navn" });
        await _timed.Patch($"{path}/hours", new { firstVisit = prose.Paragraphs(1) });
        await server.Timed(server.Visitor).As("after changed hours").Get("/");
        await _timed.Post($"{path}/hours/check");
    }

    private async Task ChangeStaff()
    {
        var person = await _timed.Post("/v1/persons", new { name = Prose.PersonName(prose.Below(int.MaxValue)) });
        await _timed.Patch($"/v1/persons/{person.Id}", new { name = Prose.PersonName(prose.Below(int.MaxValue)) });
        await _timed.Put($"/v1/centres/{MainCentre}/staff/{person.Id}", new { role = "editor" });
        await _timed.Delete($"/v1/centres/{MainCentre}/staff/{person.Id}");
        await _timed.Post($"/v1/persons/{person.Id}/erase");

        var keyRequest = new
        {
            label = "Nettsiden",
            organisation = MainCentre,
            role = "editor",
        };
        var key = await _timed.Post("/v1/keys", keyRequest);
        var successor = await _timed.Post($"/v1/keys/{key.Id}/rotate", new { overlapHours = 1 });
        await _timed.Delete($"/v1/keys/{successor.Id}");
    }

    private async Task ChangeNetwork()
    {
        var member = $"{Guid.NewGuid():N}";
        await _timed.PutNew($"/v1/members/{member}", new { kind = "municipality", name = prose.Title() });
        await _timed.Patch($"/v1/members/{member}", new { telephone = "00 00 00 00" });
        await _timed.Post($"/v1/networks/{Id}/invitations", new { member, role = "member" });
        await _timed.Post($"/v1/networks/{Id}/members/{member}/accept", new { });
        await _timed.Post($"/v1/networks/{Id}/members/{member}/leave");
        await _timed.Patch($"/v1/networks/{Id}", new { goals = new[] { prose.Sentence() } });
    }
}
