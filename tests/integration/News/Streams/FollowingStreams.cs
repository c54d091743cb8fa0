using System.Text.Json;
using NetworkBackend.Keys;

namespace NetworkBackend.Tests.Streams;

[Collection("receivers")]
[Trait("Size", "rest")]
public sealed class FollowingStreams(RunningGateway gateway)
{
    private HttpClient Http => gateway.Public.Http;

    [Fact]
    public async Task a_feed_stream_sends_events_for_published_revised_and_withdrawn_updates()
    {
        var centre = await gateway.CreateCentre();
        await RunningGateway.PublishUpdate(gateway.Operator, centre, "Før");
        await using var reader = await EventReader.Begin(Http, $"/v1/feeds/centres/{centre}/stream");
        var published = await RunningGateway.PublishUpdate(gateway.Operator, centre, "Kafé på torsdag");
        var id = published.Text("id");
        await reader.WaitForCount(1);
        await gateway
            .Operator.Patch(
                $"/v1/updates/{id}",
                new { texts = ExampleItems.InBokmal("Kafé på fredag", "Vi flytter.") },
                ("If-Match", published.Tag!)
            )
            .IsStatus(200);
        await reader.WaitForCount(2);
        await gateway
            .Operator.Post(
                $"/v1/updates/{id}/withdraw",
                new { reason = "feil" },
                ("If-Match", (await gateway.Operator.Get($"/v1/updates/{id}")).Tag!)
            )
            .IsStatus(200);
        await reader.WaitForCount(3);
        Assert.Equal(
            [("entry", "Kafé på torsdag", 1), ("entry", "Kafé på fredag", 2), ("gone", null, 0)],
            reader.Has.Select(received =>
                (
                    received.Type,
                    received.Type == "gone" ? null : received.Data.GetProperty("title").GetString(),
                    received.Type == "gone" ? 0 : received.Data.GetProperty("revision").GetInt32()
                )
            )
        );
        Assert.All(reader.Has, it => Assert.Equal(id, it.Data.GetProperty("update").GetString()));
        Assert.Equal(
            ("no-store, no-cache", "no"),
            (
                reader.Response.Headers.GetValues("Cache-Control").Single(),
                reader.Response.Headers.GetValues("X-Accel-Buffering").Single()
            )
        );
    }

    [Fact]
    public async Task a_reconnecting_client_gets_only_a_gone_event_for_an_update_withdrawn_meanwhile()
    {
        var centre = await gateway.CreateCentre();
        await using var other = await EventReader.Begin(Http, $"/v1/feeds/centres/{centre}/stream"); // so that something is kept
        var before = other.LastId;
        var published = await RunningGateway.PublishUpdate(gateway.Operator, centre, "Angret");
        await other.WaitForCount(1);
        await gateway
            .Operator.Post(
                $"/v1/updates/{published.Text("id")}/withdraw",
                new { reason = "feil" },
                ("If-Match", published.Tag!)
            )
            .IsStatus(200);
        await other.WaitForCount(2);
        await using var reader = await EventReader.Begin(Http, $"/v1/feeds/centres/{centre}/stream", before);
        await reader.WaitForCount(1);
        Assert.Equal("gone", Assert.Single(reader.Has).Type);
    }

    [Fact]
    public async Task a_stream_event_has_the_same_json_as_the_feed_entry()
    {
        var centre = await gateway.CreateCentre();
        await using var reader = await EventReader.Begin(Http, $"/v1/feeds/centres/{centre}/stream?lang=nb");
        await RunningGateway.PublishUpdate(gateway.Operator, centre, "Kafé");
        await reader.WaitForCount(1);
        var shown = Assert.Single((await gateway.Public.Get($"/v1/feeds/centres/{centre}?lang=nb")).Items);
        Assert.Equal(shown.GetRawText(), reader.Has.Single().Data.GetRawText());
    }

    [Fact]
    public async Task the_change_stream_sends_the_selected_types_with_their_sequence_numbers()
    {
        var centre = await gateway.CreateCentre();
        await using var reader = await EventReader.Begin(
            Http,
            "/v1/changes/stream?types=update.published,update.withdrawn"
        );
        var published = await RunningGateway.PublishUpdate(gateway.Operator, centre);
        await gateway
            .Operator.Post(
                $"/v1/updates/{published.Text("id")}/withdraw",
                new { reason = "feil" },
                ("If-Match", published.Tag!)
            )
            .IsStatus(200);
        await reader.WaitFor("update.withdrawn", it => it.GetProperty("id").GetString() == published.Text("id"));
        var told = reader.Has.Where(it => it.Data.GetProperty("id").GetString() == published.Text("id")).ToArray();
        Assert.Equal(
            [("update.published", false), ("update.withdrawn", true)],
            told.Select(it => (it.Type, it.Data.GetProperty("deleted").GetBoolean()))
        );
        Assert.All(told, it =>
            Assert.EndsWith($".{it.Data.GetProperty("seq").GetInt64()}", it.Id, StringComparison.Ordinal)
        );
        Assert.All(reader.Has, it => Assert.Contains(it.Type, new[] { "update.published", "update.withdrawn" }));
    }

    [Fact]
    public async Task reconnecting_with_last_event_id_misses_and_repeats_no_event()
    {
        var centres = await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => gateway.CreateCentre()));
        var first = await EventReader.Begin(Http, "/v1/changes/stream");
        var start = first.LastId;
        await first.DisposeAsync();
        var writers = centres
            .Select(async centre =>
            {
                List<string> made = [];
                for (var i = 0; i < 12; i++)
                {
                    made.Add((await RunningGateway.PublishUpdate(gateway.Operator, centre, $"Nytt {i}")).Text("id"));
                }

                return made;
            })
            .ToArray();

        // It leaves at random and comes back with what it last had, while they write and after that.
        Random random = new(7);
        List<(string Type, string? Id, JsonElement Data)> has = [];
        var last = start;
        var isDone = false;
        while (!isDone)
        {
            isDone = writers.All(it => it.IsCompleted);
            await using var reader = await EventReader.Begin(Http, "/v1/changes/stream", last);
            await (isDone ? AssertReceivesAll(reader) : Task.Delay(random.Next(1, 200)));
            await reader.DisposeAsync();
            has.AddRange(reader.Has);
            last = reader.Has.LastOrDefault().Id ?? last;
        }

        async Task AssertReceivesAll(EventReader reader)
        {
            var all = (await Task.WhenAll(writers)).SelectMany(it => it).ToHashSet();
            await Waiting.Until(() =>
                all.IsSubsetOf(
                    has.Concat(reader.Has)
                        .Where(it => it.Type == "update.published")
                        .Select(it => it.Data.GetProperty("id").GetString()!)
                )
            );
        }

        var made = (await Task.WhenAll(writers)).SelectMany(it => it).Order();
        Assert.Equal(
            made,
            has.Where(it => it.Type == "update.published" && made.Contains(it.Data.GetProperty("id").GetString()))
                .Select(it => it.Data.GetProperty("id").GetString()!)
                .Order()
        );
        var seqs = has.Select(it => it.Data.GetProperty("seq").GetInt64()).ToArray();
        Assert.Equal(seqs.Order().Distinct(), seqs);
    }

    [
        Theory,
        InlineData("/v1/changes/stream", "1.999999999"),
        InlineData("/v1/changes/stream", "77.1"),
        InlineData("/v1/feeds/all/stream", "1.999999999"),
        InlineData("/v1/feeds/all/stream", "77.1")
    ]
    public async Task a_last_event_id_from_the_future_or_another_epoch_gets_a_reset_event(string address, string last)
    {
        await using var reader = await EventReader.Begin(Http, address, last);
        await reader.WaitForCount(1);
        Assert.Equal("reset", reader.Has.First().Type);
        Assert.NotEqual(last, reader.LastId);
    }

    [Theory, InlineData("x"), InlineData("1"), InlineData("1.-1"), InlineData("1.1.1")]
    public async Task a_malformed_last_event_id_gets_400(string last)
    {
        await gateway.Public.Get("/v1/changes/stream", ("Last-Event-ID", last)).IsProblem(400, "stream.id_invalid");
        await gateway.Public.Get($"/v1/changes/stream?lastEventId={last}").IsProblem(400, "stream.id_invalid");
    }

    [Fact]
    public async Task a_members_only_stream_gives_outsiders_404_and_ends_when_the_member_leaves()
    {
        var (network, member) = (await gateway.CreateNetwork(), await gateway.CreateCentre());
        await gateway
            .Operator.Put(
                $"/v1/networks/{network}/members:sync",
                new
                {
                    members = new[]
                    {
                        new
                        {
                            member,
                            role = "member",
                            since = "2020-01-01",
                        },
                    },
                }
            )
            .IsStatus(200);
        await gateway.Public.Get($"/v1/feeds/networks/{network}/members/stream").IsProblem(404, "feed.not_found");
        var key = (await gateway.IssueKeyFor(member, "editor")).Key;
        await using var reader = await EventReader.Begin(
            Http,
            $"/v1/feeds/networks/{network}/members/stream",
            key: key
        );
        var draft = await gateway.Operator.Post(
            "/v1/updates",
            ExampleItems.Update(member, "Innad", body: "", audience: "members", networks: [network])
        );
        await gateway
            .Operator.Post($"/v1/updates/{draft.Text("id")}/publish", null, ("If-Match", draft.Tag!))
            .IsStatus(200);
        await reader.WaitForCount(1);
        Assert.Equal("Innad", reader.Has.Single().Data.GetProperty("title").GetString());
        await gateway
            .Operator.Put(
                $"/v1/networks/{network}/members:sync",
                new
                {
                    members = new[]
                    {
                        new
                        {
                            member,
                            role = "observer",
                            since = "2020-01-01",
                        },
                    },
                }
            )
            .IsStatus(200);
        await gateway.Operator.Post($"/v1/networks/{network}/members/{member}/leave", null).IsStatus(200);
        var later = await gateway.Operator.Get($"/v1/updates/{draft.Text("id")}");
        await gateway
            .Operator.Patch(
                $"/v1/updates/{draft.Text("id")}",
                new { texts = ExampleItems.InBokmal("Ikke lenger", "") },
                ("If-Match", later.Tag!)
            )
            .IsStatus(200);
        await reader.WaitForEnd();
        Assert.Single(reader.Has);
    }

    [Fact]
    public async Task a_members_only_stream_ends_without_further_events_when_its_key_is_revoked()
    {
        var (network, member) = (await gateway.CreateNetwork(), await gateway.CreateCentre());
        await gateway
            .Operator.Put(
                $"/v1/networks/{network}/members:sync",
                new { members = new[] { new { member, role = "member" } } }
            )
            .IsStatus(200);
        var key = (await gateway.IssueKeyFor(member, "reader")).Key!;
        await using var reader = await EventReader.Begin(
            Http,
            $"/v1/feeds/networks/{network}/members/stream",
            key: key
        );
        await gateway.Operator.Delete($"/v1/keys/{KeyId.In(key)}").IsStatus(204);
        var draft = await gateway.Operator.Post(
            "/v1/updates",
            ExampleItems.Update(member, "Innad", body: "", audience: "members", networks: [network])
        );
        await gateway
            .Operator.Post($"/v1/updates/{draft.Text("id")}/publish", null, ("If-Match", draft.Tag!))
            .IsStatus(200);
        await reader.WaitForEnd();
        Assert.Empty(reader.Has);
    }

    [
        Theory,
        InlineData("/v1/feeds/centres/nobody-here/stream"),
        InlineData("/v1/feeds/topics/nothing/stream"),
        InlineData("/v1/feeds/nothing/here/stream")
    ]
    public async Task the_stream_of_an_unknown_feed_gets_404(string address) =>
        await gateway.Public.Get(address).IsProblem(404, "feed.not_found");
}
