using System.Globalization;
using System.Text;
using System.Text.Json;
using NetworkBackend.Sources;
using NetworkBackend.Tests.Sources.WordPress;

namespace NetworkBackend.Tests.Sources;

/// <summary>Readers and staff are told of the pictures and posts that have not arrived.</summary>
[Trait("Size", "rest")]
public sealed class TellingWhatAnImportLacks(RunningGateway gateway) : NewsFromWordPress(gateway)
{
    private static readonly TimeSpan soon = TimeSpan.FromMinutes(6);

    private MockWordPress Site => field ??= new(Elsewhere);

    [Fact]
    public async Task a_post_links_to_its_other_pictures_while_its_original_has_any()
    {
        Site.NamedApi = null;
        var first = $"<p>Programmet.</p>{Site.Figure("januar", 320)}";
        var post = Site.Publish("Program", first + Site.Figure("februar", 330));
        var source = await RegisterSource(feed: null);
        await PollSource(source);
        await AssertPointsToMorePictures("Program", true);

        post.Save($"{first}<img src='{Site.Photo("ikon", 32)}' width='32'>");
        await PollSource(source);

        await AssertPointsToMorePictures("Program", false);
        await AssertShownOnce("Program");
    }

    [Fact]
    public async Task a_post_does_not_link_to_more_pictures_after_staff_have_removed_one()
    {
        Site.NamedApi = null;
        Site.Publish("Tur", $"<p>Ni.</p>{Site.Figure("en", 320)}{Site.Figure("to", 330)}");
        await PollSource(await RegisterSource(feed: null));

        var path = $"/v1/updates/{(await ReadIdsByTitle())["Tur"]}";
        await Editor.Patch(path, new { pictures = Array.Empty<object>() }, IfMatch.Any).IsStatus(200);

        await AssertPointsToMorePictures("Tur", false);
    }

    [Fact]
    public async Task only_a_wordpress_post_with_more_than_thirty_photos_links_to_more()
    {
        var photos = Enumerable.Range(300, 31).Select(width => Site.Figure($"foto{width}", width));
        Site.Publish("Album", string.Concat(photos));
        Site.Publish("Tur", $"{Site.Figure("en", 340)}{Site.Figure("logo", 100)}<img src='/borte.png'>");
        var source = await RegisterSource(feed: null);

        await Waiting.Until(async () =>
        {
            await PollSource(source);
            return PicturesOf(await ReadUpdate("Album")).Length == 30;
        });

        await AssertPointsToMorePictures("Album", true);
        await AssertPointsToMorePictures("Tur", false);
    }

    [Theory, InlineData("/wp-json/"), InlineData(null)]
    public async Task a_waiting_photo_is_tried_within_minutes_while_any_post_makes_progress(string? api)
    {
        Site.NamedApi = api;
        Site.Publish("Tur", Site.Figure("en", 320));
        Site.Publish("Kor", Site.Figure("to", 330));
        Elsewhere.SetAnswer("/en.png", "503 Service Unavailable").SetAnswer("/to.png", "503 Service Unavailable");
        var source = await RegisterSource(feed: null);
        await PollSource(source);
        Assert.True(IsPolledSoon(await PollSource(source)));
        await AssertPointsToMorePictures("Tur", true);

        Site.Photo("en", 320);
        Assert.True(IsPolledSoon(await PollSource(source)));
        Assert.Single(PicturesOf(await ReadUpdate("Tur")));
        await AssertPointsToMorePictures("Tur", false);

        await ChangePollRecord(source, it => it with { PollsWithoutPictures = SourcePictures.MaxQuickPolls });
        Assert.False(IsPolledSoon(await PollSource(source)));
    }

    [Fact]
    public async Task an_endless_list_is_refused_and_withdraws_nothing()
    {
        Site.Publish("Tur");
        var source = await RegisterSource(feed: null);
        await PollSource(source);
        Serve(Feed(Item("ny", "Ny", Story)));
        var lastId = 0;
        Elsewhere.SetDefaultAnswer(
            async (stream, _, cancellation) =>
            {
                var ids = Enumerable.Range(Interlocked.Add(ref lastId, 4000), 4000);
                var body = JsonSerializer.Serialize(ids.Select(id => new { id, guid = new { rendered = $"{id}" } }));
                var response = $"HTTP/1.1 200 OK\r\nContent-Length: {body.Length}\r\nConnection: close\r\n\r\n{body}";
                await stream.WriteAsync(Encoding.ASCII.GetBytes(response), cancellation);
            }
        );

        using var staff = await OpenSources();
        await staff.Press("Les nå");

        staff.Shows("Bare de nyeste sakene følger");
        await AssertPublic("Tur", "Ny");
        Assert.InRange(lastId, 1, 40_000);
    }

    private static bool IsPolledSoon(Reply health) => TimeOf(health, "nextPoll") - TimeOf(health, "lastAttempt") < soon;

    private static DateTimeOffset TimeOf(Reply health, string name) =>
        DateTimeOffset.Parse(health.Text(name), CultureInfo.InvariantCulture);

    private async Task AssertPointsToMorePictures(string title, bool expected)
    {
        var update = await ReadUpdate(title);
        var imported = update.Json.GetProperty("imported");
        Assert.Equal(expected, imported.GetProperty("morePictures").GetBoolean());

        using var reader = await OpenSources();
        await reader.Open($"/nyheter/{update.Text("id")}");
        Assert.Equal(expected, reader.Text.Contains("Se flere bilder hos 127.0.0.1", StringComparison.Ordinal));
    }
}
