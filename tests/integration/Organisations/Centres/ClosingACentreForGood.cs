using System.Text.Json;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.UnsavedTexts.Desk;

namespace NetworkBackend.Tests.Centres;

/// <summary>An operator closes a centre that has ended, or whose name was misspelt.</summary>
[Collection("site")]
[Trait("Size", "rest")]
public class ClosingACentreForGood(RunningGateway gateway)
{
    [Fact]
    public async Task a_closed_centre_leaves_the_lists_but_keeps_its_page_and_news()
    {
        var (centre, successor) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        var editor = await gateway.IssueKeyFor(centre, "editor");
        var update = (await editor.Post("/v1/updates", Update(centre, "Siste sommerfest"))).IsStatus(201).Text("id");
        await editor.Post($"/v1/updates/{update}/publish", null, IfMatch.Any).IsStatus(200);
        Assert.Contains($"/sentre/{centre}\"", await Html("/sentre"), StringComparison.Ordinal);

        await gateway.Operator.Post($"/v1/centres/{centre}/close", new { successor }, IfMatch.Any).IsStatus(200);

        await Waiting.Until(async () =>
            !(await Html("/sentre")).Contains($"/sentre/{centre}\"", StringComparison.Ordinal)
        );
        Assert.DoesNotContain(centre, await Centres(""));
        Assert.Contains(centre, await Centres("&closed=true"));
        var page = await Html($"/sentre/{centre}");
        Assert.Contains("finnes ikke lenger", page, StringComparison.Ordinal);
        Assert.Contains($"href=\"/sentre/{successor}\"", page, StringComparison.Ordinal);
        Assert.Contains("Siste sommerfest", page, StringComparison.Ordinal);
        Assert.Equal(successor, (await gateway.Public.Get($"/v1/centres/{centre}")).IsStatus(200).Text("successor"));
        Assert.Equal(
            "centre.closed",
            (await editor.Post("/v1/updates", Update(centre, "Ny"))).IsStatus(409).Text("code")
        );

        await gateway.Operator.Post($"/v1/centres/{centre}/reopen", null, IfMatch.Any).IsStatus(200);
        Assert.Contains(centre, await Centres(""));
        await Waiting.Until(async () =>
            !(await Html($"/sentre/{centre}")).Contains("finnes ikke lenger", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task a_closed_centre_cannot_start_or_join_anything_but_can_still_leave()
    {
        var (closed, other, network) = (
            await gateway.CreateCentre(),
            await gateway.CreateCentre(),
            await gateway.CreateNetwork()
        );
        var former = await gateway.CreatePersonFor(closed, "leader");
        var editor = await gateway.IssueKeyFor(other, "leader");
        var tomorrow = TestClock.Now.AddDays(1);
        object Course(string owner, params string[] organisers) =>
            ExampleItems.Activity(owner, tomorrow, tomorrow.AddHours(1), format: "digital", organisers: organisers);
        async Task<string> Made(Client by, string path, object body) =>
            $"{path}/{(await by.Post(path, body)).IsStatus(201).Text("id")}";
        object Hearing(string owner) => ExampleItems.Consultation(owner, gateway.UniqueName("NOU"));
        var (invitedTo, alone) = (
            await Made(editor, "/v1/activities", Course(other, closed)),
            await Made(editor, "/v1/activities", Course(other))
        );
        var (proposal, draft) = (
            await Made(former, "/v1/activities", Course(closed)),
            await Made(former, "/v1/updates", Update(closed, "Utkast"))
        );
        var news = await Made(editor, "/v1/updates", RunningGateway.DraftBody(other, invite: [closed]));
        var (ownNews, hearing) = (
            await Made(editor, "/v1/updates", Update(other, "Egen")),
            await Made(editor, "/v1/consultations", Hearing(other))
        );
        await editor.Post($"{hearing}/open", null).IsStatus(200);
        await gateway.Operator.Post($"/v1/centres/{closed}/close", new { }, IfMatch.Any).IsStatus(200);

        var partners = new[] { new { id = closed, role = "co-organiser" } };
        Assert.All(
            new[]
            {
                await editor.Post("/v1/activities", Course(other, closed)),
                await editor.Patch(alone, new { organisers = new[] { closed } }, IfMatch.Any),
                await editor.Patch(
                    alone,
                    new
                    {
                        profile = new
                        {
                            kind = "course",
                            title = "Kurs",
                            partners,
                        },
                    },
                    IfMatch.Any
                ),
                await former.Post($"{invitedTo}/organisers/{closed}/accept", null),
                await former.Post($"{proposal}/confirm", null, IfMatch.Any),
                await editor.Post("/v1/updates", RunningGateway.DraftBody(other, invite: [closed])),
                await editor.Patch(ownNews, new { inviteCentres = new[] { closed } }, IfMatch.Any),
                await former.Post($"{news}/consents/{closed}", new { answer = "accept" }),
                await former.Post($"{draft}/publish", null, IfMatch.Any),
                await former.Post("/v1/consultations", Hearing(closed)),
                await editor.Post(
                    $"{hearing}/response",
                    new
                    {
                        lead = other,
                        centres = new[] { closed },
                        quorum = new { atLeast = 1, ifMissed = "do-not-submit" },
                        sections = new[] { new { title = "En", text = "Tekst." } },
                    }
                ),
                await former.Post($"/v1/networks/{network}/applications", new { member = closed, role = "member" }),
            },
            it => it.IsProblem(409, "centre.closed")
        );

        // What it has can be changed and left.
        await editor.Patch(invitedTo, new { welcome = "Anne" }, IfMatch.Any).IsStatus(200);
        await former.Post($"{invitedTo}/organisers/{closed}/leave", null).IsStatus(200);
        await former.Post($"{news}/consents/{closed}", new { answer = "decline" }).IsStatus(200);
    }

    [Fact]
    public async Task a_closed_centre_leaves_an_open_activity_tells_its_owner_and_stays_out_after_reopening()
    {
        var closed = await gateway.CreateCentre();
        var owner = await gateway.CreateCentre();
        var former = await gateway.IssueKeyFor(closed, "editor");
        var editor = await gateway.IssueKeyFor(owner, "editor");
        var tomorrow = TestClock.Now.AddDays(1);
        var course = ExampleItems.Activity(owner, tomorrow, tomorrow.AddHours(1), seats: 5, organisers: [closed]);
        var path = $"/v1/activities/{(await editor.Post("/v1/activities", course)).Text("id")}";
        await former.Post($"{path}/organisers/{closed}/accept", null).IsStatus(200);
        await editor.Post($"{path}/confirm", null, IfMatch.Any).IsStatus(200);
        await editor.Post($"{path}/open", null, IfMatch.Any).IsStatus(200);
        await former.Get($"{path}/registrations").IsStatus(200);

        await gateway.Operator.Post($"/v1/centres/{closed}/close", new { }, IfMatch.Any).IsStatus(200);

        await Waiting.Until(async () => (await former.Get($"{path}/registrations")).Status == 403);
        var tasks = await editor.Get($"/v1/centres/{owner}/waiting");
        Assert.Contains(tasks.Items, it => it.GetProperty("type").GetString() == "activity.reshaped");
        using var staff = await Visitor.SignInAt(gateway, owner);
        staff.Shows("Er lagt ned:");
        await gateway.Operator.Post($"/v1/centres/{closed}/reopen", null, IfMatch.Any).IsStatus(200);
        await former.Post($"{path}/organisers/{closed}/accept", null).IsStatus(409);
        await former.Get($"{path}/registrations").IsProblem(403, "registration.not_organiser");
    }

    [Fact]
    public async Task a_closed_co_organiser_of_a_proposal_cannot_read_registrations_after_confirmation()
    {
        var closed = await gateway.CreateCentre();
        var owner = await gateway.CreateCentre();
        var (former, editor, tomorrow) = (
            await gateway.IssueKeyFor(closed, "editor"),
            await gateway.IssueKeyFor(owner, "editor"),
            TestClock.Now.AddDays(1)
        );
        var proposed = await editor.Post(
            "/v1/activities",
            ExampleItems.Activity(owner, tomorrow, tomorrow.AddHours(1), format: "digital", organisers: [closed])
        );
        var path = $"/v1/activities/{proposed.Text("id")}";
        await former.Post($"{path}/organisers/{closed}/accept", null).IsStatus(200);
        await gateway.Operator.Post($"/v1/centres/{closed}/close", new { }, IfMatch.Any).IsStatus(200);

        await editor.Post($"{path}/confirm", null, IfMatch.Any).IsStatus(200);

        await former.Get($"{path}/registrations").IsProblem(403, "registration.not_organiser");
    }

    [Fact]
    public async Task closing_gets_409_while_the_centre_has_a_published_offering_or_confirmed_activity()
    {
        var centre = await gateway.CreateCentre();
        var editor = await gateway.IssueKeyFor(centre, "editor");
        var offering = (
            await editor.Post(
                "/v1/offerings",
                new
                {
                    owner = centre,
                    kind = "open-group",
                    publish = true,
                    access = "walk-in",
                    texts = ExampleItems.InBokmal("Kaffe", "Kom innom."),
                    times = new[]
                    {
                        new
                        {
                            days = new[] { "mon" },
                            starts = "18:00",
                            ends = "20:00",
                        },
                    },
                }
            )
        ).IsStatus(201).Text("id");

        var refused = await gateway.Operator.Post($"/v1/centres/{centre}/close", new { }, IfMatch.Any);

        Assert.Equal("centre.expects_people", refused.IsStatus(409).Text("code"));
        await editor.Post($"/v1/offerings/{offering}/end", null, IfMatch.Any).IsStatus(200);
        var tomorrow = TestClock.Now.AddDays(1);
        var activity = (
            await editor.Post("/v1/activities", ExampleItems.Activity(centre, tomorrow, tomorrow.AddHours(1), seats: 5))
        )
            .IsStatus(201)
            .Text("id");
        await editor.Post($"/v1/activities/{activity}/confirm", new { announce = false }, IfMatch.Any).IsStatus(200);
        await gateway.Operator.Post($"/v1/centres/{centre}/close", new { }, IfMatch.Any).IsStatus(409);
        await editor
            .Post(
                $"/v1/activities/{activity}/shape",
                new { to = "cancelled", reason = "Senteret legges ned" },
                IfMatch.Any
            )
            .IsStatus(200);
        await gateway.Operator.Post($"/v1/centres/{centre}/close", new { }, IfMatch.Any).IsStatus(200);
        Assert.Equal(
            "centre.closed",
            (await editor.Post($"/v1/offerings/{offering}/publish", null, IfMatch.Any)).IsStatus(409).Text("code")
        );
    }

    [Fact]
    public async Task the_operator_adds_a_centre_after_reviewing_its_url_then_closes_and_reopens_the_centre()
    {
        var name = gateway.UniqueName("Lillehamer");
        using Visitor visitor = new(gateway.Public.Http.BaseAddress!);
        var link = (
            await gateway.Operator.Post(
                "/v1/keys",
                new
                {
                    label = "link",
                    role = "operator",
                    purpose = "sign-in-link",
                }
            )
        ).IsStatus(201).Text("key");
        await visitor.Open($"/logg-inn?kode={link}");
        await visitor.Press("Logg inn");
        await visitor.Open("/drift/sentre");
        await visitor.Press("Legg til", ("navn", name));
        var proposed = visitor.Page.QuerySelector("input[name=adresse]")!.GetAttribute("value")!;
        Assert.Equal(name.ToLowerInvariant(), proposed);
        Assert.Equal(404, (await gateway.Public.Get($"/v1/centres/{proposed}")).Status);

        await Typist.Type(visitor, "adresse", ("adresse", $"{proposed}-sen"));
        await visitor.Open("/drift/sentre");
        Assert.Equal($"{proposed}-sen", Typist.ValueOf(visitor, "adresse"));

        await visitor.Press("Legg til", ("adresse", $"{proposed}-senter"));
        Assert.EndsWith($"/desk/{proposed}-senter/kolleger", visitor.Path, StringComparison.Ordinal);

        await visitor.Open("/drift/sentre");
        visitor.ShowsNo("Legg ned senteret");
        await visitor.Follow(name);
        await visitor.Press("Legg ned senteret");
        visitor.Shows("Nedlagte sentre");
        Assert.DoesNotContain($"{proposed}-senter", await Centres(""));

        await visitor.Open($"/drift/sentre/{proposed}-senter");
        await visitor.Press("Ta med igjen");
        Assert.Contains($"{proposed}-senter", await Centres(""));
    }

    private static object Update(string owner, string title) =>
        ExampleItems.Update(owner, title, body: "Takk for alt.");

    private async Task<string> Html(string path) => await gateway.Public.Http.GetStringAsync(path);

    private async Task<string[]> Centres(string filter)
    {
        List<string> all = [];
        for (var next = $"/v1/centres?limit=100{filter}"; next is not null; )
        {
            var page = await gateway.Public.Get(next).IsStatus(200);
            all.AddRange(page.Items.Select(it => it.GetProperty("id").GetString()!));
            next =
                page.Json.TryGetProperty("next", out var more) && more.ValueKind == JsonValueKind.String
                    ? more.GetString()
                    : null;
        }

        return [.. all];
    }
}
