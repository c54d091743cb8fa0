using System.Text;
using NetworkBackend.Tests.Feeds.Syndication;

namespace NetworkBackend.Tests.Selections;

[Collection("gateway")]
public sealed class KeepingAnAddress(RunningGateway gateway)
{
    [Fact]
    public async Task an_old_region_name_still_selects_the_renamed_region_until_a_centre_reuses_the_name()
    {
        var centre = await gateway.CreateCentre();
        var region = gateway.UniqueName("Ødemark");
        await RunningGateway.PublishUpdate(gateway.Operator, centre);
        await FollowingASelection.CreateOffering(gateway.Operator, centre, "tur");
        await Move(centre, region);
        await Move(centre, $"Nye {region}");
        await Move(centre, $"Store {region}");

        foreach (
            var list in new[]
            {
                "/feeds/all.rss",
                "/feeds/activities.rss",
                "/calendars/agenda.ics",
                "/v1/updates",
                "/v1/offerings",
            }
        )
        {
            Assert.Contains(centre, await Text($"{list}?region={region.ToLowerInvariant()}"), StringComparison.Ordinal);
        }

        await Move(await gateway.CreateCentre(), region);
        Assert.Empty((await gateway.Public.Get($"/v1/updates?region={region}")).Items);
    }

    [Fact]
    public async Task the_feeds_of_a_closed_centre_name_its_open_successor_until_the_centre_reopens()
    {
        string[] centres = [await gateway.CreateCentre(), await gateway.CreateCentre(), await gateway.CreateCentre()];
        var old = centres[0];
        await RunningGateway.PublishUpdate(gateway.Operator, old);
        foreach (var (centre, successor) in centres.Zip(centres[1..]))
        {
            await gateway.Operator.Post($"/v1/centres/{centre}/close", new { successor }, IfMatch.Any).IsStatus(200);
        }

        foreach (var format in new[] { "rss", "atom", "json", "html" })
        {
            foreach (
                var feed in new[]
                {
                    $"centres/{old}.{format}",
                    $"all.{format}?centre={old}",
                    $"activities.{format}?centre={old}",
                }
            )
            {
                Assert.Contains($"{centres[2]} i stedet", await Text($"/feeds/{feed}"), StringComparison.Ordinal);
            }
        }

        var atom = await gateway.Public.Get($"/feeds/centres/{old}.atom");
        Assert.Empty(
            FeedRules.BrokenByAtom(
                atom.Body,
                $"{gateway.Public.Http.BaseAddress}feeds/centres/{old}.atom",
                atom.Header("Content-Type")
            )
        );
        Assert.Single((await gateway.Public.Get($"/v1/feeds/centres/{old}")).Items);
        await Text($"/calendars/centres/{old}.ics");
        await Text($"/calendars/centres/{old}/offerings.ics");
        await Text($"/calendars/agenda.ics?centre={old}");
        await Text($"/v1/doors?centre={old}");
        await Text($"/nyheter?senter={old}");
        await Text($"/tilbud?senter={old}");

        await gateway.Operator.Post($"/v1/centres/{old}/reopen", null, IfMatch.Any);
        Assert.Single((await gateway.Public.Get($"/feeds/centres/{old}.json")).Items);
    }

    [Fact]
    public async Task feed_and_calendar_urls_still_work_after_a_network_is_renamed_and_closed()
    {
        var network = await gateway.CreateNetwork();
        var ended = new
        {
            name = $"Tidligere {network}",
            from = "2020-01-01",
            to = "2020-12-31",
        };
        await gateway.Operator.Patch($"/v1/networks/{network}", ended, IfMatch.Any).IsStatus(200);

        foreach (
            var address in new[]
            {
                $"/feeds/networks/{network}.rss",
                $"/feeds/all.rss?network={network}",
                $"/calendars/networks/{network}.ics",
            }
        )
        {
            Assert.Contains(ended.name, await Text(address), StringComparison.Ordinal);
        }
    }

    private async Task Move(string centre, string region) =>
        await gateway.Operator.Patch($"/v1/centres/{centre}", new { region }, IfMatch.Any).IsStatus(200);

    private async Task<string> Text(string address) =>
        Encoding.UTF8.GetString((await gateway.Public.Get(address)).IsStatus(200).Body);
}
