using System.Text;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Silo.WordPress;
using NetworkBackend.Tests.Site;

namespace NetworkBackend.Tests.WordPress;

public sealed class ReadingAnExport : IDisposable
{
    private readonly string folder = Directory.CreateTempSubdirectory("export-").FullName;
    private readonly WordPressFile site = new("gammel.example");

    public void Dispose() => Directory.Delete(folder, recursive: true);

    [Theory]
    [InlineData("http://wordpress.org/export/1.0/")]
    [InlineData("https://wordpress.org/export/1.2/")]
    public void knows_ids_and_states_whatever_the_version(string space)
    {
        site.Add("Kladd", "Tekst.", "kladd", status: "draft");
        var item = Assert.Single(
            Read(text => text.Replace("http://wordpress.org/export/1.2/", space, StringComparison.Ordinal)).Items
        );
        Assert.Equal((1, "draft", "kladd"), (item.Id, item.Status, item.Slug));
    }

    [Theory]
    [InlineData("En\vto", "En to")]
    [InlineData("En\u0002to", "Ento")]
    [InlineData("En&#11;to", "En&#11;to")]
    public void accepts_characters_that_xml_forbids(string written, string read)
    {
        site.Add("Fra Word", written, "word");
        Assert.Equal(read, Assert.Single(Read().Items).Content);
    }

    [Fact]
    public void reads_bytes_that_are_not_utf_8_as_old_texts()
    {
        site.Add("Bl@b@r", "Bærum", "x");
        var item = Assert.Single(
            Read(text => text, bytes => [.. bytes.Select(it => it == '@' ? (byte)0xE5 : it)]).Items
        );
        Assert.Equal(("Blåbår", "Bærum"), (item.TitleHtml, item.Content));
    }

    [Fact]
    public void ignores_what_php_wrote_before_the_document()
    {
        site.Add("En", "Tekst.", "en");
        Assert.Single(Read(text => $"\n<br />\n<b>Notice</b>: Undefined index in <b>x.php</b>\n{text}").Items);
    }

    [Theory]
    [InlineData("2015-06-15 23:30:00", "2015-06-15 21:30:00Z")]
    [InlineData("2018-12-31 23:30:00", "2018-12-31 22:30:00Z")]
    [InlineData("2023-03-26 02:30:00", "2023-03-26 01:30:00Z")]
    [InlineData("0001-01-01 00:00:00", "")]
    public void takes_a_time_without_GMT_as_Norwegian(string local, string instant)
    {
        site.Add("En", "Tekst.", "en", more: $"<wp:post_date>{local}</wp:post_date>");
        var export = Read(text => text.Replace("2023-05-02 10:01:00", "0000-00-00 00:00:00", StringComparison.Ordinal));
        Assert.Equal(instant, $"{export.Items[0].PublishedAt:u}");
    }

    [Fact]
    public void knows_earlier_paths_that_nothing_else_has_now()
    {
        site.Add(
            "En",
            "Tekst.",
            "ny",
            more: WordPressFile.Field("_wp_old_slug", "b%c3%a5l")
                + WordPressFile.Field("_wp_old_slug", "tatt")
                + WordPressFile.Field("_wp_old_date", "2022-12-24")
        );
        site.Add("To", "Tekst.", "tatt");
        var export = Read();
        Assert.Equal(
            ["/2022/12/bål", "/2022/12/ny", "/2022/12/tatt", "/2023/05/bål"],
            new EarlierPaths(export).Of(export.Items[0]).Order(StringComparer.Ordinal)
        );
    }

    [Fact]
    public void refuses_a_feed()
    {
        site.Add("En", "Tekst.", "en");
        var refused = Assert.Throws<SiloRefusedException>(() =>
            Read(text => text.Replace("wp:post_id", "wp:number", StringComparison.Ordinal))
        );
        Assert.Contains("is a feed", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void refuses_a_file_without_anything() =>
        Assert.Contains(
            "no posts or pages",
            Assert.Throws<SiloRefusedException>(() => Read()).Message,
            StringComparison.Ordinal
        );

    [Fact]
    public void names_custom_fields_with_a_text()
    {
        site.Add(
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
    public void says_where_a_file_is_cut_off()
    {
        site.Add("Den første", "Tekst.", "en");
        site.Add("Den andre", "Tekst.", "to");
        var refused = Assert.Throws<SiloRefusedException>(() =>
            Read(text => text[..text.IndexOf("Den andre", StringComparison.Ordinal)])
        );
        Assert.Contains("after post 1 'Den første'", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void puts_the_parts_in_a_folder_together()
    {
        site.Add("En", "Tekst.", "en");
        site.Save(folder);
        File.Move(Path.Combine(folder, "export.xml"), Path.Combine(folder, "del-1.xml"));
        site.Add("To", "Tekst.", "to");
        site.Save(folder);
        Assert.Equal(["En", "To"], WordPressExport.Read(folder).Items.Select(it => it.TitleHtml).Order());
    }

    private WordPressExport Read(Func<string, string>? changed = null, Func<byte[], byte[]>? bytes = null)
    {
        var file = site.Save(folder);
        var text = Encoding.UTF8.GetBytes((changed ?? (it => it))(File.ReadAllText(file)));
        File.WriteAllBytes(file, (bytes ?? (it => it))(text));
        return WordPressExport.Read(file);
    }
}
