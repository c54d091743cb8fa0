using System.Globalization;
using System.Security;
using System.Text;

namespace NetworkBackend.Tests.Site;

/// <summary>A WordPress export, put together as WordPress 6 writes one.</summary>
/// <param name="host">The name of the old site. What is imported is told apart by it.</param>
/// <param name="parent">The path of the site, if it shares its host with others.</param>
internal sealed class WordPressFile(string host, string parent = "")
{
    private readonly StringBuilder _items = new();
    private int _last;

    /// <summary>Adds something and gives its number.</summary>
    public int Add(
        string title,
        string content,
        string slug,
        string type = "post",
        string status = "publish",
        string? category = null,
        string? tag = null,
        int? leadPicture = null,
        string? password = null,
        string? path = null,
        string excerpt = "",
        string more = ""
    )
    {
        var id = ++_last;
        var categoryElement = category is null
            ? ""
            : $"""<category domain="category" nicename="{category}"><![CDATA[{category}]]></category>""";
        var thumbnailElement = leadPicture is null
            ? ""
            : $"<wp:postmeta><wp:meta_key><![CDATA[_thumbnail_id]]></wp:meta_key><wp:meta_value><![CDATA[{leadPicture}]]></wp:meta_value></wp:postmeta>";
        _items.Append(
            CultureInfo.InvariantCulture,
            $"""
            <item>
              <title><![CDATA[{title}]]></title>
              <link>https://{host}{parent}{path ?? $"/2023/05/{slug}/"}</link>
              <dc:creator><![CDATA[kari]]></dc:creator>
              <content:encoded><![CDATA[{content}]]></content:encoded>
              <excerpt:encoded><![CDATA[{excerpt}]]></excerpt:encoded>
              <wp:post_id>{id}</wp:post_id>
              <wp:post_date_gmt><![CDATA[2023-05-{1 + (id % 28):00} 10:{id % 60:00}:00]]></wp:post_date_gmt>
              <wp:post_name><![CDATA[{slug}]]></wp:post_name>
              <wp:status><![CDATA[{status}]]></wp:status>
              <wp:post_type><![CDATA[{type}]]></wp:post_type>
              <wp:post_password><![CDATA[{password}]]></wp:post_password>
              {categoryElement}
              {(tag is null ? "" : $"""<category domain="post_tag" nicename="x"><![CDATA[{tag}]]></category>""")}
              {more}
              {thumbnailElement}
            </item>

            """
        );
        return id;
    }

    /// <summary>A custom field, for the end of an item.</summary>
    public static string Field(string name, string value) =>
        $"<wp:postmeta><wp:meta_key>{name}</wp:meta_key><wp:meta_value><![CDATA[{value}]]></wp:meta_value></wp:postmeta>";

    /// <summary>Adds a picture whose file is to be found under its path in the uploads folder.</summary>
    public int AddPicture(string path, string alt, string caption = "", int parent = 0)
    {
        var id = ++_last;
        var escapedPath = SecurityElement.Escape(path);
        _items.Append(
            CultureInfo.InvariantCulture,
            $"""
            <item>
              <title>bilde</title><link>https://{host}/?attachment_id={id}</link>
              <wp:post_id>{id}</wp:post_id><wp:status>inherit</wp:status><wp:post_type>attachment</wp:post_type>
              <wp:post_parent>{parent}</wp:post_parent>
              <excerpt:encoded><![CDATA[{caption}]]></excerpt:encoded>
              <wp:attachment_url><![CDATA[https://{host}/wp-content/uploads/{escapedPath}]]></wp:attachment_url>
              <wp:postmeta><wp:meta_key>_wp_attachment_image_alt</wp:meta_key><wp:meta_value><![CDATA[{alt}]]></wp:meta_value></wp:postmeta>
            </item>

            """
        );
        return id;
    }

    public string Save(string folder)
    {
        var file = Path.Combine(folder, "export.xml");
        File.WriteAllText(
            file,
            $"""
            <?xml version="1.0" encoding="UTF-8" ?>
            <!-- This is a WordPress eXtended RSS file -->
            <rss version="2.0" xmlns:excerpt="http://wordpress.org/export/1.2/excerpt/" xmlns:content="http://purl.org/rss/1.0/modules/content/"
              xmlns:dc="http://purl.org/dc/elements/1.1/" xmlns:wp="http://wordpress.org/export/1.2/">
            <channel><title>Gammel side</title><link>https://{host}{parent}</link><wp:wxr_version>1.2</wp:wxr_version>
            {_items}</channel></rss>
            """
        );
        return file;
    }
}
