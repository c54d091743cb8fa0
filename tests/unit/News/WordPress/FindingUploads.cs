using NetworkBackend.Silo.WordPress;

namespace NetworkBackend.Tests.WordPress;

public sealed class FindingUploads : IDisposable
{
    private const string Site = "https://gammel.example/wp-content/uploads/2019/05";

    private readonly string _folder = Directory.CreateTempSubdirectory("uploads-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData("<img src=\"@/image-2.jpg\">", "image-2.jpg")]
    [InlineData("<img src=\"@/image-2-300x200.jpg\">", "image-2.jpg")]
    [InlineData("<img src=\"@/foto-1024x768.jpg\">", "foto-scaled.jpg")]
    [InlineData("<img class=\"size-large wp-image-2\" src=\"@/annet-navn.jpg\">", "annet-navn.jpg")]
    [InlineData(
        "<img src=\"https://i0.wp.com/gammel.example/wp-content/uploads/2019/05/image-2.jpg?w=300\">",
        "image-2.jpg"
    )]
    [InlineData("<img src=\"@/ukjent.jpg\">", "ukjent.jpg")]
    public void a_resized_or_proxied_picture_url_resolves_to_its_own_upload(string html, string name) =>
        Assert.Equal(name, Shown(html.Replace("@", Site, StringComparison.Ordinal)));

    [Theory]
    [InlineData("https://gammel.example/wp-content/uploads/2019/05/bål.jpg")]
    [InlineData("https://gammel.example/wp-content/uploads/2019/05/b%C3%A5l-scaled.jpg")]
    [InlineData("https://senter.files.wordpress.com/2019/05/bål.jpg")]
    [InlineData("https://nettverk.example/senter/files/2019/05/bål.jpg")]
    [InlineData("https://nettverk.example/wp-content/uploads/sites/3/2019/05/bål.jpg")]
    public void an_upload_url_resolves_to_its_file_in_the_uploads_folder(string address)
    {
        var file = Path.Combine(Directory.CreateDirectory(Path.Combine(_folder, "2019", "05")).FullName, "bål.jpg");
        File.WriteAllText(file, "");
        Assert.Equal(file, Uploads(_folder).FindLocalFile(new(address, null, null)));
    }

    [Theory]
    [InlineData("https://gammel.example/wp-content/uploads/..%2f..%2fhemmelig.jpg")]
    [InlineData("https://gammel.example/wp-content/uploads/2019/05/hemmelig.jpg")]
    public void a_path_outside_the_uploads_folder_resolves_to_no_file(string address)
    {
        File.WriteAllText(Path.Combine(_folder, "hemmelig.jpg"), "");
        Assert.Null(
            Uploads(Directory.CreateDirectory(Path.Combine(_folder, "a", "b")).FullName)
                .FindLocalFile(new(address, "../../hemmelig.jpg", null))
        );
    }

    [Theory]
    [InlineData("[gallery columns=2 link=file]", "1 2 3")]
    [InlineData("[gallery exclude='1, 3']", "2")]
    [InlineData("[gallery ids=3,1 include=2]", "3 1")]
    [InlineData("[gallery exclude=”2”]", "")]
    [InlineData("[gallery ids='1,']", "1")]
    [InlineData("[gallery ids=' 1 , 3']", "1 3")]
    [InlineData("[gallery ids='1-3']", "")]
    [InlineData("<div hidden>[gallery]</div>[gallery ids=2]", "2")]
    [InlineData("<div style='display: none'><p>[vc_gallery images=1,2]</p></div>", "")]
    [InlineData("<script>show('[gallery]')</script>", "")]
    [InlineData("<a title='[gallery]'>Bilder</a>", "")]
    [InlineData("<table><tr><td>Før<td>[gallery ids=1]</table><ul><li><b>[gallery ids=2]</b></ul>", "1 2")]
    [InlineData("[gallery id=7]", "")]
    [InlineData("[gallery tag=sommer]", "")]
    [InlineData("<!-- [gallery] -->", "")]
    [InlineData("[ngg src=galleries ids=2]", "")]
    [InlineData("[products ids=1,2]", "")]
    [InlineData("[popup fallback='https://gammel.example/@/image.jpg']", "")]
    [InlineData("[vc_single_image image=2]", "2")]
    [InlineData("[vc_single_image image=2 source=featured_image]", "")]
    [InlineData("<img class=wp-image-2 src='https://annet.example/@/plakat.jpg'>", "")]
    [InlineData("<img src='https://annet.example/@/image.jpg'>", "")]
    [InlineData("<img src='https://i0.wp.com/annet.example/@/image.jpg'>", "")]
    [InlineData("<img src='https://gammel.example/wp-content/uploads/sites/3/2019/05/image.jpg'>", "")]
    [InlineData("<img class=wp-image-3 src='https://tidligere.example/@/foto-300x200.jpg'>", "3")]
    [InlineData("<img src='http://www.gammel.example/@/image.jpg'>", "1")]
    public void only_pictures_that_a_post_certainly_displayed_are_imported(string stored, string ids)
    {
        var text = WordPressText.Render(
            stored.Replace("@", "wp-content/uploads/2019/05", StringComparison.Ordinal),
            _ => null
        );
        var addresses = NetworkBackend
            .Formats.FeedParsing.Cleaning.CleanText.FromHtml(text.Html, new(Site), null)
            .PictureUrls;
        var uploads = Uploads(null);

        var taken = uploads
            .PicturesShownIn(Item(0, ""), text, addresses)
            .Where(it => uploads.RestrictionReason(it) is null);

        Assert.Equal(ids, string.Join(' ', taken.Select(it => it.Id)));
    }

    [Fact]
    public void documents_linked_on_the_same_site_are_found()
    {
        var text = WordPressText.Render(
            $"<a class=\"x\" href=\"{Site}/rapport.pdf\">Rapport</a> <a href=\"/wp-content/uploads/a.docx\">A</a> <a href=\"https://annet.example/uploads/b.pdf\">B</a>",
            _ => null
        );
        Assert.Equal(
            [$"{Site}/rapport.pdf", "https://gammel.example/wp-content/uploads/a.docx"],
            Uploads(null).UploadsLinkedInText(text, new(Site)).Select(it => it.Upload!.Url)
        );
    }

    private static string Shown(string html)
    {
        var text = WordPressText.Render(html, _ => null);
        var address = NetworkBackend
            .Formats.FeedParsing.Cleaning.CleanText.FromHtml(text.Html, new(Site), null)
            .PictureUrls;
        return Path.GetFileName(
            new Uri(Assert.Single(Uploads(null).PicturesShownIn(Item(9, ""), text, address)).Upload!.Url).AbsolutePath
        );
    }

    private static Uploads Uploads(string? folder) =>
        new(
            new(
                new("https://gammel.example/"),
                null,
                [],
                [Item(1, "image.jpg"), Item(2, "image-2.jpg"), Item(3, "foto-scaled.jpg")]
            ),
            folder
        );

    private static WordPressItem Item(long id, string file) =>
        new(
            id,
            "attachment",
            "inherit",
            "",
            "",
            "",
            0,
            null,
            "",
            "",
            [],
            false,
            0,
            null,
            file.Length == 0 ? null : new($"{Site}/{file}", null, null),
            []
        );
}
