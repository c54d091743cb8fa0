using Microsoft.Extensions.DependencyInjection;

namespace NetworkBackend.Tests.Sources;

/// <summary>Items of a source become updates of the centre, and follow their source.</summary>
[Trait("Size", "rest")]
public sealed class TakingNewsFromElsewhere(RunningGateway gateway) : NewsFromSources(gateway)
{
    [Fact]
    public async Task a_feed_item_becomes_an_update_with_its_source_link_and_publication_time()
    {
        var source = await RegisterSource(Feed(Item("1", "Kafé på torsdag", Story)));
        var health = await PollSource(source);
        Assert.Equal(
            ("healthy", "rss-2.0", 1, 1),
            (
                health.Text("state"),
                health.Text("format"),
                health.Json.GetProperty("itemsSeen").GetInt32(),
                health.Json.GetProperty("itemsNew").GetInt32()
            )
        );
        var update = await Gateway.Public.Get($"/v1/updates/{Assert.Single(await ReadFeedUpdateIds())}");
        Assert.Equal(
            ("published", "imported", "Kafé på torsdag"),
            (
                update.Text("state"),
                update.Text("origin"),
                update.Json.GetProperty("texts")[0].GetProperty("title").GetString()
            )
        );
        Assert.Equal(
            (source, "https://example.org/1"),
            (
                update.Json.GetProperty("imported").GetProperty("source").GetString(),
                update.Json.GetProperty("imported").GetProperty("link").GetString()
            )
        );
        Assert.Equal(
            yesterday.AddTicks(-(yesterday.Ticks % TimeSpan.TicksPerSecond)),
            update.Json.GetProperty("published").GetDateTimeOffset()
        );
    }

    [Fact]
    public async Task a_new_excerpt_is_marked_and_one_from_an_earlier_release_is_neither_doubled_nor_revised()
    {
        var earlier = Item("1", "Kafé på torsdag", $"{Story} […]");
        var source = await RegisterSource(Feed(earlier + Item("2", "Tur", "Turen er gratis for alle [&#8230;]")));
        await ImportAsEarlierRelease(source, Feed(earlier), Story);

        await PollSource(source);

        await AssertShownOnce("Kafé på torsdag", "Tur");
        var items = (await Gateway.Public.Get($"/feeds/centres/{Centre}.json")).Items;
        Assert.Contains(
            "<p>Turen er gratis for alle […]</p>\n",
            items.Select(it => $"{it.GetProperty("content_html")}")
        );
    }

    [Fact]
    public async Task an_item_is_imported_once_across_polls_tracking_parameters_and_sources()
    {
        var source = await RegisterSource(Feed(Item("1", "Kafé på torsdag", Story)));
        await PollSource(source);
        Serve(Feed(Item("1", "Kafé på torsdag", Story) + Item("1?utm_source=x", "Kafé på torsdag", Story)));
        await PollSource(source);
        var other = await RegisterSource(Feed(Item("a", "Kafé!", $"{Story} 🎶")), "/other");
        await PollSource(other);
        Assert.Single(await ReadFeedUpdateIds());
    }

    [Fact]
    public async Task items_with_the_same_body_but_distinct_ids_are_each_imported_once()
    {
        string[] titles = ["Yoga for alle", "Korøvelse", "Malekurs med Ada"];
        string Items(string path) =>
            string.Concat(
                titles.Select((it, i) => Named($"{path}{i}", $"{path}{i}", it, "Meld deg på i resepsjonen."))
            );
        var (one, other) = (await RegisterSource(Feed("")), await RegisterSource(Feed(""), "/one-page"));
        for (var i = 0; i < 3; i++)
        {
            Serve(Feed($"{Items("sak-")}<!-- {i} -->"));
            Assert.Empty((await PollSource(one)).Json.GetProperty("dropped").EnumerateArray());
        }

        await AssertShownOnce(titles);
        Serve(Feed(Items("sak-")), "/one-page"); // the same again by another feed
        Assert.Equal(
            Enumerable.Repeat("item.from_another_source", 3),
            (await PollSource(other))
                .Json.GetProperty("dropped")
                .EnumerateArray()
                .Select(it => it.GetProperty("code").GetString())
        );
        await AssertShownOnce(titles);
    }

    [Fact]
    public async Task weekly_items_with_the_same_title_and_link_each_become_an_update()
    {
        var source = await RegisterSource(Feed(""));
        foreach (var week in new[] { 41, 42, 43 })
        {
            var item = Named($"program-{week}", "ukens-program", "Ukens program", "Se hva som skjer hos oss.");
            Serve(
                Feed(
                    item.Replace($"{yesterday:R}", $"{yesterday.AddDays((week - 43) * 7):R}", StringComparison.Ordinal)
                )
            );
            var health = (await PollSource(source)).Json;
            Assert.True(health.GetProperty("itemsNew").GetInt32() == 1, $"{week}: {health}");
        }

        await AssertShownOnce("Ukens program", "Ukens program", "Ukens program");
    }

    [Fact]
    public async Task an_item_is_no_duplicate_of_the_centres_own_update_for_another_date()
    {
        await PublishOwnUpdate("Kafékveld tirsdag 22. desember", Story);
        var health = await PollSource(
            await RegisterSource(
                Feed(
                    Item("1", "Kafékveld tirsdag 29. desember", Story)
                        + Item("2", "Kafékveld tirsdag 22. desember", Story)
                )
            )
        );
        Assert.Equal(
            ["item.said_here"],
            health.Json.GetProperty("dropped").EnumerateArray().Select(it => it.GetProperty("code").GetString())
        );
        await AssertShownOnce("Kafékveld tirsdag 22. desember", "Kafékveld tirsdag 29. desember");
    }

    [Fact]
    public async Task items_imported_by_an_earlier_release_are_recognised_and_revised_only_if_changed()
    {
        var items =
            Named("1", "1", "Kafé", "<b>Pris:</b>50 kr. Se www.example.org, eller ring <a href=\"tel:116123\">oss</a>.")
            + Named("2", "2", "Tur", "Vi går kl. 10.");
        var source = await RegisterSource(Feed(items));
        await ImportAsEarlierRelease(
            source,
            Feed(items),
            "**Pris:**50 kr. Se \\www.example.org, eller ring oss.",
            "Vi går kl. 10."
        );
        foreach (
            var next in new[]
            {
                items,
                $"{items}<!-- bygd på nytt -->",
                items.Replace("kl. 10", "kl. 11", StringComparison.Ordinal),
            }
        )
        {
            Serve(Feed(next));
            Assert.Equal(0, (await PollSource(source)).Json.GetProperty("itemsNew").GetInt32());
        }

        var updates = await Task.WhenAll((await ReadFeedUpdateIds()).Select(it => Editor.Get($"/v1/updates/{it}")));
        Assert.Equal(
            [("Kafé", 1), ("Tur", 2)],
            updates
                .Select(reply =>
                    (
                        reply.Json.GetProperty("texts")[0].GetProperty("title").GetString()!,
                        reply.Json.GetProperty("revision").GetInt32()
                    )
                )
                .Order()
        );
    }

    [Fact]
    public async Task an_imported_update_follows_its_source_until_staff_edit_the_update()
    {
        var source = await RegisterSource(Feed(Item("1", "Kafé", "Vi har åpent.")));
        await PollSource(source);
        var id = Assert.Single(await ReadFeedUpdateIds());
        Serve(Feed(Item("1", "Kafé", "Vi har dessverre stengt.")));
        await PollSource(source);
        var revised = await Editor.Get($"/v1/updates/{id}");
        Assert.Equal((2, "Vi har dessverre stengt."), (revised.Json.GetProperty("revision").GetInt32(), Body(revised)));

        await Editor
            .Patch(
                $"/v1/updates/{id}",
                new { texts = ExampleItems.InBokmal("Kafé", "Vi flytter.") },
                ("If-Match", revised.Tag!)
            )
            .IsStatus(200);
        Serve(Feed(Item("1", "Kafé", "Vi har åpent igjen.")));
        await PollSource(source);
        Assert.Equal("Vi flytter.", Body(await Editor.Get($"/v1/updates/{id}")));
    }

    [Fact]
    public async Task an_item_in_two_sources_follows_the_first_source_until_that_source_is_removed()
    {
        var (one, other) = (
            await RegisterSource(Feed(Item("1", "Kafé", Story))),
            await RegisterSource(Feed(Item("1", "Kafé – les mer", Story)), "/other")
        );
        for (var i = 0; i < 3; i++)
        {
            Serve(Feed($"{Item("1", "Kafé", Story)}<!-- {i} -->"));
            Serve(Feed($"{Item("1", "Kafé – les mer", Story)}<!-- {i} -->"), "/other");
            await PollSource(one);
            await PollSource(other);
        }

        var id = Assert.Single(await ReadFeedUpdateIds());
        var update = await Editor.Get($"/v1/updates/{id}");
        Assert.Equal(
            (1, "Kafé"),
            (
                update.Json.GetProperty("revision").GetInt32(),
                update.Json.GetProperty("texts")[0].GetProperty("title").GetString()
            )
        );

        await Editor.Delete($"/v1/sources/{one}").IsStatus(204);
        Serve(Feed(Item("1", "Kafé på fredag", Story)), "/other");
        await PollSource(other);
        update = await Editor.Get($"/v1/updates/{id}");
        Assert.Equal(
            (2, "Kafé på fredag"),
            (
                update.Json.GetProperty("revision").GetInt32(),
                update.Json.GetProperty("texts")[0].GetProperty("title").GetString()
            )
        );
        Assert.Equal(other, update.Json.GetProperty("imported").GetProperty("source").GetString());

        await Editor.Delete($"/v1/sources/{other}").IsStatus(204);
        var third = await RegisterSource(Feed(Item("1", "Kafé på lørdag", Story)), "/third");
        await PollSource(third);
        update = await Editor.Get($"/v1/updates/{id}");
        Assert.Equal(
            (3, third),
            (
                update.Json.GetProperty("revision").GetInt32(),
                update.Json.GetProperty("imported").GetProperty("source").GetString()
            )
        );
    }

    [Fact]
    public async Task feeds_mark_an_imported_update_and_link_to_its_original()
    {
        var source = await RegisterSource(Feed(Item("1", "Kafé", "Vi har åpent.")));
        await PollSource(source);
        await RunningGateway.PublishUpdate(Editor, Centre, "Vårt eget");
        var page = await Gateway.Public.Get($"/v1/feeds/centres/{Centre}");
        Assert.Equal(["native", "imported"], page.Items.Select(it => it.GetProperty("origin").GetString()));
        var atom = await Gateway.Public.Http.GetStringAsync($"/feeds/centres/{Centre}.atom");
        var rss = await Gateway.Public.Http.GetStringAsync($"/feeds/centres/{Centre}.rss");
        foreach (
            var (shown, words) in new[]
            {
                ($"/feeds/centres/{Centre}.html", "Hentet utenfra:"),
                ($"/updates/{page.Items.Last().GetProperty("update").GetString()}.html", "Først publisert hos"),
            }
        )
        {
            Assert.Single(
                (await Gateway.Public.Http.GetStringAsync(shown))
                    .Split($"{words} <a rel=\"external\" href=\"https://example.org/1\">example.org</a>")
                    .Skip(1)
            );
        }

        using var json = System.Text.Json.JsonDocument.Parse(
            await Gateway.Public.Http.GetStringAsync($"/feeds/centres/{Centre}.json")
        );
        Assert.Single(atom.Split("<link rel=\"via\" href=\"https://example.org/1\"").Skip(1));
        Assert.Single(rss.Split("<atom:link rel=\"via\" href=\"https://example.org/1\"").Skip(1));
        Assert.Equal(
            [("native", null), ("imported", "https://example.org/1")],
            json.RootElement.GetProperty("items")
                .EnumerateArray()
                .Select(element =>
                    (
                        element.GetProperty("_network").GetProperty("origin").GetString()!,
                        element.TryGetProperty("external_url", out var link) ? link.GetString() : null
                    )
                )
        );
    }

    [Fact]
    public async Task imported_updates_are_ordered_by_their_original_publication_time()
    {
        var own = await PublishOwnUpdate("Vårt eget", "Det kom i dag.");
        await PollSource(
            await RegisterSource(
                Feed(
                    string.Concat(
                        Old("c", "2024-06-01"),
                        Old("a", "2024-02-01"),
                        Old("b", "2024-02-01"),
                        Item("1", "Kafé på torsdag", Story)
                    )
                )
            )
        );
        string[] expected = ["Kafé på torsdag", "Vårt eget", "Saken c", "Saken b", "Saken a"];
        foreach (var limit in new[] { 1, 2, 3, 100 })
        {
            Assert.Equal(
                expected,
                (await ReadAllPages($"/v1/feeds/centres/{Centre}?limit={limit}", "next")).Select(it =>
                    it.GetProperty("title").GetString()
                )
            );
            Assert.Equal(
                expected,
                (await ReadAllPages($"/feeds/centres/{Centre}.json?limit={limit}", "next_url")).Select(it =>
                    it.GetProperty("title").GetString()
                )
            );
            Assert.Equal(
                expected,
                (await ReadAllPages($"/feeds/all.json?centre={Centre}&limit={limit}", "next_url")).Select(it =>
                    it.GetProperty("title").GetString()
                )
            );
        }

        var wall = (await Gateway.Public.Get("/v1/wall"))
            .Json.GetProperty("centres")
            .EnumerateArray()
            .Single(it => it.GetProperty("id").GetString() == Centre);
        Assert.Equal(
            (own, 0),
            (wall.GetProperty("newest").GetProperty("update").GetString(), wall.GetProperty("silentDays").GetInt32())
        );
    }

    [Fact]
    public async Task an_imported_update_follows_a_source_text_that_changes_and_changes_back()
    {
        var source = await RegisterSource(Feed(Item("1", "Kafé", "Åpent.")));
        foreach (var body in (string[])["Åpent.", "Stengt.", "Åpent."])
        {
            Serve(Feed(Item("1", "Kafé", body)));
            await PollSource(source);
            Assert.Equal(body, Body(await Editor.Get($"/v1/updates/{Assert.Single(await ReadFeedUpdateIds())}")));
        }
    }

    [Fact]
    public async Task an_item_missing_from_its_source_stays_and_a_withdrawn_item_is_never_reimported()
    {
        var source = await RegisterSource(Feed(Item("1", "Kafé", Story)));
        await PollSource(source);
        var id = Assert.Single(await ReadFeedUpdateIds());
        Serve(Feed(""));
        await PollSource(source);
        Assert.Equal([id], await ReadFeedUpdateIds());
        var update = await Editor.Get($"/v1/updates/{id}");
        await Editor
            .Post($"/v1/updates/{id}/withdraw", new { reason = "Feil." }, ("If-Match", update.Tag!))
            .IsStatus(200);
        Serve(Feed(Item("1", "Kafé", $"{Story} Endret.")));
        await PollSource(source);
        await PollSource(await RegisterSource(Feed(Item("2", "Kafé!", $"{Story} 🎶")), "/other"));
        Assert.Empty(await ReadFeedUpdateIds());
        Assert.Equal(410, (await Gateway.Public.Get($"/v1/updates/{id}")).Status);
    }

    [Fact]
    public async Task a_post_is_imported_only_without_a_password_and_is_withdrawn_when_it_gets_one()
    {
        const string Form = "<form><p>Skriv passordet.</p><input name='post_password' type='password'></form>";
        var locked = Feed(Item("1", "Beskyttet: Julebord", Form));
        var source = await RegisterSource(locked);
        var health = await PollSource(source);
        Assert.Empty(await ReadFeedUpdateIds());
        Assert.Equal("item.placeholder", health.Json.GetProperty("dropped")[0].GetProperty("code").GetString());

        Serve(Feed(Item("1", "Julebord", Story)));
        await PollSource(source);
        var id = Assert.Single(await ReadFeedUpdateIds());
        Serve(locked);
        await PollSource(source);

        await Gateway.Public.Get($"/v1/updates/{id}").IsStatus(410);
    }

    [Fact]
    public async Task a_held_sources_item_becomes_a_draft_that_staff_can_publish()
    {
        var source = await RegisterSource(Feed(Item("1", "Kafé", Story)), held: true);
        await PollSource(source);
        Assert.Empty(await ReadFeedUpdateIds());
        var notice = (await Editor.Get($"/v1/centres/{Centre}/notices")).Items.Single(it =>
            it.GetProperty("type").GetString() == "source.item_held"
        );
        Assert.Equal(source, notice.GetProperty("source").GetString());
        var draft = Assert.Single((await Editor.Get("/v1/updates?state=draft")).Items).GetProperty("id").GetString();
        var update = await Editor.Get($"/v1/updates/{draft}");
        await Editor.Post($"/v1/updates/{draft}/publish", null, ("If-Match", update.Tag!)).IsStatus(200);
        Assert.Equal([draft!], await ReadFeedUpdateIds());
    }

    [Fact]
    public async Task inviting_centres_to_co_publish_an_imported_update_gets_409()
    {
        var other = await Gateway.CreateCentre();
        await PollSource(await RegisterSource(Feed(Item("1", "Kafé", Story))));
        var update = await Editor.Get($"/v1/updates/{Assert.Single(await ReadFeedUpdateIds())}");
        await Editor
            .Patch(
                $"/v1/updates/{update.Text("id")}",
                new { inviteCentres = new[] { other } },
                ("If-Match", update.Tag!)
            )
            .IsProblem(409, "update.imported_not_joint");
        Assert.DoesNotContain((await Gateway.Public.Get("/v1/feeds/joint?limit=100")).Items, it =>
            it.GetProperty("update").GetString() == update.Text("id")
        );
    }
}
