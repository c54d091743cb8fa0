using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Files;
using NetworkBackend.Tests.Pictures;
using NetworkBackend.Tests.Silo;
using NetworkBackend.Tests.Site;
using NetworkBackend.Tests.Sources;

namespace NetworkBackend.Tests.Updates;

/// <summary>The website with its three ways in, its staff, and a reader.</summary>
public sealed partial class BringingAPostInOnce
{
    private static readonly object reason = new { reason = "Etter ønske" };

    /// <summary>The ids of all entries that a feed reader has seen.</summary>
    private readonly HashSet<string> _seen = [];

    private string[] _titles = ["Bål"];
    private string? _source;

    private string Host => $"{Centre}.example";

    private string Posts => $"/v1/external-updates/{Centre}";

    private async Task AssertNotStored(string name)
    {
        var tables = await EveryTable.ReadContents(Gateway.Services.GetRequiredService<IDatabase>());
        var texts = string.Concat(tables.Where(it => it.Item1 == "content").Select(it => it.Text));
        Assert.NotEmpty(texts);
        Assert.DoesNotContain(name, texts, StringComparison.Ordinal);
    }

    /// <summary>Each way has other words, so that only the address can tell.</summary>
    private static string TextOf(string words) => $"<p>{words} <a href=\"../pamelding/\">Mer</a></p>";

    private static object[] Texts(string title) => ExampleItems.InBokmal(title, TextOf("Fra programmet."));

    private static string SlugOf(string title) => Uri.EscapeDataString(title).ToLowerInvariant();

    private string AddressOf(string title) => $"https://{Host}/{SlugOf(title)}/";

    private Task Bring(char way) =>
        way switch
        {
            'S' => Poll(),
            'W' => Import(),
            _ => Task.WhenAll(_titles.Select(SendWithPicture)),
        };

    private async Task Poll(bool held = false)
    {
        var items = _titles.Select(
            (title, age) =>
                GivenFeeds.Item(
                    title,
                    TextOf($"Et utdrag om {title}."),
                    $"<link>{AddressOf(title)}</link><pubDate>{yesterday.AddDays(-10 - age):R}</pubDate>"
                )
        );
        _source ??= await RegisterSource(
            GivenFeeds.Rss(string.Concat(items), $"<link>https://{Host}/</link>"),
            held: held
        );
        await PollSource(_source);
    }

    private async Task Import(string folder = "")
    {
        WordPressFile site = new(Host);
        var uploads = Databases.CreateFolder();
        await File.WriteAllBytesAsync(Path.Combine(uploads, "forside.png"), Drawings.Png(8, 6));
        await File.WriteAllBytesAsync(Path.Combine(uploads, "galleri.png"), Drawings.Png(320, 6));
        await File.WriteAllBytesAsync(Path.Combine(uploads, "rapport.pdf"), Papers.Pdf("Rapport"));
        var lead = site.AddPicture("forside.png", "Forside");
        site.AddPicture("galleri.png", "Galleri");
        site.AddPicture("rapport.pdf", "");
        var there = $"https://{Host}/wp-content/uploads";
        var attachments = $"<img src=\"{there}/galleri.png\"> <a href=\"{there}/rapport.pdf\">Rapport</a>";
        foreach (var title in _titles)
        {
            var slug = SlugOf(title);
            var isRich = title == "Bål";
            var text = TextOf("Hele saken.") + (isRich ? attachments : "");
            site.Add(title, text, slug, tag: "friluft", leadPicture: isRich ? lead : null, path: $"{folder}/{slug}/");
        }

        var file = site.Save(Databases.CreateFolder());
        var report = await NetworkSilo.ImportWordPress(
            Gateway.Services,
            new(file, uploads, Centre),
            (_, _) => { },
            default
        );
        Assert.Equal(0, report.WrongPictureCount);
    }

    private async Task SendWithPicture(string title)
    {
        if (title != "Bål")
        {
            await Send(title, title);
            return;
        }

        var path = $"/v1/pictures?owner={Centre}&alt=Speilet&externalId=1";
        var picture = await Editor.Send(
            "POST",
            path,
            new ByteArrayContent(Drawings.Png(8, 6)),
            ("Content-Type", "image/png")
        );
        await Send(title, title, picture: picture.Text("id"));
    }

    private async Task<Reply> Send(string id, string title, string? address = null, string? picture = null)
    {
        var post = new
        {
            texts = Texts(title),
            originalUrl = address ?? AddressOf(id),
            picture,
        };
        var reply = await Editor.Put($"{Posts}/{id}", post);
        Assert.InRange(reply.Status, 200, 201);
        return reply;
    }

    private async Task<string> Withdraw(string title)
    {
        var path = await PathOf(title);
        await Editor.Post($"{path}/withdraw", reason, IfMatch.Any).IsStatus(200);
        return path;
    }

    private async Task Erase(string title)
    {
        var path = await Withdraw(title);
        for (var revision = (await Editor.Get(path)).Json.GetProperty("revision").GetInt32(); revision > 0; revision--)
        {
            await Editor.Post($"{path}/redactions", new { revision, reason = "Navn" }).IsStatus(200);
        }
    }

    private async Task<IEnumerable<JsonElement>> Entries() =>
        (await Gateway.Public.Get($"/v1/feeds/centres/{Centre}")).Items;

    private async Task<string> PathOf(string title) =>
        $"/v1/updates/{(await Entries()).Single(it => it.GetProperty("title").ValueEquals(title)).GetProperty("update")}";

    private async Task AssertListed(params string[] expected)
    {
        Assert.Equal(expected, (await Entries()).Select(it => $"{it.GetProperty("title")}").Order());
        var feed = await Gateway.Public.Get($"/feeds/centres/{Centre}.json");
        _seen.UnionWith(feed.Items.Select(it => $"{it.GetProperty("id")}"));
    }

    private async Task AssertHasEveryPart(string path)
    {
        var update = await Gateway.Public.Get(path);
        Assert.Contains("Fra programmet.", Values(update, "texts").Single(), StringComparison.Ordinal);
        Assert.Equal(["friluft", "hope"], Values(update, "tags").Concat(Values(update, "topics")));
        Assert.Equal(["Speilet", "Galleri"], await AltTexts(update));
        var file = Assert.Single(update.Json.GetProperty("files").EnumerateArray());
        await Gateway.Public.Get($"{file.GetProperty("url")}").IsStatus(200);
    }

    private static IEnumerable<string> Values(Reply update, string field) =>
        update.Json.GetProperty(field).EnumerateArray().Select(it => $"{it}");

    private async Task<IEnumerable<string>> AltTexts(Reply update)
    {
        var ids = update.Json.GetProperty("pictures").EnumerateArray().Select(it => it.GetProperty("id"));
        var pictures = await Task.WhenAll(ids.Select(id => Editor.Get($"/v1/pictures/{id}")));
        return pictures.Select(it => it.Text("alt"));
    }

    private async Task AssertLinkIsResolved(string path)
    {
        var html = (await Gateway.Public.Get(path)).Json.GetProperty("texts")[0].GetProperty("html").GetString();
        Assert.Contains($"href=\"https://{Host}/pamelding/\"", html, StringComparison.Ordinal);
    }
}
