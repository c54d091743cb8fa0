using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Gateway;
using NetworkBackend.Tests.Gateway.Running;
using NetworkBackend.Tests.Silo;
using NetworkBackend.Tests.Site;
using NetworkBackend.Tests.Sources;
using NetworkBackend.Tests.Storage;

namespace NetworkBackend.Tests.Updates;

/// <summary>One website comes in by a source (S), a WordPress export (W) and a mirror (M).</summary>
[Trait("Size", "rest")]
public sealed class BringingAPostInOnce(RunningGateway gateway) : NewsFromSources(gateway)
{
    private static readonly (string, string) anyVersion = ("If-Match", "*");
    private static readonly object reason = new { reason = "Etter ønske" };
    private string[] titles = ["Bål"];
    private string? source;

    private string Host => $"{Centre}.example";

    private string Posts => $"/v1/external-updates/{Centre}";

    [Theory]
    [InlineData("SWM"), InlineData("SMW"), InlineData("WSM"), InlineData("WMS"), InlineData("MSW"), InlineData("MWS")]
    public async Task lists_each_post_once_and_keeps_what_staff_did(string order)
    {
        titles = ["Bål", "Trukket", "Slettet", "Redigert", "Senere"];
        await Bring(order[0]);
        var first = await PathOf("Bål");
        await AssertLinkIsResolved(first);
        await Withdraw("Trukket");
        await Erase("Slettet");
        (await Editor.Patch(await PathOf("Redigert"), new { texts = Texts("Vår tekst") }, anyVersion)).IsStatus(200);

        await Bring(order[1]);
        await AssertListed("Bål", "Senere", "Vår tekst");
        await Withdraw("Senere");
        foreach (var way in order[2] + order)
        {
            await Bring(way);
            await AssertListed("Bål", "Vår tekst");
        }

        Assert.Equal(order[0] == 'M' ? "published" : "merged", (await Gateway.Public.Get(first)).Text("state"));
        Assert.Equal("changed", (await Send("Bål", "Rettet")).Text("result"));
        Assert.Equal("ignored", (await Send("Redigert", "Deres tekst")).Text("result"));
        await AssertListed("Rettet", "Vår tekst");

        foreach (var post in (await Editor.Get(Posts)).Items)
        {
            (await Editor.Delete($"{Posts}/{post.GetProperty("externalId")}")).IsStatus(204);
        }

        await Bring('W');
        await AssertListed();
        await Bring('M');
        await AssertListed("Bål");
    }

    [PostgresFact]
    public Task works_on_postgres() => GatewayOnDatabase.Run(DatabaseKind.Postgres, Gateway, async own =>
    {
        BringingAPostInOnce tests = new(own);
        await tests.InitializeAsync();
        await tests.lists_each_post_once_and_keeps_what_staff_did("SWM");
        await tests.DisposeAsync();
    });

    [Theory, InlineData('S'), InlineData('W')]
    public async Task reconciles_old_twins_once_their_address_is_recorded(char way)
    {
        titles = ["Bål", "Trukket", "Redigert"];
        await Bring(way);
        await Withdraw("Trukket");
        (await Editor.Patch(await PathOf("Redigert"), new { texts = Texts("Vår tekst") }, anyVersion)).IsStatus(200);
        foreach (var title in titles)
        {
            (await Editor.Put($"{Posts}/{title}", new { texts = Texts(title) })).IsStatus(201);
        }

        await Bring('M');

        await AssertListed("Bål", "Vår tekst");
    }

    [Theory]
    [InlineData("http://www.@/bål")]
    [InlineData("https://@/b%C3%A5l/?utm_source=rss")]
    [InlineData("https://@/b%c3%a5l/#mer")]
    public async Task knows_other_spellings_of_an_address(string address)
    {
        await Bring('S');
        await Send("Bål", "Speilet", address.Replace("@", Host, StringComparison.Ordinal));

        await AssertListed("Speilet");
    }

    [Theory, InlineData(""), InlineData("nyheter")]
    public async Task keeps_posts_apart_that_share_an_address(string path)
    {
        var page = $"https://{Host}/{path}";
        await Send("1", "En", page);
        await Withdraw("En");
        await Send("2", "To", page);
        await Send("3", "Tre", page);
        await Editor.Delete($"{Posts}/3");

        await AssertListed("To");
    }

    [Fact]
    public async Task keeps_the_published_copy_beside_a_draft_until_the_post_is_deleted()
    {
        await Bring('S');
        await Editor.Put(
            $"{Posts}/1", new { texts = Texts("Utkast"), originalUrl = AddressOf("Bål"), publish = false });
        await AssertListed("Bål");

        await Editor.Delete($"{Posts}/1");
        await AssertListed();
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task follows_the_mirror_after_a_discarded_draft_only_if_that_was_a_duplicate(bool isDuplicate)
    {
        await Poll(held: true);
        var draft = Assert.Single((await Editor.Get($"/v1/updates?centre={Centre}")).Items);
        (await Editor.Delete($"/v1/updates/{draft.GetProperty("id")}", anyVersion)).IsStatus(204);
        if (isDuplicate)
        {
            // Like an import of an earlier release, the first does not record this address.
            await Import(folder: "/arkiv");
            await Import();
        }

        await Send("Bål", "Rettet");

        await AssertListed(isDuplicate ? ["Rettet"] : []);
    }

    [Theory, InlineData("S"), InlineData("SW"), InlineData("SWM")]
    public async Task erases_the_merged_copies_at_once(string ways)
    {
        var name = Gateway.Name("navngitt");
        titles = [name];
        foreach (var way in ways)
        {
            await Bring(way);
        }

        await Erase(name);
        await AssertNotStored(name);

        await Bring('M');
        await AssertNotStored(name);
    }

    [Fact]
    public async Task erases_a_corrected_name_from_merged_copies_and_keeps_their_urls()
    {
        var name = Gateway.Name("Navngitt").ToUpperInvariant();
        titles = [name];
        await Bring('S');
        var first = await PathOf(name);
        await Bring('W');
        await Send("1", name, AddressOf(name));

        var corrected = new { texts = Texts("Anonym"), originalUrl = AddressOf(name), eraseEarlier = true };
        (await Editor.Put($"{Posts}/1", corrected)).IsStatus(200);
        await AssertNotStored(name);

        await Bring('S');
        await Bring('W');
        await AssertListed("Anonym");
        Assert.Equal("merged", (await Gateway.Public.Get(first)).Text("state"));
    }

    [Fact]
    public async Task lets_the_mirror_delete_a_post_from_which_staff_erased_a_name()
    {
        await Bring('S');
        var path = await PathOf("Bål");
        (await Editor.Patch(path, new { texts = Texts("Anonym") }, anyVersion)).IsStatus(200);
        await Bring('M');
        (await Editor.Post($"{path}/redactions", new { revision = 1, reason = "Navn" })).IsStatus(200);

        var post = Assert.Single((await Editor.Get(Posts)).Items);
        (await Editor.Delete($"{Posts}/{post.GetProperty("externalId")}")).IsStatus(204);

        await AssertListed();
    }

    private async Task AssertNotStored(string name)
    {
        var tables = await EveryTable.Contents(Gateway.Services.GetRequiredService<IDatabase>());
        var texts = string.Concat(tables.Where(it => it.Item1 == "content").Select(it => it.Text));
        Assert.NotEmpty(texts);
        Assert.DoesNotContain(name, texts, StringComparison.Ordinal);
    }

    /// <summary>Each way has other words, so that only the address can tell.</summary>
    private static string TextOf(string words) => $"<p>{words} <a href=\"../pamelding/\">Mer</a></p>";

    private static object[] Texts(string title) => [new { language = "nb", title, body = TextOf("Fra programmet.") }];

    private static string SlugOf(string title) => Uri.EscapeDataString(title).ToLowerInvariant();

    private string AddressOf(string title) => $"https://{Host}/{SlugOf(title)}/";

    private Task Bring(char way) => way switch
    {
        'S' => Poll(),
        'W' => Import(),
        _ => Task.WhenAll(titles.Select(it => Send(it, it))),
    };

    private async Task Poll(bool held = false)
    {
        var items = titles.Select((title, age) => GivenFeeds.Item(
            title, TextOf($"Et utdrag om {title}."),
            $"<link>{AddressOf(title)}</link><pubDate>{yesterday.AddDays(-10 - age):R}</pubDate>"));
        source ??= await Registered(GivenFeeds.Rss(string.Concat(items), $"<link>https://{Host}/</link>"), held: held);
        await Polled(source);
    }

    private async Task Import(string folder = "")
    {
        WordPressFile site = new(Host);
        foreach (var title in titles)
        {
            site.Add(title, TextOf("Hele saken."), SlugOf(title), path: $"{folder}/{SlugOf(title)}/");
        }

        var file = site.Save(Databases.Folder());
        await NetworkSilo.ImportWordPress(Gateway.Services, new(file, Uploads: null, Centre), (_, _) => { }, default);
    }

    private async Task<Reply> Send(string id, string title, string? address = null)
    {
        var reply =
            await Editor.Put($"{Posts}/{id}", new { texts = Texts(title), originalUrl = address ?? AddressOf(id) });
        Assert.InRange(reply.Status, 200, 201);
        return reply;
    }

    private async Task<string> Withdraw(string title)
    {
        var path = await PathOf(title);
        (await Editor.Post($"{path}/withdraw", reason, anyVersion)).IsStatus(200);
        return path;
    }

    private async Task Erase(string title) =>
        (await Editor.Post($"{await Withdraw(title)}/redactions", new { revision = 1, reason = "Navn" })).IsStatus(200);

    private async Task<IEnumerable<JsonElement>> Entries() =>
        (await Gateway.Public.Get($"/v1/feeds/centres/{Centre}")).Items;

    private async Task<string> PathOf(string title) =>
        $"/v1/updates/{(await Entries()).Single(it => it.GetProperty("title").ValueEquals(title)).GetProperty("update")}";

    private async Task AssertListed(params string[] expected) =>
        Assert.Equal(expected, (await Entries()).Select(it => $"{it.GetProperty("title")}").Order());

    private async Task AssertLinkIsResolved(string path)
    {
        var html = (await Gateway.Public.Get(path)).Json.GetProperty("texts")[0].GetProperty("html").GetString();
        Assert.Contains($"href=\"https://{Host}/pamelding/\"", html, StringComparison.Ordinal);
    }
}
