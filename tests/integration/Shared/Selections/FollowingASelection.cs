using NetworkBackend.Tests.Webhooks;
using NetworkBackend.Tests.WebSub;

namespace NetworkBackend.Tests.Selections;

/// <summary>Webhooks and WebSub subscribers with a selection learn what enters it, changes and leaves.</summary>
[Collection("receivers")]
[Trait("Size", "rest")]
public sealed class FollowingASelection(RunningGateway shared)
{
    [Theory, OnDatabases]
    public Task webhooks_and_websub_subscribers_are_notified_of_changes_in_their_selection(DatabaseKind kind) =>
        GatewayOnDatabase.Run(kind, shared, gateway =>
            Task.WhenAll(
                NewsByWebhook(gateway),
                AgendaByWebhook(gateway),
                NewsByWebSub(gateway),
                AgendaByWebSub(gateway),
                OpenConsultations(gateway)
            )
        );

    private static async Task NewsByWebhook(RunningGateway gateway)
    {
        await using var receiver = await Receiver.Start();
        var (staff, owner, other, tag) = (
            gateway.Operator,
            await gateway.CreateCentre(),
            await gateway.CreateCentre(),
            gateway.UniqueName("rus")
        );
        var (earlier, late, unrelated) = (
            await Publish(staff, owner, tag, other),
            await Publish(staff, owner, tag, other),
            await Publish(staff, owner, "mat")
        );
        await Accept(earlier);
        var webhook = await Register(staff, receiver, $"/feeds/joint.rss?centre={owner}&tag={tag}");

        await Withdraw(staff, unrelated);
        await Withdraw(staff, earlier);
        await Accept(late);
        await Expect(receiver, $"update.withdrawn {earlier} True", $"update.centres_changed {late} False");
        await staff.Patch($"/v1/updates/{late}", new { tags = Array.Empty<string>() }, IfMatch.Any).IsStatus(200);
        await Expect(receiver, $"update.revised {late} True");
        await staff
            .Post($"/v1/updates/{late}/redactions", new { revision = 2, reason = "Et navn" }, IfMatch.Any)
            .IsStatus(200);
        var seq = await Expect(receiver, $"update.redacted {late} True");
        await Waiting.Until(async () => !(await staff.Get($"{webhook}/deliveries?state=pending")).Items.Any());
        Assert.InRange((await staff.Post($"{webhook}/replay", new { since = seq - 1 })).Status, 200, 202);
        await Expect(receiver, $"update.redacted {late} True");

        // A wrong guess at the removed tag gets the same answer as the right one.
        await using var guesser = await Receiver.Start();
        var guess = await Register(staff, guesser, $"/feeds/joint.rss?centre={owner}&tag=Ola");
        Assert.InRange((await staff.Post($"{guess}/replay", new { since = seq - 1 })).Status, 200, 202);
        await Expect(guesser, $"update.redacted {late} True");
        await staff.Delete(guess);

        var whole = await staff.Patch(webhook, new { selection = "", disabled = true }, IfMatch.Any).IsStatus(200);
        Assert.False(whole.Json.TryGetProperty("selection", out _));
        await staff.Delete(webhook);

        async Task Accept(string id) =>
            await staff.Post($"/v1/updates/{id}/consents/{other}", new { answer = "accept" }).IsStatus(200);
    }

    private static async Task AgendaByWebhook(RunningGateway gateway)
    {
        await using var receiver = await Receiver.Start();
        var (owner, tag) = (await gateway.CreateCentre(), gateway.UniqueName("unge"));
        var staff = await gateway.IssueKeyFor(owner, "editor");
        var earlier = await CreateOffering(staff, owner, tag);
        var webhook = await Register(staff, receiver, $"/v1/agenda?tag={tag}");

        await CreateOffering(staff, owner, "mat");
        await staff.Post($"/v1/offerings/{earlier}/pause", null).IsStatus(200);
        await Expect(
            receiver,
            $"offering.changed {earlier} True",
            $"offering.published {await CreateOffering(staff, owner, tag)} False"
        );

        var course =
            "/v1/activities/"
            + (
                await staff.Post(
                    "/v1/activities",
                    ExampleItems.Activity(
                        owner,
                        "2099-03-03T12:00",
                        "2099-03-03T13:00",
                        "Uten emne",
                        seats: 1,
                        place: "Hamar"
                    )
                )
            )
                .IsStatus(201)
                .Text("id");
        await staff.Post($"{course}/confirm", null, IfMatch.Any).IsStatus(200);
        await staff.Post($"{course}/open", null, IfMatch.Any).IsStatus(200);
        var seated = (await staff.Post($"{course}/registrations", new { name = "Kari", mode = "physical" }))
            .IsStatus(201)
            .Text("id");
        await staff.Post($"{course}/registrations", new { name = "Ola", mode = "physical" }).IsStatus(201);
        await staff.Post($"{course}/registrations/{seated}/cancel", null).IsStatus(200);
        await Waiting.Until(() => !receiver.Told.IsEmpty);
        Assert.All(receiver.Told, it => Assert.Equal("registration", it.Data.GetProperty("resource").GetString()));
        await staff.Delete(webhook);
    }

    private static async Task NewsByWebSub(RunningGateway gateway)
    {
        await using var subscriber = await Subscriber.Start();
        var (staff, owner, tag) = (gateway.Operator, await gateway.CreateCentre(), gateway.UniqueName("bolig"));
        var (older, newer) = (await Publish(staff, owner, tag), await Publish(staff, owner, tag));
        await Subscribe(gateway, subscriber, $"feeds/all.atom?tag={tag}&limit=1&centre={owner}", newer);

        var texts = ExampleItems.InBokmal("Rettet", "Tekst.");
        await staff.Patch($"/v1/updates/{older}", new { texts }, IfMatch.Any).IsStatus(200);
        await Receives(subscriber, "Rettet");
        await staff.Patch($"/v1/updates/{newer}", new { tags = Array.Empty<string>() }, IfMatch.Any).IsStatus(200);
        await Withdraw(staff, older);
        foreach (var id in new[] { newer, older })
        {
            await Receives(subscriber, $"deleted-entry ref=\"tag:recoveryknutepunkt.no,2018:updates/{id}");
        }
    }

    private static async Task AgendaByWebSub(RunningGateway gateway)
    {
        await using var subscriber = await Subscriber.Start();
        var tag = gateway.UniqueName("arbeid");
        await Subscribe(gateway, subscriber, $"feeds/activities.json?place=Løten&tag={tag}", "\"items\":[]");
        await Receives(subscriber, await CreateOffering(gateway.Operator, await gateway.CreateCentre(), tag));
    }

    private static async Task OpenConsultations(RunningGateway gateway)
    {
        const string Feed = "feeds/consultations.json?from=2097-05-06&to=2097-05-06";
        await using var receiver = await Receiver.Start();
        await using var subscriber = await Subscriber.Start();
        var staff = gateway.Operator;
        var owner = await gateway.CreateCentre();
        object Text(string kind) =>
            ExampleItems.Consultation(owner, "Bolig", kind, issuer: "Avsenderen", deadline: "2097-05-06T12:00");
        var webhook = await Register(staff, receiver, $"/{Feed}");

        var opEd = (await staff.Post("/v1/consultations", Text("op-ed"))).IsStatus(201).Text("id");
        var hearing = (await staff.Post("/v1/consultations", Text("oral-hearing"))).IsStatus(201).Text("id");
        await Subscribe(gateway, subscriber, Feed, hearing);
        await Expect(receiver, $"consultation.discovered {hearing} False");
        Assert.DoesNotContain(subscriber.Has, it => it.Text.Contains(opEd, StringComparison.Ordinal));

        await staff.Post($"/v1/consultations/{hearing}/close", null).IsStatus(200);
        await Expect(receiver, $"consultation.closed {hearing} True");
        await Receives(subscriber, "\"items\":[]");
        await staff.Delete(webhook);
    }

    private static async Task Subscribe(RunningGateway gateway, Subscriber subscriber, string path, string expected)
    {
        using FormUrlEncodedContent form = new([
            new("hub.mode", "subscribe"),
            new("hub.topic", $"{gateway.Public.Http.BaseAddress}{path}"),
            new("hub.callback", subscriber.NewCallback()),
        ]);
        await new Client(gateway.Public.Http, null).Send("POST", "/websub", form).IsStatus(202);
        await Receives(subscriber, expected);
    }

    private static Task Receives(Subscriber subscriber, string text) =>
        Waiting.Until(() => subscriber.Has.LastOrDefault()?.Text.Contains(text, StringComparison.Ordinal) == true);

    /// <summary>Takes the next deliveries, and returns the position of the last.</summary>
    private static async Task<long> Expect(Receiver receiver, params string[] expected)
    {
        await Waiting.Until(() => receiver.Told.Count >= expected.Length);
        var told = receiver.Told.OrderBy(it => it.Seq).ToArray();
        receiver.Told.Clear();
        Assert.Equal(
            expected,
            told.Select(it =>
                $"{it.Data.GetProperty("type")} {it.Data.GetProperty("id")} {it.Data.GetProperty("deleted")}"
            )
        );
        return told[^1].Seq;
    }

    private static async Task<string> Register(Client staff, Receiver receiver, string selection) =>
        (await staff.Post("/v1/webhooks", new { url = receiver.Address(), selection }))
            .IsStatus(201)
            .Header("Location")!;

    internal static async Task Withdraw(Client staff, string id) =>
        await staff.Post($"/v1/updates/{id}/withdraw", new { reason = "Feil" }, IfMatch.Any).IsStatus(200);

    internal static async Task<string> Publish(Client staff, string owner, string tag, params string[] inviteCentres) =>
        (
            await staff.Post(
                "/v1/updates",
                ExampleItems.Update(owner, inviteCentres: inviteCentres, tags: [tag], publish: true)
            )
        )
            .IsStatus(201)
            .Text("id");

    internal static async Task<string> CreateOffering(Client staff, string owner, string tag) => (
            await staff.Post(
                "/v1/offerings",
                new
                {
                    owner,
                    kind = "self-help-group",
                    access = "walk-in",
                    town = "Hamar",
                    publish = true,
                    tags = new[] { tag },
                    texts = ExampleItems.InBokmal("Angstringen", ""),
                    times = new[]
                    {
                        new
                        {
                            days = new[] { "tue" },
                            starts = "11:00",
                            ends = "13:00",
                        },
                    },
                }
            )
        ).IsStatus(201).Text("id");
}
