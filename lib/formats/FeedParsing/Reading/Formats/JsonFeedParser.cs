using System.Text.Json;
using NetworkBackend.Formats.FeedParsing.Reading.Characters;
using NetworkBackend.Formats.FeedParsing.Reading.Dates;
using NetworkBackend.Formats.FeedParsing.Reading.Markup;

namespace NetworkBackend.Formats.FeedParsing.Reading.Formats;

/// <summary>Parses JSON Feed 1.0 and 1.1 (jsonfeed.org/version/1.1).</summary>
internal static class JsonFeedParser
{
    private static readonly JsonDocumentOptions lenient = new()
    {
        AllowTrailingCommas = true,
        CommentHandling = JsonCommentHandling.Skip,
        MaxDepth = 64,
    };

    public static ParsedFeed Read(string text, FeedParseContext context)
    {
        if (ParseOrAddFlaw(text, context) is not { } document)
        {
            return new();
        }

        using (document)
        {
            var feed = document.RootElement;
            if (
                feed.ValueKind != JsonValueKind.Object
                || feed.FindProperty("items") is not { ValueKind: JsonValueKind.Array } items
            )
            {
                context.Flaws.Add(FlawCodes.NotAFeed, "The document is JSON, but not a JSON Feed.");
                return new();
            }

            var language = FeedLanguages.PrimarySubtag(feed.TextProperty("language"));
            if (items.GetArrayLength() > FeedReader.MaxItems)
            {
                context.Flaws.Add(
                    FlawCodes.TooManyItems,
                    $"The feed has more than {FeedReader.MaxItems} items; the others were ignored."
                );
            }

            return new()
            {
                Format = SourceFormat.JsonFeed,
                Version = feed.TextProperty("version")?.TrimEnd('/').Split('/')[^1],
                Title = FeedTitleText.CollapseWhiteSpace(feed.TextProperty("title")),
                Language = language,
                HomePageUrl = FeedUrls.ToAbsoluteWebUrl(
                    feed.TextProperty("home_page_url"),
                    context.FeedUrl,
                    context.Flaws
                ),
                SelfUrl = FeedUrls.ToAbsoluteWebUrl(feed.TextProperty("feed_url"), context.FeedUrl, context.Flaws),
                WebSubHubUrls =
                [
                    .. feed.ObjectsInArray("hubs")
                        .Where(it => it.TextProperty("type")?.ToLowerInvariant() == "websub")
                        .Select(it => FeedUrls.ToAbsoluteWebUrl(it.TextProperty("url"), context.FeedUrl, context.Flaws))
                        .OfType<string>(),
                ],
                Items =
                [
                    .. items
                        .EnumerateArray()
                        .Where(it => it.ValueKind == JsonValueKind.Object)
                        .Take(FeedReader.MaxItems)
                        .Select(it => ReadItem(it, feed, language, context)),
                ],
            };
        }
    }

    private static JsonDocument? ParseOrAddFlaw(string text, FeedParseContext context)
    {
        try
        {
            return JsonDocument.Parse(text, lenient);
        }
        catch (JsonException)
        {
            context.Flaws.Add(
                FlawCodes.NotQuiteJson,
                "The feed is incomplete or is not valid JSON. Ask whoever runs the website to correct it."
            );
            return null;
        }
    }

    private static FeedItem ReadItem(
        JsonElement item,
        JsonElement feed,
        string? feedsLanguage,
        FeedParseContext context
    )
    {
        var language = FeedLanguages.PrimarySubtag(item.TextProperty("language")) ?? feedsLanguage;
        var address = FeedUrls.ToAbsoluteWebUrl(
            item.TextProperty("url") ?? item.TextProperty("external_url"),
            context.FeedUrl,
            context.Flaws
        );
        return new()
        {
            Id = item.TextProperty("id"),
            Title = FeedTitleText.CollapseWhiteSpace(item.TextProperty("title")),
            Url = address,
            ContentHtml = item.TextProperty("content_html")
                ?? (item.TextProperty("content_text") is { } plain ? FeedTitleText.PlainTextToHtml(plain) : null),
            SummaryHtml = item.TextProperty("summary") is { } summary ? FeedTitleText.PlainTextToHtml(summary) : null,
            BaseUrl = address ?? context.FeedUrl.AbsoluteUri,
            AuthorNames = AuthorNames.Extract(ReadAuthors(item) is { IsEmpty: false } own ? own : ReadAuthors(feed)),
            Published = FeedDates.ParseDateOrAddFlaw(item.TextProperty("date_published"), language, context),
            Updated = FeedDates.ParseDateOrAddFlaw(item.TextProperty("date_modified"), language, context),
            Language = language,
            Categories =
            [
                .. item.StringsInArray("tags")
                    .Select(FeedTitleText.CollapseWhiteSpace)
                    .OfType<string>()
                    .Distinct(StringComparer.OrdinalIgnoreCase),
            ],
            Media = ReadMedia(item, context),
        };
    }

    private static ImmutableArray<string?> ReadAuthors(JsonElement element) =>
        [
            .. element.ObjectsInArray("authors").Select(it => it.TextProperty("name")),
            .. element.FindProperty("author") is { ValueKind: JsonValueKind.Object } one
                ? new[] { one.TextProperty("name") }
                : [],
        ];

    private static ImmutableArray<FeedMedia> ReadMedia(JsonElement item, FeedParseContext context)
    {
        var pictures = new[] { item.TextProperty("image"), item.TextProperty("banner_image") }
            .Select(it => FeedUrls.ToAbsoluteWebUrl(it, context.FeedUrl, context.Flaws))
            .OfType<string>()
            .Select(it => new FeedMedia(it, MediaType: null, Length: null, IsImage: true, Title: null));
        var files = item.ObjectsInArray("attachments").Select(it => ReadAttachment(it, context));
        return [.. pictures.Concat(files.OfType<FeedMedia>()).DistinctBy(it => it.Url).Take(100)];
    }

    private static FeedMedia? ReadAttachment(JsonElement json, FeedParseContext context)
    {
        if (FeedUrls.ToAbsoluteWebUrl(json.TextProperty("url"), context.FeedUrl, context.Flaws) is not { } address)
        {
            return null;
        }

        var type = json.TextProperty("mime_type");
        long? length =
            json.FindProperty("size_in_bytes") is { ValueKind: JsonValueKind.Number } size
            && size.TryGetInt64(out var bytes)
                ? bytes
                : null;
        var isImage = type?.StartsWith("image/", StringComparison.OrdinalIgnoreCase) == true;
        int? duration =
            json.FindProperty("duration_in_seconds") is { ValueKind: JsonValueKind.Number } time
            && time.TryGetInt32(out var seconds)
            && seconds > 0
                ? seconds
                : null;
        return new(
            address,
            type,
            length,
            isImage,
            FeedTitleText.CollapseWhiteSpace(json.TextProperty("title")),
            duration
        );
    }

    private static JsonElement? FindProperty(this JsonElement element, string name) =>
        element.ValueKind == JsonValueKind.Object
        && element.TryGetProperty(name, out var value)
        && value.ValueKind != JsonValueKind.Null
            ? value
            : null;

    /// <summary>A text, or a number as text, because some feeds have numeric ids.</summary>
    private static string? TextProperty(this JsonElement element, string name) =>
        element.FindProperty(name) switch
        {
            { ValueKind: JsonValueKind.String } json => DecodeString(json) is { } text
            && !string.IsNullOrWhiteSpace(text)
                ? text
                : null,
            { ValueKind: JsonValueKind.Number } json => json.GetRawText(),
            _ => null,
        };

    private static IEnumerable<JsonElement> ObjectsInArray(this JsonElement element, string name) =>
        element.FindProperty(name) is { ValueKind: JsonValueKind.Array } list
            ? list.EnumerateArray().Where(it => it.ValueKind == JsonValueKind.Object)
            : [];

    private static IEnumerable<string?> StringsInArray(this JsonElement element, string name) =>
        element.FindProperty(name) is { ValueKind: JsonValueKind.Array } list
            ? list.EnumerateArray().Where(it => it.ValueKind == JsonValueKind.String).Select(DecodeString)
            : [];

    /// <summary>The decoded text; null if it contains half of a surrogate pair.</summary>
    private static string? DecodeString(JsonElement text)
    {
        try
        {
            return text.GetString() is { } decoded ? ControlCharacters.Repair(decoded) : null;
        }
        catch (InvalidOperationException)
        {
            return null;
        }
    }
}
