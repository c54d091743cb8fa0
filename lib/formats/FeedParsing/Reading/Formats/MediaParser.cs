using System.Globalization;
using NetworkBackend.Formats.FeedParsing.Reading.Markup;

namespace NetworkBackend.Formats.FeedParsing.Reading.Formats;

/// <summary>Finds the files of an item: enclosures, and Yahoo's media elements.</summary>
internal static class MediaParser
{
    private const int MaxMedia = 100;

    /// <summary>The longest sound or film in seconds: a week. Other numbers are no length.</summary>
    private const int MaxDurationSeconds = 7 * 24 * 60 * 60;

    public static ImmutableArray<FeedMedia> ReadItemMedia(Element item, Uri baseUrl, FeedParseContext context) =>
        [
            .. item.ChildrenNamed("", "enclosure")
                .Select(it => ReadMediaElement(item, it, it["url"], it["length"], baseUrl, context))
                .Concat(
                    item.ChildrenNamed("atom", "link")
                        .Where(it => it["rel"] == "enclosure")
                        .Select(it => ReadMediaElement(item, it, it["href"], it["length"], baseUrl, context))
                )
                .Concat(
                    item.ChildrenNamed("media", "content")
                        .Concat(
                            item.ChildrenNamed("media", "group").SelectMany(it => it.ChildrenNamed("media", "content"))
                        )
                        .Select(it => ReadMediaElement(item, it, it["url"], it["filesize"], baseUrl, context))
                )
                .Concat(
                    PreviewImageElements(item)
                        .Select(it =>
                            ReadMediaElement(item, it, it["url"] ?? it["href"], length: null, baseUrl, context)
                        )
                )
                .OfType<FeedMedia>()
                .DistinctBy(it => it.Url)
                .Take(MaxMedia),
        ];

    /// <summary>The pictures that stand for a film or an episode.</summary>
    private static IEnumerable<Element> PreviewImageElements(Element item) =>
        item.ChildrenNamed("media", "group")
            .Prepend(item)
            .SelectMany(it => it.ChildrenNamed("media", "thumbnail"))
            .Concat(item.ChildrenNamed("itunes", "image"));

    private static FeedMedia? ReadMediaElement(
        Element item,
        Element element,
        string? address,
        string? length,
        Uri baseUrl,
        FeedParseContext context
    )
    {
        if (FeedUrls.ToAbsoluteWebUrl(address, baseUrl, context.Flaws) is not { } whole)
        {
            return null;
        }

        var isImage =
            element.Name is "thumbnail" or "image"
            || element["medium"] == "image"
            || element["type"]?.StartsWith("image/", StringComparison.OrdinalIgnoreCase) == true;
        return new(
            whole,
            element["type"],
            long.TryParse(length, NumberStyles.None, CultureInfo.InvariantCulture, out var bytes) ? bytes : null,
            isImage,
            FeedTitleText.HtmlToPlainLine(element.ChildText("media", "title") ?? element["title"]),
            ParseDurationSeconds(element["duration"]) ?? ParseDurationSeconds(item.ChildText("itunes", "duration"))
        );
    }

    /// <summary>Seconds, or hours, minutes and seconds with colons between them.</summary>
    private static int? ParseDurationSeconds(string? text)
    {
        var parts = (text ?? "").Trim().Split(':');
        var seconds = 0L;
        foreach (var part in parts)
        {
            if (
                parts.Length > 3
                || !int.TryParse(part, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
                || number > MaxDurationSeconds
            )
            {
                return null;
            }

            seconds = (seconds * 60) + number;
        }

        return seconds is > 0 and <= MaxDurationSeconds ? (int)seconds : null;
    }
}

/// <summary>Finds the names of authors, without their e-mail addresses.</summary>
internal static class AuthorNames
{
    private const int MaxNames = 20;

    public static ImmutableArray<string> Extract(IEnumerable<string?> names) =>
        [.. names.Select(Extract).OfType<string>().Distinct(StringComparer.OrdinalIgnoreCase).Take(MaxNames)];

    /// <summary>Handles <c>address (name)</c>, as in RSS, and <c>name &lt;address&gt;</c>.</summary>
    private static string? Extract(string? name)
    {
        var plain = FeedTitleText.CollapseWhiteSpace(
            FeedTitleText.LooksLikeHtml(name ?? "") && !(name ?? "").Contains('@', StringComparison.Ordinal)
                ? FeedTitleText.HtmlToPlainLine(name)
                : name
        );
        if (plain is null || !plain.Contains('@', StringComparison.Ordinal))
        {
            return plain;
        }

        var open = plain.IndexOf('(', StringComparison.Ordinal);
        var close = plain.LastIndexOf(')');
        var rest =
            open >= 0 && close > open
                ? plain[(open + 1)..close]
                : string.Join(' ', plain.Split(' ').Where(it => !it.Contains('@', StringComparison.Ordinal)));
        return rest.Contains('@', StringComparison.Ordinal)
            ? null
            : FeedTitleText.CollapseWhiteSpace(rest.Trim('"', ' '));
    }
}
