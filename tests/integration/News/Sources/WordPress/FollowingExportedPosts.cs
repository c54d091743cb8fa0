using NetworkBackend.Silo.Hosting;
using NetworkBackend.Tests.Files;
using NetworkBackend.Tests.Pictures;
using NetworkBackend.Tests.Site;

namespace NetworkBackend.Tests.Sources.WordPress;

/// <summary>A post came from an export. Its website is then connected, and changes it.</summary>
[Trait("Size", "rest")]
public sealed class FollowingExportedPosts(RunningGateway gateway) : NewsFromWordPress(gateway)
{
    private const string WithName = "<p>Tordis forteller om turen.</p>";
    private const string WithoutName = "<p>En deltaker forteller om turen.</p>";

    /// <summary>All mock sites have one host, and a host and a number identify an exported post.</summary>
    private static int numbersInUse;

    private string? _source;
    private string _path = "";
    private Func<Task> _importAgain = () => Task.CompletedTask;

    private MockWordPress Site => field ??= new(Elsewhere);

    [Theory, InlineData(false), InlineData(true)]
    public async Task an_older_post_is_withdrawn_while_it_is_private_or_has_a_password(bool hasPassword)
    {
        var post = await Export();
        await Poll();
        await AssertPublic("Dugnad", "Min vei");

        post.IsPublic = hasPassword;
        post.HasPassword = hasPassword;
        post.Save();
        await Poll();
        await AssertPublic("Dugnad");

        post.IsPublic = true;
        post.HasPassword = false;
        post.Save();
        await Poll();
        await AssertPublic("Dugnad", "Min vei");
    }

    [Fact]
    public async Task a_post_deleted_before_the_first_poll_is_withdrawn()
    {
        (await Export()).IsPublic = false;

        await Poll();

        await AssertPublic("Dugnad");
    }

    [Theory, InlineData(false, false), InlineData(true, false), InlineData(false, true)]
    public async Task an_unedited_post_takes_its_correction_and_keeps_its_tag(bool isApiClosed, bool givesSummaries)
    {
        var post = await Export();
        post.IsInFeed = isApiClosed || givesSummaries;
        Site.ApiFailure = isApiClosed ? "401 Unauthorized" : null;
        Site.GivesSummaries = givesSummaries;
        await Poll();

        post.Save(WithoutName);
        await Poll();

        var update = await Gateway.Public.Get(_path).IsStatus(200);
        Assert.Equal("En deltaker forteller om turen.", Body(update));
        Assert.Equal("friluft", Assert.Single(update.Json.GetProperty("tags").EnumerateArray()).GetString());
    }

    [Fact]
    public async Task an_older_export_does_not_write_a_removed_name_back()
    {
        var post = await Export();
        post.Save(WithoutName);
        await Poll();

        await _importAgain();

        Assert.Equal("En deltaker forteller om turen.", Body(await Gateway.Public.Get(_path)));
    }

    [Fact]
    public async Task a_feed_of_summaries_changes_neither_text_nor_photo()
    {
        var post = await Export(hasPhoto: true);
        post.IsInFeed = true;
        Site.ApiFailure = "401 Unauthorized";
        Site.GivesSummaries = true;

        await Poll();

        var update = await Editor.Get(_path);
        Assert.True(update.Json.GetProperty("followsOriginal").GetBoolean());
        Assert.Equal("Tordis forteller om turen.", Body(update));
        Assert.Single(PicturesOf(update));
    }

    [Fact]
    public async Task a_removed_name_hides_a_post_that_was_edited_before_the_source_came()
    {
        var post = await Export();
        await Editor.Patch(_path, new { byline = "Redaksjonen" }, IfMatch.Any).IsStatus(200);
        await Poll();
        await AssertPublic("Dugnad", "Min vei");

        post.Save(WithoutName);
        await Poll();

        await AssertPublic("Dugnad");
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task a_photo_is_not_downloaded_again_and_leaves_with_its_original(bool isTakenOver)
    {
        var post = await Export(hasPhoto: true);
        if (isTakenOver)
        {
            await Editor.Patch(_path, new { byline = "Redaksjonen" }, IfMatch.Any).IsStatus(200);
        }

        var photo = (await Editor.Get(_path)).Text("picture");
        await Poll();
        Assert.Equal(photo, (await ReadUpdate("Min vei")).Text("picture"));

        post.Save(WithName);
        await Poll();

        Assert.Empty(PicturesOf(await ReadUpdate("Min vei")));
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task a_document_leaves_with_the_link_to_it(bool isTakenOver)
    {
        var post = await Export(hasDocument: true);
        if (isTakenOver)
        {
            await Editor.Patch(_path, new { byline = "Redaksjonen" }, IfMatch.Any).IsStatus(200);
        }

        await Poll();
        var files = (await ReadUpdate("Min vei")).Json.GetProperty("files");
        var url = TextOf(Assert.Single(files.EnumerateArray()), "url");

        post.Save($"{WithName}<p>Deltakere</p>");
        await Poll();

        Assert.DoesNotContain(
            "Deltakere.pdf",
            (await ReadUpdate("Min vei")).Json.GetRawText(),
            StringComparison.Ordinal
        );
        Assert.NotEqual(200, (await Gateway.Public.Get(url)).Status);
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task a_name_missing_from_a_mirrors_first_ignored_version_hides_the_post(bool isEditedByStaff)
    {
        var post = await Export();
        if (isEditedByStaff)
        {
            await Editor.Patch(_path, new { byline = "Redaksjonen" }, IfMatch.Any).IsStatus(200);
        }

        var mirrored = new
        {
            texts = ExampleItems.InBokmal(post.Title, WithoutName),
            originalUrl = $"https://{Elsewhere.At("/").Host}/?p={post.Id}",
            publish = isEditedByStaff,
        };
        await Editor.Put($"/v1/external-updates/{Centre}/{post.Id}", mirrored).IsStatus(200);

        await AssertPublic();
    }

    [Fact]
    public async Task a_document_of_a_page_is_no_missing_post()
    {
        var host = Elsewhere.At("/").Host;
        var export = CreateExport();
        export.Add("Om oss", $"<a href='https://{host}/wp-content/uploads/plan.pdf'>Plan</a>", Centre, type: "page");
        export.AddPicture("plan.pdf", alt: "");
        var folder = Databases.CreateFolder();
        await File.WriteAllBytesAsync(Path.Combine(folder, "plan.pdf"), Papers.Pdf("Plan"));
        await Import(export, folder);
        Site.Publish("Dugnad");

        await Poll();

        Assert.Equal(2, (await ReadIdsByTitle()).Count);
        Assert.Empty(await ReadTaskTypes());
    }

    [PostgresFact]
    public Task an_unedited_post_takes_its_correction_on_postgres() =>
        GatewayOnDatabase.Run(DatabaseKind.Postgres, Gateway, async own =>
        {
            FollowingExportedPosts tests = new(own);
            await tests.InitializeAsync();
            await tests.an_unedited_post_takes_its_correction_and_keeps_its_tag(
                isApiClosed: false,
                givesSummaries: false
            );
            await tests.DisposeAsync();
        });

    private WordPressFile CreateExport()
    {
        WordPressFile export = new(Elsewhere.At("/").Host);
        for (var unused = Interlocked.Add(ref numbersInUse, 2); unused > 0; unused--)
        {
            export.Add("", "", "", type: "revision", status: "inherit");
            Site.Publish("Ubrukt").IsPublic = false;
        }

        return export;
    }

    private async Task Import(WordPressFile export, string uploads)
    {
        var file = export.Save(Databases.CreateFolder());
        await NetworkSilo.ImportWordPress(Gateway.Services, new(file, uploads, Centre), (_, _) => { }, default);
    }

    /// <summary>Imports a post that has left the feed, which has a newer one.</summary>
    private async Task<MockPost> Export(bool hasPhoto = false, bool hasDocument = false)
    {
        var export = CreateExport();
        var uploads = $"https://{Elsewhere.At("/").Host}/wp-content/uploads/{Centre}";
        var photo = hasPhoto ? $"<img src='{uploads}/tur.png'>" : "";
        var link = hasDocument ? $"<p><a href='{uploads}/Deltakere.pdf'>Deltakere</a></p>" : "";
        var post = Site.Publish("Min vei", WithName + photo + link);
        post.IsInFeed = false;
        Site.Publish("Dugnad");
        export.Add(post.Title, post.Content, "min-vei", tag: "friluft", path: $"/?p={post.Id}");
        var folder = Databases.CreateFolder();
        var own = Directory.CreateDirectory(Path.Combine(folder, Centre)).FullName;
        if (hasPhoto)
        {
            export.AddPicture($"{Centre}/tur.png", alt: "", parent: post.Id);
            await File.WriteAllBytesAsync(Path.Combine(own, "tur.png"), Drawings.Png(320, 32));
        }

        if (hasDocument)
        {
            export.AddPicture($"{Centre}/Deltakere.pdf", alt: "", parent: post.Id);
            await File.WriteAllBytesAsync(Path.Combine(own, "Deltakere.pdf"), Papers.Pdf("Liste"));
        }

        _importAgain = () => Import(export, folder);
        await Import(export, folder);
        _path = $"/v1/updates/{(await ReadIdsByTitle())[post.Title]}";
        return post;
    }

    private async Task Poll()
    {
        _source ??= await RegisterSource(feed: null);
        await PollSource(_source);
    }
}
