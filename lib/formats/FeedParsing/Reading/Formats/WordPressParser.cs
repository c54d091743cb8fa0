using System.Globalization;
using System.Net;
using System.Text;
using System.Text.Json;
using NetworkBackend.Formats.FeedParsing.Cleaning;
using NetworkBackend.Formats.FeedParsing.Reading.Markup;
using NetworkBackend.Formats.Prose;
using NetworkBackend.Updates;

namespace NetworkBackend.Formats.FeedParsing.Reading.Formats;

/// <summary>A public post of a WordPress site. In a list of all posts, its item is empty.</summary>
/// <param name="Id">Its number.</param>
/// <param name="FeedId">Its guid, which is its id in the site's feeds.</param>
/// <param name="Modified">When it was last saved, to the second; null if that is not known.</param>
/// <param name="FeaturedId">The number of its featured image; 0 for none.</param>
internal sealed record WordPressPost(long Id, string FeedId, DateTimeOffset? Modified, long FeaturedId)
{
    /// <summary>
    /// Changes with the post and with its featured image. That is edited or deleted in the media library, which leaves
    /// the post's time unchanged.
    /// </summary>
    public string Stamp =>
        string.Create(CultureInfo.InvariantCulture, $"{Modified?.ToUnixTimeSeconds()}/{FeaturedId}/{FeaturedStamp}");

    /// <summary>The post with its whole text and its summary.</summary>
    public FeedItem Item { get; init; } = new();

    /// <summary>True if it has a password.</summary>
    public bool IsProtected { get; init; }

    public HtmlFigure? Featured { get; init; }

    /// <summary>True if the API's text had raw shortcodes, so that <see cref="Item"/> has another text.</summary>
    public bool HasReplacedText { get; init; }

    /// <summary>True if the website's own summary can have hidden words, so that <see cref="Item"/> has another.</summary>
    public bool HasReplacedSummary { get; init; }

    /// <summary>Without the URL's query, which can be a signature that is new in each response.</summary>
    private string FeaturedStamp =>
        Featured is null
            ? ""
            : Digest.Of($"{new Uri(Featured.Url).AbsolutePath}\n{Featured.Alt}\n{Featured.Caption}", 16);
}

/// <summary>
/// Parses responses of WordPress's REST API (developer.wordpress.org/rest-api/reference/posts). Pure; never throws.
/// </summary>
internal static class WordPressParser
{
    /// <summary>Null unless every element is a post, because a list with a gap must not count as complete.</summary>
    public static ImmutableArray<WordPressPost>? ReadPosts(ReadOnlySpan<byte> body, Uri address)
    {
        try
        {
            return [.. Parse(body).EnumerateArray().Select(it => ReadPost(it, address))];
        }
        catch (Exception e) when (IsWrongShape(e))
        {
            return null;
        }
    }

    /// <summary>
    /// The caption of a file in the media library. WordPress gives the beginning of the description for a missing one,
    /// and that can be a note which no page shows.
    /// </summary>
    /// <returns>Empty if it has none of its own; null if the response is something else.</returns>
    public static string? ReadOwnCaption(ReadOnlySpan<byte> body)
    {
        try
        {
            var file = Parse(body);
            var caption = HtmlFigures.VisibleText(Rendered(file, "caption") ?? "");
            var description = HtmlFigures.VisibleText(Rendered(file, "description") ?? "");
            var beginning = caption.Split(' ').Take(10);
            var isDescription = description.Contains(string.Join(' ', beginning), StringComparison.Ordinal);
            return isDescription || caption.Length > UpdatePictureLimits.Caption ? "" : caption;
        }
        catch (Exception e) when (IsWrongShape(e))
        {
            return null;
        }
    }

    private static JsonElement Parse(ReadOnlySpan<byte> body) =>
        JsonElement.Parse(Encoding.UTF8.GetString(body).TrimStart('\uFEFF'));

    private static bool IsWrongShape(Exception error) =>
        error is JsonException or InvalidOperationException or KeyNotFoundException or FormatException;

    private static WordPressPost ReadPost(JsonElement post, Uri address)
    {
        var guid = WebUtility.HtmlDecode(Rendered(post, "guid") ?? throw new FormatException("A post has no guid."));
        var link = WebUrlOf(Text(post, "link"), address);
        var featuredId = Property(post, "featured_media") is { ValueKind: JsonValueKind.Number } id ? id.GetInt64() : 0;
        var hasPassword = Property(Property(post, "content"), "protected").ValueKind == JsonValueKind.True;
        return new(post.GetProperty("id").GetInt64(), guid.Trim(), Time(post, "modified_gmt"), featuredId)
        {
            Item = new()
            {
                Title = FeedTitleText.HtmlToPlainLine(Rendered(post, "title")),
                Url = link,
                BaseUrl = link ?? address.AbsoluteUri,
                ContentHtml = Rendered(post, "content"),
                SummaryHtml = Rendered(post, "excerpt"),
                Published = Time(post, "date_gmt") is { } published ? new(published, IsDateOnly: false) : null,
            },
            IsProtected = hasPassword,
            Featured = ReadFeatured(post, address),
        };
    }

    /// <summary>For an image that the public may not see, WordPress embeds an error instead.</summary>
    private static HtmlFigure? ReadFeatured(JsonElement post, Uri address)
    {
        var files = Property(Property(post, "_embedded"), "wp:featuredmedia");
        var file = files.ValueKind == JsonValueKind.Array ? files.EnumerateArray().FirstOrDefault() : default;
        if (WebUrlOf(Text(file, "source_url"), address) is not { } url)
        {
            return null;
        }

        var caption = HtmlFigures.VisibleText(Rendered(file, "caption") ?? "");
        return new(url, FeedTitleText.HtmlToPlainLine(Text(file, "alt_text")), caption.Length > 0 ? caption : null);
    }

    private static string? WebUrlOf(string? written, Uri address) =>
        !string.IsNullOrEmpty(written) && Uri.TryCreate(address, written, out var url) && FeedUrls.IsHttpOrHttps(url)
            ? url.AbsoluteUri
            : null;

    private static DateTimeOffset? Time(JsonElement parent, string name) =>
        DateTimeOffset.TryParse(
            Text(parent, name),
            CultureInfo.InvariantCulture,
            DateTimeStyles.AssumeUniversal,
            out var time
        )
            ? time
            : null;

    private static string? Rendered(JsonElement parent, string name) => Text(Property(parent, name), "rendered");

    private static string? Text(JsonElement parent, string name) =>
        Property(parent, name) is { ValueKind: JsonValueKind.String } text ? text.GetString() : null;

    private static JsonElement Property(JsonElement parent, string name) =>
        parent.ValueKind == JsonValueKind.Object && parent.TryGetProperty(name, out var value) ? value : default;
}
