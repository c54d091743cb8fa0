using System.Text.RegularExpressions;
using NetworkBackend.ApiClient;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Pictures;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Clients.Packages;

[Collection("clients")]
public class ConnectingAWebsite(Sandbox sandbox)
{
    private Uri Server => sandbox.Server.Address;

    [Fact]
    public Task the_csharp_mirror_neither_duplicates_posts_nor_republishes_removed_ones() =>
        Mirror("speil-cs", key => new CSharpDriver(Server, key));

    [NodeFact]
    public Task the_typescript_mirror_neither_duplicates_posts_nor_republishes_removed_ones() =>
        Mirror("speil-ts", key => new TypeScriptDriver(Server, key));

    [Fact]
    public async Task the_csharp_client_can_make_the_calls_reserved_for_leaders() =>
        await new CSharpDriver(Server, await LeaderKey()).CallAsLeader(await sandbox.OpenActivity(capacity: 1));

    [NodeFact]
    public async Task the_typescript_client_can_make_the_calls_reserved_for_leaders() =>
        await new TypeScriptDriver(Server, await LeaderKey()).CallAsLeader(await sandbox.OpenActivity(capacity: 1));

    [Fact]
    public async Task the_client_does_not_retry_https_against_a_plain_http_port()
    {
        NetworkClient client = new($"https://{Server.Authority}");
        using CancellationTokenSource beforeTheLastRetry = new(TimeSpan.FromSeconds(30));
        await Assert.ThrowsAsync<ConnectionException>(() => client.Networks.GetAsync("any", beforeTheLastRetry.Token));
    }

    [Theory]
    [InlineData("docs/api/mirror.md", "ts", "clients/typescript/test/mirror.ts")]
    [InlineData("docs/api/programme.md", "ts", "clients/typescript/test/send-activities.ts")]
    [InlineData("clients/dotnet/README.md", "csharp", "tests/system/Clients/Packages/NightlyMirror.cs")]
    public void the_mirror_example_in_the_manual_matches_the_tested_program(string page, string language, string file)
    {
        var program = Unindented(page).Split($"```{language}\n")[^1].Split("```")[0];
        Assert.NotEmpty(program);
        Assert.Contains(program, Unindented(file), StringComparison.Ordinal);

        static string Unindented(string path) =>
            Regex.Replace(File.ReadAllText(Path.Combine(Repository.Root, path)), "(?m)^ +", "");
    }

    private async Task Mirror(string owner, Func<string, IClientDriver> driver)
    {
        using var leader = await LeaderOfNew(owner);
        Post[] posts =
        [
            PostOf(1),
            PostOf(2),
            PostOf(3),
            PostOf(4) with
            {
                Id = "https://senteret.example/bl%c3%a5/",
                Image = null,
            },
        ];
        var key = await KeyFrom("Lag nøkkel", ("navn", "Nettsted"), ("formal", "nettsted"));
        await driver(key).Mirror(owner, posts);
        var position = await sandbox.Public.ReadToEnd("/v1/changes?limit=100");
        await driver(key).Mirror(owner, posts);
        Assert.DoesNotContain((await sandbox.Public.Get(position)).Items, it =>
            $"{it}".Contains("-ext", StringComparison.Ordinal)
        );

        key = await KeyFrom("Bytt nøkkel");
        NetworkClient client = new(Server.AbsoluteUri, key);
        var second = await client.ExternalUpdates.GetAsync(owner, "2");
        await client.Uploads.ErasePictureAsync(second.Picture!, everywhere: true);
        await leader.Open($"/desk/{owner}/saker/{(await client.ExternalUpdates.GetAsync(owner, "3")).Id}/fjern");
        await leader.Press("Trekk saken tilbake", ("grunn", "Etter ønske"));
        Post[] bad = [PostOf(5) with { Title = "" }, PostOf(6) with { Image = new("logo.svg", "", [.. "<svg/>"u8]) }];
        var failure = await Assert.ThrowsAnyAsync<Exception>(() =>
            driver(key).Mirror(owner, [.. bad, posts[0] with { Title = "Rettet" }, posts[1], posts[2]])
        );
        Assert.Matches("(?s)Post 5: .*Post 6: ", failure.Message);

        var feed = await client.Feeds.NewsAsync($"centres/{owner}").ToListAsync();
        Assert.Equal([("Sak 2", false), ("Rettet", true)], feed.Select(it => (it.Title, it.Picture is not null)));

        // The website gets new ids, after staff have edited a post.
        var edited = (await client.ExternalUpdates.GetAsync(owner, "1")).Id;
        await sandbox.Operator.Patch($"/v1/updates/{edited}", new { byline = "Redaksjonen" }, IfMatch.Any);
        posts[0] = posts[0] with { Title = "Rettet" };
        Post[] moved = [.. posts[..3].Select(it => it with { Id = $"ny-{it.Id}" })];
        await driver(key).Mirror(owner, moved);
        Assert.Equal(["Sak 2", "Rettet"], await Titles());
        await driver(key).Mirror(owner, moved[1..]);
        Assert.Equal(["Sak 2"], await Titles());

        // An erasure takes the id of a post, which the website deletes later.
        var named = PostOf(7) with { Id = "https://senteret.example/navngitt-nordmann", Image = null };
        await driver(key).Mirror(owner, [moved[1], named with { Body = "Navngitt Nordmann kom." }]);
        var corrected = new { texts = ExampleItems.InBokmal(named.Title, named.Body), eraseEarlier = true };
        var namedPath = $"/v1/external-updates/{owner}/{Uri.EscapeDataString(named.Id)}";
        await sandbox.Operator.Put(namedPath, corrected).IsStatus(200);
        await driver(key).Mirror(owner, [moved[1], named]);
        Assert.Single(await client.ExternalUpdates.ListErasedAsync(owner).ToListAsync());
        Assert.Equal(["Sak 7", "Sak 2"], await Titles());

        // The website gives one page of two, or the same page twice.
        Post[][] partialLists =
        [
            [moved[1]],
            [named],
            [named, named],
        ];
        foreach (var list in partialLists)
        {
            var error = await Assert.ThrowsAnyAsync<Exception>(() => driver(key).Mirror(owner, list, total: 2));
            Assert.Contains("1 of 2 posts", error.Message, StringComparison.Ordinal);
            Assert.Equal(["Sak 7", "Sak 2"], await Titles());
        }

        await driver(key).Mirror(owner, [moved[1]]);
        Assert.Equal(["Sak 2"], await Titles());

        // The website fails, and gives no posts.
        await Assert.ThrowsAnyAsync<Exception>(() => driver(key).Mirror(owner, []));
        Assert.Equal(["Sak 2"], await Titles());

        async Task<List<string?>> Titles() =>
            await client.Feeds.NewsAsync($"centres/{owner}").Select(it => (string?)it.Title).ToListAsync();

        async Task<string> KeyFrom(string button, params (string, object?)[] typed)
        {
            await leader.Open($"/desk/{owner}/programmer");
            await leader.Press(button, typed);
            return leader.Page.QuerySelector("input[data-copy]")!.GetAttribute("value")!;
        }
    }

    private static Post PostOf(int number) =>
        new(
            $"{number}",
            $"Sak {number}",
            "Tekst.",
            $"https://senteret.example/?p={number}",
            new(2021, number, 1, 12, 0, 0, TimeSpan.Zero),
            new($"https://senteret.example/{number}.png", Alt: "", Drawings.Png(8 + number, 6))
        );

    private async Task<string> LeaderKey() =>
        (
            await sandbox.Operator.Post(
                "/v1/keys",
                new
                {
                    label = "client",
                    organisation = "kbt",
                    role = "leader",
                }
            )
        ).Text("key");

    private async Task<Visitor> LeaderOfNew(string organisation)
    {
        var centrePath = $"/v1/centres/{organisation}";
        await sandbox.Operator.Put(centrePath, new { kind = "local", name = organisation }, ("If-None-Match", "*"));
        return await Tour.DeskKeys.SignInLeader(sandbox.Operator, organisation);
    }
}
