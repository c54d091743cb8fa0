using Microsoft.Extensions.DependencyInjection;

namespace NetworkBackend.Tests.Sources;

/// <summary>The same news from a source and from the centre itself is one piece of news.</summary>
[Trait("Size", "rest")]
public sealed class FindingDuplicateNews(RunningGateway gateway) : NewsFromSources(gateway)
{
    [Fact]
    public async Task an_item_that_duplicates_the_centres_own_update_is_not_imported()
    {
        var own = await PublishOwnUpdate("Kafé på torsdag", Story);
        var health = await PollSource(await RegisterSource(Feed(Item("1", "Kafé", $"{Story} 🎶"))));
        Assert.Equal(0, health.Json.GetProperty("itemsNew").GetInt32());
        Assert.Equal([own], await ReadFeedUpdateIds());
    }

    [Fact]
    public async Task an_imported_update_is_merged_into_the_centres_later_duplicate()
    {
        var source = await RegisterSource(Feed(Item("1", "Kafé", Story)));
        await PollSource(source);
        var imported = Assert.Single(await ReadFeedUpdateIds());
        var own = await PublishOwnUpdate("Kafé på torsdag", Story);
        await PollSource(source);
        Assert.Equal([own], await ReadFeedUpdateIds());
        var pointer = await Gateway.Public.Get($"/v1/updates/{imported}");
        Assert.Equal(("merged", own), (pointer.Text("state"), pointer.Text("mergedInto")));
        Assert.Equal(0, pointer.Json.GetProperty("texts").GetArrayLength());
        Assert.Empty((await Gateway.Public.Get($"/v1/updates/{imported}/revisions")).Items);
        await Gateway.Public.Get($"/v1/updates/{imported}/revisions/1").IsProblem(404, "update.no_revision");
        Assert.Single((await Editor.Get($"/v1/updates/{imported}/revisions")).Items);
        var page = await Gateway.Public.Get($"/updates/{imported}.html?lang=nn");
        Assert.Equal((302, $"/nyheter/{own}?lang=nn"), (page.Status, page.Header("Location")));
        var rss = await Gateway.Public.Http.GetStringAsync($"/feeds/centres/{Centre}.rss");
        Assert.Equal(2, rss.Split("<item>").Length); // the centre's own one alone
        Assert.Contains(
            $"\"merged_into\":\"{own}\"",
            await Gateway.Public.Http.GetStringAsync($"/feeds/centres/{Centre}.json"),
            StringComparison.Ordinal
        );
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task an_item_with_one_other_word_is_published_and_proposed_for_merging(bool isImportedFirst)
    {
        var source = await RegisterSource(Feed(Item("1", "Kafé", $"{Story} Det blir ikke noe av.")));
        if (isImportedFirst)
        {
            await PollSource(source);
        }

        await PublishOwnUpdate("Kafé", $"{Story} Det blir noe av.");
        await PollSource(source);

        await AssertShownOnce("Kafé", "Kafé");
        Assert.Single((await Editor.Get($"/v1/centres/{Centre}/merge-proposals")).Items);
    }

    [Fact]
    public async Task a_mirrored_post_with_one_other_word_is_published()
    {
        await PublishOwnUpdate("Kafé", $"{Story} Det blir noe av.");
        var post = new { texts = ExampleItems.InBokmal("Kafé", $"{Story} Det blir ikke noe av.") };

        await Editor.Put($"/v1/external-updates/{Centre}/1", post).IsStatus(201);

        await AssertShownOnce("Kafé", "Kafé");
    }

    [Theory]
    [InlineData("source", false, $"{Story} Kari synger.", true), InlineData("mirror", false, $"Hei! {Story}", true)]
    [InlineData("source", true, $"{Story} Kari synger.", true), InlineData("source", false, "Dugnad i hagen.", false)]
    public async Task a_new_post_like_a_removed_one_is_published_and_staff_are_asked(
        string way,
        bool isErased,
        string text,
        bool asks
    )
    {
        await PollSource(await RegisterSource(Feed(Item("1", "Kafé", Story))));
        var path = $"/v1/updates/{Assert.Single(await ReadFeedUpdateIds())}";
        await Editor.Post($"{path}/withdraw", new { reason = "Etter ønske" }, IfMatch.Any).IsStatus(200);
        if (isErased)
        {
            await Editor.Post($"{path}/redactions", new { revision = 1, reason = "Et navn" }).IsStatus(200);
        }

        if (way == "source")
        {
            await PollSource(await RegisterSource(Feed(Item("2", "Nytt", text)), "/other"));
        }
        else
        {
            var post = new { texts = ExampleItems.InBokmal("Nytt", text) };
            await Editor.Put($"/v1/external-updates/{Centre}/1", post).IsStatus(201);
        }

        await AssertShownOnce("Nytt");
        var tasks = await Editor.Get($"/v1/centres/{Centre}/waiting");
        Assert.Equal(asks, tasks.Items.Any(it => it.GetProperty("type").ValueEquals("update.similar")));
    }

    [Theory, InlineData(0, false, 1), InlineData(0, true, 2), InlineData(2, false, 2)]
    public async Task an_item_without_id_or_url_replaces_only_the_missing_item_with_its_time(
        int hoursLater,
        bool isFirstListed,
        int count
    )
    {
        var first = GivenFeeds.Item("Gruppe", $"{Story} For menn.", $"<pubDate>{yesterday:R}</pubDate>");
        var later = yesterday.AddHours(hoursLater);
        var second = GivenFeeds.Item("Gruppe", $"{Story} For kvinner.", $"<pubDate>{later:R}</pubDate>");
        var source = await RegisterSource(Feed(first));
        await PollSource(source);

        Serve(Feed(isFirstListed ? first + second : second));
        await PollSource(source);

        var updates = await Task.WhenAll((await ReadFeedUpdateIds()).Select(it => Editor.Get($"/v1/updates/{it}")));
        Assert.Equal(count, updates.Length);
        Assert.Single(updates, it => Body(it).EndsWith("For kvinner.", StringComparison.Ordinal));
    }

    [Fact]
    public async Task redacting_an_imported_update_hides_its_original_link()
    {
        await PollSource(await RegisterSource(Feed(Item("1", "Kafé", Story))));
        var imported = Assert.Single(await ReadFeedUpdateIds());
        Assert.True(
            (await Gateway.Public.Get($"/v1/updates/{imported}"))
                .Json.GetProperty("imported")
                .TryGetProperty("link", out _)
        );

        await Editor.Post($"/v1/updates/{imported}/redactions", new { revision = 1, reason = "Et navn" }).IsStatus(200);

        var left = (await Gateway.Public.Get($"/v1/updates/{imported}")).Json.GetProperty("imported");
        Assert.True(
            !left.TryGetProperty("link", out var link) || link.ValueKind == System.Text.Json.JsonValueKind.Null
        );
    }

    [Fact]
    public async Task a_possible_duplicate_becomes_a_merge_proposal_for_staff()
    {
        var own = await PublishOwnUpdate(
            "Verdensdagen for psykisk helse",
            "Vårres står på stand på Nidaros DPS 10. oktober. Kom innom for vafler og en prat."
        );
        var source = await RegisterSource(Varres());
        await PollSource(source);
        var proposal = Assert.Single((await Editor.Get($"/v1/centres/{Centre}/merge-proposals")).Items);
        var imported = proposal.GetProperty("update").GetString()!;
        Assert.Equal(own, proposal.GetProperty("into").GetString());
        Assert.Equal(2, (await ReadFeedUpdateIds()).Count);
        Assert.Contains((await Editor.Get($"/v1/centres/{Centre}/notices")).Items, json =>
            json.GetProperty("type").GetString() == "source.merge_proposed"
            && json.GetProperty("update").GetString() == imported
        );

        var update = await Editor.Get($"/v1/updates/{imported}");
        var merged = await Editor.Post($"/v1/updates/{imported}/merge", new { into = own }, ("If-Match", update.Tag!));
        Assert.Equal((200, "merged"), (merged.Status, merged.Text("state")));
        Assert.Equal([own], await ReadFeedUpdateIds());
        Assert.Empty((await Editor.Get($"/v1/centres/{Centre}/merge-proposals")).Items);
        Assert.Contains((await Gateway.Public.Get("/v1/changes?types=update.merged&limit=100")).Items, it =>
            it.GetProperty("id").GetString() == imported && it.GetProperty("deleted").GetBoolean()
        );
    }

    [Fact]
    public async Task a_dismissed_merge_proposal_is_not_proposed_again()
    {
        var own = await PublishOwnUpdate(
            "Verdensdagen for psykisk helse",
            "Vårres står på stand på Nidaros DPS 10. oktober. Kom innom for vafler og en prat."
        );
        var source = await RegisterSource(Varres());
        await PollSource(source);
        var imported = Assert
            .Single((await Editor.Get($"/v1/centres/{Centre}/merge-proposals")).Items)
            .GetProperty("update")
            .GetString();
        await Editor.Delete($"/v1/centres/{Centre}/merge-proposals/{imported}/{own}").IsStatus(204);
        await Editor
            .Delete($"/v1/centres/{Centre}/merge-proposals/{own}/{imported}")
            .IsProblem(404, "proposal.not_found");
        await PollSource(source);
        Assert.Empty((await Editor.Get($"/v1/centres/{Centre}/merge-proposals")).Items);
        Assert.Equal(2, (await ReadFeedUpdateIds()).Count);
    }

    [Fact]
    public async Task merging_is_refused_for_a_native_update_or_into_another_centres_update()
    {
        var (one, other) = (await PublishOwnUpdate("En", "Den ene."), await PublishOwnUpdate("To", "Den andre."));
        var update = await Editor.Get($"/v1/updates/{one}");
        await Editor
            .Post($"/v1/updates/{one}/merge", new { into = other }, ("If-Match", update.Tag!))
            .IsProblem(409, "update.not_imported");
        await PollSource(await RegisterSource(Feed(Item("1", "Kafé", Story))));
        var imported = await Editor.Get(
            $"/v1/updates/{(await ReadFeedUpdateIds()).Single(it => it != one && it != other)}"
        );
        var foreign = await RunningGateway.PublishUpdate(
            await Gateway.IssueKeyFor(await Gateway.CreateCentre() is var centre ? centre : "", "editor"),
            centre
        );
        await Editor
            .Post(
                $"/v1/updates/{imported.Text("id")}/merge",
                new { into = foreign.Text("id") },
                ("If-Match", imported.Tag!)
            )
            .IsProblem(422, "update.no_twin");
    }
}
