using System.Text;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Updates;
using static NetworkBackend.Tests.Feeds.Syndication.FeedRules;

namespace NetworkBackend.Tests.Feeds.Syndication;

/// <summary>Entries that left a feed, and those that returned to it.</summary>
public partial class ReadingFeedFiles
{
    [Fact]
    public async Task a_withdrawn_update_becomes_a_tombstone_and_its_text_leaves_every_format()
    {
        var centre = await gateway.CreateCentre();
        var update = await RunningGateway.PublishUpdate(gateway.Operator, centre, "Hemmelig");
        var id = $"tag:recoveryknutepunkt.no,2018:updates/{update.Text("id")}";
        await GetOk($"/feeds/centres/{centre}.rss");
        await Withdraw(update);
        var atom = Parse((await GetOk($"/feeds/centres/{centre}.atom")).Body);
        Assert.Empty(atom.Descendants(Atom + "entry"));
        Assert.Equal(id, atom.Descendants(Tombstones + "deleted-entry").Single().Attribute("ref")!.Value);
        Assert.Empty(Parse((await GetOk($"/feeds/centres/{centre}.rss")).Body).Descendants("item"));
        var json = await GetOk($"/feeds/centres/{centre}.json");
        Assert.Empty(json.Items);
        Assert.Equal(id, json.Json.GetProperty("_network").GetProperty("deleted")[0].GetProperty("id").GetString());
        Assert.All(
            await Task.WhenAll(
                new[] { "atom", "rss", "json", "html" }.Select(it => GetOk($"/feeds/centres/{centre}.{it}"))
            ),
            it => Assert.DoesNotContain("Hemmelig", Encoding.UTF8.GetString(it.Body))
        );
        await gateway.Public.Get($"/updates/{update.Text("id")}.html").IsProblem(410, "update.withdrawn");
    }

    /// <summary>RFC 6721, section 3: readers pass over an entry that is no newer than its tombstone.</summary>
    [Fact]
    public async Task a_returning_entry_is_dated_after_its_tombstone()
    {
        var (owner, other) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        var update = await PublishJointUpdate(owner, other, "Sammen", "");
        var first = Entries(await GetOk($"/feeds/centres/{other}.atom")).Single();
        Assert.Equal(first.Element(Atom + "published")!.Value, first.Element(Atom + "updated")!.Value);
        await gateway
            .Operator.Post($"/v1/updates/{update}/consents/{other}", new { answer = "withdraw" })
            .IsStatus(200);
        var tombstone = Parse((await GetOk($"/feeds/centres/{other}.atom")).Body)
            .Descendants(Tombstones + "deleted-entry")
            .Single();
        Assert.Equal(
            $"tag:recoveryknutepunkt.no,2018:feeds/centres/{owner}",
            tombstone.Element(Atom + "source")!.Element(Atom + "id")!.Value
        );
        var gone = tombstone.Attribute("when")!.Value;
        await gateway.Operator.Post($"/v1/updates/{update}/consents/{other}", new { answer = "accept" }).IsStatus(200);
        var back = Entries(await GetOk($"/feeds/centres/{other}.atom")).Single().Element(Atom + "updated")!.Value;
        Assert.True(TimeOf(back) > TimeOf(gone), $"{back} is not after {gone}");
        Assert.Equal(
            first.Element(Atom + "published")!.Value,
            Entries(await GetOk($"/feeds/centres/{other}.atom")).Single().Element(Atom + "published")!.Value
        );
    }

    /// <summary>
    /// What was published elsewhere years before keeps its place further down in the feed, and is newer than its
    /// tombstone all the same.
    /// </summary>
    [Fact]
    public async Task a_returning_backdated_entry_keeps_its_position_and_is_dated_after_its_tombstone()
    {
        var (owner, other) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        UpdateId id = new($"upd-back{owner.Replace("-", "", StringComparison.Ordinal)}");
        var story = gateway.Services.GetRequiredService<IGrainFactory>().Update(id);
        UpdateDraft draft = new(
            new OrganisationId(owner),
            new([new("nb", "Gammelt", "")], [], [], []),
            [new OrganisationId(other)],
            new DateTimeOffset(2019, 5, 17, 12, 0, 0, TimeSpan.Zero)
        );
        await story.CreateDraft(new(Caller.System, $"{id}-1", "1"), draft, default).Succeeds();
        await story.Publish(new(Caller.System, $"{id}-2", "2"), default).Succeeds();
        foreach (var answer in new[] { "accept", "withdraw" })
        {
            await gateway.Operator.Post($"/v1/updates/{id}/consents/{other}", new { answer }).IsStatus(200);
        }

        var gone = Parse((await GetOk($"/feeds/centres/{other}.atom")).Body)
            .Descendants(Tombstones + "deleted-entry")
            .Single()
            .Attribute("when")!
            .Value;
        await RunningGateway.PublishUpdate(gateway.Operator, other, "Nytt");
        await gateway.Operator.Post($"/v1/updates/{id}/consents/{other}", new { answer = "accept" }).IsStatus(200);
        var entries = Entries(await GetOk($"/feeds/centres/{other}.atom")).ToArray();
        Assert.Equal(["Nytt", "Gammelt"], entries.Select(it => it.Element(Atom + "title")!.Value));
        var back = entries[1].Element(Atom + "updated")!.Value;
        Assert.True(TimeOf(back) > TimeOf(gone), $"{back} is not after {gone}");
        Assert.StartsWith("2019-05-17", entries[1].Element(Atom + "published")!.Value, StringComparison.Ordinal);
    }

    [Fact]
    public async Task a_withdrawal_advances_the_last_modified_of_a_filtered_feed()
    {
        var centre = await gateway.CreateCentre();
        var update = await RunningGateway.PublishUpdate(gateway.Operator, centre, "Bort", ["hope"]);
        var path = $"/feeds/centres/{centre}.atom?topic=hope";
        var since = "";
        await Waiting.Until(async () =>
        {
            since = (await GetOk(path)).Header("Last-Modified")!;
            return (await gateway.Public.Get(path, ("If-Modified-Since", since))).Status == 304;
        });
        await Withdraw(update);
        var after = await gateway.Public.Get(path, ("If-Modified-Since", since));
        Assert.Equal(200, after.Status);
        Assert.Empty(Entries(after));
    }

    [Fact]
    public async Task the_page_of_a_fully_redacted_update_gets_410()
    {
        var update = await RunningGateway.PublishUpdate(gateway.Operator, await gateway.CreateCentre(), "Hemmelig");
        var path = $"/v1/updates/{update.Text("id")}/redactions";
        Assert.Equal(
            200,
            (
                await gateway.Operator.Post(
                    path,
                    new { revision = 1, reason = "Persondata" },
                    ("If-Match", update.Tag!)
                )
            ).Status
        );
        await gateway.Public.Get($"/updates/{update.Text("id")}.html").IsProblem(410, "update.no_text_left");
    }
}
