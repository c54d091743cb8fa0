using System.IO.Compression;

namespace NetworkBackend.Tests.Gateway;

[Collection("gateway")]
[Trait("Size", "rest")]
public class ReadingAndCaching(RunningGateway gateway)
{
    [Fact]
    public async Task an_unchanged_resource_answers_if_none_match_with_304()
    {
        var path = $"/v1/centres/{await gateway.CreateCentre()}";
        foreach (
            var there in new[]
            {
                path,
                "/v1/centres",
                "/v1/topics",
                "/v1/feeds/all",
                "/v1/feeds/topics/hope",
                "/openapi/v1.json",
            }
        )
        {
            var first = await gateway.Public.Get(there);
            var again = await gateway.Public.Get(there, ("If-None-Match", first.Tag!));
            Assert.Equal((200, "public, no-cache"), (first.Status, first.Header("Cache-Control")));
            Assert.Equal(
                (304, first.Tag, "public, no-cache", "Authorization, Acting-For, Accept-Encoding"),
                (again.Status, again.Tag, again.Header("Cache-Control"), again.Header("Vary"))
            );
            Assert.Empty(again.Body);
        }
    }

    [Fact]
    public async Task an_authenticated_response_has_cache_control_private() =>
        Assert.Contains(
            "private",
            (await gateway.Operator.Get($"/v1/centres/{await gateway.CreateCentre()}")).Header("Cache-Control"),
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("gzip")]
    [InlineData("br")]
    public async Task a_large_response_is_compressed_and_its_etag_names_the_encoding(string coding)
    {
        var centre = await gateway.CreateCentre();
        for (var i = 0; i < 5; i++)
        {
            await RunningGateway.PublishUpdate(gateway.Operator, centre, new string('t', 300));
        }

        foreach (var path in new[] { $"/v1/updates?owner={centre}", $"/v1/feeds/centres/{centre}", "/openapi/v1.json" })
        {
            var plain = await gateway.Public.Get(path);
            var packed = await gateway.Public.Get(path, ("Accept-Encoding", coding));
            Assert.Equal(coding, packed.Header("Content-Encoding"));
            Assert.Equal(plain.Body, Unpacked(packed.Body, coding));
            Assert.Equal($"{plain.Tag![..^1]}-{coding}\"", packed.Tag);
            Assert.Equal(304, (await gateway.Public.Get(path, ("If-None-Match", packed.Tag!))).Status);
            Assert.Equal(
                304,
                (await gateway.Public.Get(path, ("Accept-Encoding", coding), ("If-None-Match", packed.Tag!))).Status
            );
        }
    }

    [Fact]
    public async Task following_next_links_returns_every_item_once()
    {
        var region = gateway.UniqueName("region");
        var names = Enumerable.Range(0, 7).Select(_ => gateway.UniqueName("paged")).ToArray();
        foreach (var name in names)
        {
            await gateway.Operator.Put(
                $"/v1/centres/{name}",
                new
                {
                    kind = "local",
                    name,
                    region,
                },
                ("If-None-Match", "*")
            );
        }

        List<string> seen = [];
        string? next = $"/v1/centres?region={region}&limit=3";
        while (next is not null)
        {
            var page = await gateway.Public.Get(next);
            seen.AddRange(page.Items.Select(it => it.GetProperty("id").GetString()!));
            next = page.Json.GetProperty("next").GetString();
            Assert.Equal(next is null ? null : $"<{next}>; rel=\"next\"", page.Header("Link"));
        }

        Assert.Equal(names.Order(StringComparer.Ordinal), seen);
    }

    [Fact]
    public async Task a_cursor_used_with_another_filter_or_list_gets_400()
    {
        var region = gateway.UniqueName("å region & so");
        for (var i = 0; i < 3; i++)
        {
            await gateway.Operator.Put(
                $"/v1/centres/{gateway.UniqueName("bound")}",
                new
                {
                    kind = "local",
                    name = "n",
                    region,
                },
                ("If-None-Match", "*")
            );
        }

        var next = (await gateway.Public.Get($"/v1/centres?limit=1&region={Uri.EscapeDataString(region)}"))
            .Json.GetProperty("next")
            .GetString()!;
        Assert.Equal(200, (await gateway.Public.Get(next)).Status);
        Assert.Equal(
            200,
            (await gateway.Public.Get(next.Replace("limit=1", "limit=2", StringComparison.Ordinal))).Status
        );
        var cursor = next[(next.IndexOf("cursor=", StringComparison.Ordinal) + 7)..];
        await gateway.Public.Get($"/v1/centres?cursor={cursor}").IsProblem(400, "cursor.invalid");
        await gateway.Public.Get($"/v1/members?cursor={cursor}").IsProblem(400, "cursor.invalid");
    }

    [Fact]
    public async Task a_read_with_if_position_includes_the_write_at_that_position()
    {
        var centre = await gateway.CreateCentre();
        var editor = await gateway.IssueKeyFor(centre, "editor");
        var reply = await RunningGateway.PublishUpdate(editor, centre);
        var feed = await gateway.Public.Get(
            $"/v1/feeds/centres/{centre}",
            ("If-Position", reply.Header("X-Position")!)
        );
        Assert.Equal(reply.Text("id"), feed.Items.Single().GetProperty("update").GetString());
    }

    [Fact]
    public async Task an_if_position_that_is_never_reached_gets_503_with_retry_after() =>
        Assert.Equal(
            "1",
            (await gateway.Public.Get("/v1/feeds/all", ("If-Position", "999999999")))
                .IsProblem(503, "position.not_reached")
                .Header("Retry-After")
        );

    [Theory]
    [InlineData("abc")]
    [InlineData("-1")]
    [InlineData("1.5")]
    [InlineData("99999999999999999999")]
    public async Task a_malformed_if_position_header_gets_400(string position) =>
        await gateway.Public.Get("/v1/centres", ("If-Position", position)).IsProblem(400, "position.invalid");

    [Fact]
    public async Task the_trace_id_of_the_traceparent_header_is_continued() =>
        Assert.Equal(
            "4bf92f3577b34da6a3ce929d0e0e4736",
            (
                await gateway.Public.Get(
                    "/v1/centres",
                    ("traceparent", "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01")
                )
            ).Header("X-Trace-Id")
        );

    [Fact]
    public async Task cors_allows_get_from_any_origin_but_not_post()
    {
        var may = await gateway.Public.Send(
            "OPTIONS",
            "/v1/centres",
            null,
            ("Origin", "https://a.example"),
            ("Access-Control-Request-Method", "GET")
        );
        Assert.Equal((204, "*"), (may.Status, may.Header("Access-Control-Allow-Origin")));
        var mayNot = await gateway.Public.Send(
            "OPTIONS",
            "/v1/updates",
            null,
            ("Origin", "https://a.example"),
            ("Access-Control-Request-Method", "POST")
        );
        Assert.Null(mayNot.Header("Access-Control-Allow-Origin"));
    }

    [Theory]
    [InlineData("/health/live")]
    [InlineData("/health/ready")]
    public async Task the_liveness_and_readiness_checks_answer_200(string path) =>
        Assert.Equal(200, (await gateway.Public.Get(path)).Status);

    private static byte[] Unpacked(byte[] body, string coding)
    {
        using Stream unpacking =
            coding == "br"
                ? new BrotliStream(new MemoryStream(body), CompressionMode.Decompress)
                : new GZipStream(new MemoryStream(body), CompressionMode.Decompress);
        using var unpacked = new MemoryStream();
        unpacking.CopyTo(unpacked);
        return unpacked.ToArray();
    }
}
