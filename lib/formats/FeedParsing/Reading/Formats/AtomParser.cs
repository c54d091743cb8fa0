using System.Collections.Immutable;
using NetworkBackend.Sources.Reading.Characters;
using NetworkBackend.Sources.Reading.Dates;
using NetworkBackend.Sources.Reading.Markup;

namespace NetworkBackend.Sources.Reading.Formats;

/// <summary>Parses Atom 1.0 (RFC 4287) and 0.3, which has other names for some elements.</summary>
internal static class AtomParser
{
    public static ParsedFeed Read(Element feed, Reading reading)
    {
        var space = feed.Space; // some feeds declare no namespace
        var language = FeedLanguages.Of(feed["xml:lang"]);
        var at = Addresses.Base(feed["xml:base"], reading.Address);
        var links = feed.All(space, "link").ToArray();
        var home = Linked(links, "alternate", at, reading).FirstOrDefault();
        Element[] entries = [.. feed.All(space, "entry")];
        if (entries.Length > FeedReader.MostItems)
        {
            reading.Flaws.Add(
                FlawCodes.TooManyItems,
                $"The feed has more than {FeedReader.MostItems} items; the others were ignored."
            );
        }

        return new()
        {
            Format = SourceFormat.Atom,
            Version = feed["version"] ?? "1.0",
            Title = Title(feed.First(space, "title")),
            Language = language,
            Home = home,
            Generator = FeedHeading.OfHtml(feed.TextOf(space, "generator")),
            Self = Linked(links, "self", at, reading).FirstOrDefault(),
            Hubs = Linked(links, "hub", at, reading),
            Rhythm = Rhythms.Of(feed),
            Written = FeedDates
                .Read(feed.TextOf(space, "updated") ?? feed.TextOf(space, "modified"), language, reading)
                ?.Instant,
            Items = [.. entries.Take(FeedReader.MostItems).Select(it => Entry(it, space, language, at, home, reading))],
        };
    }

    private static FeedItem Entry(
        Element entry,
        string space,
        string? feedsLanguage,
        Uri feedsBase,
        string? home,
        Reading reading
    )
    {
        var language = FeedLanguages.Of(entry["xml:lang"] ?? entry.First(space, "content")?["xml:lang"])
            ?? feedsLanguage;
        var at = Addresses.Base(entry["xml:base"], feedsBase);
        var content = entry.First(space, "content");
        var address = Linked([.. entry.All(space, "link")], "alternate", at, reading).FirstOrDefault()
            ?? Addresses.Whole(content?["src"], at, reading.Flaws);
        var within = Addresses.OfText(address, home, at, reading.Address);
        return new()
        {
            Id = entry.TextOf(space, "id"),
            Title = Title(entry.First(space, "title")) ?? FeedHeading.OfHtml(entry.TextOf("media", "title")),
            Address = address,
            Content = Html(content),
            Summary = Html(entry.First(space, "summary")),
            Base = Addresses.Base(content?["xml:base"], within).AbsoluteUri,
            Authors = AuthorNames.Of(People(entry, space)),
            Published = FeedDates.Read(
                entry.TextOf(space, "published")
                    ?? entry.TextOf(space, "issued")
                    ?? entry.TextOf(space, "created")
                    ?? entry.TextOf("dcterms", "issued"),
                language,
                reading
            ),
            Updated = FeedDates.Read(
                entry.TextOf(space, "updated") ?? entry.TextOf(space, "modified"),
                language,
                reading
            ),
            Language = language,
            Categories =
            [
                .. entry
                    .All(space, "category")
                    .Select(it => FeedHeading.OneLine(it["label"] ?? it["term"]))
                    .OfType<string>()
                    .Distinct(StringComparer.OrdinalIgnoreCase),
            ],
            Media = MediaParser.Of(entry, within, reading),
            Origin = entry.First(space, "source") is { } source
                ? new(
                    source.TextOf(space, "id"),
                    Title(source.First(space, "title")),
                    Linked([.. source.All(space, "link")], "self", at, reading).FirstOrDefault()
                )
                : null,
        };
    }

    /// <summary>The authors of the entry, otherwise of the feed that it was copied from, otherwise of this feed (4.2.1).</summary>
    private static string?[] People(Element entry, string space)
    {
        foreach (var element in (Element?[])[entry, entry.First(space, "source"), entry.Parent])
        {
            string?[] names = [.. (element?.All(space, "author") ?? []).Select(it => it.TextOf(space, "name"))];
            if (names.Length > 0)
            {
                return names;
            }
        }

        return [];
    }

    /// <summary>A title without a type is plain text (RFC 4287, 3.1), but many feeds have HTML in it.</summary>
    private static string? Title(Element? title)
    {
        if (title is null)
        {
            return null;
        }

        return title.HasElements ? FeedHeading.OneLine(title.Text) : FeedHeading.OfHtml(Unpacked(title));
    }

    /// <summary>The content as HTML (RFC 4287, 4.1.3); null if it is not text.</summary>
    private static string? Html(Element? content)
    {
        if (content is null)
        {
            return null;
        }

        var type = content["type"]?.Trim().ToLowerInvariant() ?? "text";
        if (IsPacked(content) && !type.StartsWith("text", StringComparison.Ordinal))
        {
            return null;
        }

        var isMarkup = type is "xhtml" or "application/xhtml+xml" || content.HasElements;
        var html = isMarkup ? content.Html : TextAsHtml(Unpacked(content), type);
        return string.IsNullOrWhiteSpace(html) ? null : html;
    }

    private static string? TextAsHtml(string? text, string type)
    {
        if (text is null)
        {
            return null;
        }

        if (type is "html" or "text/html" || FeedHeading.LooksLikeHtml(text))
        {
            return text;
        }

        return type is "text" or "text/plain" ? FeedHeading.AsHtml(text) : null;
    }

    /// <summary>Decodes Base64, which Atom 0.3 allows for text (3.1.2); null if it is invalid.</summary>
    private static string? Unpacked(Element text)
    {
        if (!IsPacked(text))
        {
            return text.Text;
        }

        try
        {
            return CharacterReferences.Allowed(FeedText.Of(Convert.FromBase64String(text.Text), null, new()), new());
        }
        catch (FormatException)
        {
            return null; // the only way to detect invalid Base64
        }
    }

    private static bool IsPacked(Element? text) =>
        text?["mode"]?.Trim().Equals("base64", StringComparison.OrdinalIgnoreCase) == true;

    private static ImmutableArray<string> Linked(Element[] links, string relation, Uri at, Reading reading) =>
        [
            .. links
                .Where(it => (it["rel"] ?? "alternate") == relation)
                .OrderBy(it => it["type"] is null or "text/html" ? 0 : 1)
                .Select(it => Addresses.Whole(it["href"], Addresses.Base(it["xml:base"], at), reading.Flaws))
                .OfType<string>(),
        ];
}
