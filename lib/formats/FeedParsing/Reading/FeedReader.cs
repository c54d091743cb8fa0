using NetworkBackend.Formats.FeedParsing.Reading.Characters;
using NetworkBackend.Formats.FeedParsing.Reading.Formats;
using NetworkBackend.Formats.FeedParsing.Reading.Markup;

namespace NetworkBackend.Formats.FeedParsing.Reading;

/// <summary>
/// Parses feeds: RSS 0.9x to 2.0, RDF, Atom 0.3 and 1.0, JSON Feed 1.0 and 1.1. The content decides about the format,
/// not the media type. Pure; never throws. As much as possible of broken XML is read, and its flaws are listed. The
/// time is proportional to the size of the content, which the caller limits.
/// </summary>
internal static class FeedReader
{
    /// <summary>The maximum number of items. Nearly all feeds begin with the newest.</summary>
    public const int MaxItems = 1_000;

    private static readonly Flaw garbledLetters = new(
        FlawCodes.WrongEncoding,
        "The feed's letters would be garbled, because its character set is unknown or not the declared one. "
            + "Make the website send it as UTF-8, with charset=utf-8.",
        Count: 1
    );

    /// <param name="content">The decompressed bytes.</param>
    /// <param name="contentType">The <c>Content-Type</c> header, used for the encoding only.</param>
    /// <param name="address">The URL of the feed.</param>
    /// <param name="now">The current time. Later dates are ignored.</param>
    /// <param name="language">The configured language of the source.</param>
    public static ParsedFeed Read(
        ReadOnlyMemory<byte> content,
        string? contentType,
        Uri address,
        DateTimeOffset now,
        string? language = null
    )
    {
        FlawList flaws = new();
        var (text, isGarbled) = DeclaredCharset.Decode(content.Span, contentType);
        var document = Read(text.TrimStart('\uFEFF'), new FeedParseContext(address, now, flaws, language));

        // No word of a page is published, so its links to feeds count although its letters are garbled.
        var isFeed = document.Format is not (SourceFormat.None or SourceFormat.Page);
        if (isGarbled && isFeed)
        {
            return new() { Flaws = [garbledLetters] };
        }

        return document with
        {
            Flaws = [.. flaws.All],
        };
    }

    private static ParsedFeed Read(string text, FeedParseContext context)
    {
        var beginning = text.AsSpan().TrimStart();
        if (beginning.IsEmpty)
        {
            context.Flaws.Add(FlawCodes.Empty, "The document is empty.");
            return new();
        }

        if (beginning[0] == '{')
        {
            return JsonFeedParser.Read(text, context);
        }

        var root = ElementTree.Parse(text, context.Flaws);
        foreach (var element in CandidateRoots(root))
        {
            if (element.Name is "rss")
            {
                return AddFlawIfLeadingText(text, context, RssParser.Read(element, SourceFormat.Rss, context));
            }

            if (element.Name is "rdf")
            {
                return AddFlawIfLeadingText(text, context, RssParser.Read(element, SourceFormat.Rdf, context));
            }

            if (element.Name is "feed")
            {
                return AddFlawIfLeadingText(text, context, AtomParser.Read(element, context));
            }

            if (element.Name is "html" or "body" or "head")
            {
                return LinkedFeeds.ReadPageAsFeedLinks(root, context);
            }

            if (element.Name is "channel")
            {
                return AddFlawIfLeadingText(text, context, RssParser.Read(root, SourceFormat.Rss, context));
            }
        }

        context.Flaws.Add(FlawCodes.NotAFeed, "The document is not a feed: neither RSS nor Atom nor JSON Feed.");
        return new();
    }

    /// <summary>The top-level elements, and those of an element that wraps the feed.</summary>
    private static IEnumerable<Element> CandidateRoots(Element root) =>
        root.Children.Concat(
            root.Children.SelectMany(it => it.Children).Where(it => it.Name is "rss" or "rdf" or "feed")
        );

    private static ParsedFeed AddFlawIfLeadingText(string text, FeedParseContext context, ParsedFeed document)
    {
        if (text.TrimStart()[0] != '<')
        {
            context.Flaws.Add(FlawCodes.TextBefore, "There is text before the start of the feed; it was ignored.");
        }

        return document;
    }
}

/// <summary>The context in which a feed is parsed.</summary>
/// <param name="Now">The current time. Later dates are ignored.</param>
/// <param name="Language">The configured language of the source, which decides about local times.</param>
internal sealed record FeedParseContext(Uri FeedUrl, DateTimeOffset Now, FlawList Flaws, string? Language = null);
