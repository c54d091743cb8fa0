using System.Globalization;
using NetworkBackend.Formats.FeedParsing.Reading.Dates;
using NetworkBackend.Formats.FeedParsing.Reading.Markup;

namespace NetworkBackend.Formats.FeedParsing.Reading.Formats;

/// <summary>
/// Parses RSS 0.90 to 2.0 (rssboard.org/rss-specification) and RDF (web.resource.org/rss/1.0/spec), with common
/// extension modules.
/// </summary>
internal static class RssParser
{
    private const string Rss = "";

    public static ParsedFeed Read(Element root, SourceFormat format, FeedParseContext context)
    {
        var channel = root.Children.FirstOrDefault(it => it.Name == "channel") ?? root;
        var language = FeedLanguages.PrimarySubtag(
            channel.ChildText(Rss, "language") ?? channel.ChildText("dc", "language") ?? root["xml:lang"]
        );
        var baseUrl = FeedUrls.ResolveBase(channel.InheritedAttribute("xml:base"), context.FeedUrl);
        var writtenDate = FeedDates.ParseDateOrAddFlaw(
            channel.ChildText(Rss, "lastbuilddate")
                ?? channel.ChildText(Rss, "pubdate")
                ?? channel.ChildText("dc", "date"),
            language,
            context
        );
        Element[] items =
        [
            .. channel
                .ChildrenNamed(Rss, "item")
                .Concat(ReferenceEquals(root, channel) ? [] : root.ChildrenNamed(Rss, "item"))
                .Concat(channel.ChildrenNamed(Rss, "items").SelectMany(it => it.ChildrenNamed(Rss, "item"))),
        ];
        if (items.Length > FeedReader.MaxItems)
        {
            context.Flaws.Add(
                FlawCodes.TooManyItems,
                $"The feed has more than {FeedReader.MaxItems} items; the others were ignored."
            );
        }

        var links = channel.ChildrenNamed("atom", "link").ToArray();
        var home = FeedUrls.ToAbsoluteWebUrl(channel.ChildText(Rss, "link"), baseUrl, context.Flaws);
        return new()
        {
            Format = format,
            Version = root["version"],
            Title = FeedTitleText.HtmlToPlainLine(channel.ChildText(Rss, "title")),
            Language = language,
            HomePageUrl = home,
            Generator = FeedTitleText.HtmlToPlainLine(channel.ChildText(Rss, "generator")),
            SelfUrl = LinkUrlsWithRelation(links, "self", baseUrl, context).FirstOrDefault(),
            WebSubHubUrls = LinkUrlsWithRelation(links, "hub", baseUrl, context),
            PollingLimits = FeedRhythmParser.ReadPollingLimits(channel),
            GeneratedAt = writtenDate?.Instant,
            Items = [.. items.Take(FeedReader.MaxItems).Select(it => ReadItem(it, language, baseUrl, home, context))],
        };
    }

    private static FeedItem ReadItem(
        Element item,
        string? feedsLanguage,
        Uri feedsBase,
        string? home,
        FeedParseContext context
    )
    {
        var language = FeedLanguages.PrimarySubtag(item.ChildText("dc", "language") ?? item["xml:lang"])
            ?? feedsLanguage;
        var baseUrl = FeedUrls.ResolveBase(item["xml:base"], feedsBase);
        var guid = item.FirstChildNamed(Rss, "guid");
        var id = guid?.Text.Trim() is { Length: > 0 } given ? given : item["rdf:about"];
        var isAddress =
            guid is not null
            && guid["ispermalink"] != "false"
            && id?.StartsWith("http", StringComparison.OrdinalIgnoreCase) == true;
        var address = FeedUrls.ToAbsoluteWebUrl(
            item.ChildText(Rss, "link")
                ?? item.ChildrenNamed("atom", "link")
                    .Where(it => it["rel"] is null or "alternate")
                    .Select(it => it["href"])
                    .FirstOrDefault()
                ?? (isAddress ? id : null),
            baseUrl,
            context.Flaws
        );
        var textBaseUrl = FeedUrls.BaseForItemText(address, home, baseUrl, context.FeedUrl);
        return new()
        {
            Id = id,
            Title = FeedTitleText.HtmlToPlainLine(
                item.ChildText(Rss, "title") ?? item.ChildText("dc", "title") ?? item.ChildText("media", "title")
            ),
            Url = address,
            ContentHtml = NonBlankHtml(
                item.FirstChildNamed("content", "encoded")
                    ?? item.FirstChildNamed("xhtml", "body")
                    ?? item.FirstChildNamed("atom", "content")
            ),
            SummaryHtml = NonBlankHtml(
                item.FirstChildNamed(Rss, "description")
                    ?? item.FirstChildNamed("media", "description")
                    ?? item.FirstChildNamed("atom", "summary")
                    ?? item.FirstChildNamed("dc", "description")
            ),
            BaseUrl = textBaseUrl.AbsoluteUri,
            AuthorNames = AuthorNames.Extract([
                .. item.ChildrenNamed("dc", "creator")
                    .Concat(item.ChildrenNamed(Rss, "author"))
                    .Concat(item.ChildrenNamed("itunes", "author"))
                    .Select(it => it.Text),
            ]),
            Published = FeedDates.ParseDateOrAddFlaw(
                item.ChildText(Rss, "pubdate")
                    ?? item.ChildText("dc", "date")
                    ?? item.ChildText("atom", "published")
                    ?? item.ChildText("dcterms", "issued")
                    ?? item.ChildText("dcterms", "available")
                    ?? item.ChildText("dcterms", "created")
                    ?? item.ChildText("dcterms", "date"),
                language,
                context
            ),
            Updated = FeedDates.ParseDateOrAddFlaw(
                item.ChildText("atom", "updated") ?? item.ChildText("dcterms", "modified"),
                language,
                context
            ),
            Language = language,
            Categories =
            [
                .. item.ChildrenNamed(Rss, "category")
                    .Concat(item.ChildrenNamed("dc", "subject"))
                    .Select(it => FeedTitleText.HtmlToPlainLine(it.Text))
                    .OfType<string>()
                    .Distinct(StringComparer.OrdinalIgnoreCase),
            ],
            Media = MediaParser.ReadItemMedia(item, textBaseUrl, context),
            OriginFeed = item.FirstChildNamed(Rss, "source") is { } source
                ? new(
                    null,
                    FeedTitleText.HtmlToPlainLine(source.Text),
                    FeedUrls.ToAbsoluteWebUrl(source["url"], baseUrl, context.Flaws)
                )
                : null,
        };
    }

    private static string? NonBlankHtml(Element? element) =>
        element?.ContentAsHtml is { } html && !string.IsNullOrWhiteSpace(html) ? html : null;

    private static ImmutableArray<string> LinkUrlsWithRelation(
        Element[] links,
        string relation,
        Uri baseUrl,
        FeedParseContext context
    ) =>
        [
            .. links
                .Where(it => it["rel"] == relation)
                .Select(it => FeedUrls.ToAbsoluteWebUrl(it["href"], baseUrl, context.Flaws))
                .OfType<string>(),
        ];
}

/// <summary>Finds how often an RSS feed may be polled.</summary>
internal static class FeedRhythmParser
{
    public static FeedPollingLimits ReadPollingLimits(Element channel)
    {
        var minutes = ParseNumber(channel.ChildText("", "ttl"));
        var period = channel.ChildText("sy", "updateperiod")?.ToLowerInvariant() switch
        {
            "hourly" => TimeSpan.FromHours(1),
            "daily" => TimeSpan.FromDays(1),
            "weekly" => TimeSpan.FromDays(7),
            "monthly" => TimeSpan.FromDays(30),
            "yearly" => TimeSpan.FromDays(365),
            _ => (TimeSpan?)null,
        };
        var frequency = Math.Max(1, ParseNumber(channel.ChildText("sy", "updatefrequency")) ?? 1);
        var interval = minutes is > 0 ? TimeSpan.FromMinutes(minutes.Value) : period / frequency;
        var skippedHours = ListEntryTexts(channel, "skiphours", "hour")
            .Select(ParseNumber)
            .OfType<int>()
            .Where(it => it <= 24)
            .Select(it => it % 24);
        var skippedDays = ListEntryTexts(channel, "skipdays", "day").Select(ParseWeekday).OfType<DayOfWeek>();
        return new(interval, [.. skippedHours.Distinct()], [.. skippedDays.Distinct()]);
    }

    private static DayOfWeek? ParseWeekday(string name) =>
        Enum.TryParse<DayOfWeek>(name, ignoreCase: true, out var day) && Enum.IsDefined(day) ? day : null;

    private static IEnumerable<string> ListEntryTexts(Element channel, string list, string name) =>
        channel.ChildrenNamed("", list).SelectMany(it => it.ChildrenNamed("", name)).Select(it => it.Text.Trim());

    private static int? ParseNumber(string? text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? Math.Min(number, 1_000_000)
            : null;
}
