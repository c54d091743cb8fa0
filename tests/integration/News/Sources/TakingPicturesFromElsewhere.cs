using NetworkBackend.Tests.Pictures;

namespace NetworkBackend.Tests.Sources;

/// <summary>Pictures of imported news are copied, and shown from here.</summary>
[Trait("Size", "rest")]
public sealed class TakingPicturesFromElsewhere(RunningGateway gateway) : NewsFromSources(gateway)
{
    [Fact]
    public async Task an_items_first_non_icon_image_becomes_its_picture_and_is_fetched_once()
    {
        Elsewhere
            .SetAnswer("/icon.png", "200 OK\nContent-Type: image/png", Drawings.Png(32, 32))
            .SetAnswer("/large.jpg", "200 OK\nContent-Type: image/jpeg", Drawings.Jpeg(1200, 800));
        string Shown(string text) =>
            Feed(
                Item(
                    "1",
                    "Kafé på torsdag",
                    $"<img src='{Elsewhere.At("/icon.png")}'><img src='{Elsewhere.At("/large.jpg")}' alt='Et bål'><p>{text}</p>"
                )
            );
        var source = await RegisterSource(Shown(Story));
        await PollSource(source);

        var entry = Assert.Single((await Gateway.Public.Get($"/v1/feeds/centres/{Centre}")).Items);
        var address = entry.GetProperty("picture").GetProperty("url").GetString()!;
        var file = await Gateway.Public.Get(address);
        Assert.Equal((200, "image/jpeg"), (file.Status, file.Header("Content-Type")));

        Serve(Shown($"{Story} Ta med deg en venn."));
        await PollSource(source);
        var revised = Assert.Single((await Gateway.Public.Get($"/v1/feeds/centres/{Centre}")).Items);
        Assert.Equal(
            (2, address),
            (revised.GetProperty("revision").GetInt32(), revised.GetProperty("picture").GetProperty("url").GetString())
        );
        Assert.Single(Elsewhere.Requests, it => it.StartsWith("GET /large.jpg", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("404 Not Found"), InlineData("200 OK\nContent-Type: image/jpeg")]
    public async Task an_item_is_imported_without_a_picture_if_the_image_download_fails(string answer)
    {
        Elsewhere.SetAnswer("/gone.jpg", answer, "no picture"u8.ToArray());
        await PollSource(
            await RegisterSource(
                Feed(Item("1", "Kafé på torsdag", $"<img src='{Elsewhere.At("/gone.jpg")}'><p>{Story}</p>"))
            )
        );
        Assert.False(
            Assert
                .Single((await Gateway.Public.Get($"/v1/feeds/centres/{Centre}")).Items)
                .TryGetProperty("picture", out _)
        );
        Assert.Contains(Elsewhere.Requests, it => it.StartsWith("GET /gone.jpg", StringComparison.Ordinal));
    }
}
