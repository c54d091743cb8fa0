using System.Text;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Pictures;
using NetworkBackend.Sources;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Pictures;
using NetworkBackend.Updates;
using NetworkBackend.Web.Pictures;

namespace NetworkBackend.Tests.Sources;

/// <summary>A centre changes the photo of a post on its own website, or gives the post a password.</summary>
[Trait("Size", "rest")]
public sealed class FollowingAPostsPicture(RunningGateway gateway) : NewsFromSources(gateway)
{
    private const string PasswordForm = "<form><p>Skriv passordet.</p><input name='post_password'></form>";

    private string _source = "";
    private string _id = "";

    private string UpdatePath => $"/v1/updates/{_id}";

    private string Trip => Image("/tur.png", width: 320);

    private string View => Image("/utsikt.png", width: 330);

    private int Downloads => Elsewhere.Requests.Count(it => it.Contains(".png", StringComparison.Ordinal));

    [Theory, InlineData("nothing"), InlineData("an icon"), InlineData("a broken link")]
    public async Task a_removed_picture_is_hidden_and_returns_with_its_id(string left)
    {
        var photo = await Import();

        await Poll(
            left switch
            {
                "an icon" => Image("/ikon.png", width: 32),
                "a broken link" => $"<img src='{Elsewhere.At("/borte.png")}'>",
                _ => "",
            }
        );
        await AssertHidden(photo);
        await Poll(Trip);

        Assert.Equal([photo], await ReadPictures());
        await Gateway.Public.Get($"/v1/pictures/{photo}").IsStatus(200);
    }

    [Fact]
    public async Task a_replacement_gets_a_new_id()
    {
        var photo = await Import();

        await Poll(View);

        await AssertHidden(photo);
        Assert.Single(await ReadPictures());
    }

    [Fact]
    public async Task a_post_that_staff_edited_keeps_its_text_and_gets_no_replacement()
    {
        var photo = await Import();
        await Edit(new { texts = ExampleItems.InBokmal("Tur", "Våre egne ord.") });

        await Poll($"{View}<p>Med Gunnvor.</p>");
        await Poll($"{View}<p>Med Gunnvor og Leif.</p>");

        await AssertHidden(photo);
        Assert.Empty(await ReadPictures());
        Assert.Equal("Våre egne ord.", Body(await Gateway.Public.Get(UpdatePath)));

        // The website's versions are kept for the comparison, until staff erase the earlier ones.
        await Edit(new { eraseEarlier = true });
        var stream = $"update/u:{_id}";
        var stored = await Gateway
            .Services.GetRequiredService<IReadModel>()
            .Query($"SELECT body FROM content WHERE stream = {stream}", row => row.Text("body"), default);
        Assert.DoesNotMatch("Gunnvor", string.Concat(stored));
    }

    [Fact]
    public async Task a_picture_that_staff_added_stays_when_the_imported_one_goes()
    {
        var photo = await Import();
        var own = await Editor.UploadPhoto(Centre);
        await Edit(new { pictures = new[] { new { id = own }, new { id = photo } } });

        await Poll("");
        Assert.Equal([own], await ReadPictures());
        await Poll(Trip);

        Assert.Equal([own, photo], await ReadPictures());
    }

    [Fact]
    public async Task a_picture_that_staff_chose_instead_is_not_replaced()
    {
        await Import();
        var own = await Editor.UploadPhoto(Centre);
        await Edit(new { picture = own });

        await Poll(View);
        await Poll(Trip);

        Assert.Equal([own], await ReadPictures());
    }

    [Fact]
    public async Task an_erased_picture_does_not_return_in_another_size()
    {
        var photo = await Import();
        await Editor.Delete($"/v1/pictures/{photo}", IfMatch.Any).IsStatus(204);

        await Poll(Image("/tur-stor.png", width: 400));

        Assert.Empty(await ReadPictures());
    }

    [Fact]
    public async Task an_erased_photo_leaves_other_posts_and_a_later_post_arrives_without_it()
    {
        var photo = await Import();
        var second = Named("2", "vaar", "Vårtur", $"<p>Vi gikk til vannet og kokte kaffe.</p>{Trip}");
        var third = Named("3", "host", "Høsttur", $"<p>Neste gang plukker vi sopp i skogen.</p>{Trip}");
        Serve(Feed(second));
        await PollSource(_source);
        _id = Assert.Single((await ReadFeedUpdateIds()).Except([_id]));
        var copy = Assert.Single(await ReadPictures());

        await Editor.Delete($"/v1/pictures/{photo}", IfMatch.Any).IsStatus(204);
        var earlier = await ReadFeedUpdateIds();
        Serve(Feed(third + second));
        await PollSource(_source);

        await Editor.Get($"/v1/pictures/{copy}").IsStatus(404);
        _id = Assert.Single((await ReadFeedUpdateIds()).Except(earlier));
        Assert.Empty(await ReadPictures());
    }

    [Fact]
    public async Task a_new_signature_or_a_further_picture_causes_no_download_and_no_change()
    {
        await Import();
        var before = await Editor.Get(UpdatePath);

        await Poll(Image("/tur.png?oh=1", width: 320));
        await Poll(View + Image("/tur.png?oh=2", width: 320));

        Assert.Equal(1, Downloads);
        Assert.Equal(before.Tag, (await Editor.Get(UpdatePath)).Tag);
    }

    [Fact]
    public async Task an_older_posts_first_poll_only_records_its_pictures()
    {
        var photo = await Import();
        await ForgetRecordedPictures();

        await Poll(Trip);
        Assert.Equal([photo], await ReadPictures());
        Assert.Equal(1, Downloads);
        await Poll(View);

        await AssertHidden(photo);
        Assert.Single(await ReadPictures());
    }

    [Fact]
    public async Task an_older_post_without_pictures_loses_its_copy_at_the_first_poll()
    {
        var photo = await Import();
        await ForgetRecordedPictures();

        await Poll("");

        await AssertHidden(photo);
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task a_post_is_withdrawn_while_it_has_a_password(bool losesPicture)
    {
        var photo = await Import();

        await Poll(PasswordForm);
        await Gateway.Public.Get(UpdatePath).IsStatus(410);
        await AssertHidden(photo);
        using var staff = await Visitor.SignInAt(Gateway, Centre);
        await staff.Open($"/desk/{Centre}/saker/{_id}");
        staff.Shows("Saken kommer tilbake når passordet blir fjernet");
        await Poll(losesPicture ? "" : Trip);

        Assert.Equal([_id], await ReadFeedUpdateIds());
        Assert.Equal(losesPicture ? [] : [photo], await ReadPictures());
    }

    [Theory]
    [InlineData("withdraw", "Hun vil ikke på nett.")]
    [InlineData("withdraw", WithdrawalReasons.Password)]
    [InlineData("redactions", "Et navn")]
    public async Task a_post_that_staff_removed_meanwhile_does_not_return(string operation, string reason)
    {
        await Import();
        await Poll(PasswordForm);
        object request = operation == "withdraw" ? new { reason } : new { revision = 1, reason };
        await Editor.Post($"{UpdatePath}/{operation}", request, IfMatch.Any).IsStatus(200);

        await Poll(Trip);

        await Gateway.Public.Get(UpdatePath).IsStatus(410);
        Assert.Empty(await ReadFeedUpdateIds());
    }

    [Fact]
    public async Task a_held_post_returns_from_a_password_as_a_draft()
    {
        _source = await RegisterSource(Feed(""), held: true);
        await Poll(Trip);
        await Poll(PasswordForm);

        await Poll(Trip);

        var updates = await Editor.Get($"/v1/updates?centre={Centre}");
        Assert.Equal("draft", Assert.Single(updates.Items).GetProperty("state").GetString());
    }

    private string Image(string path, int width)
    {
        Elsewhere.SetAnswer(path, "200 OK\nContent-Type: image/png", Drawings.Png(width, 32));
        return $"<img src='{Elsewhere.At(path)}'>";
    }

    /// <summary>Returns the id of the post's picture.</summary>
    private async Task<string> Import()
    {
        _source = await RegisterSource(Feed(""));
        await Poll(Trip);
        _id = Assert.Single(await ReadFeedUpdateIds());
        return Assert.Single(await ReadPictures());
    }

    private async Task Poll(string html)
    {
        Serve(Feed(Named("1", "tur", "Tur", $"<p>{Story}</p>{html}")));
        await PollSource(_source);
    }

    private async Task Edit(object change) => await Editor.Patch(UpdatePath, change, IfMatch.Any).IsStatus(200);

    private async Task<List<string>> ReadPictures()
    {
        var update = await Gateway.Public.Get(UpdatePath).IsStatus(200);
        return update.Json.TryGetProperty("pictures", out var pictures)
            ? [.. pictures.EnumerateArray().Select(it => it.GetProperty("id").GetString()!)]
            : [];
    }

    private async Task AssertHidden(string photo)
    {
        await Gateway.Public.Get($"/v1/pictures/{photo}").IsStatus(404);
        await Gateway.Public.Get(PictureUrls.PathOf(new PictureId(photo))).IsStatus(404);
        await Editor.Get($"/v1/pictures/{photo}").IsStatus(200);
        string[] outputs =
        [
            UpdatePath,
            $"{UpdatePath}/revisions/1",
            $"/feeds/centres/{Centre}.atom",
            $"/nyheter?senter={Centre}",
        ];
        foreach (var path in outputs)
        {
            var reply = await Gateway.Public.Get(path);
            Assert.DoesNotContain(photo, Encoding.UTF8.GetString(reply.Body), StringComparison.Ordinal);
        }
    }

    /// <summary>Leaves the source's record as an earlier release wrote it.</summary>
    private async Task ForgetRecordedPictures()
    {
        SourceId source = new(_source);
        var record = await Gateway.Services.GetRequiredService<PollRecords>().Read(source, default);
        var earlier = PollRecords.SaveStatement(source, record with { Pictures = null });
        await Gateway.Services.GetRequiredService<IEventStore>().Write([earlier], TestClock.Now, default);
    }
}
