using NetworkBackend.Formats.FeedParsing.Reading.Characters;
using NetworkBackend.Formats.FeedParsing.Reading.Dates;
using NetworkBackend.Formats.FeedParsing.Reading.Markup;

namespace NetworkBackend.Formats.FeedParsing.Reading.Formats;

/// <summary>Parses Atom 1.0 (RFC 4287) and 0.3, which has other names for some elements.</summary>
internal static class AtomParser
{
    public static ParsedFeed Read(Element feed, FeedParseContext context)
    {
        var space = feed.Namespace; // some feeds declare no namespace
        var language = FeedLanguages.PrimarySubtag(feed["xml:lang"]);
        var baseUrl = FeedUrls.ResolveBase(feed["xml:base"], context.FeedUrl);
        var links = feed.ChildrenNamed(space, "link").ToArray();
        var home = LinkUrlsWithRelation(links, "alternate", baseUrl, context).FirstOrDefault();
        Element[] entries = [.. feed.ChildrenNamed(space, "entry")];
        if (entries.Length > FeedReader.MaxItems)
        {
            context.Flaws.Add(
                FlawCodes.TooManyItems,
                $"The feed has more than {FeedReader.MaxItems} items; the others were ignored."
            );
        }

        return new()
        {
            Format = SourceFormat.Atom,
            Version = feed["version"] ?? "1.0",
            Title = ReadTitle(feed.FirstChildNamed(space, "title")),
            Language = language,
            HomePageUrl = home,
            Generator = FeedTitleText.HtmlToPlainLine(feed.ChildText(space, "generator")),
            SelfUrl = LinkUrlsWithRelation(links, "self", baseUrl, context).FirstOrDefault(),
            WebSubHubUrls = LinkUrlsWithRelation(links, "hub", baseUrl, context),
            PollingLimits = FeedRhythmParser.ReadPollingLimits(feed),
            GeneratedAt = FeedDates
                .ParseDateOrAddFlaw(
                    feed.ChildText(space, "updated") ?? feed.ChildText(space, "modified"),
                    language,
                    context
                )
                ?.Instant,
            Items =
            [
                .. entries
                    .Take(FeedReader.MaxItems)
                    .Select(it => ReadEntry(it, space, language, baseUrl, home, context)),
            ],
        };
    }

    private static FeedItem ReadEntry(
        Element entry,
        string space,
        string? feedsLanguage,
        Uri feedsBase,
        string? home,
        FeedParseContext context
    )
    {
        var language = FeedLanguages.PrimarySubtag(
            entry["xml:lang"] ?? entry.FirstChildNamed(space, "content")?["xml:lang"]
        ) ?? feedsLanguage;
        var baseUrl = FeedUrls.ResolveBase(entry["xml:base"], feedsBase);
        var content = entry.FirstChildNamed(space, "content");
        var address = LinkUrlsWithRelation([.. entry.ChildrenNamed(space, "link")], "alternate", baseUrl, context)
            .FirstOrDefault()
            ?? FeedUrls.ToAbsoluteWebUrl(content?["src"], baseUrl, context.Flaws);
        var textBaseUrl = FeedUrls.BaseForItemText(address, home, baseUrl, context.FeedUrl);
        return new()
        {
            Id = entry.ChildText(space, "id"),
            Title = ReadTitle(entry.FirstChildNamed(space, "title"))
                ?? FeedTitleText.HtmlToPlainLine(entry.ChildText("media", "title")),
            Url = address,
            ContentHtml = ContentAsHtml(content),
            SummaryHtml = ContentAsHtml(entry.FirstChildNamed(space, "summary")),
            BaseUrl = FeedUrls.ResolveBase(content?["xml:base"], textBaseUrl).AbsoluteUri,
            AuthorNames = AuthorNames.Extract(ReadAuthors(entry, space)),
            Published = FeedDates.ParseDateOrAddFlaw(
                entry.ChildText(space, "published")
                    ?? entry.ChildText(space, "issued")
                    ?? entry.ChildText(space, "created")
                    ?? entry.ChildText("dcterms", "issued"),
                language,
                context
            ),
            Updated = FeedDates.ParseDateOrAddFlaw(
                entry.ChildText(space, "updated") ?? entry.ChildText(space, "modified"),
                language,
                context
            ),
            Language = language,
            Categories =
            [
                .. entry
                    .ChildrenNamed(space, "category")
                    .Select(it => FeedTitleText.CollapseWhiteSpace(it["label"] ?? it["term"]))
                    .OfType<string>()
                    .Distinct(StringComparer.OrdinalIgnoreCase),
            ],
            Media = MediaParser.ReadItemMedia(entry, textBaseUrl, context),
            OriginFeed = entry.FirstChildNamed(space, "source") is { } source
                ? new(
                    source.ChildText(space, "id"),
                    ReadTitle(source.FirstChildNamed(space, "title")),
                    LinkUrlsWithRelation([.. source.ChildrenNamed(space, "link")], "self", baseUrl, context)
                        .FirstOrDefault()
                )
                : null,
        };
    }

    /// <summary>
    /// The authors of the entry, otherwise of the feed that it was copied from, otherwise of this feed (4.2.1).
    /// </summary>
    private static string?[] ReadAuthors(Element entry, string space)
    {
        foreach (var element in (Element?[])[entry, entry.FirstChildNamed(space, "source"), entry.Parent])
        {
            string?[] names =
            [
                .. (element?.ChildrenNamed(space, "author") ?? []).Select(it => it.ChildText(space, "name")),
            ];
            if (names.Length > 0)
            {
                return names;
            }
        }

        return [];
    }

    /// <summary>A title without a type is plain text (RFC 4287, 3.1), but many feeds have HTML in it.</summary>
    private static string? ReadTitle(Element? title)
    {
        if (title is null)
        {
            return null;
        }

        return title.HasChildElements
            ? FeedTitleText.CollapseWhiteSpace(title.Text)
            : FeedTitleText.HtmlToPlainLine(DecodeIfBase64(title));
    }

    /// <summary>The content as HTML (RFC 4287, 4.1.3); null if it is not text.</summary>
    private static string? ContentAsHtml(Element? content)
    {
        if (content is null)
        {
            return null;
        }

        var type = content["type"]?.Trim().ToLowerInvariant() ?? "text";
        if (IsBase64(content) && !type.StartsWith("text", StringComparison.Ordinal))
        {
            return null;
        }

        var isMarkup = type is "xhtml" or "application/xhtml+xml" || content.HasChildElements;
        var html = isMarkup ? content.ContentAsHtml : TextAsHtml(DecodeIfBase64(content), type);
        return string.IsNullOrWhiteSpace(html) ? null : html;
    }

    private static string? TextAsHtml(string? text, string type)
    {
        if (text is null)
        {
            return null;
        }

        if (type is "html" or "text/html" || FeedTitleText.LooksLikeHtml(text))
        {
            return text;
        }

        return type is "text" or "text/plain" ? FeedTitleText.PlainTextToHtml(text) : null;
    }

    /// <summary>Decodes Base64, which Atom 0.3 allows for text (3.1.2); null if it is invalid.</summary>
    private static string? DecodeIfBase64(Element text)
    {
        if (!IsBase64(text))
        {
            return text.Text;
        }

        try
        {
            var (decoded, isGarbled) = DeclaredCharset.Decode(Convert.FromBase64String(text.Text), contentType: null);
            return isGarbled ? null : CharacterReferences.RemoveForbiddenCharacters(decoded, new FlawList());
        }
        catch (FormatException)
        {
            return null; // the only way to detect invalid Base64
        }
    }

    private static bool IsBase64(Element? text) =>
        text?["mode"]?.Trim().Equals("base64", StringComparison.OrdinalIgnoreCase) == true;

    private static ImmutableArray<string> LinkUrlsWithRelation(
        Element[] links,
        string relation,
        Uri baseUrl,
        FeedParseContext context
    ) =>
        [
            .. links
                .Where(it => (it["rel"] ?? "alternate") == relation)
                .OrderBy(it => it["type"] is null or "text/html" ? 0 : 1)
                .Select(it =>
                    FeedUrls.ToAbsoluteWebUrl(it["href"], FeedUrls.ResolveBase(it["xml:base"], baseUrl), context.Flaws)
                )
                .OfType<string>(),
        ];
}
