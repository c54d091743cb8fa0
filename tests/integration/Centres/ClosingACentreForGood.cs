using System.Text.Json;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Gateway.Running;

namespace NetworkBackend.Tests.Centres;

/// <summary>An operator closes a centre that has ended, or whose name was misspelt.</summary>
[Collection("site")]
public class ClosingACentreForGood(RunningGateway gateway)
{
    [Fact]
    public async Task takes_it_off_the_lists_and_keeps_its_address_and_news()
    {
        var (centre, successor) = (await gateway.Centre(), await gateway.Centre());
        var editor = await gateway.KeyFor(centre, "editor");
        var update = (await editor.Post("/v1/updates", Update(centre, "Siste sommerfest"))).IsStatus(201).Text("id");
        (await editor.Post($"/v1/updates/{update}/publish", null, ("If-Match", "*"))).IsStatus(200);
        Assert.Contains($"/sentre/{centre}\"", await Html("/sentre"), StringComparison.Ordinal);

        (await gateway.Operator.Post($"/v1/centres/{centre}/close", new { successor }, ("If-Match", "*"))).IsStatus(200);

        await Waiting.Until(async () => !(await Html("/sentre")).Contains($"/sentre/{centre}\"", StringComparison.Ordinal));
        Assert.DoesNotContain(centre, await Centres(""));
        Assert.Contains(centre, await Centres("&closed=true"));
        var page = await Html($"/sentre/{centre}");
        Assert.Contains("finnes ikke lenger", page, StringComparison.Ordinal);
        Assert.Contains($"href=\"/sentre/{successor}\"", page, StringComparison.Ordinal);
        Assert.Contains("Siste sommerfest", page, StringComparison.Ordinal);
        Assert.Equal(successor, (await gateway.Public.Get($"/v1/centres/{centre}")).IsStatus(200).Text("successor"));
        Assert.Equal("centre.closed", (await editor.Post("/v1/updates", Update(centre, "Ny"))).IsStatus(409).Text("code"));

        (await gateway.Operator.Post($"/v1/centres/{centre}/reopen", null, ("If-Match", "*"))).IsStatus(200);
        Assert.Contains(centre, await Centres(""));
        await Waiting.Until(async () => !(await Html($"/sentre/{centre}")).Contains("finnes ikke lenger", StringComparison.Ordinal));
    }

    [Fact]
    public async Task is_refused_while_people_would_come_to_a_group_there()
    {
        var centre = await gateway.Centre();
        var editor = await gateway.KeyFor(centre, "editor");
        var offering = (await editor.Post("/v1/offerings", new
        {
            owner = centre, kind = "open-group", publish = true, access = "walk-in",
            texts = new[] { new { language = "nb", title = "Kaffe", body = "Kom innom." } },
            times = new[] { new { days = new[] { "mon" }, starts = "18:00", ends = "20:00" } },
        })).IsStatus(201).Text("id");

        var refused = await gateway.Operator.Post($"/v1/centres/{centre}/close", new { }, ("If-Match", "*"));

        Assert.Equal("centre.expects_people", refused.IsStatus(409).Text("code"));
        (await editor.Post($"/v1/offerings/{offering}/end", null, ("If-Match", "*"))).IsStatus(200);
        var tomorrow = TestClock.Now.AddDays(1);
        var activity = (await editor.Post("/v1/activities", new
        {
            owner = centre, kind = "course", title = "Kurs", format = "physical", starts = tomorrow, ends = tomorrow.AddHours(1),
            pools = new { physical = new { capacity = 5 } },
        })).IsStatus(201).Text("id");
        (await editor.Post($"/v1/activities/{activity}/confirm", new { announce = false }, ("If-Match", "*"))).IsStatus(200);
        (await gateway.Operator.Post($"/v1/centres/{centre}/close", new { }, ("If-Match", "*"))).IsStatus(409);
        (await editor.Post($"/v1/activities/{activity}/shape", new { to = "cancelled", reason = "Senteret legges ned" }, ("If-Match", "*"))).IsStatus(200);
        (await gateway.Operator.Post($"/v1/centres/{centre}/close", new { }, ("If-Match", "*"))).IsStatus(200);
        Assert.Equal("centre.closed", (await editor.Post($"/v1/offerings/{offering}/publish", null, ("If-Match", "*"))).IsStatus(409).Text("code"));
    }

    [Fact]
    public async Task is_done_by_the_operator_who_saw_the_address_before_it_was_permanent()
    {
        var name = gateway.Name("Lillehamer");
        using Visitor visitor = new(gateway.Public.Http.BaseAddress!);
        var link = (await gateway.Operator.Post("/v1/keys", new { label = "link", role = "operator", purpose = "sign-in-link" })).IsStatus(201).Text("key");
        await visitor.Open($"/logg-inn?kode={link}");
        await visitor.Press("Logg inn");
        await visitor.Open("/drift");
        await visitor.Press("Legg til", ("navn", name));
        var proposed = visitor.Page.QuerySelector("input[name=adresse]")!.GetAttribute("value")!;
        Assert.Equal(name.ToLowerInvariant(), proposed);
        Assert.Equal(404, (await gateway.Public.Get($"/v1/centres/{proposed}")).Status);

        await visitor.Press("Legg til", ("adresse", $"{proposed}-senter"));
        Assert.EndsWith($"/desk/{proposed}-senter/kolleger", visitor.Address.Split('?')[0], StringComparison.Ordinal);

        await visitor.Open("/drift");
        await visitor.Open(visitor.Page.QuerySelector($"a[href^='/drift?legg-ned={proposed}-senter#']")!.GetAttribute("href")!.Split('#')[0]);
        await visitor.Press("Legg ned senteret");
        Assert.Contains("Nedlagte sentre", visitor.Text, StringComparison.Ordinal);
        Assert.DoesNotContain($"{proposed}-senter", await Centres(""));
    }

    private static object Update(string owner, string title) =>
        new { owner, texts = new[] { new { language = "nb", title, body = "Takk for alt." } } };

    private async Task<string> Html(string path) => await gateway.Public.Http.GetStringAsync(path);

    private async Task<string[]> Centres(string filter)
    {
        List<string> all = [];
        for (var next = $"/v1/centres?limit=100{filter}"; next is not null;)
        {
            var page = (await gateway.Public.Get(next)).IsStatus(200);
            all.AddRange(page.Items.Select(it => it.GetProperty("id").GetString()!));
            next = page.Json.TryGetProperty("next", out var more) && more.ValueKind == JsonValueKind.String ? more.GetString() : null;
        }

        return [.. all];
    }
}
