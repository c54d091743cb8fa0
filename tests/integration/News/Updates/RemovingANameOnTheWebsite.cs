using System.Text;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Silo;
using NetworkBackend.Tests.Site;
using NetworkBackend.Tests.Sources;

namespace NetworkBackend.Tests.Updates;

/// <summary>
/// A centre takes a name out of a post on its own website, which a source, a mirror or an import has copied.
/// </summary>
[Trait("Size", "rest")]
public sealed class RemovingANameOnTheWebsite(RunningGateway gateway) : NewsFromSources(gateway)
{
    private const string Anonymous = "deltakeren";

    private readonly string _name = $"gunnvor{Guid.NewGuid():N}"[..19];
    private string? _source;

    [Theory]
    [
        InlineData("source"),
        InlineData("title and link"),
        InlineData("mirror"),
        InlineData("byline"),
        InlineData("wordpress")
    ]
    public async Task the_revision_with_a_removed_name_is_private_and_staff_can_find_and_erase_the_name(string way)
    {
        await Post(way, _name);
        var path = $"/v1/updates/{Assert.Single(await ReadFeedUpdateIds())}";
        await Post(way, Anonymous);

        var revisions = await Gateway.Public.Get($"{path}/revisions");
        Assert.Equal(2, Assert.Single(revisions.Items).GetProperty("number").GetInt32());
        await Gateway.Public.Get($"{path}/revisions/1").IsProblem(404, "update.no_revision");
        Assert.DoesNotContain(
            _name,
            await Read(Gateway.Public, path, $"{path}/revisions/2", $"/feeds/centres/{Centre}.atom"),
            StringComparison.Ordinal
        );
        Assert.Contains(_name, await Read(Editor, $"{path}/revisions/1"), StringComparison.Ordinal);

        using var staff = await FindEarlierVersion();
        staff.Shows("ikke offentlige");
        await staff.Press("Slett alle for godt");

        await AssertErased(staff);
        Assert.Contains(Anonymous, await Read(Gateway.Public, path), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("source"), InlineData("mirror")]
    public async Task after_an_erasure_corrections_arrive_but_the_name_does_not_return(string way)
    {
        await Post(way, _name);
        await Post(way, Anonymous);
        var path = $"/v1/updates/{Assert.Single(await ReadFeedUpdateIds())}";
        using var staff = await FindEarlierVersion();
        await staff.Press("Slett alle for godt");

        await Post(way, _name);
        await AssertErased(staff);
        await Post(way, "gjesten");
        Assert.Contains("gjesten", await Read(Gateway.Public, path), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false), InlineData(true)]
    public async Task a_name_only_in_an_earlier_version_of_a_held_draft_is_found_and_erased(bool isPublished)
    {
        _source = await RegisterSource(Feed(""), held: true);
        await Post("source", _name);
        await Post("source", Anonymous);
        if (isPublished)
        {
            var id = Assert.Single((await Editor.Get($"/v1/updates?centre={Centre}")).Items).GetProperty("id");
            await Editor.Post($"/v1/updates/{id}/publish", null, IfMatch.Any).IsStatus(200);
        }

        using var staff = await FindEarlierVersion();
        await (
            isPublished
                ? staff.Press("Slett alle for godt")
                : staff.Press("Lagre uten å publisere", ("slett-gammelt", "on"))
        );

        await AssertErased(staff);
    }

    [Fact]
    public async Task correcting_the_link_after_the_title_removes_the_name_from_public_outputs()
    {
        await Post("title and link", _name);
        await Poll(Named("1", $"veien-{_name}", $"Veien tilbake for {Anonymous}", Story));
        await Post("title and link", Anonymous);

        var path = $"/v1/updates/{Assert.Single(await ReadFeedUpdateIds())}";
        Assert.DoesNotContain(
            _name,
            await Read(Gateway.Public, path, $"/feeds/centres/{Centre}.atom"),
            StringComparison.Ordinal
        );
        using var staff = await FindEarlierVersion();
        await staff.Press("Slett alle for godt");
        await AssertErased(staff);
    }

    [Fact]
    public async Task a_co_publisher_does_not_find_the_owners_earlier_texts()
    {
        var partner = await Gateway.CreateCentre();
        await Post("mirror", _name);
        var post = new { texts = Texts(Anonymous), inviteCentres = new[] { partner } };
        var id = (await Editor.Put($"/v1/external-updates/{Centre}/1", post)).IsStatus(200).Text("id");
        var key = await Gateway.IssueKeyFor(partner, "editor");
        await key.Post($"/v1/updates/{id}/consents/{partner}", new { answer = "accept" }, IfMatch.Any).IsStatus(200);
        using var staff = await Visitor.SignInAt(Gateway, partner);

        await staff.Open($"/desk/{partner}/saker?sok={Anonymous}");
        staff.Shows("Veien tilbake");
        await staff.Open($"/desk/{partner}/saker?sok={_name}");
        staff.Shows("Vi fant ingen saker");
    }

    [Fact]
    public async Task a_removed_name_disappears_from_an_earlier_export_and_a_feed_archive()
    {
        await Post("mirror", _name);
        await Task.WhenAll(
            Enumerable.Range(0, 100).Select(it => RunningGateway.PublishUpdate(Editor, Centre, $"Nr {it}"))
        );
        var archivePath = $"/feeds/centres/{Centre}/archives/1-0.atom";
        var parts = (await ReadAllPages("/v1/export?limit=100", "next")).Where(it =>
            it.GetProperty("type").ValueEquals("update")
        );
        string[] export = [.. parts.Select(it => it.GetProperty("address").GetString()!)];
        Assert.Contains(_name, await Read(Gateway.Public, archivePath), StringComparison.Ordinal);
        Assert.Contains(_name, await Read(Gateway.Public, export), StringComparison.Ordinal);

        await Post("mirror", Centre);

        Assert.DoesNotContain(_name, await Read(Gateway.Public, [archivePath, .. export]), StringComparison.Ordinal);
        Assert.Contains(StoryOf(Centre), await Read(Gateway.Public, export), StringComparison.Ordinal);
        Assert.Contains(
            StoryOf(Centre),
            await Read(Gateway.Public, $"/feeds/centres/{Centre}.atom"),
            StringComparison.Ordinal
        );
    }

    private static string StoryOf(string person) => $"Her forteller {person} om tiden med rus.";

    private static object[] Texts(string person) => ExampleItems.InBokmal("Veien tilbake", StoryOf(person));

    private static async Task<string> Read(Client client, params string[] paths)
    {
        var replies = await Task.WhenAll(paths.Select(path => client.Get(path)));
        return string.Concat(replies.Select(it => Encoding.UTF8.GetString(it.IsStatus(200).Body)));
    }

    private Task Post(string way, string person) =>
        way switch
        {
            "source" => Poll(Named("1", "veien", "Veien tilbake", StoryOf(person))),
            "title and link" => Poll(Named("1", $"veien-{person}", $"Veien tilbake for {person}", Story)),
            "mirror" => Editor.Put($"/v1/external-updates/{Centre}/1", new { texts = Texts(person) }),
            "byline" => Editor.Put($"/v1/external-updates/{Centre}/1", new { texts = Texts("hun"), byline = person }),
            "wordpress" => Import(StoryOf(person)),
            _ => throw new ArgumentOutOfRangeException(nameof(way)),
        };

    private async Task Poll(string item)
    {
        Serve(Feed(item));
        _source ??= await RegisterSource(feed: null);
        await PollSource(_source);
    }

    private async Task Import(string text)
    {
        WordPressFile site = new($"{Centre}.example");
        site.Add("Veien tilbake", text, "veien");
        await NetworkSilo.ImportWordPress(
            Gateway.Services,
            new(site.Save(Databases.CreateFolder()), null, Centre),
            (_, _) => { },
            default
        );
    }

    private async Task Search(Visitor staff)
    {
        await staff.Open($"/desk/{Centre}/saker");
        await staff.Press("Søk", ("sok", _name));
    }

    private async Task<Visitor> FindEarlierVersion()
    {
        var staff = await Visitor.SignInAt(Gateway, Centre);
        await Search(staff);
        staff.Shows("Funnet i en tidligere versjon");
        await staff.Open(staff.Page.QuerySelector("ul.found a")!.GetAttribute("href")!);
        return staff;
    }

    private async Task AssertErased(Visitor staff)
    {
        await Search(staff);
        staff.Shows("Vi fant ingen saker");
        var tables = await EveryTable.ReadContents(Gateway.Services.GetRequiredService<IDatabase>());
        Assert.Empty(tables.Where(it => it.Text.Contains(_name, StringComparison.Ordinal)).Select(it => it.Item1));
    }
}
