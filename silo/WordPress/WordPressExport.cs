using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using System.Xml;
using System.Xml.Linq;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Silo.Hosting;

namespace NetworkBackend.Silo.WordPress;

/// <summary>What a WordPress export contains (WXR, an RSS file with extensions).</summary>
/// <param name="HomeUrl">The URL of the site's front page; null if the file does not say it.</param>
/// <param name="Language">The language of the site as a language tag; null if the file does not say it.</param>
/// <param name="Categories">All categories, with the slug of the one above, which is empty for none.</param>
/// <param name="Items">Everything on the site, each once.</param>
internal sealed partial record WordPressExport(
    Uri? HomeUrl,
    string? Language,
    ImmutableArray<(long Id, string Slug, string Parent)> Categories,
    ImmutableArray<WordPressItem> Items
)
{
    /// <summary>The slugs of categories, tags and other terms whose texts a plugin hides from some readers.</summary>
    public ImmutableHashSet<string> RestrictedTermSlugs { get; init; } = [];

    private const string Advice = "Create one in WordPress under Tools, Export, All content.";

    /// <summary>
    /// External references are never fetched. References to control characters (<c>&amp;#11;</c>) are accepted.
    /// </summary>
    private static readonly XmlReaderSettings settings = new()
    {
        CheckCharacters = false,
        DtdProcessing = DtdProcessing.Ignore,
        XmlResolver = null,
        Async = false,
    };

    /// <summary>Reads an export, or a folder with all parts of one: WordPress.com divides large sites.</summary>
    /// <exception cref="SiloRefusedException">There is no whole export. The message says what to do.</exception>
    public static WordPressExport Read(string path)
    {
        string[] files = Directory.Exists(path)
            ? [.. Directory.EnumerateFiles(path, "*.xml").Order(StringComparer.Ordinal)]
            : [path];
        if (files.Length == 0)
        {
            throw new SiloRefusedException($"There is no WordPress export (*.xml) in the folder '{path}'. {Advice}");
        }

        WordPressExport[] parts = [.. files.Select(ReadFile)];
        if (parts.DistinctBy(it => it.HomeUrl).Count() != 1)
        {
            throw new SiloRefusedException(
                $"The folder '{path}' has exports of several sites: {string.Join(", ", parts.Select(it => it.HomeUrl).Distinct())}. Import each alone."
            );
        }

        return parts[0] with
        {
            Items = [.. parts.SelectMany(it => it.Items).DistinctBy(it => it.Id == 0 ? new object() : it.Id)],
            RestrictedTermSlugs = [.. parts.SelectMany(it => it.RestrictedTermSlugs)],
        };
    }

    private static WordPressExport ReadFile(string file)
    {
        Header header = new();
        List<WordPressItem> items = [];
        try
        {
            using var stream = File.OpenRead(file);
            using SanitisedExportReader reader = new(stream);
            using var xml = XmlReader.Create(reader, settings);
            while (!xml.EOF)
            {
                if (xml is { NodeType: XmlNodeType.Element, Depth: 2 })
                {
                    var element = (XElement)XNode.ReadFrom(xml);
                    if (element.Name.LocalName == "item")
                    {
                        items.Add(ParseItem(element));
                    }
                    else
                    {
                        header.Add(element);
                    }
                }
                else
                {
                    xml.Read();
                }
            }
        }
        catch (DecoderFallbackException e)
        {
            throw new SiloRefusedException(
                $"'{file}' is not in the character set that its first line declares, so letters such as æ, ø and å would be garbled. Open it in a text editor, correct those letters, and save it as UTF-8 with encoding=\"UTF-8\" in that line.",
                e
            );
        }
        catch (XmlException e) when (items.Count > 0)
        {
            throw new SiloRefusedException(
                $"'{file}' ends or is damaged after {items[^1].Type} {items[^1].Id}: {e.Message} WordPress had too little memory or time. Export posts, pages and media one after the other, put the files into one folder, and name that folder.",
                e
            );
        }
        catch (Exception e) when (e is XmlException or IOException or UnauthorizedAccessException)
        {
            throw new SiloRefusedException($"'{file}' cannot be read as a WordPress export: {e.Message} {Advice}", e);
        }

        if (items.Count == 0)
        {
            throw new SiloRefusedException($"'{file}' has no posts or pages. {Advice}");
        }

        if (items.All(it => it.Id == 0))
        {
            throw new SiloRefusedException(
                $"'{file}' is a feed and not a WordPress export: its items have no id. {Advice}"
            );
        }

        return new(header.HomeUrl, header.Language, [.. header.Categories], [.. items])
        {
            RestrictedTermSlugs = [.. header.RestrictedTermSlugs],
        };
    }

    private static WordPressItem ParseItem(XElement item)
    {
        var fields = ReadMetaFields(item, "postmeta").ToArray();
        var meta = fields.ToLookup(it => it.Key, it => it.Value);
        return new(
            Id: ParseNumber(ReadWordPressElement(item, "post_id")) ?? 0,
            Type: ReadWordPressElement(item, "post_type") ?? "post",
            Status: ReadWordPressElement(item, "status"),
            TitleHtml: (string?)item.Element("title") ?? "",
            Url: ((string?)item.Element("link") ?? "").Trim(),
            Slug: ReadWordPressElement(item, "post_name") ?? "",
            ParentId: ParseNumber(ReadWordPressElement(item, "post_parent")) ?? 0,
            PublishedAt: ParseUtcTime(ReadWordPressElement(item, "post_date_gmt"))
                ?? ParseLocalTime(ReadWordPressElement(item, "post_date")),
            Content: ReadEncodedElement(item, "/content/"),
            Excerpt: ReadEncodedElement(item, "/excerpt/"),
            Terms:
            [
                .. item.Elements("category")
                    .Select(element => new WordPressTerm(
                        (string?)element.Attribute("domain") ?? "",
                        (string?)element.Attribute("nicename") ?? "",
                        element.Value.Trim()
                    )),
            ],
            HasPassword: !string.IsNullOrEmpty(ReadWordPressElement(item, "post_password")),
            CommentCount: item.Elements().Count(IsApprovedComment),
            FeaturedPictureId: ParseNumber(meta["_thumbnail_id"].FirstOrDefault()),
            Upload: ReadWordPressElement(item, "attachment_url") is { Length: > 0 } address
                ? new(
                    address,
                    meta["_wp_attached_file"].FirstOrDefault(),
                    meta["_wp_attachment_image_alt"].FirstOrDefault()
                )
                : null,
            CustomFieldNames:
            [
                .. meta.Where(it =>
                        !HiddenFieldPattern().IsMatch(it.Key) && it.Any(value => SentencePattern().IsMatch(value))
                    )
                    .Select(it => it.Key),
            ]
        )
        {
            RestrictingField = WordPress.AccessRestrictions.FindRestrictingField(fields),
            OldSlugs = [.. meta["_wp_old_slug"]],
            OldDates = [.. meta["_wp_old_date"]],
            MenuTargetId = ParseNumber(meta["_menu_item_object_id"].FirstOrDefault()),
        };
    }

    private static IEnumerable<(string Key, string Value)> ReadMetaFields(XElement parent, string kind) =>
        parent
            .Elements()
            .Where(it => IsWordPressElement(it, kind))
            .Select(it => (ReadWordPressElement(it, "meta_key") ?? "", ReadWordPressElement(it, "meta_value") ?? ""));

    private static string? ReadWordPressElement(XElement parent, string name) =>
        parent.Elements().FirstOrDefault(it => IsWordPressElement(it, name))?.Value.Trim();

    /// <summary>Files declare the namespace with their version, and with http or https.</summary>
    private static bool IsWordPressElement(XElement element, string name) =>
        element.Name.LocalName == name
        && element.Name.NamespaceName.Contains("://wordpress.org/export/", StringComparison.Ordinal);

    private static string ReadEncodedElement(XElement item, string part) =>
        item.Elements()
            .FirstOrDefault(it =>
                it.Name.LocalName == "encoded" && it.Name.NamespaceName.EndsWith(part, StringComparison.Ordinal)
            )
            ?.Value
        ?? "";

    private static long? ParseNumber(string? text) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;

    private static bool IsApprovedComment(XElement element) =>
        IsWordPressElement(element, "comment")
        && ReadWordPressElement(element, "comment_approved") == "1"
        && ReadWordPressElement(element, "comment_type") is null or "" or "comment";

    /// <summary>Null for 0000-00-00, which WordPress writes for a missing time.</summary>
    private static DateTimeOffset? ParseUtcTime(string? text) =>
        DateTimeOffset.TryParseExact(
            text,
            "yyyy-MM-dd HH:mm:ss",
            CultureInfo.InvariantCulture,
            DateTimeStyles.AssumeUniversal,
            out var time
        )
            ? time
            : null;

    /// <summary>
    /// An export does not name its time zone. In Norway's, the post shows the day that it showed there.
    /// </summary>
    private static DateTimeOffset? ParseLocalTime(string? text) =>
        ParseUtcTime(text) is { Year: > 1 and < 9999 } time
            ? Oslo.InstantOfLocalTime(time.DateTime).ToUniversalTime()
            : null;

    /// <summary>
    /// The names of fields that visitors did not see: those of WordPress itself, and descriptions for search engines.
    /// </summary>
    [GeneratedRegex("^(?:_|rank_math|seopress|$)")]
    private static partial Regex HiddenFieldPattern();

    /// <summary>A sentence, as opposed to settings and URLs.</summary>
    [GeneratedRegex(@"\p{L}{2,}(?:,? \p{L}+){4}")]
    private static partial Regex SentencePattern();

    /// <summary>What stands before the items.</summary>
    private sealed class Header
    {
        public Uri? HomeUrl { get; private set; }
        public string? Language { get; private set; }
        public List<(long Id, string Slug, string Parent)> Categories { get; } = [];

        public List<string> RestrictedTermSlugs { get; } = [];

        public void Add(XElement element)
        {
            if (
                (
                    ReadWordPressElement(element, "category_nicename")
                    ?? ReadWordPressElement(element, "tag_slug")
                    ?? ReadWordPressElement(element, "term_slug")
                )
                    is { } slug
                && AccessRestrictions.FindRestrictingField(ReadMetaFields(element, "termmeta")) is not null
            )
            {
                RestrictedTermSlugs.Add(slug);
            }

            if (IsWordPressElement(element, "base_blog_url") || (element.Name == "link" && HomeUrl is null))
            {
                HomeUrl = Uri.TryCreate(element.Value.Trim(), UriKind.Absolute, out var home) ? home : HomeUrl;
            }
            else if (element.Name == "language")
            {
                Language = element.Value.Trim();
            }
            else if (IsWordPressElement(element, "category"))
            {
                Categories.Add(
                    (
                        ParseNumber(ReadWordPressElement(element, "term_id")) ?? 0,
                        ReadWordPressElement(element, "category_nicename") ?? "",
                        ReadWordPressElement(element, "category_parent") ?? ""
                    )
                );
            }
        }
    }
}
