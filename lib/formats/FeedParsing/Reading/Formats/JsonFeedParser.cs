using System.Collections.Immutable;
using System.Text.Json;
using NetworkBackend.Sources.Reading.Characters;
using NetworkBackend.Sources.Reading.Dates;
using NetworkBackend.Sources.Reading.Markup;

namespace NetworkBackend.Sources.Reading.Formats;

/// <summary>Parses JSON Feed 1.0 and 1.1 (jsonfeed.org/version/1.1).</summary>
internal static class JsonFeedParser
{
    private static readonly JsonDocumentOptions lenient = new()
    {
        AllowTrailingCommas = true,
        CommentHandling = JsonCommentHandling.Skip,
        MaxDepth = 64,
    };

    public static ParsedFeed Read(string text, Reading reading)
    {
        if (Parsed(text, reading) is not { } document)
        {
            return new();
        }

        using (document)
        {
            var feed = document.RootElement;
            if (
                feed.ValueKind != JsonValueKind.Object
                || feed.Property("items") is not { ValueKind: JsonValueKind.Array } items
            )
            {
                reading.Flaws.Add(FlawCodes.NotAFeed, "The document is JSON, but not a JSON Feed.");
                return new();
            }

            var language = FeedLanguages.Of(feed.Text("language"));
            if (items.GetArrayLength() > FeedReader.MostItems)
            {
                reading.Flaws.Add(
                    FlawCodes.TooManyItems,
                    $"The feed has more than {FeedReader.MostItems} items; the others were ignored."
                );
            }

            return new()
            {
                Format = SourceFormat.JsonFeed,
                Version = feed.Text("version")?.TrimEnd('/').Split('/')[^1],
                Title = FeedHeading.OneLine(feed.Text("title")),
                Language = language,
                Home = Addresses.Whole(feed.Text("home_page_url"), reading.Address, reading.Flaws),
                Self = Addresses.Whole(feed.Text("feed_url"), reading.Address, reading.Flaws),
                Hubs =
                [
                    .. feed.Listed("hubs")
                        .Where(it => it.Text("type")?.ToLowerInvariant() == "websub")
                        .Select(it => Addresses.Whole(it.Text("url"), reading.Address, reading.Flaws))
                        .OfType<string>(),
                ],
                Items =
                [
                    .. items
                        .EnumerateArray()
                        .Where(it => it.ValueKind == JsonValueKind.Object)
                        .Take(FeedReader.MostItems)
                        .Select(it => Item(it, feed, language, reading)),
                ],
            };
        }
    }

    private static JsonDocument? Parsed(string text, Reading reading)
    {
        try
        {
            return JsonDocument.Parse(text);
        }
        catch (JsonException)
        {
            reading.Flaws.Add(
                FlawCodes.NotQuiteJson,
                "The feed is not valid JSON. Its errors were corrected where possible."
            );
        }

        try
        {
            return JsonDocument.Parse(JsonRepair.Repair(text), lenient);
        }
        catch (JsonException)
        {
            reading.Flaws.Add(FlawCodes.NotAFeed, "The document starts like JSON, but is not valid JSON.");
            return null;
        }
    }

    private static FeedItem Item(JsonElement item, JsonElement feed, string? feedsLanguage, Reading reading)
    {
        var language = FeedLanguages.Of(item.Text("language")) ?? feedsLanguage;
        var address = Addresses.Whole(item.Text("url") ?? item.Text("external_url"), reading.Address, reading.Flaws);
        return new()
        {
            Id = item.Text("id"),
            Title = FeedHeading.OneLine(item.Text("title")),
            Address = address,
            Content = item.Text("content_html")
                ?? (item.Text("content_text") is { } plain ? FeedHeading.AsHtml(plain) : null),
            Summary = item.Text("summary") is { } summary ? FeedHeading.AsHtml(summary) : null,
            Base = address ?? reading.Address.AbsoluteUri,
            Authors = AuthorNames.Of(People(item) is { IsEmpty: false } own ? own : People(feed)),
            Published = FeedDates.Read(item.Text("date_published"), language, reading),
            Updated = FeedDates.Read(item.Text("date_modified"), language, reading),
            Language = language,
            Categories =
            [
                .. item.Strings("tags")
                    .Select(FeedHeading.OneLine)
                    .OfType<string>()
                    .Distinct(StringComparer.OrdinalIgnoreCase),
            ],
            Media = Media(item, reading),
        };
    }

    private static ImmutableArray<string?> People(JsonElement element) =>
        [
            .. element.Listed("authors").Select(it => it.Text("name")),
            .. element.Property("author") is { ValueKind: JsonValueKind.Object } one ? new[] { one.Text("name") } : [],
        ];

    private static ImmutableArray<FeedMedia> Media(JsonElement item, Reading reading)
    {
        var pictures = new[] { item.Text("image"), item.Text("banner_image") }
            .Select(it => Addresses.Whole(it, reading.Address, reading.Flaws))
            .OfType<string>()
            .Select(it => new FeedMedia(it, Type: null, Length: null, IsImage: true, Title: null));
        var files = item.Listed("attachments").Select(it => Attachment(it, reading));
        return [.. pictures.Concat(files.OfType<FeedMedia>()).DistinctBy(it => it.Address).Take(100)];
    }

    private static FeedMedia? Attachment(JsonElement json, Reading reading)
    {
        if (Addresses.Whole(json.Text("url"), reading.Address, reading.Flaws) is not { } address)
        {
            return null;
        }

        var type = json.Text("mime_type");
        long? length =
            json.Property("size_in_bytes") is { ValueKind: JsonValueKind.Number } size
            && size.TryGetInt64(out var bytes)
                ? bytes
                : null;
        var isImage = type?.StartsWith("image/", StringComparison.OrdinalIgnoreCase) == true;
        int? duration =
            json.Property("duration_in_seconds") is { ValueKind: JsonValueKind.Number } time
            && time.TryGetInt32(out var seconds)
            && seconds > 0
                ? seconds
                : null;
        return new(address, type, length, isImage, FeedHeading.OneLine(json.Text("title")), duration);
    }

    private static JsonElement? Property(this JsonElement element, string name) =>
        element.ValueKind == JsonValueKind.Object
        && element.TryGetProperty(name, out var value)
        && value.ValueKind != JsonValueKind.Null
            ? value
            : null;

    /// <summary>A text, or a number as text, because some feeds have numeric ids.</summary>
    private static string? Text(this JsonElement element, string name) =>
        element.Property(name) switch
        {
            { ValueKind: JsonValueKind.String } json => Decoded(json) is { } text && !string.IsNullOrWhiteSpace(text)
                ? text
                : null,
            { ValueKind: JsonValueKind.Number } json => json.GetRawText(),
            _ => null,
        };

    private static IEnumerable<JsonElement> Listed(this JsonElement element, string name) =>
        element.Property(name) is { ValueKind: JsonValueKind.Array } list
            ? list.EnumerateArray().Where(it => it.ValueKind == JsonValueKind.Object)
            : [];

    private static IEnumerable<string?> Strings(this JsonElement element, string name) =>
        element.Property(name) is { ValueKind: JsonValueKind.Array } list
            ? list.EnumerateArray().Where(it => it.ValueKind == JsonValueKind.String).Select(Decoded)
            : [];

    /// <summary>The decoded text; null if it contains half of a surrogate pair.</summary>
    private static string? Decoded(JsonElement text)
    {
        try
        {
            return text.GetString() is { } decoded ? ControlCharacters.AsMeant(decoded) : null;
        }
        catch (InvalidOperationException)
        {
            return null;
        }
    }
}
