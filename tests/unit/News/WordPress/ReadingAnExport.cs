using System.Text;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Silo.WordPress;
using NetworkBackend.Tests.Site;

namespace NetworkBackend.Tests.WordPress;

public sealed class ReadingAnExport : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("export-").FullName;
    private readonly WordPressFile _site = new("gammel.example");

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData("http://wordpress.org/export/1.0/")]
    [InlineData("https://wordpress.org/export/1.2/")]
    public void id_status_and_slug_are_read_in_every_export_version(string space)
    {
        _site.Add("Kladd", "Tekst.", "kladd", status: "draft");
        var item = Assert.Single(
            Read(text => text.Replace("http://wordpress.org/export/1.2/", space, StringComparison.Ordinal)).Items
        );
        Assert.Equal((1, "draft", "kladd"), (item.Id, item.Status, item.Slug));
    }

    [Theory]
    [InlineData("En\vto", "En to")]
    [InlineData("En\u0002to", "Ento")]
    [InlineData("En&#11;to", "En&#11;to")]
    public void characters_that_xml_forbids_do_not_stop_the_import(string written, string read)
    {
        _site.Add("Fra Word", written, "word");
        Assert.Equal(read, Assert.Single(Read().Items).Content);
    }

    [Fact]
    public void an_export_is_read_in_its_declared_character_set()
    {
        _site.Add("Blåbær", "Tekst.", "x");

        var export = Read(DeclareLatin1, bytes => Encoding.Convert(Encoding.UTF8, Encoding.Latin1, bytes));

        Assert.Equal("Blåbær", Assert.Single(export.Items).TitleHtml);
    }

    [Theory, InlineData(false), InlineData(true)]
    public void an_export_whose_letters_would_be_garbled_is_refused_with_advice(bool declaresLatin1)
    {
        _site.Add("Lang", new string('a', 100_000), "lang");
        _site.Add("Blåbær", "Tekst.", "x");

        var refused = Assert.Throws<SiloRefusedException>(() =>
            declaresLatin1
                ? Read(DeclareLatin1)
                : Read(text => text, bytes => Encoding.Convert(Encoding.UTF8, Encoding.Latin1, bytes))
        );

        Assert.Contains("save it as UTF-8", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void php_notices_before_the_xml_are_ignored()
    {
        _site.Add("En", "Tekst.", "en");
        Assert.Single(Read(text => $"\n<br />\n<b>Notice</b>: Undefined index in <b>x.php</b>\n{text}").Items);
    }

    [Theory]
    [InlineData("2015-06-15 23:30:00", "2015-06-15 21:30:00Z")]
    [InlineData("2018-12-31 23:30:00", "2018-12-31 22:30:00Z")]
    [InlineData("2023-03-26 02:30:00", "2023-03-26 01:30:00Z")]
    [InlineData("0001-01-01 00:00:00", "")]
    public void a_post_without_a_gmt_date_uses_norwegian_local_time(string local, string instant)
    {
        _site.Add("En", "Tekst.", "en", more: $"<wp:post_date>{local}</wp:post_date>");
        var export = Read(text => text.Replace("2023-05-02 10:01:00", "0000-00-00 00:00:00", StringComparison.Ordinal));
        Assert.Equal(instant, $"{export.Items[0].PublishedAt:u}");
    }

    [Fact]
    public void old_slugs_and_dates_give_former_paths_unless_another_post_has_the_path()
    {
        _site.Add(
            "En",
            "Tekst.",
            "ny",
            more: WordPressFile.Field("_wp_old_slug", "b%c3%a5l")
                + WordPressFile.Field("_wp_old_slug", "tatt")
                + WordPressFile.Field("_wp_old_date", "2022-12-24")
        );
        _site.Add("To", "Tekst.", "tatt");
        var export = Read();
        Assert.Equal(
            ["/2022/12/bål", "/2022/12/ny", "/2022/12/tatt", "/2023/05/bål"],
            new EarlierPaths(export).FormerPathsOf(export.Items[0]).Order(StringComparer.Ordinal)
        );
    }

    [Fact]
    public void an_rss_feed_instead_of_an_export_is_refused()
    {
        _site.Add("En", "Tekst.", "en");
        var refused = Assert.Throws<SiloRefusedException>(() =>
            Read(text => text.Replace("wp:post_id", "wp:number", StringComparison.Ordinal))
        );
        Assert.Contains("is a feed", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void an_export_without_posts_or_pages_is_refused() =>
        Assert.Contains(
            "no posts or pages",
            Assert.Throws<SiloRefusedException>(() => Read()).Message,
            StringComparison.Ordinal
        );

    [Fact]
    public void visible_custom_fields_with_text_are_listed()
    {
        _site.Add(
            "En",
            "",
            "en",
            more: WordPressFile.Field("ingress", "Her kan du møte andre.")
                + WordPressFile.Field("enclosure", "https://a.example/en/lang/vei/til/lyd.mp3\n5\naudio/mpeg")
                + WordPressFile.Field("_skjult", "Her kan du møte andre.")
        );
        Assert.Equal<string>(["ingress"], Assert.Single(Read().Items).CustomFieldNames);
    }

    [Fact]
    public void a_truncated_export_is_refused_with_the_last_complete_post()
    {
        _site.Add("Den første", "Tekst.", "en");
        _site.Add("Den andre", "Tekst.", "to");
        var refused = Assert.Throws<SiloRefusedException>(() =>
            Read(text => text[..text.IndexOf("Den andre", StringComparison.Ordinal)])
        );
        Assert.Contains("after post 1:", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void export_parts_in_one_folder_are_combined()
    {
        _site.Add("En", "Tekst.", "en");
        _site.Save(_folder);
        File.Move(Path.Combine(_folder, "export.xml"), Path.Combine(_folder, "del-1.xml"));
        _site.Add("To", "Tekst.", "to");
        _site.Save(_folder);
        Assert.Equal(["En", "To"], WordPressExport.Read(_folder).Items.Select(it => it.TitleHtml).Order());
    }

    private WordPressExport Read(Func<string, string>? changed = null, Func<byte[], byte[]>? bytes = null)
    {
        var file = _site.Save(_folder);
        var text = Encoding.UTF8.GetBytes((changed ?? (it => it))(File.ReadAllText(file)));
        File.WriteAllBytes(file, (bytes ?? (it => it))(text));
        return WordPressExport.Read(file);
    }

    private static string DeclareLatin1(string export) =>
        export.Replace("UTF-8", "ISO-8859-1", StringComparison.OrdinalIgnoreCase);
}
