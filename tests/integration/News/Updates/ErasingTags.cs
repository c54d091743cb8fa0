namespace NetworkBackend.Tests.Updates;

[Collection("gateway")]
public sealed class ErasingTags(RunningGateway gateway) : IAsyncLifetime
{
    private const string Name = "Gunvor Tagget";

    private string _centre = "";
    private Client _leader = null!;

    public async Task InitializeAsync()
    {
        _centre = await gateway.CreateCentre();
        _leader = await gateway.IssueKeyFor(_centre, "leader");
    }

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task an_erased_update_shows_no_tag()
    {
        var path = await Publish(Name, "tur");
        var auditLog = await _leader.Get(AuditLogOf(path));
        Assert.Contains(Name, auditLog.Json.GetRawText(), StringComparison.Ordinal);

        await _leader.Post($"{path}/withdraw", new { reason = "Fjernet" }, IfMatch.Any).IsStatus(200);
        await _leader.Post($"{path}/redactions", new { revision = 1, reason = "Et navn" }, IfMatch.Any);

        Assert.Empty(TagsOf(await _leader.Get(path)));
        await AssertNameIsNowhere(path);
    }

    [Fact]
    public async Task erasing_earlier_versions_erases_a_removed_tag_and_keeps_the_current_ones()
    {
        var path = await Publish(Name, "tur");
        await _leader.Patch(path, new { tags = (string[])["tur"] }, IfMatch.Any).IsStatus(200);
        Assert.Contains(Name, TagsOf(await _leader.Get($"{path}/revisions/1")));

        var erasure = new { tags = (string[])["tur"], eraseEarlier = true };
        var erased = await _leader.Patch(path, erasure, IfMatch.Any).IsStatus(200);

        Assert.Equal("tur", Assert.Single(TagsOf(erased)));
        Assert.Empty(TagsOf(await _leader.Get($"{path}/revisions/1")));
        await AssertNameIsNowhere(path);
    }

    [Fact]
    public async Task a_mirror_cannot_bring_an_erased_tag_back_but_still_removes_its_others()
    {
        var path = (await Mirror(Name, "tur")).Header("Location")!;

        await _leader.Patch(path, new { tags = (string[])["tur"], eraseEarlier = true }, IfMatch.Any).IsStatus(200);

        Assert.Equal("tur", Assert.Single(TagsOf(await Mirror(Name, "tur"))));
        Assert.Empty(TagsOf(await Mirror(Name)));
    }

    [Fact]
    public async Task a_mirror_that_erases_its_own_tag_can_add_others()
    {
        await Mirror(Name);
        var post = new { texts = ExampleItems.InBokmal("Tur", "Vi gikk."), eraseEarlier = true };

        await _leader.Put($"/v1/external-updates/{_centre}/17", post).IsStatus(200);

        Assert.Equal("tur", Assert.Single(TagsOf(await Mirror("tur"))));
    }

    private static IEnumerable<string?> TagsOf(Reply update) =>
        update.Json.GetProperty("tags").EnumerateArray().Select(it => it.GetString());

    private static string AuditLogOf(string path) => $"/v1/audit?stream=update/{path.Split('/')[^1]}";

    private async Task<string> Publish(params string[] tags)
    {
        var update = ExampleItems.Update(_centre, tags: tags, publish: true);
        var created = await _leader.Post("/v1/updates", update).IsStatus(201);
        return $"/v1/updates/{created.Text("id")}";
    }

    private Task<Reply> Mirror(params string[] tags) =>
        _leader.Put(
            $"/v1/external-updates/{_centre}/17",
            new { texts = ExampleItems.InBokmal("Tur", "Vi gikk."), tags }
        );

    private async Task AssertNameIsNowhere(string path)
    {
        string[] addresses = [path, $"{path}/revisions/1", AuditLogOf(path), $"/v1/updates?owner={_centre}"];
        foreach (var address in addresses)
        {
            var reply = await _leader.Get(address).IsStatus(200);
            Assert.DoesNotContain(Name, reply.Json.GetRawText(), StringComparison.OrdinalIgnoreCase);
        }
    }
}
