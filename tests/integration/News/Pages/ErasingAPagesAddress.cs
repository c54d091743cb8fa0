using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Pages;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Silo.WordPress;
using NetworkBackend.Tests.Silo;
using NetworkBackend.Tests.Site;
using Visitor = NetworkBackend.Tests.Desk.Visitor;

namespace NetworkBackend.Tests.Pages;

/// <summary>The address of a page can have a person's name, and its id stays in logs.</summary>
[Collection("desk")]
[Trait("Size", "rest")]
public sealed class ErasingAPagesAddress(RunningGateway gateway) : IDisposable
{
    private static readonly (string, string) browser = ("Accept", "text/html");
    private static readonly (string, string) isNew = ("If-None-Match", "*");
    private static readonly object story = new { texts = ExampleItems.InBokmal("Min historie", "Rusfri i to år.") };

    private readonly string _folder = Directory.CreateTempSubdirectory("wordpress-").FullName;

    private IGrainFactory Grains => gateway.Services.GetRequiredService<IGrainFactory>();

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task the_change_log_names_a_deleted_page_by_its_id_and_no_table_has_the_slug()
    {
        const string Address = "/v1/pages/torunn-kvistgard-forteller";
        var changes = await gateway.Public.ReadToEnd("/v1/changes?limit=100&types=page.removed");
        var id = (await gateway.Operator.Put(Address, story, isNew).IsStatus(201)).Text("id");
        Assert.Equal(["page_slug"], await FindTablesWith("kvistgard"));

        await gateway.Operator.Delete(Address, ("Idempotency-Key", "once")).IsStatus(204);
        await gateway.Operator.Delete(Address, ("Idempotency-Key", "once")).IsStatus(204);

        await Waiting.Until(async () => (await gateway.Public.Get(changes)).Items.Any());
        var change = Assert.Single((await gateway.Public.Get(changes)).Items);
        Assert.Equal(id, change.GetProperty("id").GetString());
        Assert.Empty(await FindTablesWith("kvistgard"));
    }

    [Fact]
    public async Task the_id_and_the_slug_lead_to_the_same_page()
    {
        var slug = gateway.UniqueName("huset");
        var id = (await gateway.Operator.Put($"/v1/pages/{slug}", story, isNew).IsStatus(201)).Text("id");
        var texts = ExampleItems.InBokmal("Huset", "Huset er gult.");

        await gateway.Operator.Put($"/v1/pages/{slug}", story, isNew).IsStatus(412);
        await gateway.Operator.Put($"/v1/pages/{slug}", new { id = slug, texts }, IfMatch.Any).IsStatus(200);
        await gateway.Operator.Put($"/v1/pages/{slug}", new { id, texts }, IfMatch.Any).IsStatus(200);
        var patched = await gateway.Operator.Patch($"/v1/pages/{id}", story, IfMatch.Any).IsStatus(200);

        Assert.Equal((id, slug), (patched.Text("id"), patched.Text("slug")));
        await gateway.Public.Get($"/sider/{slug}", browser).IsStatus(200);
        Assert.Equal($"/sider/{slug}", (await gateway.Public.Get($"/sider/{id}", browser)).Header("Location"));
    }

    [Fact]
    public async Task a_page_of_an_earlier_release_keeps_its_id_and_address()
    {
        var id = gateway.UniqueName("presse");
        PageChange content = new([new("nb", "Presse", "Ring oss.")]);
        await Grains.Page(new(id)).Revise(new(Caller.System, $"write-{id}", ""), content, default).Succeeds();

        var changed = await gateway.Operator.Put($"/v1/pages/{id}", story, IfMatch.Any).IsStatus(200);

        Assert.Equal((id, id), (changed.Text("id"), changed.Text("slug")));
        await gateway.Public.Get($"/sider/{id}", browser).IsStatus(200);
    }

    [Fact]
    public async Task a_shared_page_that_is_removed_at_the_desk_leaves_its_slug_in_no_table()
    {
        var centre = await gateway.CreateCentre();
        var national = gateway.UniqueName("nasjonalt");
        var network = $"/v1/networks/{national}";
        var members = new[] { new { member = centre, role = "coordinator" } };
        await gateway.Operator.Put(network, new { kind = "national", name = national }, isNew).IsStatus(201);
        await gateway.Operator.Put($"{network}/members:sync", new { members }).IsStatus(200);
        using var editor = await Visitor.SignInAt(gateway, centre);
        await editor.Open($"/desk/{centre}/sider/ny");
        await editor.Press("Publiser", ("tittel-side", "Tjernsmo forteller"), ("tekst-side", "Tre år."));
        Assert.Equal("/sider/tjernsmo-forteller", editor.Path);

        await editor.Open($"/desk/{centre}/sider");
        await editor.Follow("Tjernsmo forteller");
        await editor.Press("Slett for godt");

        Assert.Empty(await FindTablesWith("tjernsmo-forteller"));
    }

    [Fact]
    public async Task the_desk_does_not_show_the_id_of_an_erased_slug()
    {
        var (centre, slug) = (await gateway.CreateCentre(), gateway.UniqueName("historie"));
        var id = (await gateway.Operator.Put($"/v1/pages/{slug}", story, isNew).IsStatus(201)).Text("id");
        await gateway.Operator.Delete($"/v1/pages/{slug}").IsStatus(204);
        using var editor = await Visitor.SignInAt(gateway, centre);

        await editor.Open($"/desk/{centre}/sider/{slug}");

        Assert.DoesNotContain(id, editor.Page.DocumentElement.OuterHtml, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Gunda Myrvang", "gunda-myrvangs-historie")]
    [InlineData("Bjørg Sæteråsen", "bjorg-saeterasens-historie")]
    [InlineData("Åsta Løvmæl", "aasta-loevmael-forteller")]
    [InlineData("Pål Kjærnes", "pal-kjarnes")]
    public async Task the_search_for_a_person_finds_a_name_that_only_the_address_has(string name, string slug)
    {
        var centre = await gateway.CreateCentre();
        await Import(centre, slug, "publish");
        using var leader = await Visitor.SignInAt(gateway, centre, "leader");

        await leader.Open($"/desk/{centre}/innsyn");
        await leader.Press("Søk", ("sok", name));

        var hit = Assert.Single(leader.Page.QuerySelectorAll("#tekster li"));
        Assert.Contains("Adressen til en side", hit.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task an_imported_page_that_turns_private_leaves_no_word_of_its_address()
    {
        var centre = await gateway.CreateCentre();
        await Import(centre, "viksveens-historie", "publish");
        Assert.Equal(["old_address", "page_slug"], await FindTablesWith("viksveen"));

        await Import(centre, "viksveens-historie", "private");

        Assert.Empty(await FindTablesWith("viksveen"));
    }

    [Fact]
    public async Task a_repeated_import_does_not_bring_back_the_address_of_a_deleted_page()
    {
        var centre = await gateway.CreateCentre();
        await Import(centre, "provedals-historie", "publish");
        await gateway.Operator.Delete($"/v1/pages/{centre}-provedals-historie").IsStatus(204);

        var report = await Import(centre, "provedals-historie", "publish");

        Assert.Equal(0, report.ImportedPageCount);
        Assert.Empty(await FindTablesWith("provedal"));
    }

    private Task<WordPressReport> Import(string centre, string slug, string status)
    {
        WordPressFile site = new($"{centre}.example");
        site.Add("Min historie", "Rusfri i to år.", slug, type: "page", status: status, path: $"/{slug}/");
        return NetworkSilo.ImportWordPress(
            gateway.Services,
            new(site.Save(_folder), UploadsFolder: null, centre),
            (_, _) => { },
            CancellationToken.None
        );
    }

    private Task<IReadOnlyList<string>> FindTablesWith(string word) =>
        EveryTable.FindContaining(gateway.Services.GetRequiredService<IDatabase>(), word);
}
