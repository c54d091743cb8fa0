using System.Text;
using NetworkBackend.Activities;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Networks;
using static NetworkBackend.Tests.Updates.AnnouncedSources;

namespace NetworkBackend.Tests.Updates;

/// <summary>Lists of news skip the announcements of activities. Feeds keep them, and name their sources.</summary>
[Collection("desk")]
public class ListingAnnouncements(RunningGateway gateway)
{
    [Theory, OnDatabases, Trait("Size", "rest")]
    public Task many_activity_announcements_do_not_push_a_story_off_the_news_pages(DatabaseKind kind) =>
        GatewayOnDatabase.Run(kind, gateway, async host =>
        {
            var network = await SmallNetwork.Start(host);
            var owner = network.Centre;
            var title = host.UniqueName("Nytt kjøkken");
            var story = await host.Operator.Post(
                "/v1/updates",
                ExampleItems.Update(
                    owner,
                    title,
                    body: "Velkommen.",
                    networks: [network.Id],
                    topics: ["hope"],
                    publish: true
                )
            );
            var year = story.IsStatus(201).Text("published")[..4];
            var dinners = await Task.WhenAll(
                Enumerable.Range(0, 21).Select(_ => AnnounceDinner(host, owner, network: network.Id))
            );
            using var reader = await Visitor.SignInAt(host, owner);
            string[] pages =
            [
                "/",
                "/nyheter",
                "/nyheter?tema=hope",
                $"/nyheter?ar={year}",
                $"/nyheter?senter={owner}",
                $"/nyheter?nettverk={network.Id}",
                $"/sentre/{owner}",
                $"/nettverk/{network.Id}",
                $"/desk/{owner}/nettverk/{network.Id}",
                $"/desk/{owner}/saker",
            ];

            foreach (var page in pages)
            {
                await reader.Open(page);
                Assert.True(reader.Text.Contains(title, StringComparison.Ordinal), page);
                Assert.All(dinners, it => Assert.Null(reader.Page.QuerySelector($"a[href*='{it.Update}']")));
            }

            await reader.Open($"/nyheter?senter={owner}");
            Assert.Null(reader.Page.QuerySelector("a[rel=next]"));
            Assert.Equal(22, (await host.Public.Get($"/v1/feeds/centres/{owner}?limit=50")).Items.Count());
        });

    [Theory, OnDatabases]
    public Task news_outputs_reference_an_activity_only_while_the_activity_is_listed(DatabaseKind kind) =>
        GatewayOnDatabase.Run(kind, gateway, async host =>
        {
            var owner = await host.CreateCentre();
            var (activity, update) = await AnnounceDinner(host, owner);
            var outputs = Outputs(owner, update);
            Assert.Equal(activity, (await host.Public.Get($"/v1/updates/{update}")).Text("activity"));
            Assert.Equal(outputs, await Naming(activity, host.Public, outputs));

            await Unlist(host, activity, update);
            Assert.Empty(await Naming(activity, host.Public, outputs));
            Assert.Empty(await Naming(activity, host.Operator, outputs));

            await host.Operator.Patch($"/v1/activities/{activity}", new { listed = true }, IfMatch.Any).IsStatus(200);
            outputs = Outputs(owner, await WaitForUpdate(host, ActivityAnnouncement.IdFor(new(activity), 1).Value));
            Assert.Equal(outputs, await Naming(activity, host.Public, outputs));
        });

    [Theory, OnDatabases]
    public Task news_outputs_reference_a_joint_text_and_the_news_page_lists_its_announcement(DatabaseKind kind) =>
        GatewayOnDatabase.Run(kind, gateway, async host =>
        {
            var owner = await host.CreateCentre();
            var (text, update) = await AnnounceOpEd(host, owner, signer: owner);

            Assert.Equal(text, (await host.Public.Get($"/v1/updates/{update}")).Text("consultation"));
            Assert.Equal(Outputs(owner, update), await Naming(text, host.Public, Outputs(owner, update)));
            using var reader = await Visitor.SignInAt(host, owner);
            await reader.Open($"/nyheter?senter={owner}");
            await reader.Follow("Kronikk: Ettervern");
            reader.Shows("fire uker");
        });

    private static string[] Outputs(string owner, string update) =>
        [
            $"/v1/updates/{update}",
            $"/v1/updates?owner={owner}",
            $"/v1/feeds/centres/{owner}",
            "/v1/wall",
            $"/feeds/centres/{owner}.atom",
            $"/feeds/centres/{owner}.rss",
            $"/feeds/centres/{owner}.json",
            $"/v1/feeds/all?centre={owner}",
            $"/feeds/all.json?centre={owner}",
        ];

    private static async Task<string[]> Naming(string source, Client reader, string[] outputs)
    {
        var replies = await Task.WhenAll(outputs.Select(it => reader.Get(it)));
        var bodies = Array.ConvertAll(replies, it => Encoding.UTF8.GetString(it.Body));
        return [.. outputs.Where((_, index) => bodies[index].Contains(source, StringComparison.Ordinal))];
    }
}
