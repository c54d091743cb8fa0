using System.Text;

namespace NetworkBackend.Tests.Pictures;

[Collection("site")]
[Trait("Size", "rest")]
public class ShowingPictures(RunningGateway gateway)
{
    private static readonly (string, string) browser = ("Accept", "text/html");

    [Fact]
    public async Task an_updates_picture_appears_on_the_site_and_in_every_feed_format()
    {
        var (centre, picture) = await Uploaded("Et bål & en fjord");
        var draft = await gateway.Operator.Post(
            "/v1/updates",
            new
            {
                owner = centre,
                texts = Texts(),
                picture,
            }
        );
        Assert.Equal((201, picture), (draft.Status, draft.Text("picture")));
        await Publish(draft);

        var entry = (await gateway.Public.Get($"/v1/feeds/centres/{centre}")).Items.Single().GetProperty("picture");
        var address = entry.GetProperty("url").GetString()!;
        Assert.Equal("Et bål & en fjord", entry.GetProperty("alt").GetString());
        var file = await gateway.Public.Get(address);
        Assert.Equal(
            (200, "image/jpeg", "public, no-cache"),
            (file.Status, file.Header("Content-Type"), file.Header("Cache-Control"))
        );
        foreach (
            var page in new[]
            {
                $"/nyheter/{draft.Text("id")}",
                $"/sentre/{centre}",
                $"/feeds/centres/{centre}.rss",
                $"/feeds/centres/{centre}.atom",
                $"/feeds/centres/{centre}.json",
            }
        )
        {
            Assert.Contains(address, await Body(page), StringComparison.Ordinal);
        }

        Assert.Contains(
            "alt=\"Et bål &amp; en fjord\"",
            await Body($"/nyheter/{draft.Text("id")}"),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task an_updates_picture_can_be_replaced_and_removed()
    {
        var (centre, picture) = await Uploaded("Ett");
        var other = (await Upload(centre, "To")).Text("id");
        var update = await Publish(
            await gateway.Operator.Post(
                "/v1/updates",
                new
                {
                    owner = centre,
                    texts = Texts(),
                    picture,
                }
            )
        );

        var replaced = await gateway.Operator.Patch(
            $"/v1/updates/{update.Text("id")}",
            new { picture = other },
            ("If-Match", update.Tag!)
        );
        Assert.Equal((other, 2), (replaced.Text("picture"), replaced.Json.GetProperty("revision").GetInt32()));
        var without = await gateway
            .Operator.Patch($"/v1/updates/{update.Text("id")}", new { picture = "" }, ("If-Match", replaced.Tag!))
            .IsStatus(200);
        Assert.False(without.Json.TryGetProperty("picture", out _));
    }

    [Fact]
    public async Task redacting_an_update_erases_its_picture()
    {
        var (centre, picture) = await Uploaded("Kari ved bålet");
        var update = await Publish(
            await gateway.Operator.Post(
                "/v1/updates",
                new
                {
                    owner = centre,
                    texts = Texts(),
                    picture,
                }
            )
        );

        Assert.Equal(
            200,
            (
                await gateway.Operator.Post(
                    $"/v1/updates/{update.Text("id")}/redactions",
                    new { revision = 1, reason = "Et navn" }
                )
            ).Status
        );

        Assert.Equal(404, (await gateway.Public.Get($"/v1/pictures/{picture}")).Status);
        Assert.Equal(404, (await gateway.Public.Get($"/pictures/{picture}-960.jpg")).Status);
    }

    [Fact]
    public async Task a_picture_is_erased_only_when_the_updates_last_language_is_redacted()
    {
        var (centre, picture) = await Uploaded("Kari ved bålet");
        object[] texts =
        [
            .. Texts(),
            new
            {
                language = "nn",
                title = "Rundt bålet",
                body = "Vi møttest.",
            },
        ];
        var update = await Publish(
            await gateway.Operator.Post(
                "/v1/updates",
                new
                {
                    owner = centre,
                    texts,
                    picture,
                }
            )
        );
        var redactionsPath = $"/v1/updates/{update.Text("id")}/redactions";

        await gateway
            .Operator.Post(
                redactionsPath,
                new
                {
                    revision = 1,
                    languages = new[] { "nb" },
                    reason = "Et navn",
                }
            )
            .IsStatus(200);
        await gateway.Public.Get($"/v1/pictures/{picture}").IsStatus(200);
        await gateway
            .Operator.Post(
                redactionsPath,
                new
                {
                    revision = 1,
                    languages = new[] { "nn" },
                    reason = "Et navn",
                }
            )
            .IsStatus(200);
        await gateway.Public.Get($"/v1/pictures/{picture}").IsStatus(404);
    }

    [Fact]
    public async Task deleting_a_draft_erases_its_picture_unless_another_item_uses_the_picture()
    {
        var (centre, picture) = await Uploaded("Kari ved bålet");
        var alone = (await Upload(centre, "To")).Text("id");
        var update = await Publish(
            await gateway.Operator.Post(
                "/v1/updates",
                new
                {
                    owner = centre,
                    texts = Texts(),
                    picture,
                }
            )
        );
        foreach (var of in new[] { picture, alone })
        {
            var draft = await gateway.Operator.Post(
                "/v1/updates",
                new
                {
                    owner = centre,
                    texts = Texts(),
                    picture = of,
                }
            );
            await gateway.Operator.Delete($"/v1/updates/{draft.Text("id")}", IfMatch.Any).IsStatus(204);
        }

        await gateway.Public.Get($"/pictures/{picture}-960.jpg").IsStatus(200);
        await gateway.Public.Get($"/v1/pictures/{alone}").IsStatus(404);
        Assert.Equal(picture, (await gateway.Public.Get($"/v1/updates/{update.Text("id")}")).Text("picture"));
    }

    [Fact]
    public async Task using_another_centres_picture_gets_422()
    {
        var (_, picture) = await Uploaded("Ett");
        var other = await gateway.CreateCentre();
        await gateway
            .Operator.Post(
                "/v1/updates",
                new
                {
                    owner = other,
                    texts = Texts(),
                    picture,
                }
            )
            .IsProblem(422, "update.no_such_picture");
        await gateway
            .Operator.Put(
                $"/v1/centres/{other}",
                new
                {
                    kind = "local",
                    name = other,
                    picture,
                },
                IfMatch.Any
            )
            .IsProblem(422, "centre.no_such_picture");
    }

    [Fact]
    public async Task an_unreadable_oversized_or_mistyped_picture_is_refused_with_its_problem_code()
    {
        var centre = await gateway.CreateCentre();
        await Send($"/v1/pictures?owner={centre}", Drawings.Png(8, 6), "image/png").IsProblem(400, "query.invalid");
        await Send($"/v1/pictures?owner={centre}&alt=", Encoding.UTF8.GetBytes("Hei"), "image/jpeg")
            .IsProblem(422, "picture.unreadable");
        await Send($"/v1/pictures?owner={centre}&alt=", Drawings.Png(8, 6), "text/plain")
            .IsProblem(415, "body.media_type");
        await Send(
                $"/v1/pictures?owner={centre}&alt=",
                new byte[16 * 1024 * 1024],
                "image/jpeg",
                ("Expect", "100-continue")
            )
            .IsProblem(413, "body.too_large");
    }

    private static object[] Texts() => ExampleItems.InBokmal("Rundt bålet", "Vi møttes.");

    private async Task<(string Centre, string Picture)> Uploaded(string alt)
    {
        var centre = await gateway.CreateCentre();
        return (centre, (await Upload(centre, alt)).Text("id"));
    }

    private async Task<Reply> Upload(string centre, string alt) =>
        await Send(
                $"/v1/pictures?owner={centre}&alt={Uri.EscapeDataString(alt)}&focusY=40",
                Drawings.Jpeg(1000, 200),
                "image/jpeg"
            )
            .IsStatus(201);

    private Task<Reply> Send(string path, byte[] file, string type, params (string, string)[] headers)
    {
        ByteArrayContent body = new(file);
        body.Headers.ContentType = new(type);
        return gateway.Operator.Send("POST", path, body, headers);
    }

    private async Task<Reply> Publish(Reply draft) =>
        await gateway
            .Operator.Post($"/v1/updates/{draft.Text("id")}/publish", null, ("If-Match", draft.Tag!))
            .IsStatus(200);

    private async Task<string> Body(string address) =>
        Encoding.UTF8.GetString((await gateway.Public.Get(address, browser)).IsStatus(200).Body);
}
