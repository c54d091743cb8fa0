using System.Text.Json;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Files;
using NetworkBackend.Tests.Gateway.Conventions;
using NetworkBackend.Tests.Webhooks;

namespace NetworkBackend.Tests.Keys.Desk;

/// <summary>The whole job that each key from the desk is named for.</summary>
internal sealed class ProgramJobs(RunningGateway gateway, Client program, string owner)
{
    private static readonly object[] texts = ExampleItems.InBokmal("Tur", "Tekst.");

    private object Seminar =>
        ExampleItems.Activity(
            owner,
            "2099-05-05T10:00",
            "2099-05-05T14:00",
            "Fagdag",
            kind: "seminar",
            seats: 5,
            place: "Hamar"
        );

    public Task Do(string purpose) =>
        purpose switch
        {
            "nettsted" => SendPosts(),
            "invitasjoner" => AnswerInvitations(),
            "svar" => LeadAResponse(),
            "endringer" => HearOfChanges(),
            "aktiviteter" => KeepActivities(),
            "tilbud" => KeepOfferings(),
            "apningstider" => SetHours(),
            "pamelding" => RegisterPeople(readsAll: false),
            "deltakere" => RegisterPeople(readsAll: true),
            _ => throw new ArgumentOutOfRangeException(nameof(purpose)),
        };

    private async Task SendPosts()
    {
        var postsPath = $"/v1/external-updates/{owner}";
        string[] files = [await program.Upload($"/v1/files?owner={owner}&name=a.pdf", Papers.Pdf("Hei"))];
        await Send(
            "PUT",
            $"{postsPath}/1",
            new
            {
                texts,
                files,
                picture = await program.UploadPicture(owner),
            }
        );
        await Send("PUT", $"{postsPath}/1", new { texts, eraseEarlier = true });
        Assert.Single((await Send("GET", postsPath)).Items);
        await Send("DELETE", $"{postsPath}/1");
    }

    private async Task AnswerInvitations()
    {
        var draft = new
        {
            owner = await gateway.CreateCentre(),
            texts,
            inviteCentres = new[] { owner },
        };
        var id = (await gateway.Operator.Post("/v1/updates", draft)).IsStatus(201).Text("id");
        var tasks = await Send("GET", $"/v1/centres/{owner}/waiting");
        Assert.Contains(id, $"{tasks.Json}", StringComparison.Ordinal);
        await Send("GET", $"/v1/updates/{id}");
        await Send("POST", $"/v1/updates/{id}/consents/{owner}", new { answer = "accept" });
    }

    private async Task LeadAResponse()
    {
        var consultation = await Create(
            "/v1/consultations",
            new
            {
                owner,
                title = gateway.UniqueName("Ny lov"),
                issuer = "Departementet",
                deadline = "2099-03-01T23:59",
            }
        );
        var sections = new[] { new { title = "Svar", text = "Vi støtter forslaget." } };
        string[] centres = [await gateway.CreateCentre()];
        await Send(
            "POST",
            $"{consultation}/response",
            new
            {
                lead = owner,
                centres,
                leadFinishes = true,
                sections,
            }
        );
        await program.Put($"{consultation}/response/verdicts/{owner}", new { verdict = "sign" }).IsStatus(403);

        using var leader = await Visitor.SignInAt(gateway, owner, "leader");
        await leader.Open($"/desk/{owner}/svar/{consultation.Split('/')[^1]}");
        await leader.Press("Gi svar", ("svar", "Sign"));

        await Send("GET", $"/v1/centres/{owner}/waiting");
        await Send("POST", $"{consultation}/response/submit", new { channel = "E-post" });
        await Send("PATCH", $"{consultation}/submission", new { sent = true, reference = "27/1" });
    }

    private async Task HearOfChanges()
    {
        await using var receiver = await Receiver.Start();
        var webhook = await Create(
            "/v1/webhooks",
            new { url = receiver.Address(), types = new[] { "update.published" } }
        );
        await RunningGateway.PublishUpdate(gateway.Operator, owner, "Nytt");
        await Waiting.Until(async () =>
            (await Send("GET", $"{webhook}/deliveries")).Items.Any(it =>
                it.GetProperty("state").ValueEquals("delivered")
            )
        );
        await Send("GET", "/v1/changes?limit=1");
        await Send("POST", $"{webhook}/rotate", new { overlapHours = 1 });
        await Send("DELETE", webhook);
    }

    private async Task KeepActivities()
    {
        var activity = await Create("/v1/activities", Seminar);
        await Send("GET", activity);
        await Send("POST", $"{activity}/confirm");
        await Send("POST", $"{activity}/open");
        await Send("PATCH", activity, new { title = "Boligdag", picture = await program.UploadPicture(owner) });
        await Waiting.Until(async () =>
            (await gateway.Public.Get($"/v1/feeds/centres/{owner}")).Items.Any(it =>
                it.GetProperty("title").ValueEquals("Boligdag")
            )
        );
        await Send("POST", $"{activity}/again", new { starts = "2099-06-05T10:00" });
        await Send("POST", $"{activity}/shape", new { to = "cancelled", reason = "Sykdom" });
    }

    private async Task SetHours()
    {
        var times = new[]
        {
            new
            {
                days = new[] { "mon" },
                starts = "10:00",
                ends = "14:00",
            },
        };
        await program
            .Put($"/v1/centres/{owner}/hours", new { visits = "walk-in", times }, ("If-None-Match", "*"))
            .IsStatus(201);
        await program.Patch($"/v1/centres/{owner}", new { name = "Nytt navn" }, IfMatch.Any).IsStatus(403);
    }

    private async Task KeepOfferings()
    {
        var times = new[]
        {
            new
            {
                days = new[] { "mon" },
                starts = "18:00",
                ends = "20:00",
            },
        };
        var offering = await Create(
            "/v1/offerings",
            new
            {
                owner,
                kind = "open-group",
                access = "walk-in",
                town = "Hamar",
                texts,
                times,
            }
        );
        await Send("GET", offering);
        await Send("POST", $"{offering}/publish");
        await Send("PATCH", offering, new { price = "20 kroner" });
        await Send("PUT", $"{offering}/dates/2099-05-04", new { reason = "Ferie" });
        await Send("POST", $"{offering}/check");
        await Send("POST", $"{offering}/pause");
        await Send("POST", $"{offering}/end");
    }

    private async Task RegisterPeople(bool readsAll)
    {
        var activity = (await gateway.Operator.Post("/v1/activities", Seminar)).Header("Location");
        var listPath = $"{activity}/registrations";
        await gateway.Operator.Write("POST", $"{activity}/confirm", body: null);
        await gateway.Operator.Write("POST", $"{activity}/open", body: null);
        var ofStaff = (await gateway.Operator.Post(listPath, new { mode = "physical", name = "Kari" })).Header(
            "Location"
        )!;

        var own = await Create(
            listPath,
            new
            {
                mode = "physical",
                name = "Ola",
                externalId = "17",
            }
        );
        await Send("PATCH", own, new { phone = "22334455" });
        await Send(
            "POST",
            $"{listPath}/list",
            new { registrations = new[] { new { mode = "physical", name = "Per" } } }
        );
        Assert.Equal(readsAll, (await program.Get(ofStaff)).Status == 200);
        Assert.Equal(readsAll, (await program.Get($"{listPath}.csv")).Status == 200);
        await Send("POST", $"{own}/cancel");
        await Send("DELETE", own);
    }

    private async Task<string> Create(string path, object body) => (await Send("POST", path, body)).Header("Location")!;

    private async Task<Reply> Send(string method, string path, object? body = null)
    {
        var reply = await program.Write(method, path, JsonSerializer.SerializeToNode(body));
        Assert.True(reply.Status < 300, $"{method} {path}: {reply.Status}");
        return reply;
    }
}
