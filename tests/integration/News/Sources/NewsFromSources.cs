using System.Text;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Imports;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Sources;
using NetworkBackend.Sources.Recognising;

namespace NetworkBackend.Tests.Sources;

/// <summary>
/// What tests of imported news have in common: feeds that a server on this machine has, and sources that are registered
/// and polled through the API.
/// </summary>
public abstract class NewsFromSources(RunningGateway gateway) : CentreWithSources(gateway)
{
    private protected static readonly DateTimeOffset yesterday = TestClock.Now.AddDays(-1);

    private protected const string Story =
        "Vi inviterer til kafé med levende musikk på torsdag, og alle som vil kan komme innom.";

    private protected static string Feed(string items) => GivenFeeds.Rss(items);

    private protected static string Item(string path, string title, string text) =>
        GivenFeeds.Item(
            title,
            text,
            $"<link>https://example.org/{path.Replace("&", "&amp;", StringComparison.Ordinal)}</link><pubDate>{yesterday:R}</pubDate>"
        );

    private protected static string Named(string id, string path, string title, string text) =>
        Item(path, title, text)
            .Replace("</item>", $"<guid isPermaLink=\"false\">{id}</guid></item>", StringComparison.Ordinal);

    /// <summary>
    /// Takes the items of a feed in as release 0.1.0 did: with its keys, its Markdown, and nothing kept of them.
    /// </summary>
    private protected async Task ImportAsEarlierRelease(string source, string feed, params string[] bodies)
    {
        SourceId id = new(source);
        var items = GivenFeeds.Clean(feed).Items;
        var keys = ItemKeys.Compute(items, source);
        for (var i = 0; i < items.Length; i++)
        {
            var known = keys[i]
                .Where(it => it.Kind is KeyKind.Post or KeyKind.Guid or KeyKind.Address or KeyKind.Text)
                .Select(it => $"{it.Kind.ToString().ToLowerInvariant()}:{it.DigestHex}");
            Assert.Equal(
                TakenAs.New,
                await Gateway
                    .Services.GetRequiredService<IGrainFactory>()
                    .NewsImport(new(Centre))
                    .ImportItem(
                        new(
                            id,
                            [.. known],
                            new("nb", items[i].Title, bodies[i]),
                            items[i].Url,
                            items[i].Published,
                            false
                        )
                        {
                            Reading = new(items[i].IsSummary, WasSummary: false, IsRepeated: false),
                        },
                        CancellationToken.None
                    )
            );
        }

        await Gateway
            .Services.GetRequiredService<IDatabase>()
            .RunInTransaction(async session =>
            {
                await session.Execute([
                    PollRecords.SaveStatement(
                        id,
                        new()
                        {
                            Succeeded = yesterday,
                            Digest = "another",
                            Address = Elsewhere.At("/feed").AbsoluteUri,
                        }
                    ),
                ]);
                await session.Commit();
                return true;
            });
    }

    /// <summary>The centre's feed has these titles, each in its first revision.</summary>
    private protected async Task AssertShownOnce(params string[] titles)
    {
        var items = (await Gateway.Public.Get($"/v1/feeds/centres/{Centre}?limit=100")).Items.ToList();
        Assert.Equal(titles.Order(), items.Select(it => it.GetProperty("title").GetString()).Order());
        Assert.All(items, it => Assert.Equal(1, it.GetProperty("revision").GetInt32()));
    }

    private protected static string Old(string name, string day) =>
        GivenFeeds.Item(
            $"Saken {name}",
            $"Dette er saken {name} om noe helt for seg selv.",
            $"<link>https://example.org/{name}</link><pubDate>{DateTime.Parse(day, System.Globalization.CultureInfo.InvariantCulture):R}</pubDate>"
        );

    private protected async Task<IReadOnlyList<System.Text.Json.JsonElement>> ReadAllPages(string path, string next)
    {
        List<System.Text.Json.JsonElement> all = [];
        for (var at = path; at is not null; )
        {
            var page = await Gateway.Public.Get(at);
            all.AddRange(page.Items);
            at =
                page.Json.TryGetProperty(next, out var address) && address.GetString() is { } there
                    ? new Uri(new Uri("http://here"), there).PathAndQuery
                    : null;
        }

        return all;
    }

    private protected static string Body(Reply update) =>
        update.Json.GetProperty("texts")[0].GetProperty("body").GetString()!;

    private protected object Body(string path, bool held = false) =>
        new
        {
            address = Elsewhere.At(path).AbsoluteUri,
            label = "Nettsiden",
            held,
        };

    private protected void Serve(string feed, string path = "/feed") =>
        Elsewhere.SetAnswer(path, "200 OK\nContent-Type: application/rss+xml", Encoding.UTF8.GetBytes(feed));

    private protected async Task<string> RegisterSource(string? feed, string path = "/feed", bool held = false)
    {
        if (feed is not null)
        {
            Serve(feed, path);
        }

        var reply = await Editor.Post($"/v1/centres/{Centre}/sources", Body(path, held));
        Assert.Equal(201, reply.Status);
        return reply.Text("id");
    }

    private protected async Task<Reply> PollSource(string source)
    {
        var reply = await Editor.Post($"/v1/sources/{source}/poll", null);
        Assert.Equal(200, reply.Status);
        return reply;
    }

    private protected async Task<IReadOnlyList<string>> ReadFeedUpdateIds() =>
        [
            .. (await Gateway.Public.Get($"/v1/feeds/centres/{Centre}?limit=100")).Items.Select(it =>
                it.GetProperty("update").GetString()!
            ),
        ];

    private protected async Task<string> PublishOwnUpdate(string title, string body)
    {
        var draft = await Editor.Post("/v1/updates", ExampleItems.Update(Centre, title, body));
        Assert.Equal(201, draft.Status);
        await Editor.Post($"/v1/updates/{draft.Text("id")}/publish", null, ("If-Match", draft.Tag!)).IsStatus(200);
        return draft.Text("id");
    }

    /// <summary>What FetchRSS wrote about Vårres, as of today.</summary>
    private protected static string Varres() =>
        Encoding
            .UTF8.GetString(GivenFeeds.FetchRss("varres"))
            .Replace("Tue, 10 Oct 2023 08:40:12 +0000", TestClock.Now.ToString("R"), StringComparison.Ordinal);
}
