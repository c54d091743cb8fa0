using System.Text;

namespace NetworkBackend.Tests.Sources;

/// <summary>A source is polled, stopped, moved and removed, and says how it is.</summary>
[Trait("Size", "rest")]
public sealed class LookingAfterASource(RunningGateway gateway) : NewsFromSources(gateway)
{
    [Fact]
    public async Task a_source_that_fails_three_times_shows_its_error_and_notifies_the_staff()
    {
        var source = await RegisterSource(
            "<html><head><link rel=alternate type=application/atom+xml href=/rett.atom></head></html>"
        );
        Reply health = null!;
        for (var i = 0; i < 3; i++)
        {
            health = await PollSource(source);
        }

        Assert.Equal(
            ("failing", "feed.is_a_page", 3),
            (
                health.Text("state"),
                health.Json.GetProperty("lastError").GetProperty("code").GetString(),
                health.Json.GetProperty("failures").GetInt32()
            )
        );
        Assert.Contains(
            "/rett.atom",
            health.Json.GetProperty("lastError").GetProperty("detail").GetString(),
            StringComparison.Ordinal
        );
        Assert.Equal("feed.is_a_page", (await Editor.Get($"/v1/sources/{source}")).Text("reason"));
        Assert.Contains((await Editor.Get($"/v1/centres/{Centre}/notices")).Items, it =>
            it.GetProperty("type").GetString() == "source.failing" && it.GetProperty("source").GetString() == source
        );
        Serve(Feed(Item("1", "Kafé", Story)));
        Assert.Equal("healthy", (await PollSource(source)).Text("state"));
    }

    [Fact]
    public async Task a_410_stops_a_source_until_staff_resume_it()
    {
        var source = await RegisterSource(Feed(""));
        Elsewhere.SetAnswer("/feed", "410 Gone");
        Assert.Equal("unread", (await Editor.Get($"/v1/sources/{source}/health")).Text("state"));
        var health = await PollSource(source);
        Assert.Equal(
            ("stopped", "source.gone"),
            (health.Text("state"), health.Json.GetProperty("lastError").GetProperty("code").GetString())
        );
        var stopped = await Editor.Get($"/v1/sources/{source}");
        Assert.Equal("source.gone", stopped.Text("reason"));
        await Editor.Post($"/v1/sources/{source}/poll", null).IsProblem(409, "source.is_stopped");
        Serve(Feed(Item("1", "Kafé", Story)));
        await Editor.Patch($"/v1/sources/{source}", new { stopped = false }, ("If-Match", stopped.Tag!)).IsStatus(200);
        Assert.Equal("healthy", (await PollSource(source)).Text("state"));
    }

    [Fact]
    public async Task a_permanent_redirect_updates_the_sources_url()
    {
        var source = await RegisterSource(Feed(""));
        Elsewhere
            .SetAnswer("/feed", "301 Moved Permanently\nLocation: /new")
            .SetAnswer("/new", "200 OK\nContent-Type: application/rss+xml", Encoding.UTF8.GetBytes(Feed("")));
        await PollSource(source);
        Assert.Equal(Elsewhere.At("/new").AbsoluteUri, (await Editor.Get($"/v1/sources/{source}")).Text("address"));
    }

    [Fact]
    public async Task a_redirect_to_another_sources_url_leaves_the_url_unchanged()
    {
        var source = await RegisterSource(Feed(""));
        await RegisterSource(Feed(Item("1", "Kafé", Story)), "/new");
        Elsewhere.SetAnswer("/feed", "301 Moved Permanently\nLocation: /new");
        Assert.Equal("healthy", (await PollSource(source)).Text("state"));
        Assert.Equal(Elsewhere.At("/feed").AbsoluteUri, (await Editor.Get($"/v1/sources/{source}")).Text("address"));
    }

    [Fact]
    public async Task a_second_poll_sends_the_etag_and_imports_nothing_twice()
    {
        Elsewhere.SetAnswer(
            "/feed",
            "200 OK\nETag: \"a\"\nLast-Modified: Wed, 29 Nov 2023 12:44:00 GMT",
            Encoding.UTF8.GetBytes(Feed(Item("1", "Kafé", Story)))
        );
        var source = await RegisterSource(null);
        await PollSource(source);
        Elsewhere.SetAnswer("/feed", "304 Not Modified");
        var health = await PollSource(source);
        Assert.Contains("If-None-Match: \"a\"", Elsewhere.Requests.Last(), StringComparison.Ordinal);
        Assert.Equal((1, "healthy"), (health.Json.GetProperty("itemsNew").GetInt32(), health.Text("state")));
    }

    [Fact]
    public async Task only_the_centres_staff_can_read_a_source_and_only_its_editors_can_poll_or_add_one()
    {
        var source = await RegisterSource(Feed(""));
        var stranger = await Gateway.IssueKeyFor(await Gateway.CreateCentre(), "leader");
        var reader = await Gateway.IssueKeyFor(Centre, "reader");
        await stranger.Get($"/v1/sources/{source}").IsProblem(404, "source.not_found");
        await Gateway.Public.Get($"/v1/sources/{source}/health").IsProblem(401, "auth.required");
        await stranger.Get($"/v1/centres/{Centre}/sources").IsProblem(403, "source.list_not_yours");
        await stranger.Get($"/v1/centres/{Centre}/merge-proposals").IsProblem(403, "proposal.not_yours");
        await stranger.Post($"/v1/centres/{Centre}/sources", Body("/x")).IsProblem(403, "source.not_yours");
        await reader.Post($"/v1/centres/{Centre}/sources", Body("/x")).IsProblem(403, "role.editor_required");
        await reader.Post($"/v1/sources/{source}/poll", null).IsProblem(403, "role.editor_required");
        Assert.Equal(
            source,
            Assert.Single((await reader.Get($"/v1/centres/{Centre}/sources")).Items).GetProperty("id").GetString()
        );
    }

    [Fact]
    public async Task a_source_with_a_taken_or_invalid_url_or_an_unknown_centre_is_refused()
    {
        await RegisterSource(Feed(""));
        await Editor.Post($"/v1/centres/{Centre}/sources", Body("/feed")).IsProblem(409, "source.address_taken");
        await Editor
            .Post($"/v1/centres/{Centre}/sources", new { address = "ftp://example.org/feed", label = "x" })
            .IsProblem(422, "source.not_http");
        await Editor
            .Post($"/v1/centres/{Centre}/sources", new { address = "example.org/feed", label = "x" })
            .IsProblem(422, "source.not_http");
        await Editor
            .Post($"/v1/centres/{Centre}/sources", new { address = "https://a:b@example.org/feed", label = "x" })
            .IsProblem(422, "source.with_password");
        await Gateway
            .Operator.Post($"/v1/centres/{Gateway.UniqueName("nobody")}/sources", Body("/x"))
            .IsProblem(422, "source.not_a_centre");
    }

    [Fact]
    public async Task removing_a_source_keeps_its_updates_and_adding_it_again_duplicates_none()
    {
        var source = await RegisterSource(Feed(Item("1", "Kafé", Story)));
        await PollSource(source);
        await Editor.Delete($"/v1/sources/{source}").IsStatus(204);
        await Editor.Get($"/v1/sources/{source}").IsProblem(404, "source.not_found");
        Assert.Empty((await Editor.Get($"/v1/centres/{Centre}/sources")).Items);
        Assert.Single(await ReadFeedUpdateIds());
        await PollSource(await RegisterSource(Feed(Item("1", "Kafé", Story))));
        Assert.Single(await ReadFeedUpdateIds());
    }

    [Fact]
    public async Task a_new_source_is_polled_automatically()
    {
        // Each is read for the first time within a minute, and of many one is read soon.
        List<string> sources = [];
        for (var i = 0; i < 20; i++)
        {
            sources.Add(await RegisterSource(Feed(Item($"{i}", $"Kafé {i}", Story)), $"/feed-{i}"));
        }

        await Waiting.Until(async () => (await ReadFeedUpdateIds()).Count > 0);
        // said once everything is taken in
        await Waiting.Until(async () =>
            (await Task.WhenAll(sources.Select(it => Editor.Get($"/v1/sources/{it}/health")))).Any(it =>
                it.Text("state") == "healthy"
            )
        );
    }
}
