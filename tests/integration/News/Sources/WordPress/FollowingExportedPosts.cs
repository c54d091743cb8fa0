using NetworkBackend.Silo.Hosting;
using NetworkBackend.Tests.Files;
using NetworkBackend.Tests.Pictures;
using NetworkBackend.Tests.Site;

namespace NetworkBackend.Tests.Sources.WordPress;

/// <summary>A post came from an export. Its website is then connected, and removes something.</summary>
[Trait("Size", "rest")]
public sealed class FollowingExportedPosts(RunningGateway gateway) : NewsFromWordPress(gateway)
{
    private const string WithName = "<p>Tordis forteller om turen.</p>";
    private const string WithoutName = "<p>En deltaker forteller om turen.</p>";

    /// <summary>All mock sites have one host, and a host and a number identify an exported post.</summary>
    private static int numbersInUse;

    private string? _source;
    private string _path = "";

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

    [Theory, InlineData(false), InlineData(true)]
    public async Task a_removed_name_hides_the_post_until_staff_have_corrected_it(bool isApiClosed)
    {
        var post = await Export();
        post.IsInFeed = isApiClosed;
        Site.ApiFailure = isApiClosed ? "401 Unauthorized" : null;
        await Poll();
        post.Save($"{WithName}<p>Takk til alle.</p>");
        await Poll();
        await AssertPublic("Dugnad", "Min vei");

        post.Save(WithoutName);
        await Poll();

        await AssertPublic("Dugnad");
        var original = (await Editor.Get(_path)).Json.GetProperty("changedOriginal");
        var correction = new
        {
            texts = ExampleItems.InBokmal("Min vei", WithoutName),
            comparedOriginal = original.GetProperty("number").GetInt32(),
        };
        await Editor.Patch(_path, correction, IfMatch.Any).IsStatus(200);
        await Poll();
        await AssertPublic("Dugnad", "Min vei");
    }

    [Fact]
    public async Task a_removed_photo_hides_the_post()
    {
        var post = await Export(hasPhoto: true);
        await Poll();
        await AssertPublic("Dugnad", "Min vei");

        post.Save(WithName);
        await Poll();

        await AssertPublic("Dugnad");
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
    public Task a_removed_name_hides_the_post_on_postgres() =>
        GatewayOnDatabase.Run(DatabaseKind.Postgres, Gateway, async own =>
        {
            FollowingExportedPosts tests = new(own);
            await tests.InitializeAsync();
            await tests.a_removed_name_hides_the_post_until_staff_have_corrected_it(isApiClosed: false);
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
    private async Task<MockPost> Export(bool hasPhoto = false)
    {
        var export = CreateExport();
        var photo = $"<img src='https://{Elsewhere.At("/").Host}/wp-content/uploads/tur.png'>";
        var post = Site.Publish("Min vei", hasPhoto ? WithName + photo : WithName);
        post.IsInFeed = false;
        Site.Publish("Dugnad");
        export.Add(post.Title, post.Content, "min-vei", path: $"/?p={post.Id}");
        var folder = Databases.CreateFolder();
        if (hasPhoto)
        {
            export.AddPicture("tur.png", alt: "", parent: post.Id);
            await File.WriteAllBytesAsync(Path.Combine(folder, "tur.png"), Drawings.Png(320, 32));
        }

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
